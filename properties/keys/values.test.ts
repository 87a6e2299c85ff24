import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import type { Property } from '../property.ts';
import { causality } from './causality.ts';
import { mergeLaws } from './merge-laws.ts';

type Clock = readonly (readonly [actor: string, counter: number])[];

/** Makes the observations of a replica that applies writes to one key. */
class Writes extends ObservedRun {
  private index = 0;

  constructor(property: Property) {
    super([property]);
  }

  /** A write that replaces what its context covers, and leaves `clock` as the context of the key. */
  wrote(actor: string, counter: number, carried: Clock, clock: Clock, more: object = {}): this {
    this.index += 1;
    return this.see(0, {
      kind: 'siblingsWritten',
      index: this.index,
      key: 'k',
      operation: 'write',
      actor,
      counter,
      strategy: 'siblings',
      merge: '',
      carried,
      clock,
      removed: [],
      kept: [`${actor}:${counter}`],
      merged: [],
      value: 0,
      ...more,
    });
  }
}

test('causality accepts contexts that cover what their clients have seen', () => {
  const run = new Writes(causality).wrote('a', 1, [], [['a', 1]]);
  run.wrote('b', 1, [['a', 1]], [['a', 1], ['b', 1]], { removed: ['a:1'] }); // prettier-ignore
  expect(run.findings).toEqual([]);
});

test.each([
  ['same-dot', 'a', 1, []],
  ['unknown-context', 'b', 1, [['a', 7]]],
] as const)('causality: %s', (rule, actor, counter, carried) => {
  const run = new Writes(causality).wrote('a', 1, [], [['a', 1]]).wrote(actor, counter, carried, []);
  expect(run.only()).toMatchObject({
    rule,
    about: { key: 'k', dot: `${actor}:${counter}`, entry: 2 },
    proof: ['siblingsWritten 2'],
  });
});

test('causality reports a clock that lacks an earlier write, or covers a write that does not exist', () => {
  // After a:1, clients get a context with another counter.
  const lacks = new Writes(causality).wrote('a', 2, [], [['a', 1]]).wrote('b', 1, [['a', 1]], []);
  expect(lacks.only()).toMatchObject({
    rule: 'past-not-covered',
    message: 'The write b:1 of key k at index 2 has a:2 in its past, but its clock does not descend from it.',
    proof: ['siblingsWritten 2'],
  });
  const covers = new Writes(causality).wrote('a', 1, [], [['a', 2]]).wrote('a', 2, [], []);
  expect(covers.wrote('b', 1, [['a', 2]], []).only()).toMatchObject({
    rule: 'covers-too-much',
    message: 'The clock of the write b:1 of key k at index 3 covers a:2, which is not in its past.',
    proof: ['siblingsWritten 3'],
  });
});

test.each([
  ['depends-on-order', (a: number) => a, [1, 2], 1],
  ['depends-on-grouping', (a: number, b: number) => Math.abs(a - b), [1, 2, 4], 3],
  ['depends-on-repetition', (a: number, b: number) => a + b, [1, 2], 3],
] as const)('merge-laws: %s', (rule, merge, merged, value) => {
  const laws = mergeLaws({ own: merge as (a: number | string, b: number | string) => number });
  expect(new Writes(laws).wrote('a', 1, [], [], { merge: 'own', merged, value }).only()).toMatchObject({
    rule,
    about: { key: 'k', merge: 'own', entry: 1 },
    proof: ['siblingsWritten 1'],
  });
  const max = mergeLaws({ own: (a, b) => Math.max(Number(a), Number(b)) });
  const held = new Writes(max).wrote('a', 1, [], [], { merge: 'own', merged, value: Math.max(...merged) });
  expect(held.findings).toEqual([]);
});
