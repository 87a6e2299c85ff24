/** The thread in which `init app` starts applications. It reuses compiled files and started databases. */
import { parentPort } from 'node:worker_threads';
import type { TryOrder, TryResult } from '../../../programs/try-start/contract.ts';
import { tryLogin } from './login-try.ts';
import { runTry } from '../../../programs/try-start/run-try.ts';
import { Routers } from './routers.ts';

// Programs cannot run inside a promise.
parentPort?.on('message', (order: TryOrder) => setImmediate(() => parentPort?.postMessage(resultOf(order))));

function resultOf(order: TryOrder): TryResult {
  return order.login === undefined ? runTry(order, new Routers()) : tryLogin(order, order.login);
}
