/** `node:worker_threads` for one program. */
import type { Guest } from '../../program/guest.ts';
import { channelsOf } from './channels.ts';
import { isMarkedAsUntransferable, markAsUntransferable } from './clone.ts';
import { SHARE_ENV } from './options.ts';
import { threadOf } from './thread.ts';
import { makeWorkerClass } from './worker.ts';

export function makeWorkerThreads(guest: Guest): object {
  const { id, parentPort, workerData, resourceLimits, environmentData } = threadOf(guest);
  const { classes, receiveMessageOnPort } = channelsOf(guest);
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
    Worker: makeWorkerClass(guest),
    getEnvironmentData: (key: unknown): unknown => environmentData.get(key),
    setEnvironmentData(key: unknown, value: unknown): void {
      if (value === undefined) environmentData.delete(key);
      else environmentData.set(key, value);
    },
  };
}
