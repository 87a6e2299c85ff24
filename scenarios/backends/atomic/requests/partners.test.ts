import { expect, test } from 'vitest';
import { USER } from './fields.ts';
import type { Operation } from './operations.ts';
import { otherValues } from './partners.ts';

test('a field of the body that is called `user` gives no value to the headers of the user', () => {
  const instances = ['ann', 'bob'].map((name, call) => ({
    position: { call, request: 0 },
    request: { route: 'POST /leads' },
    fields: new Map([
      [USER, `[["cookie","${name}"]]`],
      ['body user', `id of ${name}`],
    ]),
  }));
  const operation = { instances } as unknown as Operation;
  const others = otherValues(USER, '[["cookie","ann"]]', { call: 2, request: 0 }, operation, [operation]);
  expect(others).toEqual(['[["cookie","bob"]]']);
});
