/**
 * Draws the workload for the random runs of a report card: when each caller asks for the user's lock, and how
 * long it works inside. A *worker* is the process in which a caller's calls run. The workload depends on the
 * run's *row* of the card, which has no faults, long work, or some fault. Times are multiples of the lease.
 */
import { oneOf } from '../../../sim/random/distributions.ts';
import type { Random } from '../../../core/ports.ts';
import type { PlannedOperation, Workload } from '../../engine/author/scenario.ts';
import { adapterExports, type Stated } from './options.ts';
import type { SampleRow } from './rows.ts';
import { CARD_RUNS_MIN } from '../../../properties/programs/data/card.ts';
import { drawUs, LENGTH, LONGEST_US, type Leases, type Setting } from './setting.ts';

/** An operation of a plan. A repro stores it. */
export interface CardCall {
  readonly f: string;
  /** The caller's number in reports, from 1. It is stored because shrinking renumbers the clients. */
  readonly caller: number;
  /** From 1, as in the name of its host. */
  readonly worker: number;
  readonly names?: readonly string[];
  readonly workMs?: number;
  readonly reads?: true;
  readonly nests?: true;
  readonly throws?: true;
  /**
   * If set, the work ends as soon as the library sends something in its second half. That is most likely a
   * renewal, with which the release then races.
   */
  readonly endsAtStep?: true;
}

/** The number of its worker for the harness and the checkers, which count from 0. */
export function workerOf({ worker }: CardCall): number {
  return worker - 1;
}

const THINK: Leases = [0.02, 0.4];
const FIRST: Leases = [0.05, 0.05];
const BRIEF: Leases = [0.05, 0.15];
const USUAL: Leases = [0.05, 0.6];
const ALMOST_A_LEASE: Leases = [0.6, 0.9];
const LONG: Leases = [1.15, 2.2];
const VERY_LONG: Leases = [2.2, 3.5];
/** Work of this many leases finds a library that stops renewing after a fixed number of times. */
const RENEWED_LEASES = 15;
const works: { readonly [Needs in SampleRow['needs']]: readonly Leases[] } = {
  nothing: [BRIEF, BRIEF, BRIEF, BRIEF, USUAL, ALMOST_A_LEASE],
  'long-work': [USUAL, USUAL, USUAL, ALMOST_A_LEASE, LONG, LONG, VERY_LONG],
  fault: [BRIEF, USUAL, USUAL, USUAL, USUAL, USUAL, LONG, LONG],
};
/** How many calls are planned for each lease of the run. It is more than a caller has time to make. */
const CALLS_PER_LEASE = 3;
const NAMES = ['a', 'b', 'c'];
/**
 * The times in a run without faults. After the first holders, one more caller asks at `next`. From `all` on,
 * all callers ask at once, at intervals of `every`.
 */
const CALM = { next: 0.15, all: 1.5, every: 1 };

/** All that the calls of one caller are drawn from. */
interface Caller {
  readonly client: number;
  readonly setting: Setting;
  readonly row: SampleRow;
  /** As in `SampleRow.draw`. */
  readonly round: number;
  readonly random: Random;
  /** Its draws are the same for all callers of a run. */
  readonly common: Random;
  /** @param work default: as is usual in the row */
  readonly nextCall: (work?: Leases) => CardCall;
}

export function loadOf(stated: Stated, setting: Setting, row: SampleRow, round: number): Workload {
  const { kind, perProcess } = stated;
  const f = adapterExports[kind].name;
  return {
    draw({ client, random, common }) {
      // Some locks cannot tell two tasks of one process apart, so in some runs two callers share a worker.
      const isShared = kind === 'lock' && perProcess !== true && common.below(5) < 2;
      const workers = isShared ? 2 : setting.workerHosts.length;
      const plain = { f, caller: client + 1, worker: (client % workers) + 1 };
      const nextCall = (work?: Leases): CardCall => {
        if (kind === 'barrier') return plain;
        const workUs = drawUs(work ?? oneOf(works[row.needs], random), setting.unitUs, random);
        return { ...plain, ...drawCall(stated, setting, workUs, random) };
      };
      const draw = row.needs === 'nothing' && kind !== 'barrier' ? timedCalls : callsInTurn;
      return { mode: 'closed', operations: draw({ client, setting, row, round, random, common, nextCall }) };
    },
  };
}

/**
 * The first calls use all permits, and the next one shows whether they were given back. Then all callers ask
 * at the same instants, which finds races.
 */
function timedCalls({ client, setting, common, nextCall }: Caller): readonly PlannedOperation[] {
  const { startUs, unitUs, permits, renews } = setting;
  const at = (leases: number, op: CardCall): PlannedOperation => ({
    waitUs: 0,
    notBeforeUs: startUs + Math.round(leases * unitUs),
    op,
  });
  const { throws: _, ...brief } = nextCall(FIRST);
  const first = { ...brief, ...(common.below(2) === 0 && { throws: true as const }) };
  const next = { ...nextCall(ALMOST_A_LEASE), ...(renews && { endsAtStep: true as const }) };
  const lone = client < permits ? [at(0, first)] : client === permits ? [at(CALM.next, next)] : [];
  const length = Math.floor((LENGTH - CALM.all) / CALM.every);
  return [...lone, ...Array.from({ length }, (_, i) => at(CALM.all + i * CALM.every, nextCall()))];
}

/**
 * Each caller pauses between its calls for a random time. In the row of long work, the first caller always
 * begins with work that outlasts the lease, or comes late to every other round of a barrier.
 */
function callsInTurn({ client, setting, row, round, random, nextCall }: Caller): readonly PlannedOperation[] {
  const { kind, startUs, unitUs } = setting;
  const isSlow = row.needs === 'long-work' && client === 0;
  return Array.from({ length: Math.ceil((CALLS_PER_LEASE * row.lengthUs) / unitUs) }, (_, i) => {
    const pause = kind === 'barrier' ? pauseAtBarrier(isSlow && i % 2 === 1, random) : THINK;
    const waitUs = drawUs(pause, unitUs, random) + (i === 0 ? startUs : 0);
    if (!isSlow || i > 0 || kind === 'barrier') return { waitUs, op: nextCall() };
    const { endsAtStep: __, ...whole } = nextCall(firstLongWork(setting, round));
    // If it asks before the others, they compete with all of its work.
    return { waitUs: startUs, op: whole };
  });
}

/**
 * Returns the length of that long work. A lock that is renewed or has no lease must last for any time, so one
 * in every `CARD_RUNS_MIN` runs holds it for very long.
 */
function firstLongWork({ ttlUs, unitUs, renews }: Setting, round: number): Leases {
  if (round % CARD_RUNS_MIN !== 0 || (ttlUs !== Infinity && !renews)) return LONG;
  const leases = renews ? RENEWED_LEASES : LONGEST_US / unitUs;
  return [leases, leases];
}

/** A participant that comes back at once overtakes those that are still being released. */
function pauseAtBarrier(isLate: boolean, random: Random): Leases {
  return isLate ? [1.6, 2.2] : oneOf([[0, 0], THINK], random);
}

function drawCall(stated: Stated, { renews }: Setting, workUs: number, random: Random): Partial<CardCall> {
  const first = oneOf(NAMES, random);
  const second = oneOf(NAMES, random);
  return {
    names: stated.severalNames === true ? [...new Set([first, second])] : ['orders'],
    workMs: Math.round(workUs / 1_000),
    ...(stated.readers === true && random.below(2) === 0 && { reads: true }),
    ...(stated.reentrant === true && random.below(2) === 0 && { nests: true }),
    ...(random.below(5) === 0 && { throws: true }),
    ...(renews && random.below(4) === 0 && { endsAtStep: true }),
  };
}
