/** `node:worker_threads` for one program. */
import type { Machine } from '../../program/guest.ts';
import { channelsOf } from './channels.ts';
import { isMarkedAsUntransferable, markAsUntransferable } from './clone.ts';
import { SHARE_ENV } from './options.ts';
import { threadOf } from './thread.ts';
import { makeWorkerClass } from './worker.ts';

export function makeWorkerThreads(machine: Machine): object {
  const { id, parentPort, workerData, resourceLimits, environmentData } = threadOf(machine);
  const { classes, receiveMessageOnPort } = channelsOf(machine);
  return {
    ...classes,
    parentPort,
    workerData,
    resourceLimits,
    SHARE_ENV,
    markAsUntransferable,
    isMarkedAsUntransferable,
    // Only `structuredClone` and real ports would look at the mark.
    markAsUncloneable() {},
    isInternalThread: false,
    threadName: '',
    receiveMessageOnPort,
    isMainThread: id === 0,
    threadId: id,
    Worker: makeWorkerClass(machine),
    getEnvironmentData: (key: unknown): unknown => environmentData.get(key),
    setEnvironmentData(key: unknown, value: unknown): void {
      if (value === undefined) environmentData.delete(key);
      else environmentData.set(key, value);
    },
  };
}
