/**
 * Shows the watchdog that an event makes progress. Compiling a program, or starting a database, takes long,
 * and must not look like an endless loop.
 */
let beat = (): void => {};

/** Calls `listener` at each step of such work. */
export function onHeartbeat(listener: () => void): void {
  beat = listener;
}

export function heartbeat(): void {
  beat();
}
