/**
 * Reads and writes that fail with EIO, or hang. They harm no data: a read works again after the fault, and a
 * failed append leaves at most a prefix of its bytes.
 */
import type { Random } from '../../core/ports.ts';

/** How the reads or the writes of a disk fail. */
export interface IoErrors {
  readonly call: 'read' | 'write';
  /** How many of a hundred calls fail. */
  readonly percent: number;
  /** Whether the process restarts now, so that its recovery meets the errors. */
  readonly restartsFirst: boolean;
  /** Whether the process is restarted if healing finds the disk still failing. */
  readonly restarts: boolean;
}

/** An episode of a fault. */
interface Cause {
  readonly random: Random;
  /** It has had an effect. */
  markHit(): void;
}

export class IoFaults {
  private readonly nowUs: () => number;
  private readonly errors = new Map<Cause, IoErrors>();
  private readonly hangsUntilUs = new Map<Cause, number>();

  constructor(nowUs: () => number) {
    this.nowUs = nowUs;
  }

  /** Null ends the errors of this cause. */
  fail(cause: Cause, errors: IoErrors | null): void {
    if (errors === null) this.errors.delete(cause);
    else this.errors.set(cause, errors);
  }

  hang(cause: Cause, untilUs: number): void {
    this.hangsUntilUs.set(cause, untilUs);
  }

  heal(): void {
    this.errors.clear();
    this.hangsUntilUs.clear();
  }

  get needsRestart(): boolean {
    return [...this.errors.values()].some(({ restarts }) => restarts);
  }

  /** Decides one call. @returns how many bytes come before its error: all of them if it succeeds */
  bytesBeforeError(call: IoErrors['call'], length: number): number {
    if (this.errors.size === 0 || length === 0) return length;
    for (const [cause, errors] of this.errors) {
      if (errors.call !== call || cause.random.below(100) >= errors.percent) continue;
      cause.markHit();
      return cause.random.below(2) === 0 ? 0 : cause.random.below(length);
    }
    return length;
  }

  /** A call begins. @returns how long it hangs */
  waitUs(): number {
    let longestUs = 0;
    for (const [cause, untilUs] of this.hangsUntilUs) {
      const leftUs = untilUs - this.nowUs();
      if (leftUs > 0) cause.markHit();
      else this.hangsUntilUs.delete(cause);
      longestUs = Math.max(longestUs, leftUs);
    }
    return longestUs;
  }
}
