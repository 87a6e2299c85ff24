/**
 * Some seeds of a varied scenario shrink the core's sizes (core/sizes.ts), so that a short run fills its
 * pages, tables and windows.
 */
import type { Random } from '../../core/ports.ts';
import { quotaBytesMax } from '../../core/replica/options.ts';
import { decidesAnswers, usualSizes, type Sizes } from '../../core/sizes.ts';
import { oneOf } from '../../sim/random/distributions.ts';

/** These stand in for the drawn interval of snapshots and limit of the log (replica-configuration.ts). */
type Derived = 'leastSnapshotEntries' | 'leastLogEntries';

export interface DrawnSizes extends Omit<Sizes, Derived> {
  /** A real replica has such a quota if it was given none. */
  readonly defaultQuotaBytes: number;
  /** Clients take the window of their session for so many places larger than it is. */
  readonly excessWindow: number;
  /** So many chunks of snapshots are damaged on their way from each boot of a replica. */
  readonly damagedChunks: number;
}

export type SizeName = keyof DrawnSizes;

export const usualDrawnSizes: DrawnSizes = {
  ...usualSizes,
  defaultQuotaBytes: quotaBytesMax,
  excessWindow: 0,
  damagedChunks: 0,
};

interface Values {
  /** With these, the group must still make progress in time. */
  readonly mild?: readonly number[];
  /** With these, it must be safe, and may be slow. A limit that refuses the usual load belongs here. */
  readonly extreme?: readonly number[];
}

const table: { readonly [Name in SizeName]: Values } = {
  keyBytes: { extreme: [12] },
  valueBytesMax: { mild: [256, 1_025] },
  sessions: { extreme: [3, 6] },
  sessionWindow: { extreme: [2, 4, 8] },
  sessionWaits: { extreme: [1, 4] },
  excessWindow: { extreme: [1, 8] },
  keys: { extreme: [2, 5] },
  locksHeld: { extreme: [1, 2] },
  lockQueue: { extreme: [1, 2] },
  lockReentries: { extreme: [1, 2] },
  barriers: { extreme: [2, 3] },
  barrierParticipants: { extreme: [2, 3] },
  barrierOutcomes: { extreme: [2, 3] },
  siblings: { extreme: [1, 2] },
  keyActors: { extreme: [2, 3] },
  // Only the machines of users meet these three, and their scenarios keep the documented limits.
  resultUnits: {},
  commandWriteBytes: {},
  outcomeBytes: {},

  unitsPerAnswer: { mild: [0, 128, 400] },
  pageKeys: { mild: [1, 2, 4] },
  smallUnitsMax: { mild: [0, 64] },
  // A number has no units, so it takes -1 to move every value. That makes a run slow.
  inHeapUnitsMax: { mild: [0], extreme: [-1, 0] },

  entryBytes: { extreme: [100, 300] },
  // The scenario `changing-code` exceeds it.
  commandReadBytes: {},
  defaultQuotaBytes: { mild: [64 * 1_024 * 1_024], extreme: [300, 1_000] },
  expiriesPerEntry: { extreme: [1, 2] },
  waitsPerEntry: { extreme: [1] },
  watches: { extreme: [1, 2] },
  unitsPerPlace: { mild: [512] },
  rememberedAttempts: { extreme: [1, 2, 8] },
  rememberedClients: { extreme: [2, 3] },

  packedBodyMax: { mild: [60], extreme: [0, 60] },
  unpackedBlocks: { mild: [0, 1] },
  longBacklogEntries: { mild: [4] },
  overtakesBeforeLoss: { mild: [1, 2] },
  // The scenario `fifty-one-nodes` exceeds it.
  votersAskedOnce: {},
  segmentsMax: { mild: [1, 2] },
  entryOverheadBytes: { mild: [16, 128] },
  heldBackMax: { mild: [1] },
  damagedChunks: { mild: [1, 2], extreme: [2, 20] },

  mostTogether: { mild: [1, 2, 8] },
  journalBytes: { mild: [4_096, 65_536] },
  confirmationsMax: { extreme: [0, 1] },
};

export const sizeNames = Object.keys(table) as readonly SizeName[];

/** Each seed draws one of these as the chance of each size. Most keep all sizes, as real hosts do. */
const percentsShrunk = { mild: [0, 0, 0, 30, 60], extreme: [0, 0, 20, 50] };

/** @param open the sizes that the scenario has left open */
export function drawSizes(
  open: readonly SizeName[],
  isExtreme: boolean,
  random: Random,
): Partial<DrawnSizes> {
  const percent = oneOf(isExtreme ? percentsShrunk.extreme : percentsShrunk.mild, random);
  const drawn = open.flatMap((name) => {
    const { mild = [], extreme = mild } = table[name];
    const values = isExtreme ? extreme : mild;
    return values.length > 0 && random.below(100) < percent ? [[name, oneOf(values, random)] as const] : [];
  });
  const sizes: Partial<DrawnSizes> = Object.fromEntries(drawn);
  // A session has room for its waits and two windows. Beyond that, attempts of one request may get different
  // answers, which no history could explain.
  return sizes.sessionWaits === undefined ? sizes : sizesWithout(sizes, (name) => name === 'excessWindow');
}

export function sizesWithout(
  sizes: Partial<DrawnSizes>,
  drops: (name: string) => boolean,
): Partial<DrawnSizes> {
  return Object.fromEntries(Object.entries(sizes).filter(([name]) => !drops(name)));
}

/** A machine that a scenario makes itself has the usual limits, so clients and checkers need those. */
export function sizesForOwnMachine(sizes: Partial<DrawnSizes>): Partial<DrawnSizes> {
  return sizesWithout(sizes, (name) => decidesAnswers(name) || name === 'excessWindow');
}
