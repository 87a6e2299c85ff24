/**
 * Makes the folder of a new group from a backup, or from a copy of a replica's folder. The group has that
 * data and one member, and others can join it.
 *
 * A copy cannot go back into its own group: that replica has acknowledged more since. The log stays as it is;
 * two last entries make this replica the only member and raise the fencing tokens. Entries at the end of a
 * copied folder that were not committed yet are part of the new group.
 */
import { chmodSync, copyFileSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from '../../bytes.ts';
import { CoreError } from '../../errors.ts';
import { levels } from '../../level.ts';
import { encodeCommand } from '../../machine/commands.ts';
import type { DiskError } from '../../ports.ts';
import { entryOfMembers, membersOfEntry, membersOfList } from '../../raft/members.ts';
import type { DiscardedTail, RecoveredLog } from '../../wal/contract.ts';
import { folderOfGroup, segmentsAmong } from '../../wal/file-names.ts';
import { Wal } from '../../wal/wal.ts';
import { parseAddress } from '../network/address.ts';
import { contentsOf, folderFormat, makeFolder, unusable } from './data-folder.ts';
import type { Settings } from './data-folder.ts';
import { reportDiscarded } from './discarded-tail.ts';
import { FileDisk } from './file-disk.ts';
import { HostError } from '../host-error.ts';
import { writeJoined } from '../join.ts';
import { parseMemberList, showMemberList } from '../member-list.ts';
import { readBackup } from '../operator/backup-file.ts';
import type { Backup } from '../operator/backup-file.ts';
import { fileMode, makeOwnFolder } from './owner-only.ts';

/** Which backup becomes which new group. */
export interface RestoreOptions {
  /**
   * A file of `backUpGroup`; or a copy of a replica's folder, made while it was stopped, or by a snapshot of
   * the file system. It is not changed.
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
  /**
   * Fencing tokens rise by so much (default 1,000,000,000; 0 to 10¹⁵). It must be more than the entries that
   * the old group wrote after the backup, or new tokens are smaller than some that it gave out.
   */
  readonly tokenMargin?: number;
  /** Receives a line if the end of a copied log is discarded. By default, the process gets a warning. */
  readonly onNotice?: (line: string) => void;
}

export const usualTokenMargin = 1_000_000_000;
/** Tokens are safe integers, so this leaves room for several restores. */
const tokenMarginMax = 1_000_000_000_000_000;

/** One group has one log. */
const group = 0;

/** The data of the old group. */
interface Source extends Pick<Backup, 'level' | 'cluster' | 'replica' | 'met' | 'machineFile'> {
  /** Writes its log into the new folder. */
  writeTo(folder: string): Promise<void> | void;
}

/**
 * Creates the folder of a new group's first replica from a backup.
 * @throws HostError if a folder cannot be used, or the backup is damaged
 * @throws RangeError if `tokenMargin` is out of its bounds
 */
export async function restoreGroup(options: RestoreOptions): Promise<void> {
  await restoreAs(options);
}

/** What the command that starts a restored replica needs. */
export type Restored = Pick<Backup, 'level' | 'replica' | 'machineFile'>;

export async function restoreAs(options: RestoreOptions): Promise<Restored> {
  const { from, folder, cluster, tokenMargin = usualTokenMargin } = options;
  const own = parseAddress(options.address);
  if (!Number.isInteger(tokenMargin) || tokenMargin < 0 || tokenMargin > tokenMarginMax) {
    throw new RangeError(
      `the token margin is a whole number from 0 to ${tokenMarginMax}; got ${tokenMargin}.`,
    );
  }
  const source = sourceAt(from);
  if (source.cluster === cluster) {
    const what = `the copy belongs to cluster "${cluster}".`;
    throw new HostError('FOLDER_OF_ANOTHER', what, 'Give the new group another name.');
  }
  const { level, replica, machineFile } = source;
  const isNew = makeEmpty(folder);
  try {
    await source.writeTo(folder);
    const hosts = await withLog(folder, replica, async (wal, recovered, durable, discarded) => {
      if (discarded !== null)
        reportDiscarded(join(from, folderOfGroup(group)), discarded, 'restore', options);
      const list = showMemberList({
        next: nextIdAfter(source, recovered),
        addresses: new Map([[replica, own]]),
      });
      appendLastEntries(wal, recovered, replica, list, tokenMargin);
      await durable();
      return list;
    });
    writeJoined(folder, { id: replica, hosts });
    // The entry that raises the tokens has level 3.
    makeFolder(folder, cluster, replica, Math.max(levels.fleets, level), { machineFile, ownerOnly: true });
    return { level, replica, machineFile };
  } catch (error) {
    clear(folder, isNew);
    if (error instanceof CoreError)
      throw new HostError('FOLDER_DAMAGED', error.message, 'Take another copy.');
    throw error instanceof HostError ? error : unusable(folder, error);
  }
}

/** @returns whether the folder is new */
function makeEmpty(folder: string): boolean {
  try {
    const isNew = makeOwnFolder(folder);
    if (contentsOf(folder).length === 0) return isNew;
  } catch (error) {
    throw unusable(folder, error);
  }
  throw new HostError('FOLDER_IN_USE', `${folder} is not empty.`, 'Choose a new folder.');
}

/** A folder that was there before stays: it may be a mount point. */
function clear(folder: string, isNew: boolean): void {
  try {
    const paths = isNew ? [folder] : contentsOf(folder).map((name) => join(folder, name));
    for (const path of paths) rmSync(path, { recursive: true, force: true });
  } catch {
    // The first error matters more. No replica starts in the rest, because its identity is written last.
  }
}

function sourceAt(from: string): Source {
  try {
    if (!statSync(from).isFile()) return copyAt(from);
    const backup = readBackup(from);
    return { ...backup, writeTo: (folder) => writeLog(folder, backup) };
  } catch (error) {
    if (error instanceof HostError) throw error;
    throw new HostError(
      'FOLDER_UNUSABLE',
      `${from} is no backup and no copy of a replica's folder: ${(error as Error).message}.`,
      'Give a file that stormglass backup wrote, or the folder that holds identity.json.',
    );
  }
}

function copyAt(from: string): Source {
  const read = (name: string): unknown => JSON.parse(readFileSync(join(from, name), 'utf8'));
  const { format, cluster, replica } = read('identity.json') as Source & { readonly format: number };
  if (format > folderFormat) {
    const what = `${from} has format ${format}; this version knows formats up to ${folderFormat}.`;
    throw new HostError('FOLDER_NEWER', what, 'Restore it with the newer version that wrote it.');
  }
  const log = folderOfGroup(group);
  if (segmentsAmong(readdirSync(join(from, log))).length === 0) {
    throw new HostError('FOLDER_DAMAGED', `${join(from, log)} holds no log.`, 'Take another copy.');
  }
  const met = existsSync(join(from, 'peers.json'))
    ? Object.keys(read('peers.json') as object).map(Number)
    : [];
  const { machineFile } = (existsSync(join(from, 'boots.json')) ? read('boots.json') : {}) as Settings;
  const writeTo = (folder: string): void => copyLog(join(from, log), join(folder, log));
  return { level: format, cluster, replica, met, machineFile, writeTo };
}

/** A copy gets the mode of its source, which anybody may be allowed to read. */
function copyLog(from: string, to: string): void {
  makeOwnFolder(to);
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    if (entry.isDirectory()) continue;
    copyFileSync(join(from, entry.name), join(to, entry.name));
    chmodSync(join(to, entry.name), fileMode);
  }
}

function writeLog(folder: string, { replica, snapshot, entries }: Backup): Promise<void> {
  return withLog(folder, replica, async (wal, _recovered, durable) => {
    if (snapshot !== null) {
      wal.saveSnapshot(snapshot);
      await durable();
    }
    const { index, term } = snapshot ?? { index: 0, term: 0 };
    wal.rebase(index, term, entries.at(-1)?.term ?? term, -1, entries);
    await durable();
  });
}

/** Opens the log for `work`. `durable` waits for the last write, and throws if the disk has failed. */
async function withLog<T>(
  folder: string,
  replica: number,
  work: (
    wal: Wal,
    recovered: RecoveredLog,
    durable: () => Promise<void>,
    discarded: DiscardedTail | null,
  ) => Promise<T>,
): Promise<T> {
  let heard: (token: number, error: DiskError | null) => void = () => {};
  const disk = new FileDisk(folder, (token, error) => heard(token, error));
  try {
    const { wal, recovered, discarded } = Wal.open(disk, { group, replica }, () => null);
    const durable = (): Promise<void> =>
      new Promise((resolve, reject) => {
        heard = (token, error) => {
          try {
            if (wal.synced(token, error) !== null) resolve();
          } catch (thrown) {
            reject(thrown as Error);
          }
        };
      });
    await durable();
    return await work(wal, recovered, durable, discarded);
  } finally {
    await disk.shut();
  }
}

/** New members get ids above all old ones: the log still names those. */
function nextIdAfter({ replica, met }: Source, { snapshot, entries }: RecoveredLog): number {
  const named = [
    ...(snapshot === null ? [] : [membersOfList(snapshot.voters)]),
    ...entries.flatMap((entry) => membersOfEntry(entry) ?? []),
  ];
  const ids = [replica, ...met, ...named.flatMap(({ voted, learners }) => [...voted, ...learners])];
  return Math.max(Math.max(...ids) + 1, ...named.map(({ hosts }) => parseMemberList(hosts).next));
}

function appendLastEntries(
  wal: Wal,
  log: RecoveredLog,
  replica: number,
  hosts: string,
  margin: number,
): void {
  const [term, index] = [log.term + 1, log.base + log.entries.length + 1];
  const members = { incoming: [replica], outgoing: [], learners: [], voted: [replica], since: index, hosts };
  const body = encodeCommand({ kind: 'raiseTokens', by: margin });
  wal.write({
    term,
    votedFor: -1,
    truncateFrom: 0,
    entries: [
      { index, term, command: null, ...entryOfMembers(members) },
      { index: index + 1, term, command: null, kind: 'command', body, sum: crc32c(body) },
    ],
  });
}
