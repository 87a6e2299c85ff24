import { expect, test } from 'vitest';
import { style } from '../words/style.ts';
import { formatExploration } from './exploration.ts';
import type { ExplorationFacts } from './exploration.ts';

const facts: ExplorationFacts = {
  bounds: { servers: 3, operations: 2, crashes: 1, deviations: 1, hold: 3, events: 80 },
  runs: 1_912_345,
  same: 0,
  level: 3,
  complete: true,
  violated: false,
  difference: null,
  openEnded: [],
  idle: [],
};
const format = (more: Partial<ExplorationFacts>): string => {
  const lines = formatExploration({ ...facts, ...more }, style(false));
  return lines.map((line) => line.trim()).join(' ');
};

test('the last line of a pass also names what the bounds have ruled out', () => {
  const bounds = { ...facts.bounds, crashes: 0, deviations: 0 };
  expect(formatExploration({ ...facts, bounds }, style(false)).at(-1)).toMatch(
    /^ {2}Not tried: crashes, lost or late messages, early timers, other random .* disk faults\.$/,
  );
});

test('the last sentence says exactly what was covered', () => {
  const cluster = '3 servers and 2 operations';
  const space = 'every way to add up to 1 crash and 1 other deviation to the default order of events';
  const notes =
    'In the default order, messages arrive at once and nothing fails. A deviation is a crash, a lost, held or overtaken message, or an early timer or restart. Each run was stopped 80 events after its last deviation.';
  expect(format({})).toBe(
    `✓ No violation in 1.9 M runs of ${cluster}. The search covered ${space}. ${notes} Not tried: two servers down at once, other deviations together with a message that is held for more than 3 steps (--hold), other random numbers (--seed), clock drift, slow fsyncs, duplicated messages, disk faults.`,
  );
  expect(format({ complete: false, level: 1, runs: 40 })).toBe(
    `? Not complete: no violation in 40 runs of ${cluster}, but the search stopped while trying ${space}. The run without any deviation passed. ${notes}`,
  );
  expect(format({ violated: true, level: 2, runs: 400 })).toBe(
    `✗ Found a violation after 400 runs of ${cluster}, while trying ${space}. All runs with up to 1 deviation passed. ${notes}`,
  );
  expect(format({ bounds: { ...facts.bounds, deviations: 0 } })).toContain(
    '1 crash, and no other deviation,',
  );
  expect(format({ openEnded: ['progress'] })).toContain(
    'checked during each run, but the checks that these make at the end of a complete run were skipped: progress.',
  );
});
