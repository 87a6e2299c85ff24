/** Asks a worker for the script or the test of a trial. */
import type { HandedOver, HandOver } from '../author/scenario.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import type { Status } from '../schedule/phases.ts';
import { unexpected } from './campaign.ts';
import type { AcquireWorker } from './worker-thread.ts';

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
