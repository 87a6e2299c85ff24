import { readFileSync } from 'node:fs';
import { validateWorkflow } from '@action-validator/core';
import { expect, test } from 'vitest';
import { readPage } from './manual.test-support.ts';

test('the jobs for GitHub in docs/testbed/ci.md are valid workflows', () => {
  const workflows = readPage('testbed/ci').match(/^jobs:\n[^`]*/gm)!;
  expect(workflows.map((jobs) => validateWorkflow(`on: push\n${jobs}`).errors)).toEqual([[], []]);
});

test('each job that we show or run installs Node before it needs it, because a runner has an older one', () => {
  const texts = [
    readPage('testbed/ci'),
    read('.github/workflows/ci.yml'),
    read('.github/workflows/long.yml'),
  ];
  const jobs = texts.flatMap((text) => text.split('runs-on:').slice(1));
  expect(jobs.length).toBeGreaterThan(6);
  for (const job of jobs) expect(/setup-node@|run: |stormglass@/.exec(job)?.[0]).toBe('setup-node@');
});

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each(['ci', 'long'])('our own workflow %s is valid', (name) =>
  expect(validateWorkflow(read(`.github/workflows/${name}.yml`)).errors).toEqual([]),
);

test('the night has a job for each part of .ci/long', () => {
  const [, parts] = /^parts=\((.*)\)/m.exec(read('.ci/long'))!;
  expect(read('.github/workflows/long.yml')).toContain(`part: [${parts!.replaceAll(' ', ', ')}]`);
});
