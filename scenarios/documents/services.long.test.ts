/** The examples of services that start PostgreSQL or shrink a run. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(
  ['start/your-own-application', 'recipes/lost-update', 'recipes/grpc-retry', 'guides/shrink'],
  ['express', 'pg', '@electric-sql', '@grpc'],
);

test('the backend loses an update in PostgreSQL, and holds if the database does the sum', async () => {
  await project.expectAsShown('run --scenario points.ts --seed 1 --no-shrink', 1);
  project.fix('src/server.ts', /const \{ rows \}[^]*\[id, points\]\);/);
  await project.expectToHold('points.ts', 10);
});

test('shrink writes the test that the guide shows', async () => {
  const emitted = join(project.folder, 'paid-twice.test.ts');
  rmSync(emitted);
  await project.run('run --scenario invoices.ts --seed 1 --no-shrink');
  await project.expectAsShown('shrink stormglass-out/invoices-1.json --emit vitest=paid-twice.test.ts', 0);
  expect(readFileSync(emitted, 'utf8')).toBe(project.files.get('paid-twice.test.ts'));
});
