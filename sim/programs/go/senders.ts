/**
 * Finds the lines that have sent a message. Go's HTTP and gRPC write in goroutines of their own, and a server
 * writes its reply after the handler has returned. So each goroutine remembers the last lines that it was
 * seen at, and passes them on to the goroutines that it wakes.
 */
import type { GoFrame } from './frames.ts';

/** Like the standard library, gRPC and its generated code only carry the messages of others. */
const CARRIER = /^(google\.golang\.org|golang\.org\/x)\/|\.pb\.go$/;

export class Senders {
  /** By goroutine. */
  readonly #latest = new Map<number, readonly GoFrame[]>();

  /** A handler often gives a lock back in its last line. A logger does that too, but it sends nothing. */
  unlocks(goroutine: number, stack: readonly GoFrame[]): void {
    if (stack.some(({ owner }) => owner === 'user')) this.#latest.set(goroutine, this.of(goroutine, stack));
  }

  wakes(goroutine: number, stack: readonly GoFrame[], other: number): void {
    this.#latest.set(other, this.of(goroutine, stack));
  }

  /** The user's frames, or else those of a library such as a Raft. The innermost comes first. */
  of(goroutine: number, stack: readonly GoFrame[]): readonly GoFrame[] {
    const deciding = stack.filter(({ file }) => !CARRIER.test(file));
    const own = deciding.filter(({ owner }) => owner === 'user');
    const ofModules = deciding.filter(({ owner }) => owner === 'module');
    return [own, ofModules].find(({ length }) => length > 0) ?? this.#latest.get(goroutine) ?? [];
  }
}
