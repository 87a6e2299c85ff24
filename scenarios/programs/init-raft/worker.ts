/**
 * The worker thread in which `init raft` simulates the user's Raft. One thread serves all of its runs, so
 * that each file is compiled only once.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { heartbeat, onHeartbeat } from '../../../sim/heartbeat.ts';
import type { RaftTry } from './contract.ts';
import { tryRaft } from './try-raft.ts';

// The main thread watches this count. If it stops rising, a program is stuck in an endless loop.
onHeartbeat(() => Atomics.add(workerData as Int32Array, 0, 1));
heartbeat();
// Programs cannot run inside a promise.
parentPort?.on('message', (order: RaftTry) => setImmediate(() => parentPort?.postMessage(tryRaft(order))));
