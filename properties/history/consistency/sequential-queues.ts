/**
 * Refutes the sequential consistency of a queue by counting, for histories that are too large for the search.
 * It finds the two usual faults, a value that is delivered too often and a value that is lost. If it finds
 * neither, nothing is proved.
 */
import type { Operation } from '../history.ts';
import type { Component } from '../linearizability/search/components.ts';
import { counted, forPeople } from '../linearizability/explain/for-people.ts';
import type { AnyModel } from '../linearizability/model.ts';
import { nameOfValue, shownValue } from '../linearizability/models/json-value.ts';
import { queue } from '../linearizability/models/collections/queue.ts';
import { unorderedQueue } from '../linearizability/models/collections/unordered-queue.ts';
import { behavesLike } from '../linearizability/monitors/monitor-of.ts';
import { elementOf, isNamed } from '../linearizability/monitors/monitor.ts';
import { violated, type Violated } from './violated.ts';

type ByValue = ReadonlyMap<string | number, readonly Operation[]>;

export function refuteQueues(model: AnyModel, components: readonly Component[]): Violated | null {
  const isFifo = behavesLike(model, queue);
  if (!isFifo && !behavesLike(model, unorderedQueue)) return null;
  for (const { operations } of components) {
    const enqueues = operations.filter((o) => isNamed(o, 'enqueue'));
    const dequeues = operations.filter((o) => !isNamed(o, 'enqueue') && o.value !== null);
    const known = dequeues.filter(({ value }) => value !== undefined);
    const put = Map.groupBy(enqueues, (o) => nameOfValue(elementOf(o)));
    const taken = Map.groupBy(known, ({ value }) => nameOfValue(value));
    const violation =
      deliveredTooOften(put, taken) ??
      (isFifo ? lost(enqueues, put, taken, dequeues.length - known.length) : null);
    if (violation !== null) return violation;
  }
  return null;
}

function deliveredTooOften(put: ByValue, taken: ByValue): Violated | null {
  for (const [name, dequeues] of taken) {
    const enqueues = put.get(name) ?? [];
    if (dequeues.length <= enqueues.length) continue;
    const value = forPeople(shownValue(dequeues[0]!.value));
    const why = `${value} was enqueued ${counted(enqueues.length, 'time')}, but dequeued ${counted(dequeues.length, 'time')}`;
    return violated([...enqueues, ...dequeues], why);
  }
  return null;
}

/**
 * A FIFO queue has removed a value if it has returned one that the same process enqueued later. If no
 * response shows that value, one of the `unknown` dequeues of unknown outcome must have taken it.
 */
function lost(
  enqueues: readonly Operation[],
  put: ByValue,
  taken: ByValue,
  unknown: number,
): Violated | null {
  const skipped: (readonly [Operation, Operation])[] = [];
  for (const ofProcess of Map.groupBy(enqueues, ({ process }) => process).values()) {
    let last: Operation | undefined;
    for (const enqueue of ofProcess) {
      const name = nameOfValue(elementOf(enqueue));
      const isDelivered = taken.has(name) && put.get(name)!.length === 1;
      if (isDelivered && enqueue.invokedAt > (last?.invokedAt ?? -Infinity)) last = enqueue;
    }
    if (last === undefined) continue;
    for (const enqueue of ofProcess) {
      const isOlder = enqueue.outcome === 'ok' && enqueue.completedAt < last.invokedAt;
      if (isOlder && !taken.has(nameOfValue(elementOf(enqueue)))) skipped.push([enqueue, last]);
    }
  }
  const pair = skipped[unknown];
  if (pair === undefined) return null;
  const [older, newer] = pair.map((enqueue) => forPeople(shownValue(elementOf(enqueue))));
  const others =
    unknown === 0
      ? ''
      : `. In all, ${skipped.length} values were skipped like this, and dequeues of unknown outcome can have taken only ${unknown}`;
  return violated(
    pair,
    `process ${pair[0].process} enqueued ${older} before ${newer}, but only ${newer} was dequeued${others}`,
  );
}
