/**
 * Makes the folder of a new group from a copy of a replica's folder. The group has the data of the copy and
 * one member, and others can join it.
 *
 * A copy cannot go back into its own group: that replica has acknowledged more since. The log stays as it is;
 * a last entry makes this replica the only member. Entries at its end that were not committed when the copy
 * was made are part of the new group.
 */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CoreError } from '../errors.ts';
import { entryOfMembers, membersOfEntry, membersOfList } from '../raft/members.ts';
import type { WalEvent } from '../wal/contract.ts';
import { folderOfGroup } from '../wal/file-names.ts';
import { Wal } from '../wal/wal.ts';
import { parseAddress } from './address.ts';
import type { Address } from './address.ts';
import { makeFolder } from './data-folder.ts';
import { FileDisk } from './file-disk.ts';
import { HostError } from './host-error.ts';
import { writeJoined } from './join.ts';
import { parseMemberList, showMemberList } from './member-list.ts';

/** Which copy becomes which new group. */
export interface RestoreOptions {
  /**
   * A copy of a replica's folder, made while it was stopped, or by a snapshot of the file system. It is not
   * changed.
   */
  readonly from: string;
  /** The new folder. */
  readonly folder: string;
  /**
   * Name of the new group. It must be another one, so that replicas and clients of the old group stay away.
   */
  readonly cluster: string;
  /** Where the replica will listen. */
  readonly address: string;
}

/** One group has one log. */
const group = 0;

/** @throws HostError if a folder cannot be used, or the copy is damaged */
export async function restoreGroup({ from, folder, cluster, address }: RestoreOptions): Promise<void> {
  const own = parseAddress(address);
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    throw new HostError('FOLDER_IN_USE', `${folder} is not empty.`, 'Choose a new folder.');
  }
  const replica = replicaIn(from, cluster);
  const log = folderOfGroup(group);
  try {
    cpSync(join(from, log), join(folder, log), { recursive: true });
    const hosts = await appendOnlyMember(folder, replica, own, replicasKnownIn(from));
    makeFolder(folder, cluster, replica);
    writeJoined(folder, { id: replica, hosts });
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    if (error instanceof CoreError)
      throw new HostError('FOLDER_DAMAGED', error.message, 'Take another copy.');
    throw error;
  }
}

function replicaIn(from: string, cluster: string): number {
  let identity: { readonly replica?: unknown; readonly cluster?: unknown };
  try {
    identity = JSON.parse(readFileSync(join(from, 'identity.json'), 'utf8')) as typeof identity;
  } catch {
    throw new HostError(
      'FOLDER_UNUSABLE',
      `${from} is no copy of a replica's folder.`,
      'Give the folder that holds identity.json.',
    );
  }
  if (identity.cluster === cluster) {
    throw new HostError(
      'FOLDER_OF_ANOTHER',
      `the copy belongs to cluster "${cluster}".`,
      'Give the new group another name.',
    );
  }
  return identity.replica as number;
}

/** Replicas of the old group that the copy has met. */
function replicasKnownIn(from: string): readonly number[] {
  const peers = join(from, 'peers.json');
  return existsSync(peers) ? Object.keys(JSON.parse(readFileSync(peers, 'utf8')) as object).map(Number) : [];
}

/** @returns where the new group is. Its new members get ids above all old ones: the log still names those. */
async function appendOnlyMember(
  folder: string,
  replica: number,
  own: Address,
  known: readonly number[],
): Promise<string> {
  let heard: (event: WalEvent) => void = () => {};
  const next = (): Promise<WalEvent> => new Promise((resolve) => (heard = resolve));
  const disk = new FileDisk(folder, (token, error) => {
    const event = wal.synced(token, error);
    if (event !== null) heard(event);
  });
  const { wal, recovered } = Wal.open(disk, { group, replica }, () => null);
  await next();
  const { base, entries } = recovered;
  const [term, index] = [recovered.term + 1, base + entries.length + 1];
  const reported = [
    ...(recovered.snapshot === null ? [] : [membersOfList(recovered.snapshot.voters)]),
    ...entries.flatMap((entry) => membersOfEntry(entry) ?? []),
  ];
  const nextId = Math.max(
    ...[replica, ...known, ...reported.flatMap(({ voted, learners }) => [...voted, ...learners])].map(
      (id) => id + 1,
    ),
    ...reported.filter((one) => one.hosts !== '').map((one) => parseMemberList(one.hosts).next),
  );
  const hosts = showMemberList({ next: nextId, addresses: new Map([[replica, own]]) });
  const members = { incoming: [replica], outgoing: [], learners: [], voted: [replica], since: index, hosts };
  wal.write({
    term,
    votedFor: -1,
    truncateFrom: 0,
    entries: [{ index, term, command: null, ...entryOfMembers(members) }],
  });
  await next();
  await disk.shut();
  return hosts;
}
