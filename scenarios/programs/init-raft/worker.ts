/** The thread of the trial runs. It keeps compiled files from one run to the next. */
import { parentPort } from 'node:worker_threads';
import type { RaftTry } from './contract.ts';
import { tryRaft } from './try-raft.ts';

// Programs cannot run inside a promise.
parentPort?.on('message', (order: RaftTry) => setImmediate(() => parentPort?.postMessage(tryRaft(order))));
