// The options of scenarios must name a file that exists. Nothing runs it.
export function withLock() {}
export function lead() {}
export function wait() {}
