/**
 * Decides the sequential consistency of a set without a search, if each element is added once and the set is
 * only read as a whole. Such a set only grows, so the responses fix the order: a smaller read comes before a
 * larger one, and each add comes directly before the smallest read that has its element. The history is
 * sequentially consistent if and only if each read contains all smaller ones, and this order keeps the order
 * of each process.
 */
import type { Operation } from '../history.ts';
import type { Component } from '../linearizability/search/components.ts';
import { eventsOf } from '../linearizability/search/events.ts';
import { forPeople } from '../linearizability/explain/for-people.ts';
import { describeOperation, type AnyModel } from '../linearizability/model.ts';
import { nameOfValue, shownValue } from '../linearizability/models/json-value.ts';
import { set } from '../linearizability/models/collections/set.ts';
import { behavesLike } from '../linearizability/monitors/monitor-of.ts';
import { byInvocation, elementOf, isNamed } from '../linearizability/monitors/monitor.ts';
import { violated, type Violated } from './violated.ts';

interface Holds {
  readonly verdict: 'holds';
  readonly states: 0;
  readonly order: readonly Operation[];
}

/** An operation with its place in the only possible order. Operations of one stage commute. */
interface Staged {
  readonly operation: Operation;
  stage: number;
  /** For an add: the smallest read that has its element, and the last one that was checked. */
  firstRead?: Operation;
  lastRead?: Operation;
}

/**
 * Returns `null` if a search must decide. That is also the case if each of several sets has a valid order,
 * because sequential consistency is not local.
 */
export function sequentialSets(model: AnyModel, components: readonly Component[]): Holds | Violated | null {
  if (!behavesLike(model, set)) return null;
  for (const { operations } of components) {
    const result = sequentialSet(operations);
    if (result?.verdict === 'violated' || components.length === 1) return result;
  }
  return null;
}

function sequentialSet(operations: readonly Operation[]): Holds | Violated | null {
  const adds = new Map<string | number, Staged>();
  const reads: Operation[] = [];
  for (const operation of operations) {
    if (isNamed(operation, 'add')) {
      const name = nameOfValue(elementOf(operation));
      if (adds.has(name) || operation.value === false) return null;
      adds.set(name, { operation, stage: Infinity });
    } else if (!isNamed(operation, 'read')) return null;
    else if (Array.isArray(operation.value)) reads.push(operation);
    else if (operation.outcome === 'ok') return null;
  }
  reads.sort((a, b) => elementsOf(a).length - elementsOf(b).length);
  for (const [i, read] of reads.entries()) {
    const violation = stageAdds(read, reads[i - 1], adds);
    if (violation !== null) return violation;
  }
  const staged: Staged[] = [
    ...[...adds.values()].filter(({ operation, stage }) => operation.outcome === 'ok' || stage < Infinity),
    ...reads.map((operation) => ({ operation, stage: 2 * elementsOf(operation).length + 1 })),
  ];
  for (const ofProcess of Map.groupBy(staged, ({ operation }) => operation.process).values()) {
    const violation = againstProcessOrder(ofProcess);
    if (violation !== null) return violation;
  }
  staged.sort((a, b) => (a.stage === b.stage ? byInvocation(a.operation, b.operation) : a.stage - b.stage));
  return { verdict: 'holds', states: 0, order: staged.map(({ operation }) => operation) };
}

/** Gives a stage to the adds that this read is the first to show. */
function stageAdds(
  read: Operation,
  smaller: Operation | undefined,
  adds: ReadonlyMap<string | number, Staged>,
): Violated | null {
  for (const element of elementsOf(read)) {
    const add = adds.get(nameOfValue(element));
    if (add === undefined || add.lastRead === read) {
      const why = add === undefined ? ', which no operation added' : ' twice';
      return violated([read], `#${read.id} shows ${forPeople(shownValue(element))}${why}`);
    }
    add.lastRead = read;
    add.firstRead ??= read;
    add.stage = Math.min(add.stage, 2 * elementsOf(read).length);
  }
  if (smaller === undefined) return null;
  if (elementsOf(smaller).every((element) => adds.get(nameOfValue(element))!.lastRead === read)) return null;
  return violated(
    [smaller, read],
    `each of the reads #${smaller.id} and #${read.id} has an element that the other lacks`,
  );
}

/** Finds an operation that its process invoked after one of a later stage had returned. */
function againstProcessOrder(ofProcess: readonly Staged[]): Violated | null {
  let latest: Staged | null = null;
  for (const event of eventsOf(ofProcess.map(({ operation }) => operation))) {
    const one = ofProcess[event >>> 1]!;
    const isReturn = (event & 1) === 1;
    if (isReturn && (latest === null || one.stage > latest.stage)) latest = one;
    if (isReturn || latest === null || latest.stage <= one.stage) continue;
    const { operation, firstRead } = one;
    const did = `process ${operation.process} performed ${named(latest.operation)} before ${named(operation)}`;
    const shows = `${firstRead === undefined ? 'the response' : `the read #${firstRead.id}`} requires the opposite order`;
    return violated([latest.operation, operation, ...(firstRead ? [firstRead] : [])], `${did}, but ${shows}`);
  }
  return null;
}

function elementsOf({ value }: Operation): readonly unknown[] {
  return value as readonly unknown[];
}

function named({ op, id }: Operation): string {
  return `${describeOperation(set, op, undefined)} (#${id})`;
}
