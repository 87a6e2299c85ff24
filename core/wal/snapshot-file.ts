/** The bytes of a snapshot file: a header, then the machine's state. */
import { ByteReader, ByteWriter, crc32c, getU32 } from '../bytes.ts';
import type { Snapshot } from '../raft/messages.ts';
import { sumInSlices } from '../slices.ts';
import type { Steps } from '../slices.ts';
import type { WalIdentity } from './record.ts';

const magic = 0x534e_4c53; // "SLNS"
const format = 1;
const sumOffset = 4;
const summedFrom = 8;

/** A file whose bytes are put together only when they are asked for. */
export interface FileBytes {
  readonly length: number;
  range(start: number, end: number): Uint8Array;
}

/** Magic number, CRC32C of the rest, format, group and replica, and the snapshot. */
export function* encodeSnapshot(
  snapshot: Snapshot,
  identity: WalIdentity,
  sliceBytes: number,
): Steps<FileBytes> {
  const { machine } = snapshot;
  const header = new ByteWriter(64);
  header.u32(magic);
  header.u32(0);
  header.u32(format);
  header.u32(identity.group);
  header.u32(identity.replica);
  header.u53(snapshot.index);
  header.u53(snapshot.term);
  header.u32(snapshot.voters.length);
  for (const voter of snapshot.voters) header.u32(voter);
  header.u32(machine.length);
  header.patchU32(sumOffset, yield* sumInSlices(machine, sliceBytes, header.sum(summedFrom)));
  return joined(header.finish(), machine);
}

function joined(header: Uint8Array, body: Uint8Array): FileBytes {
  return {
    length: header.length + body.length,
    range(start, end) {
      if (start >= header.length) return body.subarray(start - header.length, end - header.length);
      const bytes = new Uint8Array(end - start);
      bytes.set(header.subarray(start, end));
      if (end > header.length) bytes.set(body.subarray(0, end - header.length), header.length - start);
      return bytes;
    },
  };
}

/** The snapshot in `bytes`, without a copy; `null` if they are damaged, incomplete, or of another replica. */
export function decodeSnapshot(bytes: Uint8Array, identity: WalIdentity): Snapshot | null {
  if (bytes.length < summedFrom || getU32(bytes, 0) !== magic) return null;
  if ((getU32(bytes, sumOffset) | 0) !== crc32c(bytes, summedFrom)) return null;
  const reader = new ByteReader(bytes, summedFrom);
  if (reader.u32() !== format) return null;
  if (reader.u32() !== identity.group || reader.u32() !== identity.replica) return null;
  const index = reader.u53();
  const term = reader.u53();
  const voters: number[] = [];
  for (let left = reader.u32(); left > 0; left -= 1) voters.push(reader.u32());
  return reader.u32() === reader.left
    ? { index, term, voters, machine: bytes.subarray(reader.offset) }
    : null;
}
