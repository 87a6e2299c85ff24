/** The scripts of the workflows, with a stand-in for Stormglass. */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { nightlyWorkflow } from './nightly-workflow.ts';
import { appOf, folderWith } from '../project.test-support.ts';
import { pullRequestWorkflow } from './pull-request-workflow.ts';

interface Step {
  readonly name?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly with?: { readonly path?: string; readonly 'merge-multiple'?: boolean };
}

interface Workflow {
  readonly jobs: { readonly [job: string]: { readonly steps: readonly Step[] } };
}

/** The first step of the job whose name or action has these words. */
function stepOf({ jobs }: Workflow, job: string, words: string): Step {
  return jobs[job]!.steps.find(({ name, uses }) => (name ?? uses)?.includes(words))!;
}

function runStep({ run }: Step, cwd: string, env: object = {}) {
  const options = { cwd, encoding: 'utf8', env: { ...process.env, ...env } } as const;
  return spawnSync('bash', ['-eo', 'pipefail', '-c', run!], options);
}

test.each([[['1']], [['1', '2']]])('the night keeps the repros of the shards %j', (shards) => {
  const workflow = parse(nightlyWorkflow(appOf({}), 's.mjs', '')) as Workflow;
  const upload = stepOf(workflow, 'seeds', 'upload-artifact').with!;
  const download = stepOf(workflow, 'report', 'download-artifact').with!;
  const last = folderWith({});
  for (const shard of shards) {
    const out = `stormglass-out/part-${shard}`;
    const job = folderWith({ [`${out}/app-${shard}.json`]: '', [`${out}/result-${shard}of2.json`]: '' });
    // download-artifact makes a folder for each artifact only if it finds several.
    const own = shards.length > 1 && download['merge-multiple'] !== true ? `part-${shard}` : '';
    const from = join(job, upload.path!.replace('${{ matrix.shard }}', shard));
    cpSync(from, join(last, download.path!, own), { recursive: true });
  }
  expect(runStep(stepOf(workflow, 'report', 'Keep the'), last).status).toBe(0);
  expect(readdirSync(join(last, 'stormglass-failing'))).toEqual(shards.map((shard) => `app-${shard}.json`));
});

test('the workflow for pull requests has the history, may only read, and keeps the repros', () => {
  const workflow = parse(pullRequestWorkflow(appOf({}), 's.mjs', 'apps/api')) as Workflow;
  expect(workflow).toHaveProperty('permissions', { contents: 'read' });
  expect(workflow).toMatchObject({
    on: 'pull_request',
    concurrency: { 'cancel-in-progress': true },
    defaults: { run: { 'working-directory': 'apps/api' } },
  });
  expect(stepOf(workflow, 'changed', 'checkout')).toMatchObject({ with: { 'fetch-depth': 0 } });
  expect(stepOf(workflow, 'changed', 'upload-artifact')).toMatchObject({
    if: '${{ !cancelled() }}',
    with: { path: 'apps/api/stormglass-out' },
  });
});

test('its script passes the base as one word, writes the summary, and keeps the exit code', () => {
  const step = stepOf(parse(pullRequestWorkflow(appOf({}), 's.mjs', '')) as Workflow, 'changed', 'Try');
  expect(step).toMatchObject({ env: { BASE: 'origin/${{ github.base_ref }}' } });
  expect(step.run).not.toContain('${{');
  const folder = folderWith({
    'bin/npx': '#!/bin/sh\nprintf "%s|" "$@"\nexit 1',
    'stormglass-out/summary.md': 'Violated',
  });
  chmodSync(join(folder, 'bin/npx'), 0o755);
  const { status, stdout } = runStep(step, folder, {
    PATH: `${folder}/bin:${process.env['PATH']}`,
    BASE: 'origin/$(a) b',
    GITHUB_STEP_SUMMARY: 'summary',
  });
  expect(stdout).toContain('|run|--scenario|s.mjs|--changed|origin/$(a) b|--time-limit|10m|');
  expect(stdout).toContain('|--reporter|terminal,github,markdown|');
  expect([status, readFileSync(join(folder, 'summary'), 'utf8')]).toEqual([1, 'Violated']);
});
