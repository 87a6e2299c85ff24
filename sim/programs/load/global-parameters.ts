/**
 * The globals that each program has for itself: clock, random numbers, process. The rest of the language is
 * shared.
 */
export const globalNames = [
  ...['globalThis', 'global', 'process', 'Buffer', 'console', 'performance', 'crypto'],
  ...['Math', 'Date', 'Function', 'WebAssembly', 'WeakRef', 'FinalizationRegistry', 'Atomics'],
  ...['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'],
  ...['queueMicrotask', 'fetch', 'MessageChannel', 'BroadcastChannel', 'MessagePort'],
] as const;
