import { expect, test } from 'vitest';
import { lastSeedOf, seedOfTurn, shareOf } from './seeds.ts';

const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

test.each([1, 2, 3, 4, 7])(
  'beside other runs, each of %i parts and each ordinary run has one seed',
  (parts) => {
    const shares = seeds.map((seed) => shareOf(seed, parts, false));
    expect(shares.flatMap((share) => ('part' in share ? [share.part + 1] : []))).toEqual(
      seeds.slice(0, parts),
    );
    expect(shares.flatMap((share) => ('turn' in share ? [share.turn] : []))).toEqual(seeds.slice(0, -parts));
    expect(shares[0]).toEqual({ turn: 1 });
    expect(shareOf(lastSeedOf(parts, false), parts, false)).toEqual({ part: parts - 1 });
  },
);

test('alone, the first seeds have the parts', () =>
  expect([shareOf(1, 3, true), shareOf(lastSeedOf(3, true), 3, true)]).toEqual([{ part: 0 }, { part: 2 }]));

test('seedOfTurn is the inverse of shareOf', () => {
  for (let parts = 0; parts < 8; parts += 1)
    for (let turn = 1; turn < 20; turn += 1)
      expect(shareOf(seedOfTurn(turn, parts), parts, false)).toEqual({ turn });
});
