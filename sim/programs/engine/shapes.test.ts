import { test } from 'vitest';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

test('a stream that gets another prototype keeps its properties and their order', () =>
  expectSameAsNode(`
    import { Readable } from 'node:stream';
    const other = Object.create(Readable.prototype);
    const stream = Object.assign(new Readable(), { b: 1, a: 2 });
    const keys = () => Reflect.ownKeys(stream).map(String).join();
    const before = keys();
    console.log(Object.setPrototypeOf(stream, other) === stream, other.isPrototypeOf(stream), keys() === before);
    console.log(Object.isFrozen(Object.setPrototypeOf(Object.freeze(stream), other)));
    console.log(Object.setPrototypeOf.name, Object.setPrototypeOf.length, Object.setPrototypeOf(1, null));
    try {
      Object.setPrototypeOf(null, null);
    } catch ({ message }) {
      console.log(message);
    }`));
