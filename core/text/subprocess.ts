/**
 * Tells the processes of one host apart. The process of the service has the name of its host, such as `box`.
 * A child process or a worker thread, here called a subprocess, is `box (pid 201)` or `box (thread 1)`.
 */

/** The member that an observation has if a subprocess made it: `pid 201`, or `pid 201, thread 1`. */
export type OfSubprocess = { subprocess?: string | undefined };

/** Returns undefined for the main thread of the service's own process, which has neither number. */
export function formatSubprocess(pid: number | undefined, thread: number | undefined): string | undefined {
  if (thread === undefined) return pid === undefined ? undefined : `pid ${pid}`;
  return pid === undefined ? `thread ${thread}` : `pid ${pid}, thread ${thread}`;
}

export function processName(host: string, subprocess: string | undefined): string {
  return subprocess === undefined ? host : `${host} (${subprocess})`;
}

/** @param action the rest of a sentence that begins with the name of the host */
export function bySubprocess(subprocess: string | undefined, action: string): string {
  return subprocess === undefined ? action : `(${subprocess}) ${action}`;
}
