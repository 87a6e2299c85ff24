import { group, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { deal, lastSeedOf, type Offer, type SeedKind } from './deal.ts';

const ALL: readonly SeedKind[] = ['trials', 'sweep', 'delays', 'faults'];

const offerOf = (trials: number, sweep: number, kinds = ALL): Offer => ({
  kinds,
  hasLeakRounds: false,
  wideBatches: () => 1,
  batches: (kind) => (kind === 'trials' ? trials : sweep),
});
const dealt = (offer: Offer, first: number, seeds: number) =>
  range(first, first + seeds).map((seed) => ({ seed, ...deal(seed, offer) }));

test('seed 1 makes the first trials, and does not wait for the sweep', () => {
  const batches: Offer['batches'] = (kind) =>
    kind === 'trials' ? 9 : expect.fail('it has asked for the sweep');
  expect(deal(1, { ...offerOf(9, 9), batches })).toEqual({
    kind: 'trials',
    index: 0,
    pass: 0,
    isRepeat: false,
  });
});

test.each([
  [
    'long lists',
    offerOf(40, 20),
    'trials sweep trials delays trials trials faults trials sweep trials sweep',
  ],
  [
    'many pairs',
    { ...offerOf(40, 20), wideBatches: () => 5 },
    'trials sweep trials trials trials trials delays faults sweep trials sweep trials',
  ],
  ['short lists', offerOf(1, 1), 'trials sweep faults delays faults faults'],
  ['no trials', offerOf(0, 2), 'delays sweep faults sweep faults faults faults delays sweep'],
  ['faults of its own', offerOf(1, 0, ['trials', 'faults']), 'trials faults faults trials'],
  ['nothing but trials', offerOf(2, 0, ['trials']), 'trials trials trials'],
])('the first seeds of a scenario with %s', (_, offer, kinds) => {
  const expected = kinds.split(' ');
  expect(dealt(offer, 1, expected.length).map(({ kind }) => kind)).toEqual(expected);
});

test.each([offerOf(1, 1), offerOf(0, 2), offerOf(6, 3), offerOf(2, 0, ['trials', 'delays', 'faults'])])(
  'each theme gets a seed, and delays no batch (%#)',
  (without) => {
    const offer = { ...without, themes: () => 6 };
    const turnsOf = (from: Offer) => dealt(from, 1, lastSeedOf(from)).map(({ kind, index }) => [kind, index]);
    const [before, after] = [turnsOf(without), turnsOf(offer)];
    expect(after.slice(0, before.length)).toEqual(before);
    expect(after.filter(([kind]) => kind === 'faults').map(([, index]) => index)).toEqual(range(6));
    expect(after.at(-1)).toEqual(['faults', 5]);
  },
);

test('seed 1 does not wait for the themes', () => {
  const themes = () => expect.fail('it has asked for the themes');
  expect(deal(1, { ...offerOf(2, 0, ['trials', 'delays', 'faults']), themes }).kind).toBe('trials');
});

test('no list starts again before the last of the first seeds', () => {
  const offer = offerOf(3, 6);
  expect(dealt(offer, 1, lastSeedOf(offer)).filter(({ pass }) => pass > 0)).toEqual([]);
});

test.each([
  offerOf(1, 0, ['trials', 'faults']),
  offerOf(1, 1),
  offerOf(6, 2),
  offerOf(40, 20),
  offerOf(0, 9),
])('the seeds up to the last one have rounds for leaks, whatever those cost (%#)', (without) => {
  const offer = { ...without, hasLeakRounds: true };
  expect(dealt(offer, 1, lastSeedOf(offer)).map(({ leakRounds }) => leakRounds)).toContain('always');
});

describe.each([
  [1, 1],
  [3, 6],
  [5, 90],
  [90, 5],
  [60, 23],
  [0, 80],
])('with %i batches of trials and %i of the sweep', (trials, sweep) => {
  const offer = offerOf(trials, sweep);
  const lengths = [['trials', trials] as const, ['sweep', sweep] as const].filter(([, length]) => length > 0);
  const firsts = [1, 57, 201, 123_456_789, Number.MAX_SAFE_INTEGER - 200];

  test('the seeds up to the last one try each batch of the first pass, and no fewer would', () => {
    const last = lastSeedOf(offer);
    const keysOf = (seeds: number) =>
      new Set(
        dealt(offer, 1, seeds).flatMap(({ kind, index, pass }) =>
          pass > 0 ? [] : kind === 'trials' || kind === 'sweep' ? `${kind} ${index}` : kind,
        ),
      );
    expect(keysOf(last).size).toBe(trials + sweep + 2);
    const faultsUpTo = (seeds: number) =>
      dealt(offer, 1, seeds).filter(({ kind }) => kind === 'faults').length;
    expect(faultsUpTo(last)).toBeGreaterThanOrEqual(3);
    expect(keysOf(last - 1).size < trials + sweep + 2 || faultsUpTo(last - 1) < 3).toBe(true);
  });

  test('a list goes on batch by batch, and starts again after its end', () => {
    const turns = group(
      dealt(offer, 1, 450).filter(({ isRepeat }) => !isRepeat),
      ({ kind }) => kind,
    );
    for (const [kind, length] of lengths) {
      const places = turns.get(kind)!.map(({ index, pass }) => pass * length + index);
      expect(places).toEqual(range(places.length));
      expect(places.length).toBeGreaterThan(length);
    }
  });

  test.each(firsts)('200 seeds from %i on have the most promising batches', (first) => {
    const night = dealt(offer, first, 200);
    for (const [kind, length] of lengths) {
      const indexes = night.filter((one) => one.kind === kind).map(({ index }) => index);
      expect(indexes).toEqual(expect.arrayContaining(range(Math.min(4, length))));
    }
  });

  test.each([2, 3, 4])('each of %i shards gets every kind, and rounds for leaks', (shards) => {
    for (const first of firsts)
      for (const own of group(dealt(offer, first, 200), ({ seed }) => seed % shards).values()) {
        expect(new Set(own.map(({ kind }) => kind)).size).toBe(trials > 0 ? 4 : 3);
        expect(own.some(({ leakRounds }) => leakRounds !== undefined)).toBe(true);
      }
  });
});
