/** Turns the rows of a `TransactionTable` back into operations and words. */
import type { Operation } from '../history.ts';
import { forPeople } from '../linearizability/explain/for-people.ts';
import { shownValue } from '../linearizability/models/json-value.ts';
import { NONE, type Key, type TransactionTable } from './transaction-table.ts';

/** A longer list is shown by its ends. */
const ELEMENTS_MAX = 8;
/** Of a longer transaction, only the steps on the keys that matter are shown. */
const STEPS_MAX = 5;

export interface Step {
  readonly key: Key;
  readonly isWrite: boolean;
  /** The version that it has written or read, or those of the list that it has read. Null: not known. */
  readonly versions: readonly number[] | null;
  /** Undefined for a read whose result is unknown. */
  readonly value: unknown;
}

export function stepsOf(table: TransactionTable, txn: number): readonly Step[] {
  const { firstSteps, stepKeys, stepValues, values } = table;
  return stepKeys.slice(firstSteps[txn], firstSteps[txn + 1]).map((marked, i) => {
    const step = firstSteps[txn]! + i;
    const [key, isWrite, stored] = [table.keys[marked >> 1]!, marked % 2 === 1, stepValues[step]!];
    if (stored === NONE) return { key, isWrite, versions: null, value: table.oddReads.get(step)?.values };
    if (isWrite || table.kind === 'rw-register')
      return { key, isWrite, versions: [stored], value: values[stored] };
    const versions = key.list.slice(0, stored);
    return { key, isWrite, versions, value: versions.map((version) => values[version]) };
  });
}

/** The transaction with these steps, in the form of the model `transactions`. */
export function operationOf(table: TransactionTable, txn: number, steps = stepsOf(table, txn)): Operation {
  const write = table.kind === 'list-append' ? 'append' : 'w';
  const outcome = table.outcomes[txn]!;
  const [invokedUs, completedUs] = [table.invokedUs[txn]!, table.completedUs[txn]!];
  return {
    id: table.ids[txn]!,
    process: table.processes[txn]!,
    op: {
      f: 'txn',
      ops: steps.map((one) => [one.isWrite ? write : 'r', one.key.name, one.isWrite ? one.value : null]),
    },
    invokedAt: table.invokedAt[txn]!,
    completedAt: table.completedAt[txn]!,
    outcome,
    value:
      outcome === 'ok' ? steps.map((one) => [one.isWrite ? write : 'r', one.key.name, one.value]) : undefined,
    place: 0,
    ...(!Number.isNaN(invokedUs) && {
      invokedUs,
      completedUs: Number.isNaN(completedUs) ? Infinity : completedUs,
    }),
  };
}

/** A number alone would look like a value. */
export function keyWords({ name }: Key): string {
  return forPeople(typeof name === 'string' ? shownValue(name) : `key ${shownValue(name)}`);
}

/** A text that looks like another value gets quotes, because `"1"` and `1` are different values. */
function elementWords(value: unknown): string {
  return typeof value === 'string' && !/^(?!null$|true$|false$):?\p{L}/u.test(value)
    ? JSON.stringify(value)
    : shownValue(value);
}

export function valueWords(value: unknown): string {
  if (!Array.isArray(value)) return forPeople(elementWords(value));
  const half = ELEMENTS_MAX / 2;
  const all = value.length <= ELEMENTS_MAX ? [value] : [value.slice(0, half - 2), value.slice(-half)];
  return `[${all.map((part) => part.map((one) => forPeople(elementWords(one))).join(', ')).join(', …, ')}]`;
}

/** `read x → [1], append 2 to y` */
export function transactionWords(table: TransactionTable, txn: number, keys: ReadonlySet<Key>): string {
  const all = stepsOf(table, txn);
  const shown =
    all.length <= STEPS_MAX ? all : all.filter(({ key }) => keys.has(key)).slice(0, 2 * STEPS_MAX);
  const words = shown.map(({ key, isWrite, value }) => {
    if (!isWrite) return `read ${keyWords(key)}${value === undefined ? '' : ` → ${valueWords(value)}`}`;
    return `${table.kind === 'list-append' ? 'append' : 'write'} ${valueWords(value)} to ${keyWords(key)}`;
  });
  const more = all.length - shown.length;
  const ending = { ok: '', fail: ' (failed)', info: ' (unknown outcome)' }[table.outcomes[txn]!];
  return (
    [...words, ...(more > 0 ? [`${more} more ${more === 1 ? 'step' : 'steps'}`] : [])].join(', ') + ending
  );
}
