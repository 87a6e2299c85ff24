/** Answers the main thread's requests one by one. Only `main.ts` imports it. */
import assert from 'node:assert';
import { parentPort, workerData } from 'node:worker_threads';
import type { Read } from '../../sim/platform/real-reads.ts';
import { joinThreads } from '../../sim/platform/shared-map.ts';
import { writerOf } from '../engine/run/console-lines.ts';
import { leakDetector } from '../engine/run/leak-detector.ts';
import { type Printed, type Request, type ThreadState } from '../engine/campaign/worker-messages.ts';
import { WorkerService } from '../engine/campaign/worker-service.ts';
import { maskedSignatures } from '../engine/secrets/mask.ts';
import { allJobs } from './prepare.ts';

assert(parentPort !== null, 'main.ts is the entry of a worker thread');
const port = parentPort;
joinThreads();
const { life } = workerData as { life: SharedArrayBuffer };
const signs = new Int32Array(life);
const send = (message: object): void => port.postMessage(maskedSignatures(message));
const report = (type: ThreadState['type']): void => port.postMessage({ type });

// Node holds back a worker's output while that is busy, so lines would come after the verdict, or be lost.
const printer = writerOf((text) => send({ type: 'printed', text } satisfies Printed));
for (const stream of [process.stdout, process.stderr]) Object.assign(stream, printer);

export function answerRequests(reads: () => readonly Read[]): void {
  const service = new WorkerService(signs, send, allJobs({ reads }));
  port.on('message', (request: Request) => {
    if (request.type !== 'describe' && process.listenerCount('uncaughtException') === 0) {
      process.on('uncaughtException', reportBackgroundError);
    }
    void service.serve(request, (reply) => {
      if (leakDetector.any) {
        report('busy');
        setImmediate(restIfDone);
      }
      send(reply);
    });
  });
}

/** All remaining callbacks have had their turn by now. The thread is idle if only its ports keep it alive. */
function restIfDone(): void {
  if (process.getActiveResourcesInfo().some((kind) => kind !== 'MessagePort')) return;
  leakDetector.any = false;
  report('rested');
}

/**
 * An error between two requests belongs to no run. It must not stop the worker, because then the number of
 * workers would decide which run is lost. The verdict already reports work that a process left behind.
 */
function reportBackgroundError(error: unknown): void {
  if (leakDetector.any) return;
  const what = error instanceof Error ? error.stack : String(error);
  process.stderr.write(
    `Work that the scenario started while it was loaded failed outside of any run: ${what}\n`,
  );
}
