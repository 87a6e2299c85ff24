import { expect, test } from 'vitest';
import { raftRules } from '../raft/rules.ts';
import type { TamperingRules } from '../raft/node.ts';
import type { RaftState } from '../raft/state.ts';
import { Alone } from './alone.test-support.ts';

/** A leader without the port `inspect`, as on a real host. */
function leader(): { alone: Alone; state: RaftState } {
  let state!: RaftState;
  const rules: TamperingRules = { ...raftRules, tamper: (s) => (state = s) };
  return { alone: new Alone({ rules }).lead(), state };
}

test.each<[string, Partial<RaftState>]>([
  ['the term never falls (term 0, before 1)', { term: 0 }],
  ['a vote lasts for its term', { votedFor: 2 }],
  ['the commit index never falls', { commitIndex: 0 }],
  ['what is accepted or committed is in the log', { acceptedIndex: 9 }],
  ['what is durable was written', { durableIndex: 9 }],
  ['only the write in flight is not durable', { persistedSeq: 0 }],
  ['a leader has voted for itself, and follows nobody', { leader: 2 }],
  ["only a leader has a leader's work", { role: 'follower' }],
])('a real replica stops unless %s', (invariant, damage) => {
  const { alone, state } = leader();
  Object.assign(state, damage);
  expect(() => alone.replica.wake(0)).toThrow(`invariant broken: ${invariant}`);
});

test('a real replica stops if its disk and its memory hold different entries', () => {
  const { alone, state } = leader();
  state.append({ ...state.log.at(1), index: 2 }, true);
  Object.assign(state, { issuedIndex: 2, durableIndex: 2 });
  expect(() => alone.replica.wake(0)).toThrow(
    'the same entries as the memory (onDisk [1,1], inMemory [1,2])',
  );
});

test('a campaign is judged by the members before its input, because an install may end in the same one', () => {
  let state!: RaftState;
  const rules: TamperingRules = { ...raftRules, tamper: (s) => (state = s) };
  const alone = new Alone({ rules });
  alone.settle();
  Object.assign(state, {
    role: 'preCandidate',
    members: { ...state.members, incoming: [1, 2], learners: [0] },
  });
  expect(() => alone.replica.checkInvariants()).not.toThrow();
});
