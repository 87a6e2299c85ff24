/**
 * Requests served in the main thread. In a file of its own, so that the main thread loads the simulator only
 * when it needs it.
 */
import type { AcquireWorker } from './worker-thread.ts';
import { loadRef } from '../project/load-scenario.ts';
import { masking } from './masking.ts';
import { heartbeats, type Part } from './worker-messages.ts';
import { WorkerService } from './worker-service.ts';

/**
 * Runs requests in this thread, so that a debugger can stop in them. An event that never ends is not
 * detected.
 * @param onBeforeLast called right before the last event of a replay with `until`
 */
export function workerInThisThread(onBeforeLast: () => void): AcquireWorker {
  return () => {
    let onPart: ((part: Part) => void) | undefined;
    const life = new Int32Array(heartbeats.slots);
    const service = new WorkerService(life, (part) => onPart?.(part), loadRef, onBeforeLast);
    return masking({
      ask(request, _watchdogMs, given) {
        onPart = given;
        return service.answer(request);
      },
      stop: () => Promise.resolve(),
      release: () => {},
    });
  };
}
