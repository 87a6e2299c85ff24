/** Checks a history that arrives through a pipe, and stops at the first certain violation. */
import { InputError } from '../../engine/input/input-error.ts';
import { GrowingHistory, streamKeptMax } from './growing-history.ts';
import { Unpacking } from './gzip.ts';
import { shownName } from './history-input.ts';
import { isMemoryFull } from './history-room.ts';
import type { CheckedHistory, HistoryCheckOptions } from './check-operations.ts';

/**
 * A history that is checked as a whole is first looked at after this time, also if its source falls silent.
 */
const firstLookMs = 1_000;
/** The pause after a look is this many times as long as the look, so that reading gets most of the time. */
const pausePerLook = 8;

/**
 * Reads a stream until it ends or is refuted. The search for the verdict is left to `end` of the result.
 *
 * @param onMore called now and then with the number of operations so far
 * @param stop interrupts reading
 * @throws InputError as `checkHistoryFile`
 */
export async function readStream(
  file: string,
  source: AsyncIterable<Uint8Array>,
  options: HistoryCheckOptions,
  onMore: (operations: number) => void,
  stop: AbortSignal,
  keepMax = streamKeptMax,
  isFull = isMemoryFull,
): Promise<{ end(): CheckedHistory }> {
  let growing = new GrowingHistory(file, options, { keepMax, mayWait: true });
  /** All that was read, for as long as the history may have to be checked event by event after all. */
  let bytes: Uint8Array[] = [];
  let lookAt = performance.now() + firstLookMs;
  const take = (chunk: Uint8Array | null): void => {
    if (chunk !== null) {
      growing.push(chunk);
      if (growing.mayWait) bytes.push(Uint8Array.from(chunk));
      else bytes = [];
    }
    if (growing.isWaiting && isFull(growing.operations)) {
      growing = new GrowingHistory(file, options, { keepMax });
      for (const earlier of bytes) growing.push(earlier);
    }
    if (growing.isWaiting && performance.now() >= lookAt) {
      const started = performance.now();
      growing.lookForViolation();
      lookAt = performance.now() + Math.max(firstLookMs, pausePerLook * (performance.now() - started));
    }
  };
  const text = new Unpacking(shownName(file), source);
  let problem: InputError | null = null;
  for await (const chunk of until(text, stop)) {
    try {
      if (problem === null && !growing.isRefuted) take(chunk);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problem = error;
    }
    onMore(growing.operations);
    // Damaged gzip may unpack to another history, and only the checksum at its end shows that.
    if (!text.isPacked && (problem !== null || growing.isRefuted)) break;
  }
  if (problem !== null) throw problem;
  return { end: () => growing.end(stop.aborted) };
}

/**
 * Yields the parts of the source until the signal, and `null` for each second of silence. A source that stays
 * silent must not block the command.
 */
async function* until(
  source: AsyncIterable<Uint8Array>,
  stop: AbortSignal,
): AsyncIterable<Uint8Array | null> {
  const parts = source[Symbol.asyncIterator]();
  let wake = (): void => {};
  const onWake = (): void => wake();
  const ticks = setInterval(onWake, firstLookMs);
  stop.addEventListener('abort', onWake);
  try {
    for (let next = parts.next(); !stop.aborted;) {
      const woken = new Promise<null>((resolve) => (wake = () => resolve(null)));
      const part = await Promise.race([next, woken]);
      if (part?.done === true) return;
      yield part?.value ?? null;
      if (part !== null) next = parts.next();
    }
  } finally {
    clearInterval(ticks);
    stop.removeEventListener('abort', onWake);
    // Not awaited: a silent source would never let it finish.
    parts.return?.().catch(() => {});
  }
}
