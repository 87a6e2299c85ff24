/**
 * A certificate says who holds it by a URI among its subject alternative names:
 * `stormglass://CLUSTER/replica/2`, `stormglass://CLUSTER/client/NAME`, `stormglass://CLUSTER/operator/NAME`.
 * Host names play no part, so a replica keeps its certificate when it moves.
 */
import type { X509Certificate } from 'node:crypto';

export type Role = 'replica' | 'client' | 'operator';

export interface Identity {
  readonly cluster: string;
  readonly role: Role;
  /** A replica's name is its id. */
  readonly name: string;
}

export function replicaIdentity(cluster: string, id: number): Identity {
  return { cluster, role: 'replica', name: String(id) };
}

export function uriOf({ cluster, role, name }: Identity): string {
  return `stormglass://${encodeURIComponent(cluster)}/${role}/${encodeURIComponent(name)}`;
}

/** `replica 2`, `client web`. */
export function showIdentity({ role, name }: Identity): string {
  return `${role} ${name}`;
}

/** Node escapes commas inside a name, so a name cannot pose as two (CVE-2021-44532). */
export function identitiesOf({ subjectAltName = '' }: Pick<X509Certificate, 'subjectAltName'>): Identity[] {
  return subjectAltName.split(', ').flatMap((entry) => {
    if (!entry.startsWith('URI:')) return [];
    const uri = entry.slice('URI:'.length);
    return parseUri(uri.startsWith('"') ? (JSON.parse(uri) as string) : uri);
  });
}

function parseUri(uri: string): Identity[] {
  const [, cluster, role, name] =
    /^stormglass:\/\/([^/]*)\/(replica|client|operator)\/([^/]+)$/.exec(uri) ?? [];
  if (cluster === undefined || name === undefined) return [];
  if (role === 'replica' && !/^(0|[1-9]\d*)$/.test(name)) return [];
  try {
    return [{ cluster: decodeURIComponent(cluster), role: role as Role, name: decodeURIComponent(name) }];
  } catch {
    return [];
  }
}

/** A certificate must name this cluster, and perhaps a role and a name in it. */
export type Wanted = Pick<Identity, 'cluster'> & Partial<Identity>;

/** Why none of the identities is the wanted one, as the rest of "the certificate …"; or `null`. */
export function mismatchOf(identities: readonly Identity[], { cluster, role, name }: Wanted): string | null {
  if (identities[0] === undefined) {
    const example = uriOf({ cluster, role: role ?? 'client', name: name ?? 'NAME' });
    return `has no URI such as ${example} among its alternative names`;
  }
  const own = identities.filter((one) => one.cluster === cluster);
  if (own.length === 0) return `is for cluster "${identities[0].cluster}", not for "${cluster}"`;
  if (own.some((one) => one.role === (role ?? one.role) && one.name === (name ?? one.name))) return null;
  const wanted = name === undefined ? `a ${role}` : `${role} ${name}`;
  return `is for ${own.map(showIdentity).join(' and ')}, not for ${wanted}`;
}
