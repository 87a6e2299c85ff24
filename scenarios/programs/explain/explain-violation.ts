/** Runs the experiments on a violation in a worker. What is known is kept, whatever ends them. */
import { isRaftOfProgram } from '../../../reports/result/counts/raft-messages.ts';
import type { Explained } from '../../../reports/timeline/explanation.ts';
import { orLost, unexpected } from '../../engine/campaign/replies.ts';
import type { ShrunkRun } from '../../engine/replay/shrunk-repro.ts';
import type { FoundRun } from '../../engine/campaign/worker-messages.ts';
import { WorkerLost, type AcquireWorker } from '../../engine/campaign/worker-thread.ts';
import { hasKnownCause } from '../../../properties/finding.ts';
import type { ExplainTask } from '../../engine/campaign/shrink-kinds.ts';

/** Experiments on a Raft are worth their time if its run has at most so many faults. */
const FEW_FAULTS = 4;

/** Returns the run itself if the system runs no programs, or nothing is known. */
export async function explainShrunk<Run extends ShrunkRun>(
  shrunk: Run,
  task: ExplainTask,
  acquire: AcquireWorker,
  signal?: AbortSignal,
): Promise<Run> {
  const { smallest, result } = shrunk;
  // Only the timelines of programs know their calls.
  if (result.calls === undefined || task.runsMax === 0 || signal?.aborted === true) return shrunk;
  // A user who asks for a number of experiments gets them.
  if (task.runsMax === undefined && isPointless(shrunk)) return shrunk;
  const explained = await inWorker(
    { ...task, pinned: smallest.run, found: result.findings[0]! },
    acquire,
    signal,
  );
  return explained === null ? shrunk : { ...shrunk, explained };
}

/**
 * A message that broke a rule of Raft is the cause, and so is a lost folder. And in a Raft with many faults,
 * any change elects other leaders, so that each experiment passes and proves nothing.
 */
function isPointless({ result, smallest }: ShrunkRun): boolean {
  const isOfRaft = isRaftOfProgram(result.counters);
  const [finding] = result.findings;
  return (
    (finding !== undefined && hasKnownCause(finding)) || (isOfRaft && smallest.after.faults > FEW_FAULTS)
  );
}

async function inWorker(
  { ref, pinned, found, runsMax, watchdogMs, onKnown }: ExplainTask & FoundRun,
  acquire: AcquireWorker,
  signal?: AbortSignal,
): Promise<Explained | null> {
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
    if (reply instanceof WorkerLost)
      return signal?.aborted === true ? known : endedBy(known, 'a run did not end');
    // The violation stands, whatever happens to a changed run.
    if (reply.type === 'failed')
      return endedBy(known, `a changed run threw an error: ${reply.message.replace(/\.$/, '')}`);
    if (reply.type !== 'experimented') throw unexpected(reply);
    isIdle = true;
    return reply.explained;
  } finally {
    signal?.removeEventListener('abort', stop);
    if (isIdle) worker.release();
    else await worker.stop();
  }
}

/** A greater budget would end at the same run. */
function endedBy(known: Explained | null, reason: string): Explained | null {
  if (known === null) return null;
  const { explanation } = known;
  const also = [...explanation.also, `The experiments could not go on, because ${reason}.`];
  return { ...known, explanation: { ...explanation, also, isComplete: true } };
}
