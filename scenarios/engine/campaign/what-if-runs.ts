/** Executes the runs of a what-if in workers, with the same time limits as in a campaign. */
import type { RunPage, WhatIf } from '../../../reports/page/run-page.ts';
import { defined } from '../../../core/assert.ts';
import { unexpected } from './replies.ts';
import { WorkerLost, type RunWorker, type AcquireWorker } from './worker-thread.ts';
import { answerWhatIf, brokenAgain } from '../replay/what-if.ts';
import type { WhatIfOutcome, WhatIfQuestion, WhatIfRun, WhatIfSubject } from '../replay/what-if.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';

export interface WhatIfRuns {
  readonly ref: ScenarioRef;
  readonly workers: number;
  /** Wall time without a sign of life after which an event counts as endless, in ms. */
  readonly watchdogMs: number;
  /** From then on no run begins, and the answer has only the parts that are complete. */
  readonly spent?: AbortSignal | undefined;
  /** Called after each run with the number of finished runs and the total. */
  readonly onRun?: (done: number, of: number) => void;
}

const OUT_OF_TIME = 'the time of --shrink-time was over. replay --report has no such limit.';

/** Adds the what-if to the page of a run, if it was requested. */
export async function withWhatIf(
  page: RunPage,
  { whatIf }: { readonly whatIf?: WhatIfQuestion | undefined },
  runs: WhatIfRuns,
  acquire: AcquireWorker,
): Promise<RunPage> {
  if (whatIf === undefined) return page;
  const answer = await whatIfInWorkers(whatIf, runs, acquire);
  return answer === null ? { ...page, whatIfLeftOut: OUT_OF_TIME } : { ...page, whatIf: answer };
}

/**
 * Executes all runs of a question and adds up the results.
 * @returns null if the time was over before each fault had been left out
 * @throws InputError if the scenario can no longer be loaded
 */
export async function whatIfInWorkers(
  question: WhatIfQuestion,
  { ref, workers, watchdogMs, spent, onRun }: WhatIfRuns,
  acquire: AcquireWorker,
): Promise<WhatIf | null> {
  const { tasks, subject } = question;
  const outcomes: WhatIfOutcome[] = [];
  let next = 0;
  let done = 0;
  const ask = async (worker: RunWorker, run: WhatIfRun): Promise<WhatIfOutcome> => {
    const reply = await worker.ask({ type: 'what-if', ref, subject, run }, watchdogMs);
    if (reply.type === 'answered') return reply.outcome;
    // Without one of its episodes, a plan may be invalid for the scenario.
    if (reply.type === 'failed') return { outcome: 'undecided', property: null, atUs: null };
    throw unexpected(reply);
  };
  const work = async (): Promise<void> => {
    let worker = acquire();
    try {
      while (next < tasks.length && spent?.aborted !== true) {
        const task = next;
        next += 1;
        try {
          outcomes[task] = await ask(worker, defined(tasks[task], 'a task is left'));
        } catch (error) {
          if (!(error instanceof WorkerLost)) throw error;
          outcomes[task] = endless(subject, error);
          worker = acquire();
        }
        done += 1;
        onRun?.(done, tasks.length);
      }
      worker.release();
    } catch (error) {
      // The other workers finish their current run and stop.
      next = tasks.length;
      await worker.stop();
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(workers, tasks.length) }, work));
  if (done === tasks.length) return answerWhatIf(question, outcomes);
  const hasFaults = question.without.length > 0 && done >= question.without.length;
  return hasFaults ? answerWhatIf({ ...question, instants: [] }, outcomes) : null;
}

/** If its worker was lost, the run reached an event that does not end. */
function endless({ property, violation }: WhatIfSubject, { virtualMs }: WorkerLost): WhatIfOutcome {
  const atUs = virtualMs * 1000;
  return property === 'process-alive'
    ? brokenAgain(violation, { ...violation, atUs })
    : { outcome: 'other', property: 'process-alive', atUs };
}
