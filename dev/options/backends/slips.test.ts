/** A value that is probably a slip gets one warning, and keeps the effect that it had in release 0.8.0. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  installPackage,
  program,
  runNode,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import * as sg from '../../../scenarios/backends/index.ts';

type Fields = () => Partial<sg.ScenarioSpec>;

function load(fields: Fields): { readonly made: sg.Scenario; readonly warnings: readonly unknown[] } {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const spec = { name: 'x', process: sg.replica(), nodes: 3, durationMs: 900, properties: [] };
  const made = sg.scenario({ ...spec, workload: sg.mix({ put: 1 }), ...fields() });
  return { made, warnings: write.mock.calls.map(([text]) => text) };
}

afterEach(() => vi.restoreAllMocks());

test.each<[string, Fields, string]>([
  ['For 20 %, write 200000', () => ({ network: { lossPpm: 0.2 } }), 'ac8033a7420e'],
  ['1000000 is already 100 %', () => ({ network: { duplicationPpm: Infinity } }), 'ec73ac384220'],
  ['1 is already 100 %', () => ({ faults: [sg.pauses({ everyMs: 300, leader: 50 })] }), 'e929a9de2518'],
  ['Write 1 if', () => ({ faults: [sg.crashes({ everyMs: 300, downMax: true as never })] }), '588553221145'],
  [
    'kinds.split',
    () => ({ faults: [sg.partitions({ everyMs: 300, kinds: { split: 0.5 } })] }),
    'e4ee0eaf898d',
  ],
  ['the smaller one first', () => ({ workload: sg.mix({ put: 1 }, { thinkMs: [90, 20] }) }), '503a8a93da0b'],
  ['delayUs of', () => ({ faults: [sg.slowLinks({ everyMs: 300, delayUs: [-2, 5] })] }), '76c097eabba9'],
  [
    'raise the -1',
    () => ({ faults: [sg.lossyLinks({ everyMs: 300, lossPpm: [500_000, -1] })] }),
    'c07465f80ff7',
  ],
  ['keys of', () => ({ workload: sg.mix({ put: 1 }, { keys: [0, 5] }) }), 'a88f0ab02bc0'],
  ['electionMs of', () => ({ process: sg.replica({ electionMs: [0, 300] }) }), 'aa7a494a9163'],
])('a slip keeps its run, and warns: %s', (words, fields, hash) => {
  const { made, warnings } = load(fields);
  expect(warnings).toEqual([expect.stringContaining(words)]);
  expect(sg.runSeed(made, 2).hash).toBe(hash);
});

test('a negative draw of a delay sends no message into the past', () => {
  const { made } = load(() => ({
    network: { duplicationPpm: 500_000 },
    faults: [sg.slowLinks({ everyMs: 100, delayUs: [-900_000, 5] })],
  }));
  expect(sg.runSeed(made, 2).findings).toEqual([]);
});

test('values that mean what they say get no warning', () => {
  const { warnings } = load(() => ({
    network: { lossPpm: 0, duplicationPpm: '900' as never, reorderPpm: 1_000_000 / 3 },
    workload: sg.mix({ put: 1, get: 0 }, { thinkMs: [0, 0.5] }),
    faults: [sg.crashes({ downMax: Infinity }), ...sg.raftFaults({ electionMs: 2.5 })],
  }));
  expect(warnings).toEqual([]);
});

test.each<[string, Fields]>([
  ['lossPpm of lossyLinks() is ""', () => ({ faults: [sg.lossyLinks({ lossPpm: '' as never })] })],
  ['jumpMs', () => ({ faults: [sg.jumpingWallClocks({ jumpMs: [1, 2] as never })] })],
  ['minSeeds', () => ({ minSeeds: [1, 2] as never })],
  ['sliceBytes', () => ({ process: sg.replica({ sliceBytes: [1.5, 100] }) })],
  ['delayUs', () => ({ faults: [sg.slowLinks({ delayUs: [-5, 0] })] })],
  ['keys of mix() is [2]', () => ({ workload: sg.mix({ put: 1 }, { keys: [2] as never }) })],
  ['20 uncompacted entries', () => ({ process: sg.replica({ uncompactedEntries: 20 }) })],
  ['never end', () => ({ workload: sg.memberChanges({ founders: 3, everyMs: 0 }, sg.mix({ put: 1 })) })],
])('a value that cannot work is refused: %s', (words, fields) => {
  expect(() => load(fields)).toThrow(words);
});

test('a command warns once for all its workers, and the repro of such a scenario replays', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-slips-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  installPackage(folder);
  writeFileSync(
    join(folder, 's.mjs'),
    `import { property, replica, scenario } from 'stormglass';
    const on = { leaderElected: (state, seen, fail) => fail('elected') };
    export default scenario({
      name: 'x', process: replica(), nodes: 3, durationMs: 900, network: { lossPpm: 0.2, reorderPpm: '900' },
      properties: [property('no-leader', { scope: 'world', start: () => 0, on })],
    });`,
  );
  const words = 'run --scenario s.mjs --seeds 4 --workers 2 --no-shrink'.split(' ');
  const ran = await runNode(folder, [program, ...words]);
  expect(ran.err.match(/(?<=warning: )\S+/g)).toEqual(['network.lossPpm']);
  const replayed = await runNode(folder, [program, 'replay', 'stormglass-out/x-1.json']);
  expect([ran.code, replayed.code]).toEqual([1, 1]);
});
