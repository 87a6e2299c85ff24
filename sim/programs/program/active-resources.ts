/**
 * Counts the work that a program has left. As on Node, it ends when nothing is left: no request under way,
 * and no timer, server or socket in use, except those for which it has called `unref`.
 */

/** A server, a socket, a file that is watched, or all timers. */
export interface ActiveHandle {
  /** As `process.getActiveResourcesInfo()` calls it. */
  readonly resource: string;
  /** Whether it is in use, and the program waits for it. */
  readonly keepsRunning: boolean;
  /** False after `unref`. */
  hasRef(): boolean;
  /** How many they are; default 1. */
  readonly count?: number;
  /** The program's own object for it. */
  readonly user?: object;
}

/** All timers, or all immediates. */
export class CountedHandles implements ActiveHandle {
  readonly resource: string;
  readonly #count: () => number;

  constructor(resource: string, count: () => number) {
    this.resource = resource;
    this.#count = count;
  }
  get count(): number {
    return this.#count();
  }
  get keepsRunning(): boolean {
    return this.#count() > 0;
  }
  hasRef(): boolean {
    return true;
  }
}

export class ActiveResources {
  readonly handles = new Set<ActiveHandle>();
  readonly #requests = new Set<object>();

  /** A request to the machine is under way. @returns ends it */
  begin(): () => void {
    const request = {};
    this.#requests.add(request);
    return () => void this.#requests.delete(request);
  }

  get requests(): readonly object[] {
    return [...this.#requests];
  }
  get referenced(): readonly ActiveHandle[] {
    return [...this.handles].filter((one) => one.hasRef());
  }

  get isAny(): boolean {
    if (this.#requests.size > 0) return true;
    for (const { keepsRunning } of this.handles) if (keepsRunning) return true;
    return false;
  }
}
