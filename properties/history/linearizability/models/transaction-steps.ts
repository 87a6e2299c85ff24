/**
 * Recognises transactions by their values. Jepsen's tests give them any name, such as `read` for one that
 * only reads. Knossos calls their steps `read` and `write`.
 */
import type { Operation } from '../../history.ts';
import { comparableJson } from './json-value.ts';

type Step = readonly [name: string, key: string | number, value: unknown];

interface Request {
  readonly f?: unknown;
  readonly key?: string | number;
  readonly value?: unknown;
  readonly ops?: unknown;
}

type Answered = Pick<Operation, 'op' | 'outcome' | 'value'>;

/** By the name of a step, which may be a keyword of EDN. */
const kinds = new Map<unknown, string>(
  Object.entries({ r: 'r', read: 'r', w: 'w', write: 'w', append: 'append' }).flatMap(([name, kind]) => [
    [name, kind],
    [`:${name}`, kind],
  ]),
);

export function isSteps(value: unknown): value is readonly Step[] {
  return Array.isArray(value) && value.length > 0 && value.every(isStep);
}

function isStep(step: unknown): boolean {
  return Array.isArray(step) && step.length === 3 && kinds.has(step[0]);
}

const nameOf = ([name]: Step): string => name.replace(':', '');
const kindOf = (step: Step): string => kinds.get(step[0])!;

/** The steps of a request; none if it is no transaction. */
function stepsAsked(op: unknown): readonly Step[] {
  const { ops, value } = (op ?? {}) as Request;
  const steps = ops ?? value;
  return isSteps(steps) ? steps : [];
}

/** A request without a value may name its reads only in the response. */
function stepsOf({ op, value }: Answered): readonly Step[] {
  const asked = stepsAsked(op);
  if (asked.length > 0 || !asksNothing(op)) return asked;
  return isSteps(value) && value.every((step) => kindOf(step) === 'r') ? value : [];
}

function asksNothing(op: unknown): boolean {
  const { ops, value } = (op ?? {}) as Request;
  return isEmpty(ops ?? value);
}

const isEmpty = (value: unknown): boolean => value == null || (Array.isArray(value) && value.length === 0);

/** Finds out, operation by operation, whether all operations with a value are transactions. */
export class TransactionClues {
  #hasOtherValue = false;
  #hasSteps = false;
  #hasReadSteps = false;
  #hasPlainRead = false;

  take(o: Answered): void {
    if (this.#hasOtherValue) return;
    const steps = stepsOf(o);
    this.#hasOtherValue = steps.length === 0 && !(asksNothing(o.op) && isEmpty(o.value));
    this.#hasSteps ||= steps.length > 0;
    this.#hasReadSteps ||= hasReads(steps);
    this.#hasPlainRead ||= isPlainRead(o);
  }

  /** The number of different clues so far. */
  get size(): number {
    return [this.#hasOtherValue, this.#hasSteps, this.#hasReadSteps, this.#hasPlainRead].filter(Boolean)
      .length;
  }

  /** Once this is `false`, no later operation changes it. */
  get mayBeTransactions(): boolean {
    return !this.#hasOtherValue;
  }

  /** A register may hold a list that looks like the steps of a transaction. It is then read without steps. */
  get areTransactions(): boolean {
    return !this.#hasOtherValue && this.#hasSteps && (this.#hasReadSteps || !this.#hasPlainRead);
  }
}

export function hasReads(steps: unknown): boolean {
  return isSteps(steps) && steps.some((step) => kindOf(step) === 'r');
}

/**
 * The steps of a request, with the values that its response says were written.
 * @returns `undefined` if the response writes nothing, or has other steps than the request
 */
export function completedSteps(asked: unknown, answered: readonly Step[]): readonly Step[] | undefined {
  if (answered.every((step) => kindOf(step) === 'r')) return undefined;
  if (!isSteps(asked))
    return answered.map((step) => (kindOf(step) === 'r' ? [step[0], step[1], null] : step));
  if (asked.length !== answered.length) return undefined;
  return asked.map((step, i) =>
    kindOf(step) !== 'r' && kindOf(answered[i]!) === kindOf(step) ? answered[i]! : step,
  );
}

/** Whether it has read a whole object, without steps. */
function isPlainRead(o: Answered): boolean {
  const { f } = (o.op ?? {}) as Request;
  return o.outcome === 'ok' && /^(read|get|dequeue|pop)$/.test(String(f)) && stepsOf(o).length === 0;
}

/** Among transactions, such a read tells neither its keys nor their values. */
export function isBlankRead(o: Operation): boolean {
  return isPlainRead(o) && o.value == null;
}

/** Whether an `ok` response lacks a read of its request, or has it at another position. */
export function lacksReads({ op, outcome, value }: Operation): boolean {
  const answers: readonly unknown[] = Array.isArray(value) ? value : [];
  return (
    outcome === 'ok' &&
    stepsAsked(op).some((step, i) => kindOf(step) === 'r' && !isAnswerTo(step, answers[i]))
  );
}

function isAnswerTo([, key]: Step, answer: unknown): boolean {
  if (!Array.isArray(answer) || !/^:?(r|read)$/.test(String(answer[0]))) return false;
  // Only the request has the key of the whole transaction in front.
  return [String(answer[1]), partOfName(answer[1])].some((name) => `/${key}`.endsWith(`/${name}`));
}

/** The name of a register within the key of its whole transaction, if that has one: `7/x`. */
export function registerWithin(within: string | number | undefined, key: unknown): unknown {
  return within === undefined ? key : `${partOfName(within)}/${partOfName(key)}`;
}

/** A string gets quotes if it could be taken for another value, or for two parts. */
function partOfName(key: unknown): string {
  const isClear = typeof key === 'string' && !/^(?:-?\d[\d.e+-]*|null|true|false)$|^[[{"]|\//.test(key);
  return isClear ? key : comparableJson(key);
}

export function appendsToList(op: unknown): boolean {
  return stepsAsked(op).some((step) => kindOf(step) === 'append');
}

/** Whether the operations only read, and some of them a list. No append shows then what the keys hold. */
export function readsOnlyLists(operations: readonly Operation[]): boolean {
  const hasList = ({ value }: Operation): boolean =>
    isSteps(value) && value.some((step) => Array.isArray(step[2]));
  return !operations.some(({ op }) => writesRegister(op)) && operations.some(hasList);
}

export function writesRegister(op: unknown): boolean {
  return stepsAsked(op).some((step) => kindOf(step) === 'w');
}

/** The operation as a `txn` with the steps `r` and `w`; unchanged if it is no transaction. */
export function asTransaction(operation: Operation): Operation {
  const steps = stepsOf(operation);
  if (steps.length === 0) return operation;
  const { f, key, ops: given } = operation.op as Request;
  if (f === 'txn' && steps === given && steps.every((step) => step[0] === kindOf(step))) return operation;
  const ops = steps.map((step) => [kindOf(step), registerWithin(key, step[1]), step[2]]);
  // The reader gives null for the response of a write that repeats its request.
  return { ...operation, op: { f: 'txn', ops }, value: operation.value === null ? ops : operation.value };
}

/**
 * Whether this is Knossos's multi-register, with registers that begin with 0. Its histories do not contain
 * the initial values, so the reads decide. Between 0 and nil, the first read that no write explains does.
 */
export function beginsWithZeros(operations: readonly Operation[]): boolean {
  const reads = operations
    .flatMap(({ value }) => (isSteps(value) ? value : []))
    .filter((step) => nameOf(step) === 'read' && (step[2] === 0 || step[2] === null));
  if (reads.every(([, , value]) => value === 0)) return reads.length > 0;
  const textOf = ([, key, value]: Step): string => JSON.stringify([String(key).split('/').at(-1), value]);
  const writes = operations.flatMap(({ op }) => stepsAsked(op)).filter((step) => kindOf(step) === 'w');
  const written = new Set(writes.map(textOf));
  return reads.find((step) => !written.has(textOf(step)))?.[2] === 0;
}
