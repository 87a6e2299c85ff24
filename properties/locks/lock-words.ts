/** Evidence about locks, in the same words for every property. */
import type { ObservationOf } from '../../core/observe.ts';
import { evidence, type Evidence } from '../finding.ts';
import { seconds } from '../words.ts';
import type { Seen, SeenKind } from '../seen.ts';
import type { SessionClients } from '../sessions/session-clients.ts';

/** How a holding ended, behind "it": `it expired`. */
export const howItEnded: { readonly [R in ObservationOf<'lockFreed'>['reason']]: string } = {
  released: 'was released',
  expired: 'expired',
  'session-ended': 'ended with its session',
};

export function grantEvidence(grant: SeenKind<'lockGranted'>, clients: SessionClients): Evidence {
  const { lock, session, token, index } = grant.o;
  return evidence(
    grant.o,
    grant,
    `granted lock ${lock} to ${clients.nameOf(session)} with token ${token} at index ${index}`,
  );
}

/** The entry that set the length of a lease: the grant, or the last renewal. */
export type Lease = Seen<ObservationOf<'lockGranted'> | ObservationOf<'lockRenewed'>>;

export function leaseEvidence(lease: Lease): Evidence {
  const { kind, lock, token, ttlUs, index } = lease.o;
  const did = kind === 'lockGranted' ? 'granted' : 'renewed';
  return evidence(
    lease.o,
    lease,
    `${did} lock ${lock} with token ${token} for ${seconds(ttlUs)} at index ${index}`,
  );
}
