/**
 * The worker thread of `stormglass run`, which also saves Istanbul's counts. The main thread terminates a
 * worker without notice, so they are saved before each message to it.
 */
import { renameSync, writeFileSync } from 'node:fs';
import assert from 'node:assert';
import { parentPort, threadId } from 'node:worker_threads';
import type { Counts } from './measure.ts';

assert(parentPort !== null, 'counting-worker.ts is the entry of a worker thread');
const file = `${process.env['COVERAGE_COUNTS']}-${threadId}`;

function save(): void {
  const { __coverage__: all = {} } = globalThis as { __coverage__?: Counts };
  const counts = Object.entries(all).map(([name, { s, f, b }]) => [name, { s, f, b }]);
  writeFileSync(`${file}.part`, JSON.stringify(Object.fromEntries(counts)));
  renameSync(`${file}.part`, `${file}.json`);
}

const post = parentPort.postMessage.bind(parentPort);
parentPort.postMessage = (message: unknown): void => {
  save();
  post(message);
};
await import('../../scenarios/worker/main.ts');
