import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseFlags } from './flags.ts';
import { formatMutant, formatOutcome } from './format.ts';
import { draw, startsAt } from './mutant.ts';
import { mutantsOf, mutatedFiles } from './mutations.ts';
import { runsThatReach, type Surveyed } from './reaching-runs.ts';
import { withStatementsInBlocks } from './statements.ts';

const mutants = await mutantsOf(['core/machine/barriers/generation.ts']);

test('the mutants change the code of the core, but neither its tests nor its observations', async () => {
  expect(mutatedFiles()).toEqual(
    expect.arrayContaining(['core/raft/election.ts', 'core/client/client.ts', 'core/machine/locks/lock.ts']),
  );
  expect(mutatedFiles().filter((file) => file.includes('.test'))).toEqual([]);
  expect(mutants.map(formatMutant)).toContainEqual(
    expect.stringMatching(
      /generation\.ts:\d+:\d+ {2}barrier\.generation < last {2}→ {2}barrier\.generation <= last$/,
    ),
  );
  // The observation in this file has a comparison, which would be mutated anywhere else.
  const ofCommits = await mutantsOf(['core/raft/commit.ts']);
  const lines = readFileSync('core/raft/commit.ts', 'utf8').split('\n');
  expect(ofCommits.filter(({ start }) => lines[start.line]!.includes('observe'))).toEqual([]);
});

test('a seed draws the same mutants each time, none twice, and a higher count adds to them', () => {
  expect(draw(mutants, 1, 9).slice(0, 4)).toEqual(draw(mutants, 1, 4));
  expect(draw(mutants, 2, 4)).not.toEqual(draw(mutants, 1, 4));
  expect(new Set(draw(mutants, 1, 1_000)).size).toBe(mutants.length);
});

test('--only takes a place as the command prints it', () => {
  const [mutant] = draw(mutants, 1, 1);
  const [printed = ''] = formatMutant(mutant!).split(' ');
  const [place] = parseFlags(['--only', `./${printed}`]).only;
  expect(startsAt(mutant!, place!)).toBe(true);
  expect(startsAt(mutant!, { ...place!, line: 1 })).toBe(false);
  expect(startsAt(mutant!, parseFlags(['--only', 'core/machine/']).only[0]!)).toBe(true);
  expect(startsAt(mutant!, parseFlags(['--only', 'core/mach']).only[0]!)).toBe(false);
});

test.each([
  [['--count', '0'], '--count needs a whole number from 1 on, but got "0".'],
  [['--seed', '1.5'], '--seed needs a whole number'],
  [['--sede', '1'], "Unknown option '--sede'"],
])('%j is refused', (args, message) => {
  expect(() => parseFlags(args)).toThrow(message);
});

test('each statement can be left out by itself, except observations and assertions', async () => {
  expect(
    withStatementsInBlocks('function f() { a(); if (b) c(); assert(d); s.observe?.(e); return 1; }'),
  ).toBe('function f() { {a();} if (b) {c();} assert(d); s.observe?.(e); return 1; }');
  const ofHolders = await mutantsOf(['core/client/held-lock.ts']);
  expect(ofHolders).toContainEqual(
    expect.objectContaining({ original: '{this.#session = session;}', replacement: '{}' }),
  );
});

function surveyed(scenario: string, seed: number, cpuSeconds: number, hits = 0): Surveyed {
  return { scenario, seed, hash: '', cpuSeconds, hits: hits === 0 ? {} : { 7: hits } };
}

test('only the runs that reach a mutant are repeated, and one of each scenario comes first', () => {
  const survey = [
    surveyed('other', 1, 0.1),
    surveyed('slow', 1, 2, 1),
    surveyed('busy', 1, 1, 5),
    surveyed('busy', 2, 1, 50),
  ];
  expect(runsThatReach(survey, '7').map(({ scenario, seed }) => `${scenario} ${seed}`)).toEqual([
    'busy 2',
    'slow 1',
    'busy 1',
  ]);
});

test('a survivor was either never reached, or masked', () => {
  const survived = (passed: number, changed: number): string =>
    formatOutcome({ ending: { kind: 'survived' }, cpuSeconds: 60, run: null, passed, changed });
  expect(survived(0, 0)).toContain('never reached');
  expect(survived(9, 2)).toContain(
    'masked: 9 runs executed the mutated code, and it changed the trace of 2.',
  );
});
