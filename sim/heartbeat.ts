/**
 * Compiling a program, or starting a database, takes long. It is not the program's time, and must not look
 * like an endless loop.
 */
let beat = (): void => {};
const listeners = new Set<(isAtWork: boolean) => void>();

/** Calls `listener` at each step of such work. */
export function onHeartbeat(listener: () => void): void {
  beat = listener;
}

export function heartbeat(): void {
  beat();
}

/**
 * Calls `listener` when `ownWork` begins and ends.
 * @returns a function that stops that
 */
export function onOwnWork(listener: (isAtWork: boolean) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Calls `work`, which always ends, and runs no code of a program. The end of an inner call ends both. */
export function ownWork<T>(work: () => T): T {
  for (const listener of listeners) listener(true);
  try {
    return work();
  } finally {
    for (const listener of listeners) listener(false);
  }
}
