/** The thread of the trial runs. It keeps compiled files from one run to the next. */
import { parentPort, workerData } from 'node:worker_threads';
import { heartbeat, onHeartbeat } from '../../../sim/heartbeat.ts';
import type { RaftTry } from './contract.ts';
import { tryRaft } from './try-raft.ts';

// From this count, the main thread sees whether an event ends.
onHeartbeat(() => Atomics.add(workerData as Int32Array, 0, 1));
heartbeat();
// Programs cannot run inside a promise.
parentPort?.on('message', (order: RaftTry) => setImmediate(() => parentPort?.postMessage(tryRaft(order))));
