import { expect, test } from 'vitest';
import { isSecret } from './signs.ts';

test.each([
  ['DB_PASSWORD', '42', true],
  ['DB_PASS_2', '7', true],
  ['ADMIN_PIN', '12', true],
  ['PASSWORD_ADMIN', '123456', true],
  ['PASSWORD_STRENGTH', '2', false],
  ['passwordHistory', '100', false],
  ['SESSIONS_PER_TOKEN', '10', false],
  ['TOKEN_VALIDITY', '3600', false],
])('whether the number in %s=%s is a secret', (name, value, expected) => {
  expect(isSecret(name, value)).toBe(expected);
});
