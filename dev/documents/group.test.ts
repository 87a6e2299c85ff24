/** What docs/backends/servers.md says of `group()`, and how timelines show programs on the core. */
import { expect, test } from 'vitest';
import { projectOf } from './manual.test-support.ts';

const project = projectOf([]);

const client = (work: string): string => `
  import assert from 'node:assert';
  import { GroupClient } from 'stormglass/host';
  const group = new GroupClient({ peers: [1, 2, 3].map((n) => 'a-' + n + ':7000'), insecure: true });
  export async function work() { ${work} }
  export const isUnchanged = async () => assert.equal((await group.get('stock')).value, null);`;

async function show(service: string, work: string, faults = '', seeds = '--seed 1') {
  project.write('client.mjs', client(work));
  project.write(
    'scenario.mjs',
    `import { atEachStep, atEnd, calls, group, scenario, services } from 'stormglass';
    export default scenario({
      name: 'shop', clients: 1, durationMs: 1_500,
      process: services({ a: ${service} }, { client: './client.mjs' }),
      workload: calls({ work: {} }, { thinkMs: 200 }),
      faults: [${faults}],
      properties: [atEnd('isUnchanged')],
    });`,
  );
  const { code, out } = await project.run(`run --scenario scenario.mjs ${seeds} --no-shrink --verbose`);
  return { code, out: out.replaceAll(/\s+/g, ' ') };
}

const ownReplicas = `{ run: './server.mjs', replicas: 3, env: (n) => ({ ID: String(n - 1) }), commands: { flock: () => '' } }`;

test.each(['group()', ownReplicas])(
  'a timeline has the keys, and no bytes or files of the core',
  async (a) => {
    project.write(
      'server.mjs',
      `import { startReplica } from 'stormglass/host';
    const peers = [1, 2, 3].map((n) => 'a-' + n + ':7000');
    await startReplica({ id: Number(process.env.ID), peers, bind: '0.0.0.0:7000', folder: '/data', insecure: true });`,
    );
    const { code, out } = await show(a, "await group.put('stock', 110);");
    expect(out).toContain('put stock = 110');
    expect(out).not.toMatch(/\/data\/|bytes: |ran a timer/);
    expect(code).toBe(1);
  },
);

test('locks and barriers work, and are checked', async () => {
  const { code, out } = await show(
    'group()',
    `await group.withLock('l', async () => {});
    const day = await group.barrier('day' + Math.random());
    await day.register('me');
    assert.equal(await day.arrive('me'), 'tripped');`,
  );
  expect(out).toMatch(/work\(\) \d+ succeeded, 0 failed, 0 with an unknown/);
  expect(code).toBe(0);
});

test.each([
  ['group()', 'await group.changeMembers({ remove: [2] });', 'The members of a group() cannot change'],
  ['group({ replicas: 0 })', '', 'replicas'],
  ["group({ machine: './ledger.ts' })", '', 'is no state machine'],
])('%s refuses: %s', async (service, work, words) => {
  const { code, out } = await show(service, `${work} await group.put('stock', 1);`);
  expect(out).toContain(words);
  expect([0, 1]).not.toContain(code);
});

test('atEachStep() hits a client that uses a group itself', async () => {
  const { code, out } = await show(
    'group()',
    "await group.put('other', 1);",
    'atEachStep()',
    '--until-covered',
  );
  expect(out).toMatch(/crash-at-step ×\d+.*pause-at-step ×\d+|pause-at-step ×\d+.*crash-at-step ×\d+/);
  expect(code).toBe(0);
});

test('atEachStep() is refused if it has nothing to try', async () => {
  const { code, out } = await show('group()', "await group.put('other', 1);", "atEachStep({ only: 'a' })");
  expect([code, out]).toEqual([2, expect.stringContaining('atEachStep() has nothing to try')]);
});
