/** The stub of the recipe responds as the manual says, to a client with a fixed HTTPS address. */
import { expect, test } from 'vitest';
import { charge } from './http-stubs.test-support.ts';

test('the stub reads a form, and declines a large amount', async () => {
  const out = await charge('reliable', ['amount=5&metadata[order]=1', 'amount=5000&metadata[order]=2']);
  expect(out).toContain('0s 200 {"id":"ch_1","amount":5}');
  expect(out).toContain('0s 402 {"error":{"type":"card_error"');
  expect(out).not.toContain('✗');
});
