/** Runs the experiments on a violation in a worker. What is known is kept, whatever ends them. */
import type { Explained } from '../../reports/story/explanation.ts';
import { orLost, unexpected } from './campaign.ts';
import type { FoundRun } from './worker-messages.ts';
import { WorkerLost, type AcquireWorker } from './worker-thread.ts';

export interface ExplainTask extends FoundRun {
  /** Undefined: a number that suits the size of the run. */
  readonly runsMax: number | undefined;
  readonly watchdogMs: number;
  readonly onKnown?: ((known: Explained) => void) | undefined;
}

/** Null if the system runs no programs, or nothing is known. */
export async function explainViolation(
  { ref, pinned, found, runsMax, watchdogMs, onKnown }: ExplainTask,
  acquire: AcquireWorker,
  signal?: AbortSignal,
): Promise<Explained | null> {
  if (runsMax === 0 || signal?.aborted === true) return null;
  const worker = acquire();
  const stop = (): void => void worker.stop();
  let known: Explained | null = null;
  let isIdle = false;
  signal?.addEventListener('abort', stop, { once: true });
  try {
    const reply = await orLost(
      worker.ask({ type: 'experiment', ref, pinned, found, runsMax }, watchdogMs, (part) => {
        if (part.type !== 'known') return;
        known = part.known;
        onKnown?.(part.known);
      }),
    );
    if (reply instanceof WorkerLost) return known;
    if (reply.type !== 'experimented') throw unexpected(reply);
    isIdle = true;
    return reply.explained;
  } finally {
    signal?.removeEventListener('abort', stop);
    if (isIdle) worker.release();
    else await worker.stop();
  }
}
