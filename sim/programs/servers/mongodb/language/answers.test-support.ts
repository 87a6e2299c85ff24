/** For tests whose answers come from MongoDB 8.3. Types and the order of fields count. */
import { BSON, Decimal128, Double, ObjectId } from 'bson';
import { expect } from 'vitest';
import { MongoError } from '../errors.ts';
import { decode, encode } from '../values/codec.ts';
import { collatorOf } from '../values/order.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf } from '../values/value.ts';
import type { Context } from './index.ts';
import { compileFilter } from './index.ts';

export const dec = (text: string): Decimal128 => new Decimal128(text);
export const dbl = (value: number): Double => new Double(value);
export const oid = (value: number): ObjectId => new ObjectId(value.toString(16).padStart(24, '0'));
export const at = (time: string): Date => new Date(time);
export const error = (code: number): object => ({ error: code });

/** As it comes from the driver. */
export function sent<T extends Value = Doc>(value: unknown): T {
  return decode(BSON.serialize({ value })).get('value') as T;
}

/** @param others the documents of every other collection */
export function contextOf(others: readonly Doc[] = [], collation?: object): Context {
  const context: Context = {
    collator: collatorOf(collation && sent(collation)),
    variables: new Map(),
    now: new Date(0),
    random: () => 0.5,
    inAnyOrder: (items) => [...items],
    find: (_, filter) => others.filter(compileFilter(filter, context)),
  };
  return context;
}

function textOf(value: Value | undefined): string {
  const plain = BSON.deserialize(encode(docOf({ value })), { promoteValues: false, bsonRegExp: true });
  return BSON.EJSON.stringify(plain, { relaxed: false });
}

export function expectAnswer(question: unknown, run: () => Value | undefined, answer: unknown): void {
  let found;
  try {
    found = run();
  } catch (thrown) {
    if (!(thrown instanceof MongoError)) throw thrown;
    found = sent(error(thrown.code));
  }
  expect.soft(textOf(found), textOf(sent(question))).toBe(textOf(sent(answer)));
}
