/** For `show --emit`: asks a worker thread to turn a finding into a script or a regression test. */
import { unexpected } from '../../engine/campaign/replies.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import type { Status } from '../../engine/run/phases.ts';
import type { AcquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { HandedOver, HandOver } from '../../programs/types.ts';

export async function askToHandOver(
  ref: ScenarioRef,
  asked: HandOver,
  { watchdogMs, onStatus }: { readonly watchdogMs: number; readonly onStatus: (status: Status) => void },
  acquire: AcquireWorker,
): Promise<HandedOver> {
  const worker = acquire();
  try {
    const reply = await worker.ask({ type: 'hand-over', ref, asked }, watchdogMs, (part) => {
      if (part.type === 'status') onStatus(part.status);
    });
    if (reply.type !== 'handed-over') throw unexpected(reply);
    return reply.handedOver;
  } finally {
    await worker.stop();
  }
}
