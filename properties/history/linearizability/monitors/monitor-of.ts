/** Chooses the monitor for a model. */
import type { AnyModel } from '../model.ts';
import { etcd } from '../models/etcd/etcd.ts';
import { monitorEtcd } from '../models/etcd/etcd-monitor.ts';
import { queue } from '../models/collections/queue.ts';
import { set } from '../models/collections/set.ts';
import { unorderedQueue } from '../models/collections/unordered-queue.ts';
import type { Monitor } from './monitor.ts';
import { monitorQueue } from './queue-monitor.ts';
import { monitorSet } from './set-monitor.ts';

const monitors: readonly (readonly [AnyModel, Monitor])[] = [
  [queue, (operations) => monitorQueue(operations, 'fifo')],
  [unorderedQueue, (operations) => monitorQueue(operations, 'any order')],
  [set, monitorSet],
  [etcd, monitorEtcd],
];

/** The monitor of a built-in model or of a copy of it; `undefined` if it has none. */
export function monitorOf(model: AnyModel): Monitor | undefined {
  return monitors.find(([builtIn]) => behavesLike(model, builtIn))?.[1];
}

/** A user's copy of a model describes the same object, unless it replaces `init` or `step`. */
export function behavesLike(model: AnyModel, builtIn: AnyModel): boolean {
  return model.step === builtIn.step && model.init === builtIn.init;
}
