import { expect, expectTypeOf, test } from 'vitest';
import { protocol } from '../../engine/author/protocol.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';

/** n0 tells n1 "commit", and half a second later it tells n2 "abort". */
const folder = folderWith({
  'split.mjs': `
    import { protocol, scenario } from 'stormglass';
    const split = protocol();
    export default scenario({
      name: 'split', nodes: 3, durationMs: 1_000, network: { lossPpm: 0, duplicationPpm: 0 },
      process: split.process(({ node, clock, emit, timers, transport }) => ({
        start() {
          if (node !== 0) return;
          timers.set(0, clock.monotonicUs() + 100_000);
          timers.set(1, clock.monotonicUs() + 600_000);
        },
        wake: (key) => transport.send(key + 1, key === 0 ? 'commit' : 'abort'),
        receive: (_from, outcome) => emit({ kind: 'decided', tx: 't1', outcome }),
      })),
      properties: [split.property('agreement', { scope: 'world', start: () => new Map(), on: {
        decided: (seen, { tx, outcome }, fail) =>
          (seen.get(tx) ?? outcome) === outcome ? seen.set(tx, outcome) : fail('The servers disagree.'),
      } })],
    });`,
});
installPackage(folder);
const stormglass = async (line: string) => (await runCommand(folder, line.split(' '))).out;

test('a failure shows both sides of its conflict, and its seeds as --seed takes them', async () => {
  const output = await stormglass('run --scenario split.mjs --first 1001 --seeds 2 --no-shrink');
  expect(output).toMatch(
    /n0 sent n1: "commit"\n.*n1 emitted the observation "decided": tx t1, outcome commit/,
  );
  expect(output).toContain('in 2 seeds: 1001, 1002');
  expect(output).not.toMatch(/1,00\d/);
});

test('the trace shows each send and each observation', async () => {
  const output = await stormglass('replay split --scenario split.mjs --seed 1 --trace');
  expect(output).toMatch(/n0 +sent +0>1 #1 "commit"/);
  expect(output).toMatch(/n1 +observed decided \{"tx":"t1","outcome":"commit"\}/);
});

test('protocol() gives messages and observations their types', () => {
  const typed = protocol<{ tx: string }, { kind: 'decided'; tx: string } | { kind: 'voted'; yes: boolean }>();
  typed.process(({ emit, transport }) => ({
    receive: (_from, message) => expectTypeOf(message).toEqualTypeOf<{ tx: string }>(),
    wake() {
      // @ts-expect-error -- a message needs its tx
      transport.send(1, {});
      // @ts-expect-error -- so does this observation
      emit({ kind: 'decided' });
    },
  }));
  const once = typed.property('once', {
    start: () => '',
    on: { decided: (_, { tx }) => tx, voted: (last, { yes }) => (yes ? last : ''), crashed: () => '' },
  });
  // @ts-expect-error -- the kind is misspelt
  typed.property('misspelt', { start: () => 0, on: { decide: () => 1 } });
  expect(once.id).toBe('once');
});
