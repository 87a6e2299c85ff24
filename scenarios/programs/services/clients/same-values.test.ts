import { expect, test } from 'vitest';
import type { HttpCall } from './http-calls.ts';
import { keysOf } from './known-values.ts';
import { singular } from './response-values.ts';
import { EarlierWrites, fieldsIn, withSameValues } from './same-values.ts';

const kinds = { code: 'Place', location: 'Place', from: 'Place', to: 'Place' };
const callOf = (body: object): HttpCall => ({ base: '', body, kinds });
const transfer = callOf({ to: 'y', from: 'x', sku: 'z', quantity: 9 });

test('the sending side takes the value of its kind, and the other side keeps its own', () => {
  const receipt = fieldsIn(callOf({ location: 'a', lines: [{ sku: 'b', quantity: 2 }] }), 'receipt');
  const { body } = withSameValues(transfer, fieldsIn(transfer, 'transfer'), [receipt]);
  expect(body).toEqual({ to: 'y', from: 'a', sku: 'b', quantity: 9 });
});

test('a client changes the values of a route only after a refusal, and takes them from one write', () => {
  const writes = new EarlierWrites();
  writes.learn('POST /places', callOf({ code: 'c' }), 'place', 201, true);
  writes.learn('POST /products', callOf({ sku: 'd' }), 'product', 201, true);
  writes.learn('POST /receipts', callOf({ location: 'a', sku: 'b', quantity: 2 }), 'receipt', 201, true);
  const filled = (): HttpCall => writes.fill('POST /transfers', transfer, 'transfer');
  expect(filled()).toBe(transfer);
  writes.learn('POST /transfers', transfer, 'transfer', 409, true);
  expect(filled().body).toEqual({ to: 'c', from: 'a', sku: 'b', quantity: 2 });
  writes.learn('POST /transfers', transfer, 'transfer', 201, true);
  expect(filled()).toBe(transfer);
});

test.each([
  [{ enum: ['paid'] }, 'open', 'paid'],
  [{ maxLength: 4 }, 'opened', 'paid'],
  [{ pattern: '^p' }, 'open', 'paid'],
  [{ format: 'hostname' }, 'a@b.example', 'paid'],
  [{}, 7, 'paid'],
  [{ maxLength: 4 }, 'open', 'open'],
])('a field with %j takes %j only if that fits', (status, earlier, expected) => {
  const writes = new EarlierWrites();
  const call = { ...callOf({ status: 'paid' }), limits: { status } };
  writes.learn('POST /tickets', callOf({ status: earlier }), 'ticket', 201, true);
  writes.learn('PATCH /orders', call, 'order', 409, true);
  expect(writes.fill('PATCH /orders', call, 'order').body).toEqual({ status: expected });
});

test('an id finds its thing behind other words, and in the plural', () => {
  expect(keysOf('sourceAccountId', 'transfer')).toContain('accountid');
  expect(['warehouses', 'statuses'].map(singular)).toEqual(['warehouse', 'status']);
});
