/**
 * Shrinks a failing run in a worker, with limits of time. The smallest run so far is kept whole, whatever
 * happens to the worker.
 */
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import type { ShrinkProgress } from '../../../reports/words/shrunk-words.ts';
import type { SeedCount } from '../shrink/other-seeds.ts';
import type { ShrinkAnswer, SmallerRun } from '../shrink/shrink-repro.ts';
import { askOtherSeeds } from './other-seeds.ts';
import { loadingFactor, orLost, unexpected } from './replies.ts';
import type { FoundRun } from './worker-messages.ts';
import { WorkerLost, type AcquireWorker } from './worker-thread.ts';

/** If no call works without faults, other seeds add little, and each starts all programs again. */
const RUNS_OF_IDLE_SYSTEM = 3;
/** So many failures with other seeds show that they can tell whether a fix works. */
const FAILURES_ENOUGH = 10;
const SHOWN_EVERY_MS = 200;

interface ShrinkTask extends FoundRun {
  /** Most events of all runs together: the same on every machine. */
  readonly eventsMax: number;
  /** Most processor time of the worker: on a busy machine, wall time says little. */
  readonly cpuMs?: number | undefined;
  /** No run begins after the whole process has used this much processor time. */
  readonly untilProcessMs?: number;
  /** Ends the search in the middle of a run. The smallest run so far is still reported. */
  readonly spent?: AbortSignal | undefined;
  /** Once this is aborted, no time is left to tell that run. */
  readonly deadline?: AbortSignal | undefined;
  /** The violation has just been found by a campaign. */
  readonly isNew?: boolean;
  /** As in `ShrinkOptions`. */
  readonly otherSeeds?: readonly number[];
  /** The operations of clients that its timeline is about. */
  readonly calls?: TimelineCalls | undefined;
  readonly watchdogMs: number;
  readonly onProgress?: (progress: ShrinkProgress) => void;
}

/** Why a search ended without an answer of its worker. */
type Stopped = 'time' | 'interrupted' | 'lost';

/**
 * `none`: the worker was stopped before it had found a smaller run. `stopped`: after that. How many runs it
 * had tried is then not known.
 */
export type ShrinkOutcome =
  | (ShrinkAnswer & { readonly otherSeeds?: SeedCount; readonly stopped?: Stopped })
  | { readonly answer: 'none'; readonly reason: Stopped; readonly lost?: WorkerLost };

/**
 * @throws InputError if the scenario cannot run the plan; Error if a run failed outside the simulated world
 */
export async function shrinkViolation(
  task: ShrinkTask,
  acquire: AcquireWorker,
  signal?: AbortSignal,
): Promise<ShrinkOutcome> {
  const { ref, pinned, found, eventsMax, cpuMs, spent, deadline, isNew, calls, watchdogMs, onProgress } =
    task;
  const isInterrupted = (): boolean => signal?.aborted === true;
  if (isInterrupted()) return { answer: 'none', reason: 'interrupted' };
  if (spent?.aborted === true) return { answer: 'none', reason: 'time' };
  const worker = acquire();
  let smallest: SmallerRun | null = null;
  let nextShownMs = 0;
  let isLate = false;
  let isIdle = false;
  const stop = (): void => void worker.stop();
  const end = (): void => {
    isLate = true;
    stop();
  };
  signal?.addEventListener('abort', stop, { once: true });
  spent?.addEventListener('abort', end, { once: true });
  try {
    const request = {
      type: 'shrink',
      ref,
      pinned,
      found,
      eventsMax,
      cpuMs,
      untilProcessMs: task.untilProcessMs,
      isNew,
      calls,
      otherSeeds: task.otherSeeds,
    } as const;
    const reply = await orLost(
      worker.ask(request, watchdogMs, (part) => {
        if (part.type === 'smaller') smallest = part;
        // Steps change far more often than anybody can read.
        if (part.type !== 'trying' || performance.now() < nextShownMs) return;
        nextShownMs = performance.now() + SHOWN_EVERY_MS;
        onProgress?.({ sizes: smallest ?? undefined, trying: part.name });
      }),
    );
    if (reply instanceof WorkerLost) {
      const reason = isInterrupted() ? 'interrupted' : isLate ? 'time' : 'lost';
      if (smallest === null || deadline?.aborted === true) return { answer: 'none', reason, lost: reply };
      const outcome = await reported(task, smallest, acquire);
      return outcome.answer === 'shrunk' ? { ...outcome, stopped: reason } : outcome;
    }
    if (reply.type !== 'shrunk') throw unexpected(reply);
    const { outcome } = reply;
    isIdle = true;
    // The time that is left is better spent on the cause.
    if (outcome.answer !== 'shrunk' || (outcome.limit === 'time' && outcome.result.calls !== undefined))
      return outcome;
    const runs = pinned.plan.isBaselineIdle === true ? RUNS_OF_IDLE_SYSTEM : undefined;
    onProgress?.({ sizes: outcome.smallest, trying: 'the smallest run with other timings' });
    const others = {
      ref,
      pinned: outcome.smallest.run,
      found,
      runs,
      violatedMax: FAILURES_ENOUGH,
      watchdogMs,
    };
    const { tried, unfinished } = await askOtherSeeds(worker, others);
    isIdle = unfinished === null;
    // A count that the clock cut short would differ from machine to machine.
    if (!isIdle) return outcome;
    return { ...outcome, otherSeeds: { runs: tried.runs, violated: tried.violated } };
  } finally {
    signal?.removeEventListener('abort', stop);
    spent?.removeEventListener('abort', end);
    if (isIdle) worker.release();
    else await worker.stop();
  }
}

/** The smallest run so far, run once more in a new worker for its timeline. */
async function reported(
  task: ShrinkTask,
  smallest: SmallerRun,
  acquire: AcquireWorker,
): Promise<ShrinkOutcome> {
  const worker = acquire();
  const { ref, found, watchdogMs, deadline } = task;
  const stop = (): void => void worker.stop();
  deadline?.addEventListener('abort', stop, { once: true });
  try {
    // No events are left for shrinking: the answer is this run itself.
    const request = { type: 'shrink', ref, pinned: smallest.run, found, eventsMax: 0 } as const;
    const reply = await orLost(worker.ask(request, watchdogMs * loadingFactor));
    if (reply instanceof WorkerLost) return { answer: 'none', reason: 'lost', lost: reply };
    if (reply.type !== 'shrunk') throw unexpected(reply);
    const { outcome } = reply;
    return outcome.answer === 'shrunk' ? { ...outcome, smallest, isSmallest: false } : outcome;
  } finally {
    deadline?.removeEventListener('abort', stop);
    await worker.stop();
  }
}
