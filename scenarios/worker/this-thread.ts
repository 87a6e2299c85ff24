/**
 * Requests served in the main thread. In a file of its own, so that the main thread loads the simulator only
 * when it needs it.
 */
import type { AcquireWorker } from '../engine/campaign/worker-thread.ts';
import { masking } from '../engine/campaign/masking.ts';
import { heartbeats, type Part } from '../engine/campaign/worker-messages.ts';
import { WorkerService } from '../engine/campaign/worker-service.ts';
import { withRealConsole } from '../engine/run/console-lines.ts';
import { allJobs } from './prepare.ts';

/**
 * Runs requests in this thread, so that a debugger can stop in them. An event that never ends is not
 * detected.
 * @param onBeforeLast called right before the last event of a replay with `until`
 */
export function workerInThisThread(onBeforeLast: () => void): AcquireWorker {
  return () => {
    let onPart: ((part: Part) => void) | undefined;
    const life = new Int32Array(heartbeats.slots);
    // Both are called in the middle of a run, and print for the command.
    const send = (part: Part): void => withRealConsole(() => onPart?.(part));
    const service = new WorkerService(life, send, allJobs(), () => withRealConsole(onBeforeLast));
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
