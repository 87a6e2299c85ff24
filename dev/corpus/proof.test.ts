import { beforeAll, describe, expect, test } from 'vitest';
import { entries, type Entry } from './entries.test-support.ts';
import { runGuards } from './run-guards.test-support.ts';

/** An entry that puts `text` into the source of elections, and names a test of them as its guard. */
function wrongEntry(
  name: string,
  text: string,
  test = 'in a group of one needs only its own vote on disk',
): Entry {
  const start = 'function startPreVote(s: RaftState, now: number): void {';
  return {
    name,
    bug: 'This entry tests the proof itself.',
    undo: [{ file: 'core/raft/election.ts', replace: start, with: text.replace('…', start) }],
    guard: { file: 'core/raft/election.test.ts', test },
  };
}

const wrongEntries: readonly (readonly [string, Entry, RegExp])[] = [
  ['changes nothing', wrongEntry('harmless', '…'), /passes although the fix is undone/],
  ['makes the code throw', wrongEntry('throws', '… typo();'), /not by an assertion.*typo is not defined/s],
  ['keeps the code from loading', wrongEntry('unloadable', 'typo(); …'), /not by an assertion.*typo is/s],
  ['names no test', wrongEntry('renamed', '…', 'no such test'), /has 0 tests of that name/],
];

let problems: ReadonlyMap<string, string | null>;

beforeAll(async () => {
  problems = await runGuards([...entries, ...wrongEntries.map(([, entry]) => entry)]);
});

describe('a guard passes as the code is, and fails with its fix undone', () => {
  test.each(entries.map(({ name }) => name))('%s', (name) => {
    expect(problems.get(name), problems.get(name) ?? undefined).toBeNull();
  });
});

test.each(wrongEntries)('the proof refuses an entry that %s', (_, { name }, problem) => {
  expect(problems.get(name)).toMatch(problem);
});
