/**
 * Registers that are read and written in transactions. `txn` takes a list of reads and writes, and answers
 * the same list with the values that were read. Linearizable transactions are strictly serializable. Each
 * register holds any JSON value, and `null` before the first write.
 */
import type { Model } from '../model.ts';
import { isSameValue, shownValue, comparableJson } from './json-value.ts';
import { wellFormed, withOperations } from './keyed.ts';
import { asTransaction } from './transaction-steps.ts';
import { apartByKeys, foreseeTransactions } from './transactions-ahead.ts';

/** A read or a write. In a request, the value of a read is `null`. */
export type TransactionStep = readonly [f: 'r' | 'w', key: string | number, value: unknown];

/** A transaction on registers. */
export interface TransactionsOp {
  readonly f: 'txn';
  readonly ops: readonly TransactionStep[];
  /** Written by `prepare`: the group of keys that transactions connect. */
  readonly among?: string | number;
  /** Written by `foresee`: this transaction can be left out. */
  readonly useless?: true;
}

/** The steps, with the values that were read. Any response is valid if the transaction reads nothing. */
export type TransactionsValue = readonly TransactionStep[] | null;

/** The written values by key. */
export type TransactionsState = ReadonlyMap<string | number, unknown>;

/** Holds the initial value of all keys. No key of JSON equals it. */
const otherKeys = Infinity;

function valueAt(state: TransactionsState, key: string | number): unknown {
  return state.get(state.has(key) ? key : otherKeys) ?? null;
}

/** Reads and writes of several keys at once. */
export const transactions: Model<TransactionsState, TransactionsOp, TransactionsValue> = {
  name: 'transactions',
  init: () => new Map(),
  key: (op) => op.among ?? null,
  ...withOperations({ txn: 'other' }),
  // Only the whole history shows which keys are connected.
  needsWhole: true,
  prepare: (operations) =>
    apartByKeys(wellFormed(transactions, operations.map(asTransaction), demandSteps), transactions.handles!),

  step(state, { ops, useless }, answer) {
    if (useless === true) return null;
    const reported = answer === undefined ? null : answer;
    let after: Map<string | number, unknown> | null = null;
    for (let i = 0; i < ops.length; i += 1) {
      const [f, key, value] = ops[i]!;
      if (f === 'w') (after ??= new Map(state)).set(key, value ?? null);
      else if (answer !== undefined) {
        const read = Array.isArray(reported) ? (reported[i] as unknown) : undefined;
        if (!Array.isArray(read) || !isSameValue(read[2] ?? null, valueAt(after ?? state, key))) return null;
      }
    }
    return after ?? state;
  },

  identity: (state) =>
    [...state]
      .map(([key, value]) => `${JSON.stringify(key)}:${comparableJson(value)}`)
      .sort()
      .join(' '),
  readOnly: (op) => op.ops.every(([f]) => f === 'r'),
  foresee: foreseeTransactions,

  firstValue: {
    what: 'an object with the value of each key, or a number for all keys',
    stateOf: (value) =>
      typeof value === 'object' && value !== null && !Array.isArray(value)
        ? new Map(keysAsAsked(value))
        : typeof value === 'number'
          ? new Map([[otherKeys, value]])
          : null,
    suggestedBy: ({ ops }, answer, found) => firstReads(ops, answer, found),
  },

  describe({ ops }, answer) {
    const steps = ops.map(([f, key, value], i) => {
      if (f === 'w') return `${key} = ${shownValue(value)}`;
      const read = Array.isArray(answer) ? (answer as readonly unknown[])[i] : undefined;
      return Array.isArray(read) ? `${key} → ${shownValue(read[2] ?? null)}` : `${key} → ?`;
    });
    return `txn ${steps.join(', ')}`;
  },
  describeState: (state, asked) => {
    const keys = asked === undefined ? [...state.keys()] : [...new Set(asked.ops.map(([, key]) => key))];
    return `{ ${keys.map((key) => `${key}: ${shownValue(valueAt(state, key))}`).join(', ')} }`;
  },
};

/** Possible values of the keys whose read value differs from the current one. */
function firstReads(
  ops: readonly TransactionStep[],
  answer: TransactionsValue,
  found: TransactionsState,
): { readonly [key: string]: unknown } | undefined {
  const written = new Set<string | number>();
  const first: [string, unknown][] = [];
  ops.forEach(([f, key], i) => {
    const read: unknown = answer?.[i]?.[2] ?? null;
    if (f === 'w') written.add(key);
    else if (!written.has(key) && !isSameValue(read, valueAt(found, key))) first.push([String(key), read]);
  });
  return first.length === 0 ? undefined : Object.fromEntries(first);
}

/** Keys of a JSON object are strings, but keys of an operation may be numbers, or keywords of EDN. */
function keysAsAsked(value: object): [string | number, unknown][] {
  const given = Object.entries(value);
  const aliases = given.map(([key, one]): [string | number, unknown] => [
    String(Number(key)) === key ? Number(key) : `:${key}`,
    one,
  ]);
  return [...aliases, ...given];
}

function demandSteps({ ops }: TransactionsOp): string | null {
  // The most frequent form in Jepsen's histories.
  if (Array.isArray(ops) && ops.some((step: unknown) => Array.isArray(step) && step[0] === 'append')) {
    return 'Steps read and write registers. For an `append` to a list, use `check --model list-append`, or the checker `isolation()`.';
  }
  const isStep = (step: unknown): boolean => {
    if (!Array.isArray(step)) return false;
    const [f, key] = step as readonly unknown[];
    return (f === 'r' || f === 'w') && (typeof key === 'string' || typeof key === 'number');
  };
  return Array.isArray(ops) && ops.every(isStep)
    ? null
    : "The steps, `ops`, are a list of ['r', key, null] and ['w', key, value].";
}
