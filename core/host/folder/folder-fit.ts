/** Decides whether a folder fits the replica that is being started. Nothing is changed here. */
import { parseAddress, showAddress } from '../network/address.ts';
import { HostError } from '../host-error.ts';

/** The replica that a folder belongs to. */
export interface Owner {
  readonly format: number;
  readonly cluster: string;
  readonly replica: number;
  /**
   * How many replicas founded its group; 0: it joined the group; `undefined`: an older version did not write
   * that.
   */
  readonly founders: number | undefined;
  /** The founders' addresses at its last start; `undefined`: an older version did not write them. */
  readonly peers: readonly string[] | undefined;
  /** The replicas that it has met. */
  readonly met: readonly number[];
}

/** The founders of a group, as a start names them. Addresses are in the form of `showAddress`. */
export interface Founding {
  /** The founders' addresses, in the order of their ids; none for a replica that joined its group. */
  readonly peers: readonly string[];
  /** The founders' addresses before the group moved. */
  readonly movedFrom?: readonly string[] | undefined;
  /** The replica joins a group that admits all local users. */
  readonly isOpen?: boolean | undefined;
}

/** The replica that is being started. */
export type Starter = Pick<Owner, 'cluster' | 'replica'> & Founding;

/** @throws HostError `FOLDER_NEWER` | `FOLDER_OF_ANOTHER` */
export function requireFit(path: string, owner: Owner, starter: Starter, formatMax: number): void {
  if (owner.format > formatMax) {
    throw new HostError(
      'FOLDER_NEWER',
      `${path} has format ${owner.format}; this version knows formats up to ${formatMax}.`,
      'Run the newer version that wrote it.',
    );
  }
  requireCluster(path, owner.cluster, starter.cluster);
  if (owner.replica !== starter.replica) {
    throw ofAnother(
      `${path} belongs to replica ${owner.replica}, not to ${starter.replica}.`,
      'Give the id of that replica, or choose another folder.',
    );
  }
  requireGroup(path, owner, starter.peers.length);
  requireAddresses(path, owner, starter);
}

/** @throws HostError `FOLDER_OF_ANOTHER` */
export function requireCluster(path: string, owner: string, starter: string): void {
  if (owner === starter) return;
  throw ofAnother(
    `${path} belongs to cluster "${owner}", not to "${starter}".`,
    'Give the name of that cluster, or choose another folder.',
  );
}

/**
 * A mistyped address cuts a replica off from a peer, and nobody may notice that until the third one fails. A
 * move must name the old addresses, so that an option that stays in a script excuses no later mistake.
 */
function requireAddresses(path: string, owner: Owner, { peers, movedFrom }: Founding): void {
  if (owner.peers === undefined) return;
  // Older releases kept an IPv6 address as it was typed.
  const before = owner.peers.map((address) => showAddress(parseAddress(address)));
  const known = before.join(',');
  if (known === peers.join(',') || known === movedFrom?.join(',')) return;
  const id = peers.findIndex((address, at) => address !== before[at]);
  throw ofAnother(
    `${path} belongs to the group at ${known}, and the list of peers is ${peers.join(',')}: replica ${id} was at ${before[id]}, not at ${peers[id]}.`,
    `Give the same list as before. If the addresses have changed on purpose, start each replica with --moved-from ${known} (in a program: movedFrom).`,
  );
}

/**
 * With fewer replicas than its group has, a replica would take too few for a majority, and lead beside the
 * others. With more, the new ones could outvote those that hold the data.
 */
function requireGroup(path: string, { founders: known, met }: Owner, founders: number): void {
  if (known === founders) return;
  if (known === 0) {
    throw ofAnother(
      `${path} belongs to a replica that joined its group.`,
      'Start it with the address on which it listens, without an id and peers.',
    );
  }
  const strangers = met.filter((id) => id >= founders);
  if (founders === 0) {
    throw ofAnother(
      `${path} belongs to a replica that founded its group.`,
      'Start it with its id and the list of peers.',
    );
  }
  if (known === undefined && strangers.length === 0) return;
  const group =
    known === undefined ? `a group with replica ${Math.max(...strangers)}` : `a group of ${known}`;
  throw ofAnother(
    `${path} belongs to ${group}, and the list of peers has ${founders === 1 ? 'one address' : `${founders} addresses`}.`,
    'Give the addresses of all replicas that founded that group, or choose another folder.',
  );
}

function ofAnother(what: string, next: string): HostError {
  return new HostError('FOLDER_OF_ANOTHER', what, next);
}

/** Another replica remembers what this folder has forgotten. */
export function oldCopy(path: string, text: string): HostError {
  return new HostError(
    'FOLDER_OLD',
    `${path} has lost what its replica had acknowledged: it was put back from a copy, or the disk lost writes. ${text}.`,
    'Remove this replica from the group, and let a new one join. If no majority is left, make a new group from the best folder: npx stormglass restore.',
  );
}
