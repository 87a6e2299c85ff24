/**
 * Long work in slices, so that a replica handles messages between them. A slice is measured in bytes, not in
 * time, so worlds replay it.
 */
import { crc32c } from './bytes.ts';
import { never } from './never.ts';

/** Work that may be interrupted at each `yield`. */
export type Steps<Result = void> = Generator<void, Result, void>;

/** A slice copies or sums this many times the bytes that it could encode. */
export const copyFactor = 4;

/** Encoding this takes a few milliseconds. */
export const defaultSliceBytes = 256 * 1_024;
/** Slices begin at least this far apart. Real timers are no finer. */
const sliceEveryUs = 1_000;

/** The unfinished work of one replica. Its jobs take turns. */
export class Slices {
  /** Bytes that one slice encodes or decodes. */
  readonly bytes: number;
  readonly #jobs: Steps[] = [];
  #earliestUs = 0;

  constructor(bytes = defaultSliceBytes) {
    this.bytes = bytes;
  }

  /** Runs the first slice at once, so a small job never waits. @returns whether the job is done */
  start(job: Steps): boolean {
    if (job.next().done === true) return true;
    this.#jobs.push(job);
    return false;
  }

  /** When the next slice is due; `never` if all jobs are done. */
  dueUs(): number {
    return this.#jobs.length > 0 ? this.#earliestUs : never;
  }

  runIfDue(now: number): void {
    if (now < this.#earliestUs) return;
    this.#earliestUs = now + sliceEveryUs;
    const job = this.#jobs.shift();
    if (job !== undefined) this.start(job);
  }
}

/** Runs all steps without an interruption. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Calls `copy` for one range of `length` bytes in each slice, and at least once. */
export function* eachRange(
  length: number,
  sliceBytes: number,
  copy: (start: number, end: number) => void,
): Steps {
  for (let start = 0; ;) {
    const end = Math.min(length, start + sliceBytes * copyFactor);
    copy(start, end);
    if (end === length) return;
    start = end;
    yield;
  }
}

/** The result is that of `crc32c`. */
export function* sumInSlices(bytes: Uint8Array, sliceBytes: number, before = 0): Steps<number> {
  let sum = before;
  yield* eachRange(bytes.length, sliceBytes, (start, end) => (sum = crc32c(bytes, start, end, sum)));
  return sum;
}
