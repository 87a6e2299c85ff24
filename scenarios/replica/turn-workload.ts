/**
 * Clients that work under a lock with `withLock` of the client library: it renews the lease automatically,
 * and starts no work after the deadline.
 */
import { drawExponential, oneOf } from '../../sim/random/distributions.ts';
import type { TurnOperation } from './lock-tasks.ts';
import type { ClientPlan, Range, Workload } from '../engine/author/scenario.ts';
import { closedLoop, drawRange } from '../engine/author/workload.ts';

export interface TurnsOptions {
  /** Number of locks `l0` …, shared by all clients (default 1–2); lock i guards the key `g<i>`. */
  readonly locks?: Range;
  /** Mean time between turns in ms, exponentially distributed (default 200–1,500). */
  readonly thinkMs?: Range;
  /** How long to wait for a lock, in ms (default 500–8,000). */
  readonly waitMs?: Range;
  /** Requested lease lengths in ms: one of these; 0: adaptive (default 0, 2,000). */
  readonly ttlsMs?: readonly number[];
  /** Pieces of work in a turn (default 1–20) … */
  readonly steps?: Range;
  /** … and the time between them, in ms (default 20–600). */
  readonly stepMs?: Range;
  /** Chance in percent to abort the turn (default: never) … */
  readonly abortChance?: number;
  /** … and after how many ms (default 0–3,000). */
  readonly abortAfterMs?: Range;
}

export function turns(options: TurnsOptions = {}): Workload {
  const { locks = [1, 2], thinkMs = [200, 1_500], waitMs = [500, 8_000], ttlsMs = [0, 2_000] } = options;
  return {
    draw({ client, totalUs, random, common }): ClientPlan {
      const count = drawRange(locks, common);
      const meanUs = drawRange(thinkMs, random) * 1_000;
      return closedLoop(totalUs, (operations) => {
        const waitUs = drawExponential(meanUs, random);
        const at = random.below(count);
        const ttlMs = ttlsMs[random.below(ttlsMs.length)] as number;
        const steps = drawRange(options.steps ?? [1, 20], random);
        const stepUs = drawRange(options.stepMs ?? [20, 600], random) * 1_000;
        const op: TurnOperation = {
          f: 'withLock',
          lock: `l${at}`,
          holder: `t${operations.length}`,
          waitUs: drawRange(waitMs, random) * 1_000,
          ...(ttlMs === 0 ? {} : { ttlUs: ttlMs * 1_000 }),
          steps,
          stepUs,
          key: `g${at}`,
          value: client * 1_000_000 + operations.length * 64 + 1,
          again: random.below(4) === 0,
        };
        // Without the option nothing is drawn, so that it changes no other scenario's plans.
        const { abortChance = 0, abortAfterMs = [0, 3_000] } = options;
        const isAborted = abortChance > 0 && random.below(100) < abortChance;
        // Half of the aborts come within microseconds instead, while the acquire is on its way.
        const abort = isAborted
          ? { abortAfterUs: drawRange(abortAfterMs, random) * oneOf([1, 1_000], random) }
          : {};
        operations.push({ waitUs, op: { ...op, ...abort } });
        // A turn that does not get its lock ends sooner.
        return waitUs;
      });
    },
  };
}
