/**
 * A model that says in advance from which state to which its operations lead (`Model.reaches`) is believed:
 * the search does not ask its `step` any longer. So what it says has to be what `step` does, whatever state
 * there is and whatever was asked and answered.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AnyModel } from '../model.ts';
import { identityOf } from '../model.ts';
import { modelNamed, modelNames } from '../models-by-name.ts';

/** A request and its answer; `undefined`: unknown. */
type RequestWithAnswer = readonly [op: unknown, value: unknown];

/** Few values, so that operations find what they need. Some look alike. */
const few: readonly unknown[] = [
  ...[0, -0, 1, -1, '1', '', 'null', null, true, false],
  ...[[], {}, [1], { a: 1, b: [2] }, { b: [2], a: 1 }, NaN],
  // Texts that are written under a mark, and texts that start with one.
  ...['\0{}', '\0', '__proto__', JSON.parse('{"__proto__":1}')],
];
const value = fc.oneof({ weight: 6, arbitrary: fc.constantFrom(...few) }, fc.jsonValue());
const answer = fc.option(value, { nil: undefined, freq: 4 });
const done = fc.oneof({ weight: 8, arbitrary: fc.constantFrom(true, false, undefined) }, answer);

/** Possible requests and answers for each model, valid or not. */
const kinds: { readonly [model: string]: fc.Arbitrary<RequestWithAnswer> } = {
  'cas-register': fc.oneof(
    fc.tuple(fc.record({ f: fc.constant('read') }), answer),
    fc.tuple(fc.record({ f: fc.constant('write'), value: answer }), done),
    fc.tuple(fc.record({ f: fc.constant('cas'), from: answer, to: answer }), done),
  ),
  mutex: fc.tuple(fc.record({ f: fc.constantFrom('acquire', 'release') }), done),
};

const reporting = modelNames.map(modelNamed).filter((model) => model.reaches !== undefined);

test('every model with reaches is in this test', () => {
  expect(reporting.map(({ name }) => name).sort()).toEqual(Object.keys(kinds).sort());
});

/** How many statements about reached states were checked. */
interface Said {
  from: number;
  elsewhere: number;
  to: number;
  blind: number;
}

/** States as keys of a map, like in the search. There, 0 and −0 are equal. */
function isSame(a: string | number, b: string | number | undefined): boolean {
  return new Map([[a, true]]).has(b as never);
}

/** Checks with `step` that a statement of the model about an operation is true in this state. */
function compare(model: AnyModel, state: unknown, [op, answered]: RequestWithAnswer, said: Said): void {
  const from = model.reaches!.from(op, answered);
  const isRead = model.readOnly?.(op, answered) === true;
  const to = isRead ? undefined : model.reaches!.to(op, answered);
  const after = model.step(state, op, answered);
  const isThere = isSame(identityOf(model, state), from);
  if (from !== undefined) {
    // The operation is legal in this state only.
    expect(after !== null).toBe(isThere);
    if (isThere) said.from += 1;
    else said.elsewhere += 1;
  } else if (to !== undefined) {
    expect(after).not.toBeNull();
    said.blind += 1;
  }
  if (after === null) return;
  if (to !== undefined) {
    expect(isSame(identityOf(model, after), to)).toBe(true);
    said.to += 1;
  }
  if (isRead) expect(isSame(identityOf(model, after), identityOf(model, state))).toBe(true);
}

describe('reaches agrees with step in every reachable state:', () => {
  test.each(reporting.map((model) => [model.name, model] as const))('%s', async (name, model) => {
    const said: Said = { from: 0, elsewhere: 0, to: 0, blind: 0 };
    await fc.assert(
      fc.property(fc.array(kinds[name]!, { minLength: 1, maxLength: 12 }), (asked) => {
        const states = [model.init()];
        for (const [op, answered] of asked) {
          const after = model.step(states.at(-1), op, answered);
          if (after !== null) states.push(after);
        }
        for (const state of states) for (const one of asked) compare(model, state, one, said);
      }),
      { numRuns: 2_000 },
    );
    // The test would prove little with few statements, or without reached states.
    expect(said.from).toBeGreaterThan(1_000);
    expect(said.elsewhere).toBeGreaterThan(1_000);
    expect(said.to).toBeGreaterThan(1_000);
    if (name === 'cas-register') expect(said.blind).toBeGreaterThan(1_000);
  });
});
