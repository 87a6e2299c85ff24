/** The files of release 0.7.0 that need PostgreSQL. An upgrade of a package may change their hashes. */
import { expect, test } from 'vitest';
import { releasedProject } from './project.test-support.ts';

const inClub = releasedProject('10affc59/club', '@electric-sql', 'pg', 'express');

test('the repro of a race that discovered() found still fails', async () => {
  const { code, out } = await inClub('replay stormglass-known/671c8219ba81.json --other-seeds 0');
  expect(out).toContain('Two requests POST /members at once both get 201');
  expect(code).toBe(1);
});

test('the project of init app finds its race, which is still known', async () => {
  const { code, out } = await inClub('run --seeds 1 --workers 1 --no-shrink --json');
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known', places: expect.arrayContaining([expect.objectContaining({ line: 13 })]) }] });
  expect(code).toBe(0);
});
