/**
 * Makes sets cheap to search. If no operation reads the whole set, each element is an independent object.
 * Otherwise, if nothing is removed and each element is added once, the reads show the order of the adds:
 * elements of a smaller read were added before those that only a larger read shows. The state is then a count
 * of the adds in that order.
 */
import type { Operation } from '../../../history.ts';
import { shownValue, comparableJson } from '../json-value.ts';

/** The prefix of keys of single elements. */
export const elementPrefix = 'element ';

/** The greatest number of elements that a message shows. */
const shownMax = 24;

/**
 * Elements between which the order does not matter. Groups are in the order of the adds. The last group holds
 * elements that no read shows.
 */
export interface Group {
  /** The size of the smallest read that shows them; Infinity: none does. */
  readonly readSize: number;
  readonly elements: readonly unknown[];
  /** The number of elements in earlier groups. */
  readonly before: number;
}

/** Facts about an operation that the reads show. */
export class Counted {
  /**
   * For an add: the set has at least `from` and fewer than `to` elements when it takes effect. For a read: it
   * has exactly `from`; −1: the read is never legal.
   */
  readonly from: number;
  readonly to: number;
  /** For an add: the doubted read shows it. For a read: it is the doubted one. */
  readonly inDoubt: boolean;
  readonly groups: readonly Group[];
  constructor(from: number, to: number, inDoubt: boolean, groups: readonly Group[]) {
    this.from = from;
    this.to = to;
    this.inDoubt = inDoubt;
    this.groups = groups;
  }
  /**
   * Operations are compared as JSON. Adds of one group are equal, unless the doubted read shows only some of
   * them.
   */
  toJSON(): readonly unknown[] {
    return [this.from, this.inDoubt];
  }
}

/** The number of adds so far, and how many of them the doubted read shows. */
export interface CountedState {
  readonly count: number;
  readonly inDoubt: number;
  readonly groups: readonly Group[];
}

/** `Model.step` for operations that `foreseeCounts` has prepared. */
export function stepCounted(
  state: Pick<CountedState, 'count' | 'inDoubt'>,
  f: string,
  { from, to, inDoubt, groups }: Counted,
  value: unknown,
): 'unchanged' | CountedState | null {
  const { count } = state;
  if (f === 'read') {
    if (value === undefined) return 'unchanged';
    return count === from && (!inDoubt || state.inDoubt === count) ? 'unchanged' : null;
  }
  if (count < from || count >= to) return null;
  return { count: count + 1, inDoubt: state.inDoubt + (inDoubt ? 1 : 0), groups };
}

/** The elements after this many adds, as readable text. */
export function shownCounted({ groups, count }: CountedState): string {
  const parts: string[] = [];
  for (const { elements, before } of groups) {
    const there = Math.min(count - before, elements.length);
    if (there <= 0) break;
    parts.push(
      there === elements.length ? shownElements(elements) : `${there} of (${shownElements(elements)})`,
    );
  }
  return `{${parts.join(', ')}}`;
}

/** Elements as readable text. Long lists are cut. */
export function shownElements(elements: readonly unknown[]): string {
  const named = elements.slice(0, shownMax).map(shownValue).join(', ');
  return elements.length > shownMax ? `${named}, … (${elements.length})` : named;
}

interface SetOp {
  readonly f: string;
  readonly key?: string | number;
  readonly value?: unknown;
  readonly apart?: true;
}

/** Marks operations on single elements, if the history has no answered read of the whole set. */
export function apartByElement(
  operations: readonly Operation[],
  handles: (op: never) => boolean,
): readonly Operation[] {
  const whole = new Set<string | number | null>();
  for (const o of operations) {
    if (!handles(o.op as never)) continue;
    const { f, key } = o.op as SetOp;
    if (f === 'read' && o.outcome === 'ok') whole.add(key ?? null);
    // This key could be mistaken for that of an element.
    if (typeof key === 'string' && key.startsWith(elementPrefix)) return operations;
  }
  return operations.map((o) => {
    if (!handles(o.op as never)) return o;
    const op = o.op as SetOp;
    return op.f === 'read' || op.apart === true || whole.has(op.key ?? null)
      ? o
      : { ...o, op: { ...op, apart: true } };
  });
}

/**
 * Adds to each operation how many elements the set must have, if the reads show the order of the adds.
 * Otherwise returns the operations unchanged.
 */
export function foreseeCounts(operations: readonly Operation[], doubted: number): readonly Operation[] {
  const added = new Map<string, unknown>();
  for (const o of operations) {
    const { f, value } = o.op as SetOp;
    if (f === 'read') continue;
    const text = comparableJson(value);
    const plain = o.value === undefined || o.value === null || o.value === true;
    if (f !== 'add' || !plain || added.has(text)) return operations;
    added.set(text, value);
  }
  const isDecisive = (o: Operation, position: number): boolean =>
    (o.op as SetOp).f === 'read' && o.outcome === 'ok' && position !== doubted && Array.isArray(o.value);
  const readSizes = new Map<string, number>();
  operations.forEach((o, position) => {
    if (!isDecisive(o, position)) return;
    const shown = o.value as readonly unknown[];
    for (const element of shown) {
      const text = comparableJson(element);
      readSizes.set(text, Math.min(readSizes.get(text) ?? Infinity, shown.length));
    }
  });
  const groups = groupsOf(added, readSizes);
  const groupOf = new Map(groups.map((group) => [group.readSize, group]));
  const doubtedAnswer = doubted < 0 ? undefined : operations[doubted]!.value;
  const inDoubt = new Set(Array.isArray(doubtedAnswer) ? doubtedAnswer.map(comparableJson) : []);
  return operations.map((o, position) => {
    const op = o.op as SetOp;
    if (op.f === 'add') {
      const text = comparableJson(op.value);
      const { before, elements, readSize } = groupOf.get(readSizes.get(text) ?? Infinity)!;
      const to = readSize === Infinity ? Infinity : before + elements.length;
      return { ...o, op: { ...op, counted: new Counted(before, to, inDoubt.has(text), groups) } };
    }
    const count = countOf(o.value, added, position === doubted ? null : groups);
    return { ...o, op: { ...op, counted: new Counted(count, count, position === doubted, groups) } };
  });
}

function groupsOf(
  added: ReadonlyMap<string, unknown>,
  readSizes: ReadonlyMap<string, number>,
): readonly Group[] {
  const bySize = Map.groupBy(added, ([text]) => readSizes.get(text) ?? Infinity);
  let before = 0;
  return [...bySize]
    .sort(([a], [b]) => a - b)
    .map(([readSize, group]) => {
      const elements = group.map(([, element]) => element);
      before += elements.length;
      return { readSize, elements, before: before - elements.length };
    });
}

/**
 * The number of elements that the set must have for this answer. −1: the answer shows an element twice, shows
 * one that was never added, or misses one of a smaller read. Without groups, it is not compared with other
 * reads.
 */
function countOf(
  shown: unknown,
  added: ReadonlyMap<string, unknown>,
  groups: readonly Group[] | null,
): number {
  if (!Array.isArray(shown)) return -1;
  const texts = new Set(shown.map(comparableJson));
  if (texts.size !== shown.length || [...texts].some((text) => !added.has(text))) return -1;
  if (groups === null) return shown.length;
  const last = groups.findLast(({ readSize }) => readSize <= shown.length);
  return (last === undefined ? 0 : last.before + last.elements.length) === shown.length ? shown.length : -1;
}
