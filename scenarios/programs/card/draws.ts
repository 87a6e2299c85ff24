/**
 * Draws the faults for the random runs of a report card, which tests a user's lock: when each begins, whom it
 * hits, and for how long. A *worker* is a process that calls the lock, and a *step* is a request or a file
 * operation of the library. Most lengths are multiples of the lease (`Leases`).
 */
import type { StepKind } from '../../../properties/programs/data/card-observations.ts';
import type { Random } from '../../../core/ports.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import type { Draft, Fault } from '../../../sim/faults/faults.ts';
import { hosts, matched } from '../../../sim/faults/targets.ts';
import { hostFaults, processFaults } from './faults.ts';
import { drawUs, LENGTH, type Leases, type Setting } from './setting.ts';

/**
 * The moments at which a fault begins. A random instant would hardly ever fall between two steps of a
 * library, such as its `GET` and its `DEL`.
 */
type Aim = 'inside' | 'cardLeft' | StepKind;
/** Draws the faults that begin at one moment, from this time on. */
export type Draw = (random: Random, afterUs: number, turn: Turn) => readonly Draft[];

/** `index` numbers the faults of a run, and `round` the runs of a row of the card. Both count from 0. */
interface Turn {
  readonly index: number;
  readonly round: number;
}

export const LONG: Leases = [1.1, 2.2];
/** How long the old master stays cut off after the failover. */
const TWO_MASTERS: Leases = [2, 3];
/**
 * The longest short delay: this share of a lease, and at most `maxUs`. Any lock that renews must survive
 * several of them. The cap is there because a library's safety margin may be fixed, however long its lease
 * is.
 */
const SHORT = { leases: 0.04, maxUs: 100_000 };
/** Long enough for a server to carry out the request whose response is lost. */
export const LOST_US = 40_000;
/** TCP sends a lost response again after 200 ms and after 600 ms. The second of these gets through. */
const LATE = { deafUs: 500_000, arrivedUs: 650_000 };

type DrawName =
  | ('slow' | 'shortPause' | 'longPause' | 'kill' | 'lostResponse' | 'partition' | 'lateThenCut')
  | ('restart' | 'serverAway' | 'failover' | 'workerClock' | 'serverClock');

export function drawsOf(setting: Setting): { readonly [Name in DrawName]: Draw } {
  const { kind, renews, unitUs, workerHosts, serverHosts, failoverUs } = setting;
  const ofWorkers = serverHosts.length > 0 ? hostFaults : processFaults;
  const shortUs = Math.round(Math.min(SHORT.leases * unitUs, SHORT.maxUs));
  const aims: readonly Aim[] =
    kind === 'barrier'
      ? ['stepToTake', 'stepToWait', 'stepToTake', 'inside']
      : ['stepToTake', 'stepToRelease', renews ? 'stepToKeep' : 'stepToTake', 'inside'];
  /**
   * The few runs of a row must try every aim, so the first fault of each run takes them in turn. The second
   * fault aims at the work, because every library gets there, even one that lacks some kinds of step.
   */
  const drawAim = (random: Random, { index, round }: Turn): Aim =>
    index === 0 ? aims[round % aims.length]! : index === 1 ? 'inside' : oneOf(aims, random);
  const aimed = (fault: Fault, aim: Aim, afterUs: number, durationUs: number, random: Random): Draft => {
    const inside = kind === 'barrier' ? 'cardAsked' : 'cardEntered';
    const match = { on: 'observation', kind: aim === 'inside' ? inside : aim } as const;
    // The delay is shorter than any work, so the fault begins inside it. A barrier gets no delay, because its
    // last participant passes at once.
    const delayUs = aim === 'inside' && kind !== 'barrier' ? drawUs([0, 0.04], unitUs, random) : 0;
    const nth = aim.startsWith('step') ? oneOf([1, 1, 1, 2, 2, 3], random) : 1;
    return { fault: fault.id, when: { match, nth, afterUs, delayUs }, durationUs, target: matched, args: {} };
  };
  const onWorker =
    (fault: Fault, length: Leases, ofUs = unitUs): Draw =>
    (random, afterUs, turn) => [
      aimed(fault, drawAim(random, turn), afterUs, drawUs(length, ofUs, random), random),
    ];
  const jump =
    (among: readonly number[]): Draw =>
    (random, afterUs) => [
      {
        ...aimed(hostFaults.wallJump, 'inside', afterUs, drawUs([0.8, 1.4], unitUs, random), random),
        target: hosts(oneOf(among, random)),
        args: { deltaUs: oneOf([1, 1, -1], random) * drawUs([1.2, 3], unitUs, random) },
      },
    ];
  const onServer = (fault: Fault, host: number, afterUs: number, us: number, random: Random): Draft => ({
    ...aimed(fault, 'inside', afterUs, us, random),
    target: hosts(host),
  });
  return {
    slow: (_, atUs) => [
      {
        fault: ofWorkers.slow.id,
        when: { atUs },
        durationUs: LENGTH * unitUs,
        target: hosts(...new Set([...workerHosts, ...serverHosts])),
        args: { amount: Math.round(shortUs / 8) },
      },
    ],
    shortPause: onWorker(ofWorkers.shortPause, [0.3, 1], shortUs),
    longPause: onWorker(ofWorkers.longPause, LONG),
    kill: onWorker(ofWorkers.kill, [0.1, 0.5]),
    partition(random, afterUs, turn) {
      // A release that is held up arrives when the lock has moved on.
      const isAtEnd = turn.index === 0 ? turn.round % 2 === 0 : turn.index > 1 && random.below(3) === 0;
      if (isAtEnd && kind !== 'barrier')
        return [aimed(hostFaults.held, 'cardLeft', afterUs, drawUs([1.05, 1.3], unitUs, random), random)];
      const aim = drawAim(random, { index: turn.index, round: turn.round >> 1 });
      const faults = [
        hostFaults.cutOff,
        ...(aim.startsWith('step') ? [hostFaults.deaf, hostFaults.held] : []),
      ];
      return [aimed(oneOf(faults, random), aim, afterUs, drawUs(LONG, unitUs, random), random)];
    },
    // A library that counts its lease from the late response believes in it for too long.
    lateThenCut(random, afterUs) {
      const aim = renews ? 'stepToKeep' : 'stepToTake';
      const late = aimed(hostFaults.deaf, aim, afterUs, LATE.deafUs, random);
      const when = { ...late.when, delayUs: LATE.arrivedUs };
      return [late, { ...late, fault: hostFaults.cutOff.id, when, durationUs: drawUs(LONG, unitUs, random) }];
    },
    lostResponse(random, afterUs, turn) {
      const aim = drawAim(random, turn);
      const fault = aim === 'stepToKeep' ? hostFaults.lostRenewal : hostFaults.lostResponse;
      return [aimed(fault, aim, afterUs, LOST_US, random)];
    },
    restart(random, afterUs) {
      const fault = oneOf([hostFaults.kill, hostFaults.powerCut], random);
      return [
        onServer(fault, oneOf(serverHosts, random), afterUs, drawUs([0.05, 0.4], unitUs, random), random),
      ];
    },
    serverAway(random, afterUs) {
      const durationUs = drawUs(LONG, unitUs, random);
      if (random.below(3) === 0)
        return [onServer(hostFaults.cutOff, oneOf(serverHosts, random), afterUs, durationUs, random)];
      // Each worker sees other servers, which finds a quorum that is too small.
      return workerHosts.map((worker, i) => {
        const seen = serverHosts.length > 2 && random.below(2) === 0 ? 2 : 1;
        const unseen = serverHosts.filter((_, at) => (at + i) % serverHosts.length >= seen);
        const target = hosts(worker, ...unseen);
        return { fault: hostFaults.split.id, when: { atUs: afterUs }, durationUs, target, args: {} };
      });
    },
    failover(random, atUs, { round }) {
      const { masterHost } = setting;
      const durationUs = failoverUs + drawUs(TWO_MASTERS, unitUs, random);
      if (round % 2 === 1) return [onServer(hostFaults.cutOff, masterHost, atUs, durationUs, random)];
      // The workers still reach the old master. One of them connects again, and is sent to the new one.
      const servers = hosts(masterHost, ...serverHosts.filter((host) => host !== masterHost));
      const moves = { when: { atUs: atUs + failoverUs }, target: hosts(workerHosts[0]!) };
      return [
        { fault: hostFaults.split.id, when: { atUs }, durationUs, target: servers, args: {} },
        { fault: hostFaults.lostResponse.id, ...moves, durationUs: LOST_US, args: {} },
      ];
    },
    // Only the first two workers are hit, because the third has no caller in some runs.
    workerClock: jump(workerHosts.slice(0, 2)),
    serverClock: jump(serverHosts),
  };
}
