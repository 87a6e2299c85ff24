/** The example of `init raft`, without its notes, and with its log in a new folder. */
import { expect, test } from 'vitest';
import { raft } from '../../cli/programs/templates/raft-template.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { raftScenario } from '../../backends/index.ts';
import { folderWith } from '../../../dev/build/folders.ts';

const SYNCS = `for (const folder of ['.', 'data']) fsyncSync(openSync(folder, 'r'));`;

function edited(text: string): string {
  return text
    .replace(/import \{ raft as notes \}.*/, 'const notes: any = new Proxy({}, { get: () => () => {} });')
    .replace('  return reply(true);', "  if (!process.env['REPLIES_EARLY']) await sync();\n$&")
    .replaceAll("'raft.log'", "'data/raft.log'")
    .replace('ftruncateSync, ', '$&mkdirSync, ')
    .replace('const file = ', "mkdirSync('data', { recursive: true });\n$&")
    .replace("fsyncSync(openSync('.', 'r'));", `if (process.env['SYNCS_FOLDERS']) ${SYNCS}`);
}

const from = folderWith(Object.fromEntries(raft(20).files.map(({ path, text }) => [path, edited(text)])));

function run(
  seed: number,
  env: Record<string, string>,
  disk: 'ordered' | 'reordering' = 'reordering',
): Promise<SeedResult> {
  const replica = { run: './server.ts', port: 7000, env: { MEMBERS: 'raft-1,raft-2,raft-3', ...env } };
  const replicas = { 'raft-1': replica, 'raft-2': replica, 'raft-3': replica };
  const options = {
    from,
    replicas,
    client: './client.ts',
    electionMs: 200,
    durationMs: 3_000,
    crashes: true,
    disk,
  };
  return inMacrotask(() => runSeed(raftScenario(options), seed, { withTimeline: false }));
}

const SEED = 1;

test('a replica that never syncs its folders gets the finding, which names both', async () => {
  const { findings } = await run(SEED, {});
  expect(findings).toMatchObject([
    { property: 'lost-folder', detail: { consequence: { property: 'leader-completeness' } } },
  ]);
  expect(findings[0]?.headline).toMatch(
    /synced its new file \S+data\/raft.log, but not the folders (\S+) and \1\/data,/,
  );
});

test('on the default disk, the seed passes', async () => {
  const { findings, folderLosses, hasKeptNewNames } = await run(SEED, {}, 'ordered');
  expect([findings, folderLosses, hasKeptNewNames]).toEqual([[], undefined, true]);
});

test('with those two fsyncs, the seed passes', async () => {
  const { findings, folderLosses } = await run(SEED, { SYNCS_FOLDERS: '1' });
  expect([findings, folderLosses]).toEqual([[], undefined]);
});

test('another bug keeps its own finding in a seed that also loses a folder', async () => {
  const { findings, secondRun } = await run(SEED, { REPLIES_EARLY: '1' });
  expect([findings[0]?.property, secondRun?.reason]).toEqual(['leader-completeness', 'lost-folder']);
});

test('a warning about the Raft is dropped if it follows from the loss', async () => {
  const { findings, warnings, hash, followUps } = await run(4, {});
  expect([findings, warnings]).toEqual([[], undefined]);
  expect(followUps).toContainEqual(expect.objectContaining({ reason: 'lost-folder', hash }));
});
