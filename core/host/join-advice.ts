/** Tells the operator what a replica that wants to join is waiting for. */
import type { GroupMember, GroupMembers } from './client/group-members.ts';
import { parseMemberList } from './member-list.ts';
import { usualCluster } from './network/network.ts';
import type { NetworkOptions } from './network/network.ts';

export interface Joiner extends NetworkOptions {
  readonly address: string;
  readonly peers: readonly string[];
  readonly cluster: string;
  /** The id in its certificate; `null` without TLS. */
  readonly certified: number | null;
}

/**
 * Whether a new replica may take a member's place. New voters begin as learners. One that votes, or has
 * started before, is another replica that had this address.
 */
function mayBecome({ role, hasStarted }: GroupMember): boolean {
  return role === 'learner' && !hasStarted;
}

export function placeAt(address: string, { members }: GroupMembers): GroupMember | undefined {
  return members.find((one) => one.address === address && mayBecome(one));
}

export function joinAdvice(found: GroupMembers, joiner: Joiner): string {
  const { address, peers, certified } = joiner;
  const place = placeAt(address, found);
  const id = place?.id ?? parseMemberList(found.hosts).next;
  // A higher id is right if one change adds several replicas.
  if (certified !== null && (place === undefined ? certified < id : certified !== id)) {
    const certs = command('certs', '--replica', String(id), ...clusterFlag(joiner));
    return `waits for a certificate for replica ${id}, the id that the group has for it; ${joiner.tls?.cert} is for replica ${certified}. Replace it and its key: ${certs}`;
  }
  const lost = found.members.find((one) => one.address === address && !mayBecome(one));
  const change = [...(lost === undefined ? [] : ['--remove', String(lost.id)]), '--add', address];
  const members = command(
    'members',
    '--peers',
    peers.join(','),
    ...change,
    ...clusterFlag(joiner),
    ...networkFlags(joiner),
  );
  const order = certified !== null && certified > id ? `, with id ${certified} (the next id is ${id})` : '';
  return `waits until the group has a new member at ${address}${order}: ${members}`;
}

function clusterFlag({ cluster }: Joiner): readonly string[] {
  return cluster === usualCluster ? [] : ['--cluster', cluster];
}

/** A replica does not know where the operator's files are. */
function networkFlags({ tls, insecure }: Joiner): readonly string[] {
  if (tls !== undefined) return ['--ca', tls.ca, '--cert', 'OPERATOR.pem', '--key', 'OPERATOR.key'];
  return insecure === true ? ['--insecure'] : [];
}

/** A line that a shell reads as these words. */
export function command(...words: readonly string[]): string {
  const quoted = words.map((word) =>
    /^[\w.,:/-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`,
  );
  return `npx stormglass ${quoted.join(' ')}`;
}
