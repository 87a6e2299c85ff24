import { expect, test } from 'vitest';
import { ruleOfCommit } from './commit-rule.ts';
import type { Sent } from './message-book.ts';

const append = { type: 'AppendEntries', term: 1, entries: [{ index: 1, term: 1 }], commit: 0 };
const disk = { writtenBytes: 80, syncedBytes: 0 };
const sent = [
  { number: 1, at: 10, node: 0, to: 1, message: append, disk },
  { number: 2, at: 10, node: 0, to: 2, message: append, disk },
  { number: 3, at: 20, node: 1, to: 0, message: { type: 'AppendReply', term: 1, isSuccess: true, upTo: 1 } },
] as unknown as Sent[];

test.each([
  [0, 'early-commit'],
  [80, undefined],
])('a leader that commits on one acknowledgement, with %i of 80 bytes synced: %s', (synced, rule) => {
  const evidence = [{ at: 30, node: 0, text: 'applied entry 1' }];
  const book = { sent, readAtUs: new Map([[3, 30]]), syncedAtRead: new Map([[3, synced]]) };
  expect(ruleOfCommit({ rule: 'missing-entry', message: '', about: { entry: 1 }, evidence }, book)).toBe(
    rule,
  );
});
