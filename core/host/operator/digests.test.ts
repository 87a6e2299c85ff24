import { expect, test } from 'vitest';
import { DigestRing, verdictOf } from './digests.ts';

const three = { incoming: [0, 1, 2], outgoing: [], learners: [3] };
const five = { incoming: [0, 1, 2, 3, 4], outgoing: [], learners: [] };
const joint = { incoming: [1, 3, 4], outgoing: [0, 1, 2], learners: [] };

test.each([
  ['all agree', three, 0, { 0: 7, 1: 7, 2: 7 }, 'agrees'],
  ['one other agrees, and one is silent', three, 0, { 0: 7, 1: 7 }, 'agrees'],
  ['another one differs', three, 0, { 0: 7, 1: 7, 2: 8 }, 'agrees'],
  ['this one differs', three, 2, { 0: 7, 1: 7, 2: 8 }, 'outvoted'],
  ['two differ, and the third is silent', three, 0, { 0: 7, 2: 8 }, 'split'],
  ['all three differ', three, 0, { 0: 7, 1: 8, 2: 9 }, 'split'],
  ['nobody answers', three, 0, { 0: 7 }, 'unknown'],
  ['a learner makes no majority', three, 0, { 0: 7, 2: 8, 3: 8 }, 'split'],
  ['a learner raises no alarm at a voter', three, 0, { 0: 7, 3: 8 }, 'unknown'],
  ['a learner differs', three, 3, { 0: 7, 1: 7, 3: 8 }, 'outvoted'],
  ['a removed replica does not count', three, 0, { 0: 7, 1: 8, 9: 8 }, 'split'],
  ['two of five are no majority', five, 0, { 0: 7, 1: 8, 2: 8 }, 'split'],
  ['three of five are one', five, 0, { 0: 7, 1: 7, 2: 8, 3: 8, 4: 8 }, 'outvoted'],
  ['old voters alone do not decide during a change', joint, 0, { 0: 7, 1: 8, 2: 8 }, 'split'],
  ['old and new voters do', joint, 0, { 0: 7, 1: 8, 2: 8, 3: 8 }, 'outvoted'],
  ['the members are not known yet', { ...five, incoming: [] }, 0, { 0: 7, 1: 8 }, 'unknown'],
])('the verdict if %s', (_, members, self, digests, verdict) => {
  const byId = new Map(Object.entries(digests).map(([id, digest]) => [Number(id), digest]));
  expect(verdictOf(members, self, byId)).toBe(verdict);
});

test('the ring knows its latest states, and none that a snapshot skipped', () => {
  const ring = new DigestRing(4);
  expect([ring.at(0), ring.at(1)]).toEqual([null, null]);
  for (let index = 1; index <= 6; index += 1) ring.add(index, -index);
  expect([2, 3, 6, 7].map((index) => ring.at(index))).toEqual([null, -3, -6, null]);
  ring.add(8, -8);
  expect([6, 7, 8].map((index) => ring.at(index))).toEqual([null, null, -8]);
});
