import { expect, test } from 'vitest';
import { notesToAdd } from './unchecked-lines.ts';

const runs = {
  about: { traits: { showsByNotes: true, hasConnections: true } },
  counters: { checked: { 'election-safety elections': 0 } },
};

test('notes are advised unless a checker has got some, and is undecided', () => {
  expect(notesToAdd(runs as never).join()).toContain('raft.leads(term)');
  const undecided = [{ seed: 1, property: 'election-safety', message: 'Only one host made notes.' }];
  expect(notesToAdd({ ...runs, undecided } as never)).toEqual([]);
});

test('notes that came only after their lease are not asked for again', () => {
  const counters = { checked: { 'lock-exclusion grants': 0 }, 'noted-after-lease': { 'lock-exclusion': 2 } };
  const advice = notesToAdd({ ...runs, counters } as never).join(' ');
  expect(advice).toContain('came after its lease');
  expect(advice).not.toContain('no run has reached them');
});
