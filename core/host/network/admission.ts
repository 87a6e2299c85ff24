/** Decides whether a replica lets a process in that has sent its greeting, and with which rights. */
import { protocolVersion } from './handshake.ts';
import type { Greeting, Refusal } from './handshake.ts';
import { mismatchOf, replicaIdentity } from '../tls/identity.ts';
import type { Identity } from '../tls/identity.ts';

/** @param identities what its certificate says; `null` without TLS */
export function refusalOf(
  said: Greeting,
  identities: readonly Identity[] | null,
  self: { readonly cluster: string; readonly id: number },
): Refusal | null {
  const { cluster } = self;
  if (said.protocol !== protocolVersion) {
    const text = `it speaks version ${said.protocol}, this replica version ${protocolVersion}`;
    return { code: 'OTHER_PROTOCOL', text };
  }
  if (said.cluster !== cluster) {
    const text = `it belongs to cluster "${said.cluster}", this replica to "${cluster}"`;
    return { code: 'OTHER_CLUSTER', text };
  }
  // Each certificate of the cluster is good for a client: a replica that waits to join is one.
  const claimed = said.role === 'replica' ? replicaIdentity(cluster, said.id) : { cluster };
  const mismatch = identities && mismatchOf(identities, claimed);
  if (mismatch !== null) return { code: 'BAD_CERTIFICATE', text: `its certificate ${mismatch}` };
  // A client learns the id from the answer. It may have another list of peers.
  if (said.role === 'client' || said.target === self.id) return null;
  const text = `it wants to reach replica ${said.target}, this is replica ${self.id}`;
  return { code: 'OTHER_REPLICA', text };
}

export function isOperator({ role, cluster }: Greeting, identities: readonly Identity[] | null): boolean {
  if (role !== 'client') return false;
  return identities === null || mismatchOf(identities, { cluster, role: 'operator' }) === null;
}
