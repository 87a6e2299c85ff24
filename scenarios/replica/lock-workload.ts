/**
 * Operations of clients on locks: acquire, write under the token, release. Clients also misbehave: they
 * acquire a lock twice, never release it, write with an old token, or use a lock of another client.
 */
import { drawExponential, oneOf, type Words } from '../../sim/random/distributions.ts';
import { LAST_CONTEXT, LAST_CREATION, LAST_READ, LAST_TOKEN } from '../engine/author/last-read.ts';
import type { ClientPlan, PlannedOperation, Range, Workload } from '../engine/author/scenario.ts';
import { drawRange, operationsMax } from '../engine/author/workload.ts';

/** Options of `lockTurns`. Chances are in percent. */
export interface LockTurnsOptions {
  /** Number of locks `l0` …, shared by all clients (default 1–3); lock i guards the key `g<i>`. */
  readonly locks?: Range;
  /** Mean time between the operations of a client in ms, exponentially distributed (default 20–300). */
  readonly thinkMs?: Range;
  /** How long to wait for a lock, in ms: one of these (default 0, 500, 3,000, 8,000). */
  readonly waitsMs?: readonly number[];
  /** Requested lease lengths in ms: one of these; 0: adaptive (default 0, 2,000, 4,000). */
  readonly ttlsMs?: readonly number[];
  /** Guarded writes in a turn (default 0–3). `renewChance`: chance of a renewal before each (default 30). */
  readonly writes?: Range;
  readonly renewChance?: number;
  /** Chance to acquire the held lock again (default 15). */
  readonly reenterChance?: number;
  /** Chance to never release (default 8). */
  readonly forgetChance?: number;
  /** Chance to write with the token after the release (default 20). */
  readonly staleChance?: number;
  /** Chance to close the session after the turn (default 3). */
  readonly closeChance?: number;
  /**
   * Chance of an invalid request: a release with another holder or an older token, a lease without length
   * (default 5).
   */
  readonly strangeChance?: number;
  /** Chance to cancel a request that may wait (default: never) … */
  readonly cancelChance?: number;
  /** … and after how many ms (default 0–3,000). */
  readonly cancelAfterMs?: Range;
  /** The operations that write under the token: one of these each time (default: `put`). */
  readonly changes?: readonly GuardedChange[];
  /** The locks guard a resource outside the group: writes go there, and the first client is that resource. */
  readonly outside?: boolean;
}

/**
 * Operations that change something, so that a guard may protect them. Lock i guards the keys `g<i>` and
 * `app:g<i>`, and the barrier `b<i>`.
 */
export const guardedChanges = [
  'put',
  'delete',
  'cas',
  'putSiblings',
  'deleteSiblings',
  'casSiblings',
  'createBarrier',
  'destroyBarrier',
] as const;

export type GuardedChange = (typeof guardedChanges)[number];

export function lockTurns(options: LockTurnsOptions = {}): Workload {
  return {
    draw({ client, totalUs, random, common }): ClientPlan {
      if (options.outside === true && client === 0) return { mode: 'closed', operations: [] };
      const locks = drawRange(options.locks ?? [1, 3], common);
      const meanUs = drawRange(options.thinkMs ?? [20, 300], random) * 1_000;
      const operations: PlannedOperation[] = [];
      const most = operationsMax(totalUs);
      let spentUs = 0;
      const add = (op: object, ifHeld?: string): void => {
        const waitUs = drawExponential(meanUs, random);
        // Operations that are skipped without the lock take no time.
        if (ifHeld === undefined) spentUs += waitUs;
        operations.push(ifHeld === undefined ? { waitUs, op } : { waitUs, op, ifHeld });
      };
      while (spentUs < totalUs && operations.length < most) {
        const at = random.below(locks);
        const value = client * 1_000_000 + operations.length + 1;
        drawTurn(
          options,
          { lock: `l${at}`, key: `g${at}`, holder: `h${random.below(2)}`, actor: `c${client}`, value },
          random,
          add,
        );
      }
      return { mode: 'closed', operations };
    },
  };
}

interface Turn {
  readonly lock: string;
  readonly key: string;
  readonly holder: string;
  /** The client, as siblings name it. */
  readonly actor: string;
  /** First of the values that only this turn writes. */
  readonly value: number;
}

type Add = (op: object, ifHeld?: string) => void;

function drawTurn(options: LockTurnsOptions, turn: Turn, random: Words, add: Add): void {
  const { lock, key, holder } = turn;
  const chance = (percent: number | undefined, usual: number): boolean =>
    random.below(100) < (percent ?? usual);
  const ttlMs = oneOf(options.ttlsMs ?? [0, 2_000, 4_000], random);
  const waitUs = oneOf(options.waitsMs ?? [0, 500, 3_000, 8_000], random) * 1_000;
  const acquire = { f: 'acquire', lock, holder, waitUs, ...(ttlMs === 0 ? {} : { ttlUs: ttlMs * 1_000 }) };
  const held = { lock, token: LAST_TOKEN };
  if (chance(options.strangeChance, 5)) add(strange(random.below(4), turn));
  // Without these options nothing is drawn, so that they change no other scenario's plans.
  const { cancelChance = 0, cancelAfterMs = [0, 3_000] } = options;
  const isCancelled = cancelChance > 0 && waitUs > 0 && random.below(100) < cancelChance;
  add(isCancelled ? { ...acquire, cancelAfterUs: drawRange(cancelAfterMs, random) * 1_000 } : acquire);
  let { value } = turn;
  const change = (): object =>
    options.changes === undefined
      ? { f: 'put', key, value, guard: held }
      : { ...changeOf(oneOf(options.changes, random), turn, value), guard: held };
  const read = (): object =>
    options.changes === undefined || random.below(2) === 0
      ? { f: 'get', key, guard: held }
      : { f: 'getSiblings', key: `app:${key}`, guard: held };
  const twice = chance(options.reenterChance, 15);
  if (twice) add(acquire, lock);
  for (let left = drawRange(options.writes ?? [0, 3], random); left > 0; left -= 1) {
    if (chance(options.renewChance, 30)) add({ f: 'renew', ...held, holder, roundTripUs: 0 }, lock);
    if (options.outside === true) add({ f: 'store', ...held, value }, lock);
    else if (random.below(4) === 0) add(read(), lock);
    else add(change(), lock);
    value += 1;
  }
  if (!chance(options.forgetChance, 8)) {
    if (twice) add({ f: 'release', ...held, holder }, lock);
    add({ f: 'release', ...held, holder }, lock);
  }
  if (chance(options.staleChance, 20)) {
    add(options.outside === true ? { f: 'store', ...held, value } : change());
  }
  if (random.below(3) === 0) add({ f: 'get', key });
  if (chance(options.closeChance, 3)) add({ f: 'close' });
}

function changeOf(f: GuardedChange, { key, actor }: Turn, value: number): object {
  const concurrent = { f, key: `app:${key}`, actor, context: LAST_CONTEXT };
  const barrier = key.replace('g', 'b');
  switch (f) {
    case 'put':
      return { f, key, value };
    case 'delete':
      return { f, key };
    case 'cas':
      return { f, key, version: LAST_READ, value };
    case 'deleteSiblings':
      return concurrent;
    case 'createBarrier':
      return { f, barrier };
    case 'destroyBarrier':
      return { f, barrier, creation: LAST_CREATION };
    default:
      return { ...concurrent, value };
  }
}

function strange(kind: number, { lock, key, holder, value }: Turn): object {
  switch (kind) {
    case 0:
      return { f: 'release', lock, holder: `${holder}-not`, token: LAST_TOKEN };
    case 1:
      return { f: 'renew', lock, holder, token: 1, roundTripUs: 0 };
    case 2:
      return { f: 'acquire', lock, holder, waitUs: 0, ttlUs: 1 };
    default:
      return {
        f: 'put',
        key,
        value: value + 500_000,
        guard: { lock: 'nobody-holds-this', token: LAST_TOKEN },
      };
  }
}
