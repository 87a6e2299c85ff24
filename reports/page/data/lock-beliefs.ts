/**
 * When clients believed that they held a lock. The page calls a client a zombie if that outlasts its holding,
 * so a belief ends as soon as the client knows better: it lets go, closes its session, is refused, or
 * crashes. Only a use of the token after that shows that it still believed.
 */
import { numberOf, stringFieldOf } from '../../../properties/run/fields.ts';
import type { HostSpan } from '../../../properties/run/host-states.ts';
import type { LockHistory } from '../../../properties/run/lock-history.ts';
import { tokenOf, type AskedOperation } from '../../../properties/run/operations.ts';
import { behindEnd, type RunRecord } from '../../../properties/run/run-record.ts';
import type { LockLane } from '../run-page.ts';

type Belief = LockLane['beliefs'][number];

/** What the clients of a lock's group have done. Each list is in the order of the run. */
interface Conduct {
  /** The operations that name the lock. */
  readonly ofLock: readonly AskedOperation[];
  readonly sessionEnds: readonly AskedOperation[];
  readonly crashes: readonly HostSpan[];
}

/** A grant that a client has heard of, and what it did with the token. */
interface Grant {
  readonly host: number;
  readonly token: number;
  readonly fromUs: number;
  readonly ttlUs: number;
  readonly uses: AskedOperation[];
  deadlineUs: number | null;
  releasedUs: number | null;
}

/** The errors that tell a client that its token no longer holds the lock. */
const refusals: ReadonlySet<string> = new Set(['STALE_TOKEN', 'NOT_OWNER']);

/** Whether the client has closed its session, or has learnt that it was over. */
export function endsSession(one: AskedOperation): boolean {
  return isClose(one) || stringFieldOf(one.value, 'error') === 'SESSION_NOT_OPEN';
}

function isClose({ op, outcome }: AskedOperation): boolean {
  return stringFieldOf(op, 'f') === 'close' && outcome !== 'fail';
}

export function beliefsOf(record: RunRecord, { holdings }: LockHistory, conduct: Conduct): Belief[] {
  const nths = new Map(holdings.map(({ token, nth }) => [token, nth]));
  return grantsIn(conduct.ofLock).map((grant) => {
    const { host, token, fromUs, deadlineUs } = grant;
    const toUs = endOf(grant, conduct, behindEnd(record));
    return { host, token, nth: nths.get(token) ?? 0, fromUs, toUs, deadlineUs };
  });
}

function grantsIn(ofLock: readonly AskedOperation[]): Grant[] {
  const grants: Grant[] = [];
  const open = new Map<string, Grant>();
  // An answer counts when it came, a question when it was asked.
  const moments = ofLock
    .flatMap((one) => [
      { at: one.fromUs, asks: true, one },
      ...(one.toUs >= 0 && one.outcome === 'ok' ? [{ at: one.toUs, asks: false, one }] : []),
    ])
    .sort((a, b) => a.at - b.at || Number(a.asks) - Number(b.asks));
  for (const { at, asks, one } of moments) {
    const token = tokenOf(one);
    const key = `${one.host} ${token}`;
    const f = stringFieldOf(one.op, 'f');
    const grant = open.get(key);
    if (!asks && (f === 'acquire' || f === 'renew') && isGrant(one)) {
      const ttlUs = numberOf(one.value, 'ttlUs');
      // The client reckons from when it asked: one that waited cannot know when it was granted.
      const deadlineUs = isQueued(one) ? null : one.fromUs + ttlUs;
      if (grant !== undefined) grant.deadlineUs = deadlineUs ?? grant.deadlineUs;
      else if (f === 'acquire') {
        const made = { host: one.host, token, fromUs: at, ttlUs, uses: [], deadlineUs, releasedUs: null };
        open.set(key, made);
        grants.push(made);
      }
    } else if (asks && grant !== undefined) {
      if (f === 'release' && releases(one)) {
        grant.releasedUs = at;
        open.delete(key);
      } else grant.uses.push(one);
    }
  }
  return grants;
}

/** @param lastsUs the end of whatever lasts to the end of the run */
function endOf(grant: Grant, { sessionEnds, crashes }: Conduct, lastsUs: number): number {
  const { host, fromUs, uses } = grant;
  const endedUs = ({ toUs }: AskedOperation): number => (toUs < 0 ? lastsUs : toUs);
  const refused = uses.filter(({ value }) => refusals.has(stringFieldOf(value, 'error')));
  const knewUs = [...sessionEnds.filter((one) => one.host === host && endedUs(one) > fromUs), ...refused]
    .map((one) => (isClose(one) ? one.fromUs : one.toUs))
    .reduce((a, b) => Math.min(a, b), Infinity);
  const leaseUs = grant.deadlineUs ?? fromUs + grant.ttlUs;
  const usedUs = uses
    .map((one) => (one.fromUs <= knewUs ? Math.min(knewUs, endedUs(one)) : endedUs(one)))
    .reduce((a, b) => Math.max(a, b), fromUs);
  const lastedUs = Math.max(usedUs, Math.min(knewUs, grant.releasedUs ?? leaseUs));
  const crash = crashes.find((one) => one.host === host && one.fromUs > fromUs);
  return Math.min(lastedUs, grant.releasedUs ?? lastsUs, crash?.fromUs ?? lastsUs);
}

function isGrant({ value }: AskedOperation): boolean {
  return numberOf(value, 'token') > 0 && numberOf(value, 'ttlUs') > 0;
}

function isQueued({ value }: AskedOperation): boolean {
  return typeof value === 'object' && value !== null && (value as { queued?: unknown }).queued === true;
}

/** A holder that entered several times and leaves once goes on. */
function releases({ value, toUs }: AskedOperation): boolean {
  return toUs < 0 || numberOf(value, 'count') === 0;
}
