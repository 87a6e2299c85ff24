/** Runs a repro with other seeds in a worker. What is known is kept, whatever ends it. */
import type { OtherSeeds } from '../shrink/other-seeds.ts';
import { orLost, unexpected } from './replies.ts';
import type { FoundRun } from './worker-messages.ts';
import { WorkerLost, type AcquireWorker, type RunWorker } from './worker-thread.ts';

export const standardRuns = 200;
/** Events of all runs together: a second or two on one core. */
const standardEventsMax = 2_000_000;

interface OtherSeedsTask extends FoundRun {
  /** A fixed number of runs, however long they are. Missing: as many as the standard limits allow. */
  readonly runs?: number | undefined;
  /** No run begins after so many have shown the violation. */
  readonly violatedMax?: number;
  readonly watchdogMs: number;
  readonly onTried?: (tried: OtherSeeds) => void;
}

interface OtherSeedsOutcome {
  readonly tried: OtherSeeds;
  /** The seed whose run had not ended when the worker was lost or stopped; null if all runs ended. */
  readonly unfinished: number | null;
}

/**
 * @throws InputError if the scenario cannot run the plan; Error if a run failed outside the simulated world
 */
export async function askOtherSeeds(worker: RunWorker, task: OtherSeedsTask): Promise<OtherSeedsOutcome> {
  const { ref, pinned, found, runs, violatedMax = Infinity, watchdogMs, onTried } = task;
  let soFar: OtherSeedsOutcome = { tried: { runs: 0, violated: 0, example: null }, unfinished: 1 };
  const limits = {
    violatedMax,
    runsMax: runs ?? standardRuns,
    eventsMax: runs === undefined ? standardEventsMax : Infinity,
  };
  const reply = await orLost(
    worker.ask({ type: 'other-seeds', ref, pinned, found, ...limits }, watchdogMs, (part) => {
      if (part.type !== 'seed-begins') return;
      soFar = { tried: part.tried, unfinished: part.seed };
      onTried?.(part.tried);
    }),
  );
  if (reply instanceof WorkerLost) return soFar;
  if (reply.type !== 'tried-seeds') throw unexpected(reply);
  return { tried: reply.tried, unfinished: null };
}

/** The same in a worker of its own, until the signal. */
export async function tryOtherSeedsUntil(
  stop: AbortSignal,
  task: OtherSeedsTask,
  acquire: AcquireWorker,
): Promise<OtherSeedsOutcome> {
  const worker = acquire();
  const end = (): void => void worker.stop();
  stop.addEventListener('abort', end, { once: true });
  try {
    return await askOtherSeeds(worker, task);
  } finally {
    stop.removeEventListener('abort', end);
    await worker.stop();
  }
}
