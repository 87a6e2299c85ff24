import { expect, test } from 'vitest';
import { foundersOf, nobody } from '../../raft/members.ts';
import { isRemoved } from './removal.ts';

const founders = foundersOf([0, 1, 2]);
const withLearner = { ...founders, learners: [3], since: 5 };
const joint = { ...founders, incoming: [0, 1], outgoing: [0, 1, 2], since: 8 };
const two = { ...founders, incoming: [0, 1], since: 9 };

test.each([
  ['a voter whose removal is committed', 2, founders, two, true],
  ['a voter whose removal is only in its log', 2, two, joint, false],
  ['a voter during the joint configuration', 2, joint, joint, false],
  ['a learner that later members lack', 3, withLearner, two, true],
  ['a learner that a replica does not know yet', 3, withLearner, founders, false],
  ['a new replica that has no log yet', 3, nobody, two, false],
  ['a new replica that has only the log from before it joined', 3, founders, two, false],
])('%s', (_, self, own, committed, expected) => {
  expect(isRemoved(self, own, committed)).toBe(expected);
});
