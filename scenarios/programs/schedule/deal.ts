/**
 * Deals experiments to seeds. The number of a seed alone decides, so workers and shards change nothing.
 *
 * The first seeds go through the lists of the trials and of the sweep once. Later seeds go through them again
 * and again, with more random faults in between. Each round has a prime number of seeds, so that each of two,
 * three or four shards gets every kind.
 */
import assert from 'node:assert';

/** These kinds have a list, which is cut into batches. A seed tries one batch. */
const LISTED = ['trials', 'sweep'] as const;
type ListedKind = (typeof LISTED)[number];

/** `delays`: only short delays. `faults`: random faults. */
export type SeedKind = ListedKind | 'delays' | 'faults';

/**
 * A batch has about so many events, which take about a minute in a large application. So an interruption
 * loses little. A limit in time would give each machine other seeds.
 */
export const SEED_EVENTS = 30_000;

/** The experiments of a scenario. */
export interface Offer {
  readonly kinds: readonly SeedKind[];
  /** Whether runs can end with rounds that show leaks. */
  readonly hasLeakRounds: boolean;
  /**
   * The number of batches of a list; 0: it is empty. Runs may have to learn it, so seed 1 asks for little.
   */
  batches(kind: ListedKind): number;
  /** How many of the batches of trials give pairs their first trial. */
  wideBatches(): number;
  /** How many seeds of random faults try each theme once. Runs may have to learn it. Absent: none. */
  readonly themes?: (() => number) | undefined;
}

/** Which experiments of its kind a seed makes. */
export interface Turn {
  /** From 0: the batch of a list. Without a list, the number of lower seeds of this kind. */
  readonly index: number;
  /** From 0: how often the list has ended before. */
  readonly pass: number;
  /** The seed repeats one of the most promising batches, out of turn. */
  readonly isRepeat: boolean;
  /** Whether the run ends with rounds that show leaks. */
  readonly leakRounds?: 'always' | 'if cheap';
}

export interface Dealt extends Turn {
  readonly kind: SeedKind;
  /** Seeds 1 to this one try each kind, batch and theme. Undefined: this seed did not wait to learn it. */
  readonly lastSeed?: number;
  /** The same for the batches of trials alone. */
  readonly lastSeedOfTrials?: number;
}

type Slot = SeedKind | 'delays and leaks' | 'faults and leaks';
type Counted = SeedKind | 'leaks';

/** The kinds of one round of seeds, while a list has not ended, and afterwards. */
const ROUNDS = {
  withTrials: {
    first: slots(
      'trials, sweep, trials, delays and leaks, trials, trials, faults, trials, sweep, trials, sweep',
    ),
    later: slots('faults and leaks, trials, delays, sweep, faults, trials, faults'),
  },
  withoutTrials: {
    first: slots(
      'delays and leaks, sweep, faults, sweep, faults and leaks, sweep, sweep, sweep, sweep, faults, sweep',
    ),
    later: slots('faults, delays, sweep, faults and leaks, faults'),
  },
};

/**
 * The code changes every day, and a nightly job tries 200 new seeds. So each block of seeds after the first
 * begins with the most promising batches again. Any 200 seeds in a row hold a whole block.
 */
const BLOCK = 100;
const PROMISING = 4;

/** Beside a sweep, so many runs with random faults compete with the other kinds for the first seeds. */
const FAULT_SEEDS = 3;

/** The first of these that still needs seeds gets those of a list that has ended. */
const TAKERS = [...LISTED, 'faults'] as const;

/** Costly rounds for leaks take only the second of each five turns, so that they delay no first trial. */
const COSTLY_ROUNDS = { every: 5, first: 1 };

/** @param seed from 1 */
export function deal(seed: number, offer: Offer): Dealt {
  const opensWithTrials = seed === 1 && offer.kinds.includes('trials') && offer.batches('trials') > 0;
  if (opensWithTrials && (offer.kinds.includes('sweep') || offer.themes !== undefined))
    return { kind: 'trials', index: 0, pass: 0, isRepeat: false };
  const order = new SeedOrder(offer);
  const slot = order.slotOf(seed);
  const kind = kindOf(slot);
  return {
    kind,
    ...order.turnOf(kind, seed),
    ...(has(slot, 'leaks') && { leakRounds: order.leakRoundsOf(seed) }),
    lastSeed: order.lastSeed,
    lastSeedOfTrials: order.lastSeedOfTrials,
  };
}

export function lastSeedOf(offer: Offer): number {
  return new SeedOrder(offer).lastSeed;
}

/** Those up to `lastSeedOf`, in their order. */
export function seedsOfTrials(offer: Offer): readonly number[] {
  return new SeedOrder(offer).opening.flatMap((slot, place) => (slot === 'trials' ? [place + 1] : []));
}

class SeedOrder {
  /** The slots up to the end of both lists. `#round` repeats after them. */
  readonly opening: Slot[] = [];
  /** Seeds 1 to this one try each kind, batch and theme. */
  readonly lastSeed: number;
  /** For each kind: how many seeds of the opening have it, up to each place. */
  readonly #counts = new Map<Counted, number[]>();
  readonly #round: readonly Slot[];
  readonly #batches: ReadonlyMap<Counted, number>;

  constructor(offer: Offer) {
    // The sweep goes first: another worker is likely to be learning the trials.
    const listed = LISTED.toReversed().filter((kind) => offer.kinds.includes(kind));
    this.#batches = new Map(listed.map((kind) => [kind, offer.batches(kind)]));
    const kinds = offer.kinds.filter((kind) => this.#batches.get(kind) !== 0);
    const { first, later } = kinds.includes('trials') ? ROUNDS.withTrials : ROUNDS.withoutTrials;
    const usual = (kind: SeedKind): number =>
      kind === 'faults' && kinds.includes('sweep') ? FAULT_SEEDS : 1;
    const needs = new Map<Counted, number>(
      kinds.map((kind) => [kind, this.#batches.get(kind) ?? usual(kind)]),
    );
    needs.set('leaks', Number(offer.hasLeakRounds));
    const round = first.map((slot) => slotAmong(kinds, slot));
    this.#round = later.map((slot) => slotAmong(kinds, slot));
    this.#open(goingWide(round, kinds.includes('trials') ? offer.wideBatches() : 0), round, needs);
    this.lastSeed = this.#finishThemes(offer.themes?.() ?? 0);
  }

  /**
   * The themes that are left come after all else, so that they delay no batch of a list. Without a list, the
   * later rounds reach them soon enough.
   * @returns the last seed that is needed
   */
  #finishThemes(themes: number): number {
    let last = this.opening.length;
    for (; this.countBefore(last + 1, 'faults') < themes; last += 1)
      if (this.#batches.size > 0) this.#add('faults');
    return last;
  }

  /**
   * Adds seeds until each kind has as many as it needs. A list that has ended gives its seeds to the other
   * list, and then to random faults.
   */
  #open(firstRound: readonly Slot[], round: readonly Slot[], needs: ReadonlyMap<Counted, number>): void {
    for (const kind of needs.keys()) this.#counts.set(kind, [0]);
    const lacks = (kind: Counted): boolean =>
      this.#listTurns(kind, this.opening.length + 1) < (needs.get(kind) ?? 0);
    for (let place = 0; [...needs.keys()].some(lacks); place += 1) {
      const slot = firstRound[place] ?? round[place % round.length];
      assert(slot !== undefined);
      const hasEnded = this.#batches.has(kindOf(slot)) && !lacks(kindOf(slot));
      // The other list may be so long that a nightly job would never see this one again.
      const keepsSeed = this.opening.length >= BLOCK && round.indexOf(slot) === place % round.length;
      const taker = hasEnded && !keepsSeed ? TAKERS.find(lacks) : slot;
      if (taker !== undefined) this.#add(taker);
    }
  }

  #add(given: Slot): void {
    const { length } = this.opening;
    // Some leaks show only after faults.
    const isSecondFault = given === 'faults' && this.countBefore(length + 1, 'faults') === 1;
    const slot = isSecondFault && this.#counts.has('sweep') ? 'faults and leaks' : given;
    this.opening.push(slot);
    for (const [kind, counts] of this.#counts) counts.push((counts.at(-1) ?? 0) + Number(has(slot, kind)));
  }

  get lastSeedOfTrials(): number {
    const batches = this.#batches.get('trials') ?? 0;
    const isBatch = (slot: Slot, i: number): boolean =>
      slot === 'trials' && this.#listTurns(slot, i + 1) < batches;
    return Math.max(0, this.opening.findLastIndex(isBatch)) + 1;
  }

  slotOf(seed: number): Slot {
    const { length } = this.opening;
    const slot = this.opening[seed - 1] ?? this.#round.at((seed - 1 - length) % this.#round.length);
    assert(slot !== undefined);
    return slot;
  }

  countBefore(seed: number, kind: Counted): number {
    const opened = Math.min(seed - 1, this.opening.length);
    const later = seed - 1 - opened;
    const inRound = (end: number): number =>
      this.#round.slice(0, end).filter((slot) => has(slot, kind)).length;
    const { length } = this.#round;
    return (
      (this.#counts.get(kind)?.[opened] ?? 0) +
      Math.floor(later / length) * inRound(length) +
      inRound(later % length)
    );
  }

  leakRoundsOf(seed: number): NonNullable<Turn['leakRounds']> {
    const turn = this.countBefore(seed, 'leaks');
    const isOnlyOfOpening = turn === 0 && this.countBefore(this.opening.length + 1, 'leaks') <= 1;
    return isOnlyOfOpening || turn % COSTLY_ROUNDS.every === COSTLY_ROUNDS.first ? 'always' : 'if cheap';
  }

  turnOf(kind: SeedKind, seed: number): Turn {
    const turns = this.#listTurns(kind, seed);
    const batches = this.#batches.get(kind);
    if (batches === undefined) return { index: turns, pass: 0, isRepeat: false };
    const inBlock = this.#turnsInBlock(kind, seed);
    const isRepeat = seed > BLOCK && inBlock < this.#repeatsOf(kind);
    return { index: isRepeat ? inBlock : turns % batches, pass: Math.floor(turns / batches), isRepeat };
  }

  /** The lower seeds of a kind, without the repeats. */
  #listTurns(kind: Counted, seed: number): number {
    const turns = this.countBefore(seed, kind);
    if (seed <= BLOCK) return turns;
    const repeats = this.#repeatsOf(kind);
    const wholeBlocks = Math.floor((seed - 1) / BLOCK) - 1;
    return turns - wholeBlocks * repeats - Math.min(repeats, this.#turnsInBlock(kind, seed));
  }

  #turnsInBlock(kind: Counted, seed: number): number {
    return this.countBefore(seed, kind) - this.countBefore(seed - ((seed - 1) % BLOCK), kind);
  }

  /** A short list comes round often enough by itself. */
  #repeatsOf(kind: Counted): number {
    return (this.#batches.get(kind) ?? 0) > PROMISING ? PROMISING : 0;
  }
}

/** The first trials of pairs find the most. So they come before all that follows the first sweep. */
function goingWide(round: readonly Slot[], wideBatches: number): readonly Slot[] {
  const wide = round.flatMap((slot, place) => (slot === 'trials' ? [place] : [])).slice(0, wideBatches);
  const isEarly = (place: number): boolean => place < 2 || wide.includes(place);
  return [...round.filter((_, place) => isEarly(place)), ...round.filter((_, place) => !isEarly(place))];
}

/**
 * Random faults take the place of a kind that the scenario lacks. Without those, the trials get all seeds.
 */
function slotAmong(kinds: readonly SeedKind[], slot: Slot): Slot {
  if (kinds.includes(kindOf(slot))) return slot;
  if (!kinds.includes('faults')) return 'trials';
  return has(slot, 'leaks') ? 'faults and leaks' : 'faults';
}

function slots(names: string): readonly Slot[] {
  return names.split(', ') as Slot[];
}

function kindOf(slot: Slot): SeedKind {
  if (slot === 'delays and leaks') return 'delays';
  return slot === 'faults and leaks' ? 'faults' : slot;
}

function has(slot: Slot, kind: Counted): boolean {
  return kind === 'leaks' ? slot !== kindOf(slot) : kindOf(slot) === kind;
}
