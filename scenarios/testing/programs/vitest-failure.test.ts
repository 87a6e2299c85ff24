/** `expectHolds` explains a failure of programs in the thread of the test. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import './parts.ts';
import { scenario } from '../../programs/scenario.ts';
import { guardingAllRuns } from '../../programs/runtime/endless.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { calls } from '../../programs/services/clients/calls.ts';
import { services } from '../../programs/services/services.ts';
import { handOverVariable } from '../vitest-hand-over.ts';
import { readHandOvers } from '../vitest-handed-over.ts';
import { expectHolds } from '../vitest.ts';

const from = mkdtempSync(join(tmpdir(), 'explained-'));
writeFileSync(join(from, 'shop.mjs'), 'setInterval(() => {}, 1_000);');
writeFileSync(
  join(from, 'client.mjs'),
  `import assert from 'node:assert';
export const buy = () => assert.fail('the price is wrong');
export const loop = () => { for (;;); };`,
);
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(from, { recursive: true }));

const shop = (call: string) =>
  scenario({
    name: 'shop',
    clients: 1,
    durationMs: 1_000,
    properties: [],
    process: services({ shop: './shop.mjs' }, { from, client: './client.mjs' }),
    workload: calls({ [call]: {} }),
  });

const failure = (more = {}): Promise<string> =>
  expectHolds(shop('buy'), { seeds: 1, ...more }).then(
    () => 'held',
    (error: Error) => error.message,
  );

test('the message and the reporter get the result of the experiments', async () => {
  vi.stubEnv(handOverVariable, from);
  const message = await failure();
  expect(message).toMatch(/^Property failed after 1 seed: the price is wrong in shop\n/);
  expect(message).toContain('\n  cause ');
  expect(message).not.toContain('Find cause:');
  const [{ campaign, page }] = readHandOvers(from) as [ReturnType<typeof readHandOvers>[number]];
  expect(campaign.scenarios[0]!.kinds[0]!.smallest!.explanation).toMatchObject({ outcome: 'no-race' });
  expect(page).toContain('No race needed');
});

test('if the time ends, the message has the timeline and a command that goes on', async () => {
  expect(await failure({ shrinkMs: Number.MIN_VALUE })).toMatch(
    /\n {2}timeline [^]*\n {2}Find cause: +STORMGLASS_SHRINK=300s STORMGLASS_SEED=1 npx vitest run /,
  );
});

test('shrinkMs: 0 turns it off', async () => {
  expect(await failure({ shrinkMs: 0 })).not.toMatch(/smallest run|\n {2}cause |Find cause:/);
});

test('a changed run that loops for ever does not hang the test', async () => {
  const search = () => runSeed(shop('loop'), 1, { onProgress() {} });
  await expect(inMacrotask(() => guardingAllRuns(search, 500))).rejects.toThrow(
    'did not give the thread back',
  );
});
