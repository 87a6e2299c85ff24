/**
 * Names the element that makes a response of a set, a queue or a stack wrong. It says only what holds in
 * every order.
 */
import type { Operation } from '../../../history.ts';
import type { WrongElement } from '../../history-rules.ts';
import { shownValue, comparableJson } from '../json-value.ts';
import { shownElements } from './set-counted.ts';

interface Request {
  readonly f: string;
  readonly value?: unknown;
}

const requestOf = ({ op }: Operation): Request => op as Request;
const elementOf = (o: Operation): unknown => requestOf(o).value;
const precedes = (a: Operation, b: Operation): boolean => a.outcome === 'ok' && a.completedAt < b.invokedAt;

/** The operations of this name that may have taken effect before `failed`. */
function before(failed: Operation, operations: readonly Operation[], f: string): readonly Operation[] {
  return operations.filter((o) => requestOf(o).f === f && o.id !== failed.id && !precedes(failed, o));
}

function byElement(operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  return Map.groupBy(operations, (o) => comparableJson(elementOf(o)));
}

export function alsoLost(elements: readonly unknown[]): string {
  return elements.length === 0 ? '' : `. Also missing: ${shownElements(elements)}`;
}

export function wrongInSet(operations: readonly Operation[], failed: Operation): WrongElement | null {
  const { f, value: asked } = requestOf(failed);
  if (f === 'contains' && failed.value === false)
    return lostOfSet(operations, failed, (text) => text === comparableJson(asked));
  if (f !== 'read' || !Array.isArray(failed.value)) return null;
  const shown = new Set(failed.value.map(comparableJson));
  return lostOfSet(operations, failed, (text) => !shown.has(text)) ?? extraOfSet(operations, failed);
}

/** The elements that the set held when the operation ended. */
function heldAfter(o: Operation): readonly unknown[] {
  const { f, value } = requestOf(o);
  if (f === 'read') return Array.isArray(o.value) ? o.value : [];
  return f === 'add' || (f === 'contains' && o.value === true) ? [value] : [];
}

function lostOfSet(
  operations: readonly Operation[],
  failed: Operation,
  lacks: (text: string) => boolean,
): WrongElement | null {
  const removes = byElement(before(failed, operations, 'remove'));
  const lost = new Map<string, { readonly element: unknown; readonly proof: Operation }>();
  for (const proof of operations.filter((o) => precedes(o, failed))) {
    for (const element of heldAfter(proof)) {
      const text = comparableJson(element);
      if (!lacks(text) || lost.has(text)) continue;
      if ((removes.get(text) ?? []).every((o) => precedes(o, proof))) lost.set(text, { element, proof });
    }
  }
  const [first, ...others] = lost.values();
  if (first === undefined) return null;
  const was = requestOf(first.proof).f === 'add' ? 'added' : 'read before';
  const also = alsoLost(others.map(({ element }) => element));
  return {
    sentence: `${shownValue(first.element)} was ${was}, and the read lacks it${also}`,
    operations: [first.proof, failed],
    lost: { element: first.element, shownBy: first.proof, remarks: also },
  };
}

function extraOfSet(operations: readonly Operation[], failed: Operation): WrongElement | null {
  const adds = byElement(before(failed, operations, 'add'));
  const removes = byElement(before(failed, operations, 'remove').filter((o) => precedes(o, failed)));
  for (const [text, copies] of Map.groupBy(heldAfter(failed), comparableJson)) {
    const name = shownValue(copies[0]);
    const added = adds.get(text);
    if (added === undefined)
      return { sentence: `${name} had not been added, and the read has it`, operations: [failed] };
    if (copies.length > 1)
      return { sentence: `${name} is in the read ${copies.length} times`, operations: [failed] };
    const remove = removes.get(text)?.find((o) => added.every((add) => precedes(add, o)));
    if (remove !== undefined)
      return { sentence: `${name} was removed, and the read has it`, operations: [remove, failed] };
  }
  return null;
}

const containers = {
  queue: { put: 'enqueue', take: 'dequeue', was: 'enqueued' },
  'unordered-queue': { put: 'enqueue', take: 'dequeue', was: 'enqueued' },
  stack: { put: 'push', take: 'pop', was: 'pushed' },
} as const;

/** Finds the elements that were still there when a response was empty, or that a FIFO queue has skipped. */
export function lostOf(
  container: keyof typeof containers,
): (operations: readonly Operation[], failed: Operation) => WrongElement | null {
  const { put, take, was } = containers[container];
  return (operations, failed) => {
    if (requestOf(failed).f !== take) return null;
    const puts = before(failed, operations, put);
    const takes = before(failed, operations, take);
    const isEmpty = failed.value === null;
    const sources = byElement(puts).get(comparableJson(failed.value)) ?? [];
    if (!isEmpty && (container !== 'queue' || sources.length === 0)) return null;
    const due = puts.filter((o) => (isEmpty ? [failed] : sources).every((later) => precedes(o, later)));
    const taken = Map.groupBy(takes, (o) => comparableJson(o.value));
    const left = [...byElement(due)].flatMap(([text, copies]) => copies.slice(taken.get(text)?.length ?? 0));
    const unknown = takes.filter((o) => o.outcome !== 'ok');
    if (left.length <= unknown.length) return null;
    // Each take of unknown result may have got one of them.
    const named = left.slice(0, unknown.length + 1);
    const elements = shownElements(named.map(elementOf));
    const wrong = `the ${take} ${isEmpty ? 'finds nothing' : `returns the later ${shownValue(failed.value)}`}`;
    const sentence =
      unknown.length === 0
        ? `${elements} was ${was} and not taken out, but ${wrong}`
        : `${elements} were ${was}, but ${wrong}. Operations whose outcome is unknown took at most ${unknown.length} of them`;
    const also = alsoLost(left.slice(named.length).map(elementOf));
    const stayed =
      unknown.length === 0
        ? `. The element ${elements} had not been taken out`
        : `. Operations whose outcome is unknown can have taken out at most ${unknown.length} of the elements ${elements}`;
    const shownBy = named.at(-1)!;
    return {
      sentence: sentence + also,
      operations: [...named, ...unknown, ...sources, failed],
      lost: {
        element: elementOf(shownBy),
        shownBy,
        overtakenBy: isEmpty ? undefined : sources[0],
        remarks: stayed + also,
      },
    };
  };
}
