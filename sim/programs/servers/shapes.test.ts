import { expect, test } from 'vitest';
import { factsOf } from './notes.test-support.ts';

const shapeOf = (protocol: string, text: string) => factsOf(protocol, text).shape;

test.each([
  ['http', 'POST /v1/orders/c1x7/items?page=2 {"a":1}', 'POST /v1/orders/*/items'],
  ['http', 'POST /shop.v1.Orders/Place', 'POST /shop.v1.Orders/Place'],
  ['redis', 'SET lock:order:17 4f1c PX 500 NX', 'SET lock:order:*'],
  ['redis', 'EXEC', 'EXEC'],
  ['redis', 'EVALSHA 9a1b2c3d… 2 bull:mail:17 bull:mail:wait 5', 'EVALSHA 9a1b2c3d… bull:mail:*'],
  ['redis', 'EVAL return redis.call("del", KEYS[1]) 1 lock:7', 'EVAL return redis.call("del", KEYS[1])'],
  [
    'postgres',
    "/* id 7 */ UPDATE t1\n SET a = -5, b = 'it''s' WHERE id = $1;",
    'UPDATE t1 SET a = ?, b = ? WHERE id = ?',
  ],
  ['postgres', 'INSERT INTO "t 2" VALUES ($1, $2), ($3, $4)', 'INSERT INTO "t 2" VALUES (?)'],
  ['postgres', 'RELEASE SAVEPOINT "sp-81f"', 'RELEASE SAVEPOINT *'],
] as const)('%s: %s', (protocol, text, shape) => {
  expect(shapeOf(protocol, text)).toBe(shape);
});

test('long statements that differ at their end keep different shapes', () => {
  const select = (table: string) => shapeOf('postgres', `SELECT ${'name, '.repeat(100)}id FROM ${table}`);
  expect(select('orders')).not.toBe(select('users'));
  expect(select('orders').length).toBeLessThan(210);
});
