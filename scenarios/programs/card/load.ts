/** Draws the calls of a card's callers. All times are in leases. */
import { oneOf } from '../../../sim/distributions.ts';
import type { Random } from '../../../core/ports.ts';
import type { PlannedOperation, Workload } from '../../engine/author/scenario.ts';
import type { Stated } from './options.ts';
import { drawUs, type Row, type Setting } from './rows.ts';

/** An operation of a plan. A repro stores it. */
export interface CardCall {
  readonly f: string;
  /** For people, from 1. Shrinking gives the clients other numbers. */
  readonly caller: number;
  readonly worker: number;
  readonly names?: readonly string[];
  readonly workMs?: number;
  readonly reads?: true;
  readonly nests?: true;
  readonly throws?: true;
}

type Leases = readonly [min: number, max: number];

const THINK: Leases = [0.02, 0.4];
const BRIEF: Leases = [0.05, 0.15];
const USUAL: Leases = [0.05, 0.6];
const ALMOST_A_LEASE: Leases = [0.6, 0.9];
const LONG: Leases = [1.15, 2.2];
/** This finds a lock that renews only a few times. */
const VERY_LONG: Leases = [2.2, 3.5];
const works: { readonly [Needs in Row['needs']]: readonly Leases[] } = {
  nothing: [BRIEF, BRIEF, BRIEF, BRIEF, USUAL, ALMOST_A_LEASE],
  'long-work': [USUAL, USUAL, USUAL, ALMOST_A_LEASE, LONG, LONG, VERY_LONG],
  fault: [BRIEF, USUAL, USUAL, USUAL, USUAL, USUAL, LONG, LONG],
};
/** More than a caller can make in the length of its row. */
const CALLS_PER_LEASE = 3;
const NAMES = ['a', 'b', 'c'];
/** Without faults: when the second caller asks, when all ask at once, and how often they do so again. */
const CALM = { second: 0.3, all: 1.5, every: 1 };

export function loadOf(stated: Stated, setting: Setting, row: Row, f: string): Workload {
  const { startUs, unitUs, workerHosts } = setting;
  const count = Math.ceil((CALLS_PER_LEASE * row.lengthUs) / unitUs);
  return {
    draw({ client, random, common }) {
      // Some locks cannot tell two tasks of one process apart, so in some runs two callers share a worker.
      const isShared = stated.kind === 'lock' && stated.perProcess !== true && common.below(5) < 2;
      const plain = { f, caller: client + 1, worker: client % (isShared ? 2 : workerHosts.length) };
      const next = (work?: Leases): CardCall =>
        stated.kind === 'barrier'
          ? plain
          : { ...plain, ...drawCall(stated, drawUs(work ?? oneOf(works[row.needs], random), unitUs, random), random) };
      const at = (leases: number, op: CardCall): PlannedOperation => ({
        waitUs: 0,
        notBeforeUs: startUs + Math.round(leases * unitUs),
        op,
      });
      if (row.needs === 'nothing' && stated.kind !== 'barrier') {
        // Two lone calls show whether the lock is given back. Calls at the same instant find races.
        const lone = client < 2 ? [at(client * CALM.second, next(BRIEF))] : [];
        const volleys = Math.floor((row.lengthUs / unitUs - CALM.all) / CALM.every);
        const together = Array.from({ length: volleys }, (_, i) => at(CALM.all + i * CALM.every, next()));
        return { mode: 'closed', operations: [...lone, ...together] };
      }
      const operations = Array.from({ length: count }, (_, i) => {
        const isLongRow = row.needs === 'long-work' && client === 0;
        const pause = stated.kind === 'barrier' ? pauseAtBarrier(isLongRow && i % 2 === 1, random) : THINK;
        const waitUs = drawUs(pause, unitUs, random);
        return { waitUs: i === 0 ? startUs + waitUs : waitUs, op: next(isLongRow && i === 0 ? LONG : undefined) };
      });
      return { mode: 'closed', operations };
    },
  };
}

/** A participant that comes back at once overtakes those that are still being released. */
function pauseAtBarrier(isLate: boolean, random: Random): Leases {
  return isLate ? [1.6, 2.2] : oneOf([[0, 0], THINK], random);
}

function drawCall(stated: Stated, workUs: number, random: Random): Partial<CardCall> {
  const first = oneOf(NAMES, random);
  const second = oneOf(NAMES, random);
  return {
    names: stated.severalNames === true ? [...new Set([first, second])] : ['orders'],
    workMs: Math.round(workUs / 1_000),
    ...(stated.readers === true && random.below(2) === 0 && { reads: true }),
    ...(stated.reentrant === true && random.below(2) === 0 && { nests: true }),
    ...(random.below(5) === 0 && { throws: true }),
  };
}
