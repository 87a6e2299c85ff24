/**
 * Detects mistakes in models that would lead to a wrong verdict: an initial state of `null`, a `step` that
 * returns nothing, is asynchronous or mutates its argument, different states or keys that look equal, and
 * `reaches` that contradict `step`.
 */
import { isMapOrSet, isPlain, isPromise } from '../../../core/text/realms.ts';
import { describeOperation, describeState, identityOf, type AnyModel } from './model.ts';

/** A model that cannot be used. The message says what it does wrong, and how to correct it. */
export class BadModel extends Error {
  readonly code = 'BAD_MODEL';
  /** How to correct the model. */
  readonly next: string;
  constructor(model: AnyModel, what: string, next: string) {
    super(`the model ${String(model.name)} cannot check this history: ${what}. ${next}`);
    this.name = 'BadModel';
    this.next = next;
  }
}

/**
 * Checks at run time that the required functions exist, because models may be loaded without a type check.
 * @throws BadModel
 */
export function checkFunctions(model: AnyModel): void {
  if (typeof model !== 'object' || (model as unknown) === null) {
    throw new BadModel(
      { name: String(model) } as AnyModel,
      'it is not a model',
      "Name a built-in one, as in linearizable('register'), or pass one of your own.",
    );
  }
  const missing = (['init', 'step'] as const).find((name) => typeof model[name] !== 'function');
  if (missing === undefined) return;
  throw new BadModel(
    model,
    `it has no function ${missing}`,
    'docs/histories/check.md#a-model-of-your-own shows a model in ten lines.',
  );
}

/** The initial state. @throws BadModel if there is none */
export function firstState(model: AnyModel): unknown {
  checkFunctions(model);
  const state = model.init();
  if (state === null || state === undefined) {
    throw new BadModel(
      model,
      `init() gives ${state === null ? 'null, which is how step says "illegal"' : 'undefined'}`,
      'Give the empty object a state that is something: { value: null }, 0, [].',
    );
  }
  checkState(model, state, 'init()');
  return state;
}

export type Step = AnyModel['step'];

/** The number of first steps, and of first states, that a search checks for mistakes. */
const lookedAt = 64;

/** The model's `step`. It throws BadModel if the model returns no state, or changes the one that it got. */
export function checkedStep(model: AnyModel): Step {
  let steps = 0;
  let states = 0;
  return (before, op, value) => {
    const isLookedAt = steps < lookedAt && typeof before === 'object';
    const identity = isLookedAt ? identityOf(model, before) : '';
    const next = model.step(before, op, value);
    if (next === undefined)
      throw new BadModel(
        model,
        'step() returned undefined',
        'Return the state after the operation, or null where it cannot have been answered so.',
      );
    if (isLookedAt) {
      steps += 1;
      checkUnchanged(model, before, identity);
    }
    if (states < lookedAt && next !== null) {
      states += 1;
      checkState(model, next, 'step()');
    }
    return next;
  };
}

/** @throws BadModel if `step` mutated the state that it received, whose identity was `identity` */
export function checkUnchanged(model: AnyModel, state: unknown, identity: string | number): void {
  if (identityOf(model, state) === identity) return;
  throw new BadModel(
    model,
    'step() changed the state that it was given',
    'States are immutable: return a new one.',
  );
}

/** The greatest number of parts of a state that are checked. */
const partsMax = 1_000;

/** @throws BadModel if this is no state, or if its JSON is ambiguous and the model has no `identity` */
export function checkState(model: AnyModel, state: unknown, from: string): void {
  if (isPromise(state)) {
    throw new BadModel(model, `${from} gives a promise`, 'Models are synchronous: no async, no await.');
  }
  if (model.identity !== undefined || typeof state !== 'object' || state === null) return;
  let left = partsMax;
  const look = (part: unknown): void => {
    left -= 1;
    if (left < 0) return;
    const what = lostInJson(part);
    if (what !== null) {
      throw new BadModel(
        model,
        `a state holds ${what}, which its JSON does not show, so that different states would look the same`,
        'Use plain data, or give the model an identity(state).',
      );
    }
    if (typeof part === 'object' && part !== null && !('toJSON' in part)) Object.values(part).forEach(look);
  };
  look(state);
}

/** Describes a value that JSON leaves out, or writes like another one. */
function lostInJson(part: unknown): string | null {
  if (typeof part === 'bigint' || typeof part === 'function' || typeof part === 'symbol') {
    return `a ${typeof part}`;
  }
  if (typeof part === 'number' && !Number.isFinite(part)) return String(part);
  if (typeof part !== 'object' || part === null || Array.isArray(part) || 'toJSON' in part) return null;
  if (isMapOrSet(part)) return 'get' in part ? 'a Map' : 'a Set';
  return isPlain(part) || Object.keys(part).length > 0 ? null : 'an object without fields that can be seen';
}

/** The key of an operation. @throws BadModel if it is an object: no two would be equal */
export function keyOfOperation(model: AnyModel, op: unknown): string | number | null {
  const key: unknown = model.key === undefined ? null : model.key(op);
  if (typeof key === 'string' || typeof key === 'number' || key === null) return key;
  if (key === undefined) return null;
  throw new BadModel(
    model,
    `key() gives ${Array.isArray(key) ? 'an array' : `a value of type ${typeof key}`}`,
    'A key is a string or a number, and null where there is none.',
  );
}

/** Built-in models. A test compares their `reaches` with `step`, so searches need not. */
const provedReaches = new WeakSet<object>();

/** Marks a model whose `reaches` a test proves. Copies of the model are not marked. */
export function withProvedReaches<M extends object>(model: M): M {
  provedReaches.add(model);
  return model;
}

/** Whether searches have to compare the model's `reaches` with `step`. */
export function hasReachesToProve(model: AnyModel): boolean {
  return model.reaches !== undefined && !provedReaches.has(model);
}

/**
 * Compares what `reaches` says about an operation with the result of `step`.
 *
 * @param after what `step` returned for `before`
 * @throws BadModel if they differ: a search relies on `reaches`
 */
export function checkReaches(
  model: AnyModel,
  { op, value }: { readonly op: unknown; readonly value: unknown },
  before: unknown,
  after: unknown,
): void {
  const from = model.reaches?.from(op, value);
  // `reaches.to` is not used for reads.
  const to = model.readOnly?.(op, value) === true ? undefined : model.reaches?.to(op, value);
  const refuse = (said: string, does: string): never => {
    throw new BadModel(
      model,
      `reaches says of ${describeOperation(model, op, value)} that ${said}, but step() ${does} ${describeState(model, before, op)}`,
      'Let it say what step() does in every state, and undefined where there are several responses or it is not known.',
    );
  };
  const isThere = from !== undefined && isSameState(identityOf(model, before), from);
  if (after === null) {
    if (isThere) refuse(`it is legal in the state ${from}`, 'refuses it in');
    if (from === undefined && to !== undefined) refuse('it is legal in every state', 'refuses it in');
    return;
  }
  if (from !== undefined && !isThere) refuse(`it is legal in the state ${from} only`, 'allows it in');
  if (to === undefined) return;
  const left = identityOf(model, after);
  if (!isSameState(left, to)) refuse(`it leaves the state ${to}`, `makes it leave ${left}, from`);
}

/** Compares like a map: `NaN` equals itself, and 0 equals −0. */
function isSameState(a: string | number, b: string | number): boolean {
  return a === b || (Number.isNaN(a) && Number.isNaN(b));
}

/** The history is linearizable by `step` alone, but not with the hints of the model. @throws BadModel */
export function refuseContradiction(
  model: AnyModel,
  { op, value }: { readonly op: unknown; readonly value: unknown },
): never {
  throw new BadModel(
    model,
    `by what it says in reaches, hindsight or foresee ${describeOperation(model, op, value)} cannot be linearized, but by step() alone it fits`,
    'Let them say what step() does, and nothing where it is not known.',
  );
}
