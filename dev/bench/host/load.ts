/** Closed-loop clients: each starts its next write as soon as the previous one is acknowledged. */
import { quantile } from 'd3-array';

export interface Throughput {
  readonly writesASecond: number;
  /** Median time of one write, in ms. */
  readonly medianMs: number;
  readonly p99Ms: number;
}

export interface DriveOptions {
  /** Called when the measurement begins and ends. */
  readonly onMeasured?: (phase: 'begins' | 'ends') => Promise<void>;
  /** Ends the measurement early; its figures are then invalid. */
  readonly stop?: AbortSignal;
}

/**
 * Runs the clients for some time after a warm-up, and at least until one write is acknowledged.
 * @param write one write of client i. It rejects if the write is not acknowledged, and `drive` rejects with
 *   the same error
 */
export async function drive(
  clients: number,
  forMs: number,
  write: (client: number) => Promise<unknown>,
  { onMeasured = async () => {}, stop }: DriveOptions = {},
): Promise<Throughput> {
  const tookMs: number[] = [];
  let measuring = false;
  let ending = false;
  const running = Promise.all(
    Array.from({ length: clients }, async (_, i) => {
      while (!ending) {
        const askedMs = performance.now();
        await write(i);
        if (measuring) tookMs.push(performance.now() - askedMs);
      }
    }),
  );
  // The next `wait` reports the error of a failed write.
  running.catch(() => {});
  const wait = (ms: number): Promise<unknown> => Promise.race([pause(ms, stop), running]);
  try {
    await wait(forMs / 3);
    await onMeasured('begins');
    measuring = true;
    const startedMs = performance.now();
    // If the disk stalls, one write can take longer than the whole window. Then measure until there is a
    // result.
    do await wait(forMs);
    while (tookMs.length === 0 && stop?.aborted !== true);
    measuring = false;
    const seconds = (performance.now() - startedMs) / 1_000;
    await onMeasured('ends');
    return {
      writesASecond: tookMs.length / seconds,
      medianMs: quantile(tookMs, 0.5) ?? 0,
      p99Ms: quantile(tookMs, 0.99) ?? 0,
    };
  } finally {
    ending = true;
    await running;
  }
}

/** Waits for some time, or until `stop`. */
function pause(ms: number, stop: AbortSignal | undefined): Promise<void> {
  if (stop?.aborted === true) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      stop?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    stop?.addEventListener('abort', end);
  });
}
