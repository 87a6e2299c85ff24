/** These tests take too long for `http-stubs.test.ts`. */
import { expect, test } from 'vitest';
import { charge, project } from './http-stubs.test-support.ts';

test('the recipe passes', () => project.expectToHold('payments.ts', 5));

test('the slow stub takes seconds', async () =>
  expect(await charge('slow', ['amount=5'])).toMatch(/[3-8]s 200 /));

test('the failing stub answers with 503', async () =>
  expect(await charge('failing', ['amount=5'])).toContain('0s 503 '));

test('the check of the stub finds an order that was paid twice', async () => {
  const bodies = [7, 7, 7].map((order) => `amount=5&metadata[order]=${order}`);
  expect(await charge('reliable', bodies)).toMatch(/✗ nobodyPaidTwice[^]*1 !== 3/);
});
