/** Clients that watch, wait, renew and write, all at the same time. */
import { oneOf, type Words } from '../../../sim/random/distributions.ts';
import type { PlannedOperation, Range, Workload } from '../../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../../engine/author/workload.ts';
import type { ListenOperation } from '../agent-system.ts';
import type { TurnOperation } from '../lock-tasks.ts';
import type { BurstOperation } from './bursts.ts';

export interface BusyOptions {
  /** Mean time between two calls of a client in ms. No pause is twice as long, so watches stay busy. */
  readonly thinkMs: Range;
  /** The chance that a call is a burst of more calls than a session's window holds, in percent. */
  readonly burstChance: number;
}

/** A burst writes at most so many values, so each call of a client has so many to itself. */
const valuesPerCall = 256;

function turnOf(value: number, random: Words): TurnOperation {
  const lock = oneOf(['a', 'b'], random);
  return {
    f: 'withLock',
    lock,
    holder: `t${value}`,
    waitUs: random.between(500_000, 4_000_000),
    ttlUs: 2_000_000,
    steps: random.between(1, 3),
    // The work outlasts a third of the lease, so the holder renews it.
    stepUs: random.between(100_000, 600_000),
    key: `guarded/${lock}`,
    value,
  };
}

const waits = ['turns', 'arrivals'] as const;

function burstOf(value: number, isFirst: boolean, random: Words): BurstOperation {
  const calls = oneOf<BurstOperation['calls']>(isFirst ? waits : [...waits, 'reads', 'writes'], random);
  return { f: 'atOnce', calls, count: random.between(100, 200), value, patienceUs: 8_000_000 };
}

function callOf(value: number, client: number, random: Words): object {
  const chance = random.below(100);
  if (chance < 70) return { f: 'put', key: 'watched', value };
  if (chance < 80) return { f: 'putEphemeral', key: `alive/${client}`, value };
  return chance < 96 ? { f: 'get', key: 'watched' } : turnOf(value, random);
}

/** Each client watches a key that all of them write often, and begins that watch anew after a crash. */
export function busy({ thinkMs, burstChance }: BusyOptions): Workload {
  return {
    draw({ client, totalUs, random }) {
      const meanUs = drawRange(thinkMs, random) * 1_000;
      const watch: ListenOperation = { f: 'watch', subject: { key: 'watched' }, waitUs: 10_000_000 };
      let watchedForUs = 0;
      const plan = closedLoop(totalUs, (operations: PlannedOperation[]) => {
        const waitUs = random.below(2 * meanUs);
        const value = client * 1_000_000 + (operations.length + 1) * valuesPerCall;
        if (watchedForUs <= 0) {
          operations.push({ waitUs: 0, op: watch });
          watchedForUs = watch.waitUs * 0.9;
        }
        watchedForUs -= waitUs;
        // The first call comes before any fault, which could excuse a failure.
        const isFirst = operations.length === 1;
        const isBurst = burstChance > 0 && (isFirst || random.below(100) < burstChance);
        operations.push({
          waitUs,
          op: isBurst ? burstOf(value, isFirst, random) : callOf(value, client, random),
        });
        return waitUs;
      });
      return { ...plan, mode: 'open' };
    },
  };
}
