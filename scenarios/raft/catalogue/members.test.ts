import { expect, test } from 'vitest';
import { reach, seen } from '../../author/reach.ts';
import { runSeed } from '../../run/run-seed.ts';
import { members } from './members.ts';

/** The others tell it only when it asks for votes, so it knew nothing until then. */
const removedUnaware = seen('removed-unaware', 'A removed server campaigned, and was told.', 'removed');

const promotedInFailure = reach(
  'promoted-in-failure',
  'A learner got its vote while another member was down.',
  (hit) => {
    const down = new Set<number>();
    const learners = new Set<number>();
    return {
      crashed: (_, { node }) => void down.add(node),
      recovered: (_, { node }) => void down.delete(node),
      membersChanged(o, { node }) {
        if (o.learners.includes(node)) learners.add(node);
        else if (learners.delete(node) && o.voters.includes(node)) {
          if ([...o.voters, ...o.outgoing].some((one) => one !== node && down.has(one))) hit();
        }
      },
    };
  },
);

test.each([removedUnaware, promotedInFailure])('members-replaced reaches $name', (wanted) => {
  const replaced = { ...members.find(({ name }) => name === 'members-replaced')!, reach: [wanted] };
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
  expect(seeds.some((seed) => runSeed(replaced, seed).reach[wanted.name]! > 0)).toBe(true);
});
