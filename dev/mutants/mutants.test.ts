import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseFlags } from './flags.ts';
import { formatMutant, formatOutcome } from './format.ts';
import { draw, familyOf, startsAt } from './mutant.ts';
import { mutantsOf, mutatedFiles } from './mutations.ts';
import { nextTurn, turnsFor, type Surveyed, type Turn } from './turns.ts';

const mutants = await mutantsOf(['core/machine/barriers/generation.ts']);

test('the mutants change the code of the core, but neither its tests nor its observations', async () => {
  expect(mutatedFiles()).toContain('core/raft/election.ts');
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
  expect(new Set(mutants.map(familyOf))).toEqual(new Set(['barriers']));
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
});

test.each([
  [['--count', '0'], '--count needs a whole number from 1 on, but got "0".'],
  [['--seed', '1.5'], '--seed needs a whole number'],
  [['--seeds', '1'], "Unknown option '--seeds'"],
])('%j is refused', (args, message) => {
  expect(() => parseFlags(args)).toThrow(message);
});

function surveyed(scenario: string, family: string, cpuSeconds: number, hits = 0): Surveyed {
  return { scenario, families: [family], hash: '', cpuSeconds, hits: hits === 0 ? {} : { 7: hits } };
}

/** The scenarios of the first runs, if each run takes as long as it did in the survey. */
function order(survey: readonly Surveyed[], runs: number): readonly string[] {
  const turns = turnsFor(survey, '7', 'locks');
  return Array.from({ length: runs }, () => {
    const turn = nextTurn(turns);
    turn.seeds += 1;
    turn.cpuSeconds += survey[turns.indexOf(turn)]!.cpuSeconds;
    return turn.scenario;
  });
}

test('all scenarios that reach the mutant run before the others, which still get a turn', () => {
  const runs = order(
    [
      surveyed('elsewhere', 'locks', 0.1),
      surveyed('slow', 'locks', 2, 1),
      surveyed('busy', 'locks', 0.2, 50),
    ],
    60,
  );
  expect(runs[0]).toBe('busy');
  expect(runs.indexOf('slow')).toBeGreaterThan(0);
  expect(runs.indexOf('elsewhere')).toBeGreaterThan(runs.indexOf('slow'));
});

test('if no scenario reaches the mutant, those that check its part of the core come first', () => {
  expect(order([surveyed('raft', 'raft', 0.1), surveyed('locks', 'locks', 0.3)], 2)).toEqual([
    'locks',
    'locks',
  ]);
});

test('a survivor says whether any scenario has reached it', () => {
  const survived = (turns: readonly Turn[]): string =>
    formatOutcome({ ending: { kind: 'survived' }, cpuSeconds: 60, run: null, turns });
  expect(survived(turnsFor([surveyed('a', 'raft', 1)], '7', 'raft'))).toContain('No scenario reached');
  expect(survived(turnsFor([surveyed('a', 'raft', 1, 5)], '7', 'raft'))).toContain('1 reached');
});
