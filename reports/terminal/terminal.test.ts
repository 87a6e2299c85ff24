import { describe, expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import { campaignWith } from '../result/findings.test-support.ts';
import { style, wantsColour } from '../words/style.ts';
import type { Finding } from '../../properties/finding.ts';
import type { SeedOutcome } from '../result/tally.ts';
import { formatBadInput } from './bad-input.ts';
import { formatCampaign, formatHeader, formatScenario, verdictSentence } from './terminal.ts';

const plain = style(false);
const held = campaign([outcome(1), outcome(2)], 2);

describe('a campaign', () => {
  test('starts with the version and what is run', () => {
    expect(formatHeader(held)).toBe('stormglass 0.1.0 · node 20.20.2 · 2 workers · 1 scenario × seeds 1–2');
  });

  test('that held says so first, then lists what was watched, tried and reached', () => {
    expect(formatCampaign(held, plain).join('\n')).toBe(
      `Passed: 2 runs, 1 min of virtual time in 41 s of real time.
  properties   checked committed-durable, linearizable-register, over 1.0 M
               observations (facts that the runs recorded); 3,002 operations
               linearizable
  faults       6 crashes (2 during an fsync), 4 partitions, 600 messages lost;
               the only kind of fault occurred
  reached      1 of 1 coverage goal (states that some run should reach):
               re-elected ×6
  hash         183e14a5d3a8 (of all events; the same seeds reproduce it)

  Trace one run:  npx stormglass replay crash-during-fsync --seed 1 --trace`,
    );
    expect(formatScenario(held.scenarios[0]!, plain)).toEqual([
      '  ✓ crash-during-fsync            2 seeds        1 min simulated      3,006 ops',
    ]);
  });

  test('that was violated lists each kind once, before the summary', () => {
    const lines = formatCampaign(campaign([outcome(1, [lostEntry]), outcome(2, [lostEntry])]), plain);
    expect(lines.filter((line) => line.startsWith('✗'))).toHaveLength(1);
    expect(lines).toContain('Violated: 1 kind of violation in 2 of 2 runs, 1 min of virtual time in 41 s of');
  });

  test('does not call a final check violated in the seeds in which it could not run', () => {
    const unchecked = { ...lostEntry, rule: 'could-not-run' };
    const [tally] = campaign([outcome(1, [unchecked]), outcome(2, [lostEntry])]).scenarios;
    expect(formatScenario(tally!, plain).slice(1)).toEqual([
      `      ${lostEntry.property} violated in 1 seed: 2`,
      `      ${lostEntry.property} could not run in 1 seed: 1`,
    ]);
  });

  test('checks coverage from minSeeds on, and only counts it below', () => {
    const untried = { ...outcome(1), goalHits: {} };
    expect(formatCampaign(campaign([untried], 1), plain)[0]).toMatch(/^Coverage not met/);
    const few = formatCampaign(campaign([untried], 50), plain).join('\n');
    expect(few).toMatch(/^Passed/);
    expect(few).toContain('not checked  1 kind of fault or coverage goal has not occurred yet');
  });

  test("with a user's scenario prints the command with its file", () => {
    const { scenarios, ...rest } = campaign([outcome(1)]);
    const own = scenarios.map((tally) => ({ ...tally, about: { ...tally.about, file: 'own/my kv.ts' } }));
    expect(formatCampaign({ ...rest, scenarios: own }, plain).at(-1)).toBe(
      '  Trace one run:  npx stormglass replay crash-during-fsync --scenario "own/my kv.ts" --seed 1 --trace',
    );
  });

  test('that is undecided ends with the command for the undecided seed', () => {
    const open = { ...outcome(2), undecided: [{ property: 'progress', message: 'Nothing was asked.' }] };
    expect(formatCampaign(campaign([outcome(1), open]), plain).at(-1)).toContain('--seed 2 --trace');
  });

  test('says in how many runs a property was skipped', () => {
    const skipped = { ...outcome(2), switchedOff: ['committed-durable'] };
    const text = formatCampaign(campaign([outcome(1), skipped], 2), plain)
      .join(' ')
      .replaceAll(/ +/g, ' ');
    expect(text).toContain('committed-durable (1 of 2 runs)');
  });

  test('that is not deterministic says where to look', () => {
    const trouble = {
      scenario: 'crash-during-fsync',
      seed: 1,
      message: 'event 3 differs',
      file: null,
      trace: null,
    };
    const text = formatCampaign({ ...held, nondeterminism: [trouble] }, plain).join('\n');
    expect(text).toContain('✗ crash-during-fsync, seed 1, is not deterministic\n\n  event 3 differs');
    expect(text).toMatch(/must\s+take\s+random\s+numbers\s+from\s+ports.random/);
  });

  test('has no ✓ for a scenario with a seed that differed', () => {
    const [tally] = campaign([outcome(1)]).scenarios;
    const [line, note] = formatScenario({ ...tally!, troubled: 1 }, plain);
    expect(line).toContain('✗ crash-during-fsync');
    expect(note).toBe('      1 seed could not be run, or did not repeat exactly');
  });

  test('names the next step after an error outside the simulated world, or shows where it was thrown', () => {
    const trouble = { scenario: 'own/kv', seed: 3, message: 'no such key', file: 'kv.mjs', trace: 'at fold' };
    const failed = { ...held, failures: [trouble] };
    expect(formatCampaign(failed, plain)).toContain(
      '  See where:  npx stormglass run own/kv --scenario kv.mjs --seed 3 --debug',
    );
    expect(formatCampaign(failed, plain, true)).toContain('  at fold');
  });

  test('says how many scenarios did not run, which repros are missing, and what was verified', () => {
    const [done] = campaign([outcome(1)]).scenarios;
    const [idle] = campaign([]).scenarios;
    const cut = { ...held, scenarios: [{ ...done!, verified: 1 }, idle!], complete: false };
    const text = formatCampaign({ ...cut, reproLost: 'cannot write into out (ENOSPC).' }, plain).join('\n');
    expect(text).toContain('Undecided: nothing was violated, but 1 scenario did not run;');
    expect(text).toContain('Repro files are missing: cannot write into out (ENOSPC).');
    expect(text).toContain('  verified     1 run repeated twice, and compared event by event');
  });

  test('says which faults fired without any effect', () => {
    const inert = { ...outcome(1), touched: { 'power-cut': 0 } };
    const tally = campaign(Array.from({ length: 50 }, (_, i) => ({ ...inert, seed: i + 1 })));
    expect(formatCampaign(tally, plain).join('\n')).toMatch(
      /0 of 1 kind of fault had an effect \(missing: power-cut\)[^]*power-cut occurred 100 times but\s+had no effect/,
    );
  });

  test('does not hold if no client got an answer, or nothing was checked, unless one seed was asked for', () => {
    const format = (
      counts: Partial<SeedOutcome['counts']>,
      findings: readonly Finding[] = [],
      seeds = 2,
    ): string => {
      const idle = [1, 2].slice(0, seeds).map((seed) => {
        const one = outcome(seed, findings);
        return { ...one, faults: { 'power-cut': 0 }, counts: { ...one.counts, ...counts } };
      });
      const all = campaign(idle);
      if (seeds === 1) all.scenarios[0]!.part = 'one-seed';
      return formatCampaign(all, plain).join('\n');
    };
    const silent = format({ operationsOk: 0, operationsOpen: 600 });
    expect(silent).toContain('Coverage not met: none of 1,206 operations succeeded');
    expect(silent).toContain('  not covered  crash-during-fsync: none of 1,206 operations succeeded\n');
    // Faults that never fired are checked only after more seeds.
    expect(silent).toContain('  not checked  1 kind of fault or coverage goal has not occurred yet');
    const nothing = format({ operationsOk: 0, operationsFail: 0, operationsInfo: 0, activeRuns: 0 });
    expect(nothing).toContain('crash-during-fsync: no process did anything');
    expect(format({ operationsChecked: 0 })).toMatch(
      /crash-during-fsync: no linearizability model handles the\s+operations of the workload\n/,
    );
    // Seeds whose plans switch the models off show them no operations.
    expect(format({ operationsShown: 0, operationsChecked: 0 })).toContain('Passed');
    expect(format({ operationsOk: 0 }, [lostEntry])).not.toContain('succeeded');
    const alone = format({ operationsOk: 0 }, [], 1);
    expect(alone).toContain('Not all was checked: 0 runs');
    expect(alone).toContain('  not checked  crash-during-fsync: none of 3 operations succeeded\n');
  });

  test('fits into 80 columns', () => {
    const lines = formatCampaign(campaign([outcome(1, [lostEntry]), outcome(2)]), plain);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });
});

test('bad input gives one clear line and the next step', () => {
  const problem = { code: 'BAD_SEEDS', message: 'no "ten".', next: ['try: npx stormglass run --seeds 10'] };
  expect(formatBadInput(problem, plain)).toEqual([
    'error BAD_SEEDS  no "ten".',
    '  try: npx stormglass run --seeds 10',
  ]);
});

test('colour needs a terminal, and respects NO_COLOR and --no-color', () => {
  expect(wantsColour(true, {}, undefined)).toBe(true);
  expect(wantsColour(false, {}, undefined)).toBe(false);
  expect(wantsColour(true, { NO_COLOR: '1' }, undefined)).toBe(false);
  expect(wantsColour(true, {}, false)).toBe(false);
});

test('the verdict counts the entries of the list, so two kinds at one line count once', () => {
  const tally = campaignWith(...['7', '9', '7'].map((topic) => ({ property: 'lost-updates', topic })));
  expect(verdictSentence(tally)).toMatch(/^Violated: 2 kinds of violation in 3 of 3 runs/);
  expect(verdictSentence({ ...tally, interrupted: true })).toContain(': 2 kinds of violation');
});
