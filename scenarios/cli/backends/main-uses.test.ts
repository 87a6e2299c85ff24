/** One small run of each main use, from end to end, with the installed package. */
import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { onlyRaces, teamsApi } from '../findings/teams.test-support.ts';
import { installPackage, runWarm } from '../tests/installed-package.test-support.ts';

function project(files: Record<string, string>) {
  const folder = projectWith(files);
  installPackage(folder);
  return { folder, stormglass: (command: string) => runWarm(folder, command.split(' ')) };
}

test('the notes of a program show that its lock has two holders', async () => {
  const { stormglass } = project({
    'scenario.mjs': `import { lockProperties, scenario, services } from 'stormglass';
      const process = services({ worker: { run: './worker.mjs', replicas: 2 } });
      export default scenario({ name: 'workers', durationMs: 1_000, process, properties: lockProperties });`,
    'worker.mjs': `import { lock } from 'stormglass/notes';
      lock.acquired('orders', { ttlMs: Infinity });
      setTimeout(() => lock.releasing('orders'), 500);`,
  });
  const { code, out } = await stormglass('run --scenario scenario.mjs --seeds 1 --workers 1 --no-shrink');
  expect(out).toMatch(/Lock orders was granted to worker-2, while worker-1 held it.*worker\.mjs:2/s);
  expect(code).toBe(1);
});

test('the race of a backend is found without an assertion, and its line is named', async () => {
  const { stormglass } = project({
    ...teamsApi,
    'scenario.mjs': `import { atomicCalls, calls, redis, scenario, services } from 'stormglass';
      export default scenario({
        name: 'teams',
        process: services({ redis: redis(), api: './api.mjs' }, { client: './client.mjs' }),
        workload: calls({ join: ({ unique }) => ({ team: unique(), user: unique() }) }),
        properties: [${onlyRaces}],
      });`,
    'client.mjs': `export async function join({ team, user }) {
      await fetch(\`http://api/teams/\${team}/\${user}\`, { method: 'POST' });
    }`,
  });
  const { code, out } = await stormglass('run --scenario scenario.mjs --seeds 1 --workers 1 --no-shrink');
  expect(out).toContain('Fails when B runs while A is between api.mjs:4 and api.mjs:5.');
  expect(code).toBe(1);
});
