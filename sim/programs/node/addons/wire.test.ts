import { Buffer } from 'node:buffer';
import types from 'node:util/types';
import { deserialize, serialize } from 'node:v8';
import { expect, test } from 'vitest';
import type { Side, Wire, Wired, WiredFunction } from './wire.ts';
import { makeWire } from './wire.ts';

/** The value that a program gets for these exports of an addon. */
function mirrorOf<T>(exports: T): T {
  const pass = (value: unknown, from: Wire, to: Wire): unknown =>
    to.decode(deserialize(serialize(from.encode(value))) as Wired);
  const invoking =
    (wires: () => readonly [Wire, Wire]): Side['invoke'] =>
    (kind, values) => {
      const [from, to] = wires();
      const [target, self, ...args] = pass(values, from, to) as [WiredFunction, ...unknown[]];
      return pass(kind === 'call' ? target.apply(self, args) : Reflect.construct(target, args), to, from);
    };
  const program: Wire = makeWire({ types, Buffer, invoke: invoking(() => [program, helper]) });
  const helper: Wire = makeWire({ types, Buffer, invoke: invoking(() => [helper, program]), watch() {} });
  return pass(exports, helper, program) as T;
}

test('native objects stay in the helper, with their classes, accessors and identity', () => {
  class Counter {
    #count = 0;
    static sum(a: Counter, b: Counter): number {
      return a.#count + b.#count;
    }
    get count(): number {
      return this.#count;
    }
    add(step: (count: number) => number): this {
      this.#count += step(this.#count);
      return this;
    }
  }
  const addon = mirrorOf({ Counter });
  class Own extends addon.Counter {}
  const [a, b] = [new addon.Counter(), new Own()];
  expect(a.add(() => 2).add((count) => count * 2)).toBe(a);
  expect([
    a.count,
    addon.Counter.sum(
      a,
      b.add(() => 1),
    ),
    b instanceof Own,
  ]).toEqual([6, 7, true]);
});

test('data is copied, with its types and cycles', () => {
  const { echo } = mirrorOf({ echo: (value: unknown) => value });
  const data = {
    list: [1n, null, undefined, new Date(5)],
    bytes: Buffer.from('tea'),
    floats: new Float64Array([0.5]),
    error: Object.assign(new TypeError('no'), { code: 'InvalidArg' }),
    self: {},
  };
  data.self = data;
  expect(echo(data)).toStrictEqual(data);
});
