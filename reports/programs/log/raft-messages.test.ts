import { expect, test } from 'vitest';
import type { ObservationOf } from '../../../core/observe.ts';
import { sendingLines } from './raft-messages.ts';

const sent = (type: string, ...lines: string[]) =>
  ({ message: { type }, lines }) as unknown as ObservationOf<'raftSent'>;

test('a line that sends several kinds of message gives way to its caller, or to no line', () => {
  const all = [
    sent('RequestVote', 'rpc.js:5', 'rpc.js:20', 'raft.js:30'),
    sent('AppendEntries', 'rpc.js:5', 'raft.js:60'),
    sent('VoteReply', 'rpc.js:9'),
    sent('AppendReply', 'rpc.js:9'),
  ];
  expect(all.map(sendingLines(all))).toEqual(['raft.js:30', 'raft.js:60', undefined, undefined]);
});
