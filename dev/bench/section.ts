/** Defines a section of the benchmark, its result, and how it measures. */
import { spreadOf } from './spread.ts';
import type { Bin, LongSpread, Spread } from './spread.ts';

/** A section: one file of `sections/`, which exports these. */
export interface Section {
  /** The name for `--only`, which is also the name of its file. */
  readonly name: string;
  /** Says above the table what is measured, and how. */
  readonly about: string;
  /** The section needs a folder for files. */
  readonly needsFolder?: true;
  /** Flags of Node for its process. */
  readonly nodeFlags?: readonly string[];
  /** @throws Interrupted */
  readonly measure: (measuring: Measuring) => Promise<Measured>;
}

/** Units: their names in the JSON document, and their labels in the table. */
export const units = {
  committedPerSecond: 'commits/s',
  fsyncsPerSecond: 'fsyncs/s',
  wallMsPerWrite: 'wall ms a write',
  pairsPerSecond: 'pairs/s',
  arrivalsPerSecond: 'arrivals/s',
  conflictsPerSecond: 'conflicts/s',
  cpuUs: 'CPU µs',
  cpuMs: 'CPU ms',
  cpuSeconds: 'CPU s',
  leftAfterShrinking: 'left after shrinking',
  percentOfRun: '% of the run',
  virtualSecondsPerWallSecond: 'virtual s/wall s',
  virtualSecondsPerCpuSecond: 'virtual s/CPU s',
  eventsPerSecond: 'events/s',
  operationsPerSecond: 'operations/s',
  transactionsPerCpuSecond: 'transactions/CPU s',
  wallMsPerWorld: 'wall ms a world',
  liveMegabytes: 'live heap, MB',
  residentMegabytes: 'resident memory, MB',
  wallSeconds: 'wall s',
  wallMs: 'wall ms',
  wallUs: 'wall µs',
  partOfReference: 'part of the reference',
} as const;

export type Unit = keyof typeof units;

/** Repeated measurements of one thing. */
export interface Figure {
  /** Letters, digits and `-`. Never changes. */
  readonly id: string;
  readonly label: string;
  readonly unit: Unit;
  readonly spread: Spread;
}

/** Times in worlds, one for each seed. */
export interface Distribution {
  readonly id: string;
  readonly label: string;
  readonly virtualMs: LongSpread;
  /** Number of worlds in which it did not happen. */
  readonly missed: number;
  readonly histogramMs: readonly Bin[];
}

export interface Measured {
  readonly figures?: readonly Figure[];
  readonly distributions?: readonly Distribution[];
  /** Facts that are the same in every repetition, one a line. */
  readonly notes?: readonly string[];
  /** Conditions that did not hold during the measurement. If there are any, the figures are void. */
  readonly violations?: readonly string[];
}

/** Settings that only some sections use. */
export interface Settings {
  /** Number of worlds for each kind of election. */
  readonly seeds: number;
  /** Load on real replicas: simultaneous clients, bytes of a value, and the length of one measurement. */
  readonly load: { readonly clients: number; readonly bytes: number; readonly seconds: number };
  /** A folder with recorded histories (checker/recorded.ts). */
  readonly histories?: string | undefined;
  /** A folder in which the generated histories are kept, so that another checker can get them, too. */
  readonly keepIn?: string | undefined;
  /** The planted bugs whose runs are shrunk; all of them by default. */
  readonly bugIds?: readonly string[] | undefined;
}

export const usualSettings: Settings = { seeds: 1_000, load: { clients: 64, bytes: 100, seconds: 0.6 } };

export interface Measuring extends Settings {
  /** Measurements of each thing, after warming up. */
  readonly repeats: number;
  /** Share of the usual work, 0 … 1. Less than 1 only in tests, which check the form of the results. */
  readonly work: number;
  /** An empty folder for files; the caller removes it. An empty string for sections that need none. */
  readonly folder: string;
  /** Interrupts the measurement. */
  readonly stop: AbortSignal;
  /** Called with a description of the current measurement. */
  readonly onProgress: (text: string) => void;
}

/** Thrown by a section that was interrupted. */
export class Interrupted extends Error {
  constructor() {
    super('interrupted');
    this.name = 'Interrupted';
  }
}

/** Lets signals arrive between two synchronous measurements. @throws Interrupted */
export async function breathe(stop: AbortSignal): Promise<void> {
  await new Promise<void>((resolve) => setImmediate(resolve));
  if (stop.aborted) throw new Interrupted();
}

/** A share of the usual amount, at least one. */
export function sized({ work }: Pick<Measuring, 'work'>, usual: number): number {
  return Math.max(1, Math.round(usual * work));
}

/** Time for warming up, at least one run, so that the engine has optimized the code. */
const WARM_UP_MS = 600;

/**
 * Runs something several times after warming up, and returns the results.
 * @param warmUpMs 0 for things that run in a new process each time
 * @throws Interrupted
 */
export async function repeated<T>(
  measuring: Measuring,
  label: string,
  run: () => T | Promise<T>,
  warmUpMs = WARM_UP_MS,
): Promise<readonly T[]> {
  const { repeats, stop, onProgress } = measuring;
  const results: T[] = [];
  const beganMs = performance.now();
  for (
    let isWarm = warmUpMs === 0;
    !isWarm;
    isWarm = performance.now() - beganMs >= sized(measuring, warmUpMs)
  ) {
    onProgress(`${label}, warming up`);
    await breathe(stop);
    await run();
  }
  for (let i = 1; i <= repeats; i += 1) {
    onProgress(`${label}, ${i} of ${repeats}`);
    await breathe(stop);
    results.push(await run());
  }
  await breathe(stop);
  return results;
}

/** @param valueOf returns the value of a sample in that unit */
export function figure<T>(
  id: string,
  label: string,
  unit: Unit,
  samples: readonly T[],
  valueOf: (sample: T) => number,
): Figure {
  return { id, label, unit, spread: spreadOf(samples.map(valueOf)) };
}

/** A measurement, whose result is in that unit. */
export type Measure = readonly [id: string, label: string, unit: Unit, run: () => number];

/** Takes several measurements one after another. @throws Interrupted */
export async function figuresOf(measuring: Measuring, measures: readonly Measure[]): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [id, label, unit, run] of measures)
    figures.push(figure(id, label, unit, await repeated(measuring, label, run), Number));
  return figures;
}

/**
 * How many things a second `round` does.
 * @param each things of a round
 * @param warmUp rounds that are not measured
 */
export function ratePerSecond(things: number, each: number, warmUp: number, round: () => void): number {
  for (let i = 0; i < warmUp; i += 1) round();
  const startedAt = performance.now();
  for (let done = 0; done < things; done += each) round();
  return things / ((performance.now() - startedAt) / 1e3);
}
