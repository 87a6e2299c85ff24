import { expect, test } from 'vitest';
import { notesToAdd } from './unjudged-lines.ts';

const runs = { about: { ofPrograms: true }, counters: { judged: { 'election-safety elections': 0 } } };

test('notes are advised unless a checker has got some, and is undecided', () => {
  expect(notesToAdd(runs as never).join()).toContain('raft.leads(term)');
  const undecided = [{ seed: 1, property: 'election-safety', message: 'Only one host made notes.' }];
  expect(notesToAdd({ ...runs, undecided } as never)).toEqual([]);
});
