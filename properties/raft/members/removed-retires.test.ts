import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { removedRetires } from './removed-retires.ts';
import { defaultTimings } from '../timings.ts';

/** n0, n1 and n2 have founded the group. Entry 5 replaces n2 by n3, and only n0 has that entry. */
class Replaced extends ObservedRun {
  constructor(timings = defaultTimings) {
    super([removedRetires], 4, 1, timings);
    for (const node of [0, 1, 2]) this.members(node, 0, [0, 1, 2]);
    this.members(0, 5, [0, 1, 3]);
  }

  members(node: number, since: number, voters: number[]): this {
    return this.see(node, { kind: 'membersChanged', since, voters, outgoing: [], learners: [] });
  }

  healed(): this {
    return this.see(0, { kind: 'healed', phase: 'all', hosts: [0, 1, 2, 3] });
  }

  campaigns(node: number, times: number): this {
    for (let i = 0; i < times; i += 1)
      this.see(node, { kind: 'campaigned', term: 2, pre: true, byTransfer: false });
    return this;
  }
}

const committed = (): Replaced => new Replaced().commit(0, 5, 1);
const told = { kind: 'removed', since: 5 } as const;

test('a removed server that keeps asking a member has ignored its answers', () => {
  const run = committed().healed().campaigns(2, 11);
  expect(run.only()).toMatchObject({ rule: 'never-learns', proof: ['campaigned'] });
});

test('a server that was told of its removal must not ask again', () => {
  const run = committed().see(2, told).campaigns(2, 1);
  expect(run.only()).toMatchObject({ rule: 'campaigns-after-removal', proof: ['removed', 'campaigned'] });
});

test.each<[string, () => Replaced]>([
  ['faults may keep the answers away', committed],
  ['its removal is not committed', () => new Replaced().healed()],
  ['the member that knew is down', () => committed().healed().see(0, { kind: 'crashed', power: false })],
  ['the server that knew has left, too', () => committed().members(0, 6, [1, 3]).commit(0, 6, 1).healed()],
  [
    'it has forgotten the news in a crash',
    () => committed().see(2, told).see(2, { kind: 'crashed', power: true }),
  ],
])('a removed server may go on asking while %s', (_, before) => {
  expect(before().campaigns(2, 30).findings).toEqual([]);
});

test('a few rounds may be lost, and a member may ask as often as it likes', () => {
  expect(committed().healed().campaigns(2, 10).see(2, told).campaigns(1, 30).findings).toEqual([]);
});

test('more rounds may be lost if they are short', () => {
  const run = new Replaced({ ...defaultTimings, electionMinUs: 50_000 }).commit(0, 5, 1).healed();
  expect(run.campaigns(2, 30).findings).toEqual([]);
  expect(run.campaigns(2, 1).only().rule).toBe('never-learns');
});
