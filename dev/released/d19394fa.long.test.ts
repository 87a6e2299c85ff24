/** The files of release 0.6.0 that need PostgreSQL. An upgrade of a package may change their hashes. */
import { expect, test } from 'vitest';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('d19394fa', '@electric-sql', 'pg');
const inClub = releasedProject('d19394fa/club', '@electric-sql', 'pg', 'express');

test.each([
  ['pools', 'hold all connections of a pool'],
  ['deadlocks', 'They deadlock, and B gets 500'],
])('the repro of the kind %s still fails', async (kind, message) => {
  const { code, out } = await stormglass(`replay repros/${kind}.json`);
  expect(out).toContain(message);
  expect(code).toBe(1);
});

test('the project of init app finds its race', async () => {
  const { code, out } = await inClub('run --seeds 1 --workers 1 --no-shrink');
  expect(out).toContain('Two requests POST /members at once both get 201');
  expect(code).toBe(1);
});
