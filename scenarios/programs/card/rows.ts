/** The rows of a card, and how each draws its faults. All times are in leases. */
import type { StepKind } from '../../../core/observe-card.ts';
import type { Random } from '../../../core/ports.ts';
import type { CardRow } from '../../../properties/card/cells.ts';
import type { Terms } from '../../../properties/card/terms.ts';
import { oneOf } from '../../../sim/distributions.ts';
import type { EpisodeDraft, Fault } from '../../../sim/faults.ts';
import { hosts, matched } from '../../../sim/targets.ts';
import { hostFaults, processFaults } from './faults.ts';

export type Draft = EpisodeDraft & { readonly fault: string };
type Leases = readonly [min: number, max: number];

export interface Row extends CardRow {
  readonly title: string;
  /** How long its callers begin new calls, and its faults begin. */
  readonly lengthUs: number;
  /** @param round 0 for the first seed of this row, 1 for the second, and so on */
  draw(random: Random, round: number): readonly Draft[];
}

export interface Setting extends Terms {
  /** When the first call begins. */
  readonly startUs: number;
  /** How long a server must be away until another takes its place; 0: none does. */
  readonly failoverUs: number;
  /** The server that would be replaced. */
  readonly masterHost: number;
}

/**
 * The moments at which a fault begins. A random instant would hardly ever fall between two steps of a
 * library, such as its `GET` and its `DEL`.
 */
type Aim = 'inside' | 'cardLeft' | StepKind;
/** Draws the faults that begin at one moment, from this time on. */
type Draw = (random: Random, afterUs: number, isFirst: boolean) => readonly Draft[];

const LENGTH = 6;
const LONG: Leases = [1.1, 2.2];
/** A lock that renews must have this much to spare several times. Fixed margins get no longer with it. */
const SHORT = { leases: 0.04, maxUs: 100_000 };
/** Long enough for a server to carry out the request whose response is lost. */
const LOST_US = 40_000;

export function rowsOf(setting: Setting): readonly Row[] {
  const { kind, serverHosts, unitUs, startUs, failoverUs } = setting;
  const draws = drawsOf(setting);
  const hasServers = serverHosts.length > 0;
  const row = (id: string, title: string, every: Leases, ...kinds: readonly Draw[]): Row => ({
    id,
    title,
    needs: 'fault',
    lengthUs: LENGTH * unitUs,
    draw: (random) => series(setting, every, kinds, random),
  });
  /** Slow steps widen the races that follow a fault, such as two callers that take over one stale lock. */
  const oftenSlow = (plain: Row): Row => ({
    ...plain,
    draw: (random, round) => [
      ...(round % 2 === 1 ? draws.slow(random, startUs, true) : []),
      ...plain.draw(random, round),
    ],
  });
  const calm = (id: string, title: string, needs: Row['needs']): Row => ({ ...row(id, title, LONG), needs });
  const ofNetwork = [
    row('lost-responses', 'lost responses', [0.5, 1.2], draws.lostResponse),
    row('partitions', 'partitions', [2, 3], draws.partition),
    row('server-restarts', 'server restarts', [2, 3], draws.restart),
  ];
  const serverAway: Row = {
    ...row('server-away', failoverUs > 0 ? 'failover' : 'some servers cut off', [2, 3], draws.serverAway),
    ...(failoverUs > 0 && {
      lengthUs: failoverUs + LENGTH * unitUs,
      draw: (random) => draws.serverAway(random, startUs + unitUs, true),
    }),
  };
  const mixed = [draws.shortPause, draws.kill, draws.longPause];
  const mixedWithServers = [...mixed, draws.lostResponse, draws.partition, draws.restart];
  return [
    calm('no-faults', 'no faults', 'nothing'),
    calm('long-work', kind === 'barrier' ? 'late arrivals' : 'long work', 'long-work'),
    oftenSlow(row('short-delays', 'short delays', [0.3, 0.8], draws.shortPause)),
    oftenSlow(row('long-pauses', 'long pauses', [2, 3], draws.longPause)),
    oftenSlow(row('worker-killed', 'worker killed', [1.5, 2.5], draws.kill)),
    ...(hasServers ? ofNetwork : []),
    ...(serverHosts.length > 1 ? [serverAway] : []),
    row('worker-clock', hasServers ? "a worker's clock jumps" : 'the clock jumps', [1.5, 2.5], draws.workerClock),
    ...(hasServers ? [row('server-clock', "a server's clock jumps", [1.5, 2.5], draws.serverClock)] : []),
    oftenSlow(row('mixed', 'mixed faults', [0.7, 1.6], ...(hasServers ? mixedWithServers : mixed))),
  ];
}

/** The last faults have time to end before the healing. */
function series(setting: Setting, every: Leases, kinds: readonly Draw[], random: Random): readonly Draft[] {
  const { startUs, unitUs } = setting;
  const drafts: Draft[] = [];
  const endUs = startUs + (LENGTH - LONG[0]) * unitUs;
  let atUs = startUs + drawUs([0.2, 0.8], unitUs, random);
  for (; kinds.length > 0 && atUs < endUs; atUs += drawUs(every, unitUs, random))
    drafts.push(...oneOf(kinds, random)(random, atUs, drafts.length === 0));
  return drafts;
}

export function drawUs([min, max]: Leases, unitUs: number, random: Pick<Random, 'between'>): number {
  return random.between(Math.round(min * unitUs), Math.round(max * unitUs));
}

type DrawName =
  | ('slow' | 'shortPause' | 'longPause' | 'kill' | 'lostResponse' | 'partition')
  | ('restart' | 'serverAway' | 'workerClock' | 'serverClock');

function drawsOf(setting: Setting): { readonly [Name in DrawName]: Draw } {
  const { kind, renews, unitUs, workerHosts, serverHosts, failoverUs } = setting;
  const ofWorkers = serverHosts.length > 0 ? hostFaults : processFaults;
  const shortUs = Math.round(Math.min(SHORT.leases * unitUs, SHORT.maxUs));
  const aims: readonly Aim[] =
    kind === 'barrier'
      ? ['inside', 'stepToTake', 'stepToTake', 'stepToWait']
      : ['inside', 'stepToTake', 'stepToRelease', ...(renews ? (['stepToKeep'] as const) : [])];
  /** The first fault of a run has the aim that every library offers. */
  const drawAim = (random: Random, isFirst: boolean): Aim => (isFirst ? 'inside' : oneOf(aims, random));
  const aimed = (fault: Fault, aim: Aim, afterUs: number, durationUs: number, random: Random): Draft => {
    const inside = kind === 'barrier' ? 'cardAsked' : 'cardEntered';
    const match = { on: 'observation', kind: aim === 'inside' ? inside : aim } as const;
    // The shortest work takes longer than this delay. The last one at a barrier passes it at once.
    const delayUs = aim === 'inside' && kind !== 'barrier' ? drawUs([0, 0.04], unitUs, random) : 0;
    const nth = aim.startsWith('step') ? oneOf([1, 1, 2, 3], random) : 1;
    return { fault: fault.id, when: { match, nth, afterUs, delayUs }, durationUs, target: matched, args: {} };
  };
  const onWorker =
    (fault: Fault, length: Leases, ofUs = unitUs): Draw =>
    (random, afterUs, isFirst) => [
      aimed(fault, drawAim(random, isFirst), afterUs, drawUs(length, ofUs, random), random),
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
    partition(random, afterUs, isFirst) {
      // The release of a worker that is cut off at the end of its work arrives when the lock has moved on.
      const isAtEnd = kind !== 'barrier' && (isFirst && !renews ? random.below(4) > 0 : random.below(4) === 0);
      const aim = isAtEnd ? 'cardLeft' : drawAim(random, isFirst);
      const fault = aim.startsWith('step') && random.below(3) === 0 ? hostFaults.deaf : hostFaults.cutOff;
      return [aimed(fault, aim, afterUs, drawUs(LONG, unitUs, random), random)];
    },
    lostResponse(random, afterUs, isFirst) {
      const aim = drawAim(random, isFirst);
      const fault = aim === 'stepToKeep' ? hostFaults.lostRenewal : hostFaults.lostResponse;
      return [aimed(fault, aim, afterUs, LOST_US, random)];
    },
    restart(random, afterUs) {
      const fault = oneOf([hostFaults.kill, hostFaults.powerCut], random);
      return [onServer(fault, oneOf(serverHosts, random), afterUs, drawUs([0.05, 0.4], unitUs, random), random)];
    },
    serverAway(random, afterUs) {
      const durationUs = failoverUs + drawUs(LONG, unitUs, random);
      const host = failoverUs > 0 ? setting.masterHost : oneOf(serverHosts, random);
      if (failoverUs > 0 || random.below(3) === 0)
        return [onServer(hostFaults.cutOff, host, afterUs, durationUs, random)];
      // Each worker sees other servers, which finds a quorum that is too small.
      return workerHosts.map((worker, i) => {
        const seen = serverHosts.length > 2 && random.below(2) === 0 ? 2 : 1;
        const unseen = serverHosts.filter((_, at) => (at + i) % serverHosts.length >= seen);
        const target = hosts(worker, ...unseen);
        return { fault: hostFaults.split.id, when: { atUs: afterUs }, durationUs, target, args: {} };
      });
    },
    // The third worker has no caller in some runs.
    workerClock: jump(workerHosts.slice(0, 2)),
    serverClock: jump(serverHosts),
  };
}
