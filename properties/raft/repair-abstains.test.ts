import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { repairAbstains } from './repair-abstains.ts';

const empty = {
  kind: 'recovered',
  term: 1,
  votedFor: null,
  base: 0,
  baseTerm: 0,
  terms: [],
  sums: [],
} as const;
const voted = { kind: 'voted', term: 2, candidate: 2 } as const;

/** Entry 5 is committed, n1 starts again, and the group goes on to entry 9. */
const restarted = (repairing: boolean) =>
  new ObservedRun([repairAbstains])
    .commit(0, 5, 1)
    .see(1, { ...empty, repairing })
    .commit(0, 9, 1);

test('a replica votes if its log is whole, or once it has what was committed before its repair', () => {
  expect(restarted(false).see(1, voted).findings).toEqual([]);
  expect(restarted(true).see(1, { kind: 'rejoined', index: 5 }).see(1, voted).findings).toEqual([]);
});

test.each([voted, { kind: 'campaigned', term: 2, pre: true, byTransfer: false } as const])(
  'it has not $kind during its repair',
  (o) => {
    expect(restarted(true).see(1, o).only()).toMatchObject({
      rule: 'took-part',
      proof: ['recovered', o.kind],
    });
  },
);

test('it does not end its repair without a committed entry', () => {
  const run = restarted(true).see(1, { kind: 'rejoined', index: 4 });
  expect(run.only()).toMatchObject({ rule: 'rejoined-early', about: { entry: 5 } });
});
