/** The nightly workflow's own shell step, with the repro of a trial. `npm test` builds first. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageWith } from '../../../dev/build/folders.ts';
import { installPackage, program, root, runWarm } from '../tests/installed-package.test-support.ts';
import { onlyRaces, teamsApi } from './teams.test-support.ts';

const files = {
  'scenario.mjs': `import { atomicCalls, calls, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'teams',
  process: services({ redis: redis(), api: { run: './api.mjs', replicas: 2 } }, { client: './client.mjs' }),
  workload: calls({ join: ({ unique }) => ({ team: unique(), user: unique() }) }),
  properties: [${onlyRaces}],
});
`,
  ...teamsApi,
  'client.mjs': `export async function join({ team, user }) {
  const signal = AbortSignal.timeout(5_000);
  await fetch(\`http://api/teams/\${team}/\${user}\`, { method: 'POST', signal });
}
`,
};

interface Workflow {
  readonly jobs: { readonly again: { readonly steps: readonly { readonly run?: string }[] } };
}

test('the workflow fails for a kept repro until its finding is accepted, and then forgets it', async () => {
  const folder = packageWith(files);
  installPackage(folder);
  mkdirSync(join(folder, 'node_modules/.bin'));
  const command = `#!/bin/sh\nexec "${process.execPath}" "${program}" "$@"`;
  writeFileSync(join(folder, 'node_modules/.bin/stormglass'), command, { mode: 0o755 });
  await runWarm(folder, ['init', 'app', '--no-start']);
  const { jobs } = parse(readFileSync(join(folder, 'stormglass/nightly.yml'), 'utf8')) as Workflow;
  const script = jobs.again.steps.find(({ run }) => run?.includes(' replay '))!.run!;
  const night = (): { code: number | null; out: string; kept: readonly string[] } => {
    const ran = spawnSync('bash', ['-eo', 'pipefail', '-c', script], { cwd: folder, encoding: 'utf8' });
    return { code: ran.status, out: ran.stdout, kept: readdirSync(join(folder, 'stormglass-failing')) };
  };

  await runWarm(folder, 'run --scenario scenario.mjs --until-covered --workers 1 --no-shrink'.split(' '));
  const repro = readdirSync(join(folder, 'stormglass-out')).find((name) => name.startsWith('teams-'))!;
  cpSync(join(folder, 'stormglass-out', repro), join(folder, 'stormglass-failing', repro));
  expect(night()).toEqual({ code: 1, out: expect.stringContaining('still fails'), kept: [repro] });

  await runWarm(folder, ['accept']);
  expect(night()).toEqual({ code: 0, out: expect.stringContaining('Known:'), kept: [] });
  // The changelog has this line for workflows that users have already.
  const line = script.split('\n').find((one) => one.includes(' replay '))!;
  expect(readFileSync(join(root, 'CHANGELOG.md'), 'utf8')).toContain(line.trim());
});
