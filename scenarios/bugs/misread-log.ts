/** Plants mistakes of recovery, by changing the bytes that it reads from the segments of the log. */
import type { FileHandle, Ports } from '../../core/ports.ts';
import { folderOfGroup, segmentsAmong, snapshotsAmong } from '../../core/wal/file-names.ts';
import {
  bodyIsGood,
  headerBytes,
  RecordHeader,
  RecordHeaders,
  recordBytes,
  littleEndianWords,
} from '../../core/wal/record.ts';
import type { WalIdentity } from '../../core/wal/record.ts';
import { readLog } from '../../core/wal/recovery.ts';
import type { ReadableLog, SegmentBytes } from '../../core/wal/recovery.ts';
import { replace } from './bug.ts';

type LogPorts = Pick<Ports, 'group' | 'node' | 'disk'>;

interface FoundRecord {
  readonly header: RecordHeader;
  readonly body: Uint8Array;
  /** The offset of the next record. */
  readonly end: number;
}

/** @param change gets the segments oldest first, and returns what recovery sees of each */
export function misreadSegments(
  { group, node, disk }: LogPorts,
  change: (segment: SegmentBytes, identity: WalIdentity) => Uint8Array,
): void {
  const files = new Map<FileHandle, number | undefined>();
  replace(disk, 'open', (open) => (path) => {
    const handle = open(path);
    files.set(handle, segmentsAmong([path.slice(path.lastIndexOf('/') + 1)])[0]);
    return handle;
  });
  replace(disk, 'read', (read) => (handle, offset, length) => {
    const bytes = read(handle, offset, length);
    const file = files.get(handle);
    return offset > 0 || file === undefined ? bytes : change({ file, bytes }, { group, replica: node });
  });
}

/** @returns a function that gives the log that recovery has read, before any snapshot counts */
export function logOnDisk(ports: LogPorts): () => ReadableLog | null {
  const segments: SegmentBytes[] = [];
  misreadSegments(ports, (segment) => {
    segments.push(segment);
    return segment.bytes;
  });
  return () => {
    if (segments.length === 0) return null;
    const log = readLog(segments, { group: ports.group, replica: ports.node }, () => null);
    return log.verdict === 'corrupt' ? null : log;
  };
}

/** The records before the first bad one. */
function goodRecords({ file, bytes }: SegmentBytes, identity: WalIdentity): FoundRecord[] {
  const words = littleEndianWords(bytes);
  const headers = new RecordHeaders(identity);
  const found: FoundRecord[] = [];
  for (;;) {
    const at = endOf(found);
    const header = new RecordHeader();
    if (!headers.read(words, at, file, header) || !bodyIsGood(bytes, words, at, header)) return found;
    const body = bytes.subarray(at + headerBytes, at + headerBytes + header.length);
    found.push({ header, body, end: at + recordBytes(header.length) });
  }
}

function endOf(records: readonly FoundRecord[]): number {
  return records.at(-1)?.end ?? headerBytes;
}

/** A segment up to its first bad record: the rest is taken for a tail that a crash has torn. */
export function goodPart(segment: SegmentBytes, identity: WalIdentity): Uint8Array {
  return segment.bytes.subarray(0, endOf(goodRecords(segment, identity)));
}

/** The entries that remain after the end of the log if only truncations after the snapshot count. */
function revivedEntries(
  records: readonly FoundRecord[],
  log: ReadableLog,
  snapshotIndex: number,
): FoundRecord[] {
  // A newer segment replaces the records with the same sequences.
  const bySequence = new Map(records.map((record) => [record.header.sequence, record]));
  const entries: FoundRecord[] = [];
  for (const record of bySequence.values()) {
    const { kind, index, sequence } = record.header;
    if (kind === 'state' || sequence > log.lastSequence) continue;
    if (index > snapshotIndex) entries.splice(index - log.base - 1);
    if (kind === 'entry') entries[index - log.base - 1] = record;
  }
  return entries.slice(log.entries.length);
}

/** The newest segment, as if these entries had been appended to the log. */
function withEntries(
  segment: SegmentBytes,
  identity: WalIdentity,
  log: ReadableLog,
  entries: readonly FoundRecord[],
): Uint8Array {
  let at = endOf(goodRecords(segment, identity).filter(({ header }) => header.sequence <= log.lastSequence));
  const words = new Int32Array(entries.reduce((size, { body }) => size + recordBytes(body.length), at) / 4);
  const bytes = new Uint8Array(words.buffer);
  bytes.set(segment.bytes.subarray(0, at));
  const headers = new RecordHeaders(identity);
  const stamp = { durableSequence: log.vouched, file: segment.file, term: log.term, votedFor: log.votedFor };
  let sequence = log.lastSequence;
  for (const { header, body } of entries) {
    const { entryKind, index, entryTerm, length, bodySum } = header;
    sequence += 1;
    headers.put(words, at, stamp, sequence, 'entry', entryKind, index, entryTerm, length, bodySum);
    bytes.set(body, at + headerBytes);
    at += recordBytes(length);
  }
  return bytes;
}

/** Recovery finds the log that it would get by skipping each truncation that starts within the snapshot. */
export function reviveTruncatedTail(ports: LogPorts): void {
  const segments: SegmentBytes[] = [];
  misreadSegments(ports, (segment, identity) => {
    segments.push(segment);
    const names = ports.disk.list(folderOfGroup(ports.group));
    if (segment.file !== segmentsAmong(names).at(-1)) return segment.bytes;
    const log = readLog(segments, identity, () => null);
    if (log.verdict === 'corrupt') return segment.bytes;
    const counted = segments.filter(({ file }) => log.counted.includes(file));
    const records = counted.flatMap((one) => goodRecords(one, identity));
    const revived = revivedEntries(records, log, snapshotsAmong(names).at(-1) ?? 0);
    return revived.length === 0 ? segment.bytes : withEntries(segment, identity, log, revived);
  });
}
