import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import type { ViolationKind } from '../result/tally.ts';
import { style } from '../words/style.ts';
import { formatSearch, type Search } from './smaller-run.ts';

const kind = campaign([outcome(31, [lostEntry])]).scenarios[0]!.kinds[0]!;
const format = (one: ViolationKind, search: Search): string =>
  formatSearch(one, search, style(false)).join('\n');

test.each<[Search, string]>([
  [{ ended: 'complete', runs: 40 }, '40 smaller runs passed.'],
  [
    { ended: 'work', runs: 40 },
    'shrinking reached its work limit after 40 runs. To search longer: npx stormglass shrink',
  ],
  [{ ended: 'time', runs: 0 }, 'shrinking reached its time limit before the first run. To search longer:'],
  [{ ended: 'time' }, 'shrinking reached its time limit. To search longer:'],
  [{ ended: 'not-shown' }, 'the violation did not occur when its run was repeated.'],
])('a search that found nothing says why: %j', (search, why) => {
  const text = format(kind, search).replaceAll('\n', ' ');
  expect(text).toContain(`No smaller run shows committed-durable in crash-during-fsync, seed 31: ${why}`);
});

test('a search that found nothing smaller still says what to do about transactions', () => {
  const isolation = 'Two transactions overlap.';
  const text = format({ ...kind, example: { ...kind.example, isolation } }, { ended: 'work', runs: 40 });
  expect(text).toContain('\n  isolation    Two transactions overlap.');
});

test('a run that is only shorter does not claim that there is none', () => {
  const size = { faults: 1, operations: 0, servers: 3 };
  const shrunkFrom = { seed: 31, repro: 'out/31.json', before: size, after: size, isSmallest: true };
  const finding = { ...kind.example.finding, seq: kind.example.finding.seq - 1 };
  const shorter = { ...kind, smallest: { ...kind.example, finding, shrunkFrom } };
  const text = format(shorter, { ended: 'complete', runs: 12 });
  expect(text).toContain('Nothing can be left out of this run: 1 fault, 0 operations, 3 servers.');
});

test('a smaller run is recorded with its timeline, and with the limit that ended the search', () => {
  const size = { faults: 4, operations: 90, servers: 3 };
  const after = { ...size, operations: 2 };
  const shrunkFrom = { seed: 31, repro: 'out/31.json', before: size, after, isSmallest: false };
  const smaller = { ...kind, smallest: { ...kind.example, repro: 'out/31.shrunk.json', shrunkFrom } };
  const text = format(smaller, { ended: 'time', runs: 12 });
  expect(text).toContain('4 faults, 2 of 90\n  operations, 3 servers');
  expect(text).toContain(
    '  search       shrinking reached its time limit after 12 runs. To search longer:\n               npx stormglass',
  );
  expect(format(smaller, { ended: 'complete', runs: 12 })).not.toContain('  search');
});
