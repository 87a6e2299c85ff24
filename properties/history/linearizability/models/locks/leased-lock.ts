/**
 * A lock with a lease: after the lease has expired, another client may acquire the lock, whether or not the
 * owner released it.
 *
 * Each operation takes effect at one instant between its call and its answer, in microseconds of the
 * recorder's clock (`invokedUs`, `completedUs`). A lease *may* expire once its length has passed since the
 * earliest possible grant, but need not. So the model finds a lock that is granted too early, not one that is
 * granted late. Without recorded times, a lease may expire at any moment.
 *
 * `acquire`, `renew` and `release` answer `true`, or `false` without effect: the lock is held, even by the
 * same client, or the client does not hold it.
 */
import { badOption } from '../../../../../core/text/bad-option.ts';
import type { Operation } from '../../../history.ts';
import type { Model } from '../../model.ts';
import { answered, asked, keyOf, wellFormed, withOperations } from '../keyed.ts';
import { lengthOf } from '../../explain/times.ts';
import { clientOf, demandClient, nameOfClient, withClients, type Owned } from './owned.ts';
import { yesOrNo } from './yes-or-no.ts';

/** A request to a `leased-lock`. */
export type LeasedLockOp = Owned & {
  readonly f: 'acquire' | 'renew' | 'release';
  /**
   * The length of the lease from the grant or renewal on, an integer of microseconds. Default: the model's.
   */
  readonly leaseUs?: number;
  /**
   * Written by `prepare`: the earliest and latest time at which the operation took effect. Absent: unknown.
   */
  readonly fromUs?: number;
  readonly byUs?: number;
};

/** The lease that every holder gets, if it is the same for all. */
export interface LeasedLockOptions {
  /** The length of leases for operations that name none. An integer of microseconds, at least 0. */
  readonly leaseUs: number;
  /** Whether an `acquire` by the owner renews its lease. Default: it answers `false`. */
  readonly acquireRenews?: boolean;
}

/** The holder and the end of its lease. */
export interface LeasedLockState {
  /** `null`: the lock is free. */
  readonly owner: string | number | null;
  /** The earliest time at which later operations can take effect. */
  readonly sinceUs: number;
  /** The earliest time at which the lease can expire. */
  readonly endsUs: number;
}

/**
 * The model `leased-lock`, with a default length of leases.
 *
 * @throws RangeError if the length is not an integer of at least 0
 */
export function leasedLockOf({
  leaseUs,
  acquireRenews = false,
}: LeasedLockOptions): Model<LeasedLockState, LeasedLockOp, boolean> {
  if (!isLength(leaseUs)) {
    throw badOption(`leaseUs must be a whole number of microseconds, at least 0; got ${String(leaseUs)}.`);
  }
  return leased(leaseUs, acquireRenews);
}

/** The model `leased-lock`: each `acquire` and `renew` names the length of its lease. */
export const leasedLock = leased(null, false);

function leased(
  leaseUs: number | null,
  acquireRenews: boolean,
): Model<LeasedLockState, LeasedLockOp, boolean> {
  const { operationKinds, handles } = withOperations({
    acquire: 'attempt',
    renew: 'attempt',
    release: 'attempt',
  });
  const model: Model<LeasedLockState, LeasedLockOp, boolean> = {
    name: 'leased-lock',
    init: () => ({ owner: null, sinceUs: -Infinity, endsUs: -Infinity }),
    key: keyOf,
    operationKinds,
    handles,
    fitsClues: (clues) => clues.has('leaseUs'),
    // The operations around an operation limit the time at which it took effect.
    needsWhole: true,
    prepare: (operations) =>
      withTimes(
        withClients(
          wellFormed(model, operations, (op) => demandOf(op, leaseUs)),
          handles,
        ),
        handles,
      ),

    step(state, op, value) {
      const client = clientOf(op);
      const byUs = op.byUs ?? Infinity;
      const atUs = Math.max(state.sinceUs, op.fromUs ?? -Infinity);
      if (atUs > byUs) return null;
      const grantedAt = (us: number): LeasedLockState => ({
        owner: client,
        sinceUs: us,
        endsUs: us + (op.leaseUs ?? leaseUs ?? 0),
      });
      const freeAt = (us: number): LeasedLockState => ({ owner: null, sinceUs: us, endsUs: us });
      const endedUs = Math.max(atUs, state.endsUs);
      // Nothing later can have taken effect before this.
      const passed = state.owner === null ? freeAt(atUs) : { ...state, sinceUs: atUs };
      if (op.f === 'acquire') {
        if (value === false) return state.owner === null ? null : passed;
        if (value !== true && value !== undefined) return null;
        if (acquireRenews && state.owner === client) return grantedAt(atUs);
        return endedUs <= byUs ? grantedAt(endedUs) : null;
      }
      const owns = state.owner === client;
      if (value === false) {
        if (!owns) return passed;
        return endedUs <= byUs ? freeAt(endedUs) : null;
      }
      if (!owns || (value !== true && value !== undefined)) return null;
      return op.f === 'release' ? freeAt(atUs) : grantedAt(atUs);
    },

    identity: ({ owner, sinceUs, endsUs }) =>
      owner === null ? `${sinceUs}` : `${sinceUs} ${endsUs} ${nameOfClient(owner)}`,
    covers: (a, b) => a.owner === b.owner && a.sinceUs <= b.sinceUs && a.endsUs <= b.endsUs,

    responses: yesOrNo(() => model),
    describe(op, value) {
      const lease = op.leaseUs === undefined ? '' : ` for ${lengthOf(op.leaseUs)}`;
      return `${asked(op.f, op)} by ${op.client}${lease}${answered(value)}`;
    },
    describeState: ({ owner, endsUs }) =>
      owner === null
        ? 'free'
        : `held by ${owner}${Number.isFinite(endsUs) ? `, whose lease ends at ${(endsUs / 1_000_000).toFixed(3)} s at the earliest` : ''}`,
  };
  return model;
}

function isLength(us: unknown): boolean {
  return Number.isSafeInteger(us) && (us as number) >= 0;
}

function demandOf(op: LeasedLockOp, leaseUs: number | null): string | null {
  if (op.f !== 'release') {
    if (op.leaseUs === undefined && leaseUs === null) {
      return 'Give the length of the lease in microseconds, `leaseUs`, or use the model leasedLockOf({ leaseUs }).';
    }
    if (op.leaseUs !== undefined && !isLength(op.leaseUs)) {
      return 'The length of a lease, `leaseUs`, is a whole number of microseconds, at least 0.';
    }
  }
  return demandClient(op);
}

/**
 * Adds to each operation the earliest and latest time at which it took effect. A recorder may read its clock
 * before or after the event, so times may fall while positions in the history rise. Then the limits are
 * widened.
 */
function withTimes(operations: readonly Operation[], handles: (op: never) => boolean): readonly Operation[] {
  const isOpen = (o: Operation): boolean =>
    handles(o.op as never) && (o.op as LeasedLockOp).fromUs === undefined && o.invokedUs !== undefined;
  if (!operations.some(isOpen)) return operations;
  const events = operations.flatMap((o, position) => {
    const began = { at: o.invokedAt, us: o.invokedUs ?? -Infinity, position, isEnd: false };
    if (o.outcome !== 'ok') return [began];
    return [began, { at: o.completedAt, us: o.completedUs ?? Infinity, position, isEnd: true }];
  });
  events.sort((a, b) => a.at - b.at);
  const from = new Array<number>(operations.length).fill(-Infinity);
  const by = new Array<number>(operations.length).fill(Infinity);
  let latest = -Infinity;
  for (const { us, position, isEnd } of events) {
    if (us < Infinity) latest = Math.max(latest, us);
    if (isEnd) by[position] = us === Infinity ? Infinity : latest;
  }
  let earliest = Infinity;
  for (const { us, position, isEnd } of events.reverse()) {
    if (us > -Infinity) earliest = Math.min(earliest, us);
    if (!isEnd) from[position] = us === -Infinity ? -Infinity : earliest;
  }
  return operations.map((o, position) => {
    if (!isOpen(o)) return o;
    const byUs = by[position]!;
    const times = byUs === Infinity ? { fromUs: from[position]! } : { fromUs: from[position]!, byUs };
    return { ...o, op: { ...(o.op as LeasedLockOp), ...times } };
  });
}
