/**
 * A backup is one file: a line of JSON, the newest snapshot, the committed entries after it, and a SHA-256 of
 * all that. Each entry has a line of JSON, too, and then its bytes.
 */
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { crc32c } from '../../bytes.ts';
import { levels, ownLevel } from '../../level.ts';
import type { Entry, LazyEntries } from '../../raft/entry.ts';
import type { Snapshot } from '../../raft/messages.ts';
import { HostError } from '../host-error.ts';

export interface Backup<Entries extends LazyEntries = readonly Entry[]> {
  /** The lowest level (core/level.ts) of a release that understands its snapshot and its entries. */
  readonly level: number;
  readonly cluster: string;
  /** The replica that made it. */
  readonly replica: number;
  /** The other replicas that it had met. */
  readonly met: readonly number[];
  /** The file of its `serve --machine`, if it had one. Older releases neither write nor read it. */
  readonly machineFile?: string | undefined;
  readonly snapshot: Snapshot | null;
  readonly entries: Entries;
}

/** The first line of the file. */
export interface BackupHeader extends Pick<Backup, 'cluster' | 'replica' | 'met' | 'machineFile'> {
  /** The lowest level (core/level.ts) of a release that can restore it. Backups began with level 3. */
  readonly stormglassBackup: number;
  /** The last entry that it holds. */
  readonly index: number;
  readonly snapshot: (Omit<Snapshot, 'machine'> & { readonly bytes: number }) | null;
}

type EntryHeader = readonly [term: number, kind: Entry['kind'], bytes: number];

export const checksumBytes = 32;
const chunkBytes = 256 * 1024;
const magic = '{"stormglassBackup":';
const newline = 0x0a;

/** The file in chunks. Only the chunk under way is a copy: snapshots and entries never change. */
export function* chunksOf(backup: Backup<LazyEntries>): Generator<Uint8Array, void> {
  const hash = createHash('sha256');
  let parts: Uint8Array[] = [];
  let room = chunkBytes;
  for (let rest of partsOf(backup)) {
    while (rest.length > 0) {
      const part = rest.subarray(0, room);
      rest = rest.subarray(part.length);
      hash.update(part);
      parts.push(part);
      room -= part.length;
      if (room > 0) continue;
      yield Buffer.concat(parts);
      [parts, room] = [[], chunkBytes];
    }
  }
  yield Buffer.concat([...parts, hash.digest()]);
}

function* partsOf({
  level,
  cluster,
  replica,
  met,
  machineFile,
  snapshot,
  entries,
}: Backup<LazyEntries>): Generator<Uint8Array, void> {
  const line = (value: BackupHeader | EntryHeader): Uint8Array => Buffer.from(`${JSON.stringify(value)}\n`);
  yield line({
    stormglassBackup: Math.max(levels.fleets, level),
    cluster,
    replica,
    met,
    machineFile,
    index: (snapshot?.index ?? 0) + entries.length,
    snapshot: snapshot && {
      index: snapshot.index,
      term: snapshot.term,
      voters: snapshot.voters,
      bytes: snapshot.machine.length,
    },
  });
  if (snapshot !== null) yield snapshot.machine;
  for (const { term, kind, body } of entries) yield* [line([term, kind, body.length]), body];
}

export function headerIn(firstChunk: Uint8Array): BackupHeader {
  return JSON.parse(
    new TextDecoder().decode(firstChunk.subarray(0, firstChunk.indexOf(newline))),
  ) as BackupHeader;
}

/** Whether an open file ends with the checksum of what comes before. It holds one chunk at a time. */
export function isWhole(file: number): boolean {
  const end = fstatSync(file).size - checksumBytes;
  if (end < 0) return false;
  const hash = createHash('sha256');
  for (let at = 0; at < end; at += chunkBytes) hash.update(read(file, at, Math.min(chunkBytes, end - at)));
  return hash.digest().equals(read(file, end, checksumBytes));
}

/**
 * @throws HostError `FOLDER_UNUSABLE` | `FOLDER_DAMAGED` | `FOLDER_NEWER`
 * @throws system errors of the disk
 */
export function readBackup(path: string): Backup {
  const file = openSync(path, 'r');
  try {
    if (read(file, 0, magic.length).toString() !== magic) {
      const next = "Give a file that stormglass backup wrote, or a copy of a replica's folder.";
      throw new HostError('FOLDER_UNUSABLE', `${path} is no backup.`, next);
    }
    if (isWhole(file)) return parse(path, file);
    throw new HostError('FOLDER_DAMAGED', `${path} is cut short or damaged.`, 'Use another backup.');
  } finally {
    closeSync(file);
  }
}

function parse(path: string, file: number): Backup {
  let at = 0;
  const take = (bytes: number): Buffer => read(file, (at += bytes) - bytes, bytes);
  const takeLine = (): unknown => {
    let length = 0;
    for (let ahead = 64; length === 0; ahead *= 2) length = read(file, at, ahead).indexOf(newline) + 1;
    return JSON.parse(take(length).toString());
  };
  const header = takeLine() as BackupHeader;
  if (header.stormglassBackup > ownLevel) {
    const what = `${path} has level ${header.stormglassBackup}; this version knows levels up to ${ownLevel}.`;
    throw new HostError('FOLDER_NEWER', what, 'Restore it with the newer version that wrote it.');
  }
  const { cluster, replica, met, machineFile, snapshot: found } = header;
  const snapshot = found && {
    index: found.index,
    term: found.term,
    voters: found.voters,
    machine: take(found.bytes),
  };
  const entries: Entry[] = [];
  for (let index = (snapshot?.index ?? 0) + 1; index <= header.index; index += 1) {
    const [term, kind, bytes] = takeLine() as EntryHeader;
    const body = take(bytes);
    entries.push({ index, term, kind, body, sum: crc32c(body), command: null });
  }
  return { level: header.stormglassBackup, cluster, replica, met, machineFile, snapshot, entries };
}

/** @returns fewer bytes at the end of the file */
function read(file: number, at: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  let done = 0;
  for (let got = -1; done < length && got !== 0; done += got) {
    got = readSync(file, bytes, done, Math.min(chunkBytes, length - done), at + done);
  }
  return bytes.subarray(0, done);
}
