/** The faults of connections and names in scenarios: their plans, their effects, and their timelines. */
import { describe, expect, test } from 'vitest';
import { timelineSentence } from '../../../../reports/timeline/step.ts';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import * as s from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../engine/run/verify-run.ts';

const files = {
  'bank.mjs': `
    import { createServer } from 'node:net';
    createServer((socket) => socket.on('error', () => {}).on('data', () => socket.write('x'.repeat(2_000)))).listen(7);`,
  // The shop expects that nothing ever goes wrong.
  'shop.mjs': `
    import assert from 'node:assert';
    import { once } from 'node:events';
    import { connect } from 'node:net';
    import { setTimeout as sleep } from 'node:timers/promises';
    const socket = connect(7, 'bank');
    for (;; await sleep(100)) {
      socket.write('?');
      const [answer] = await once(socket, 'data', { signal: AbortSignal.timeout(3_000) });
      assert.equal(answer.length, 2_000);
    }`,
  'other.mjs': 'setInterval(() => {}, 1_000);',
};

function scenarioWith(fault: s.Nemesis): s.Scenario {
  const folder = folderWith(files);
  const run = (name: string): string => `${folder}/${name}.mjs`;
  return s.scenario({
    name: 'network',
    durationMs: 10_000,
    process: s.services({ other: run('other'), bank: run('bank'), shop: run('shop') }),
    faults: [fault],
    properties: [],
  });
}

const only = 'bank';

describe('a timeline shows', () => {
  test.each([
    ['connection 1 from shop to bank was reset by the network', s.resets({ only })],
    ['connection 1 from shop to bank went silent', s.silentConnections({ only, stuck: 0 })],
    ['connection 1 from shop to bank got stuck', s.silentConnections({ only, stuck: 1 })],
    ['bytes from and to bank arrived in several chunks', s.splitWrites({ only })],
    ['bank was not up yet, and refused connections', s.startTrouble({ only, closing: 0 })],
    ['bank closed new connections at once', s.startTrouble({ only, closing: 1 })],
    ['bank was killed for a move to another address', s.newAddresses({ only })],
    ['DNS lookups of shop failed (EAI_AGAIN)', s.dnsFailures({ only: 'shop', slow: 0, everyMs: 0 })],
  ])('%s', async (words, fault) => {
    const world = scenarioWith(fault);
    const { timeline = [] } = await inMacrotask(() => runSeed(world, 1));
    expect(timeline.map((step) => timelineSentence(step, world.plan(1).world)).join('\n')).toContain(words);
    expect(await inMacrotask(() => verifySeed(world, 1))).toEqual({ same: true });
  });
});

test.each([
  ['resets', s.resets],
  ['silentConnections', s.silentConnections],
  ['splitWrites', s.splitWrites],
  ['startTrouble', s.startTrouble],
  ['dnsFailures', s.dnsFailures],
])('%s touches nothing on a host without traffic', async (_, make) => {
  const { touched, findings } = await inMacrotask(() => runSeed(scenarioWith(make({ only: 'other' })), 1));
  expect(findings).toEqual([]);
  expect(Object.values(touched).filter((count) => count > 0)).toEqual([]);
});

test.each([
  ['partitions', s.partitions],
  ['flappingLinks', s.flappingLinks],
  ['lossyLinks', s.lossyLinks],
  ['slowLinks', s.slowLinks],
  ['duplicatingLinks', s.duplicatingLinks],
  ['reorderingLinks', s.reorderingLinks],
  ['newAddresses', s.newAddresses],
])('%s hits only the named service', (_, make) => {
  const { episodes } = scenarioWith(make({ only })).plan(1).world;
  expect(new Set(episodes.map(({ target }) => JSON.stringify(target)))).toEqual(new Set(['{"hosts":[1]}']));
});

test.each([
  ['resets() has no "lastMs"', () => s.resets({ lastMs: 1 } as object)],
  ['stuck is 2: a share', () => s.silentConnections({ stuck: 2 })],
  ['dnsLateMs is -1', () => s.newAddresses({ dnsLateMs: -1 })],
  ['the kind ring chooses its own hosts', () => s.partitions({ only, kinds: { ring: 1 } })],
  ['only names the service "bnak"', () => scenarioWith(s.startTrouble({ only: 'bnak' })).plan(1)],
])('a wrong option is refused: %s', (message, make) => {
  expect(make).toThrow(message);
});
