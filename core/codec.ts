/**
 * Messages of replicas and clients as digests, frames of bytes, and texts (message-table.ts).
 *
 * A frame is: length of what follows (u32), CRC32C of kind and fields (u32), kind (u8), fields. A frame that
 * was cut or changed on its way decodes to `null`. A message and what is decoded from its frame have the same
 * digest.
 */
import { ByteReader, ByteWriter, crc32c } from './bytes.ts';
import type { ReplyMessage } from './client-messages.ts';
import type { GroupMessage } from './groups/host.ts';
import type { GroupsMessage } from './groups/post.ts';
import { mixCommand } from './machine/commands.ts';
import { mixInteger, mixWord } from './machine/digest.ts';
import { mixPlain, readPlain, writePlain } from './machine/plain-data.ts';
import { mixEntries, rowOfTag, rowOfType, tagOf } from './message-table.ts';
import type { MemberMessage } from './message-table.ts';
import type { Codec } from './ports.ts';
import type { Append, AppendReply } from './raft/messages.ts';

/** Every message, and the wrappers for hosts that serve several groups. */
export type ReplicaMessage = MemberMessage | GroupMessage<MemberMessage> | GroupsMessage<MemberMessage>;

const groupTag = 30;
const groupsTag = 31;
/** Plain data of a process that is not a replica. */
const otherTag = 255;

const headerBytes = 8;
/** Kept between calls: one message is encoded at a time. */
const scratch = new ByteWriter(4096);

/** @returns a writer that holds the frame until the next call */
export function writeFrame(message: unknown): ByteWriter {
  scratch.reset();
  scratch.u32(0);
  scratch.u32(0);
  writeMessage(scratch, message as ReplicaMessage);
  scratch.patchU32(0, scratch.length - 4);
  scratch.patchU32(4, scratch.sum(headerBytes));
  return scratch;
}

/**
 * The codec of replicas and their clients (`Codec` in core/ports.ts). Anything that is not in the table
 * counts as plain data.
 */
export const replicaCodec: Required<Omit<Codec, 'label' | 'identity'>> = {
  digest(message: unknown): number {
    return digestOf(message as ReplicaMessage);
  },

  encode(message: unknown): Uint8Array {
    return writeFrame(message).finish();
  },

  decode(frame: Uint8Array): unknown {
    if (frame.length <= headerBytes) return null;
    const header = new ByteReader(frame);
    if (header.u32() !== frame.length - 4) return null;
    if (header.i32() !== crc32c(frame, headerBytes)) return null;
    try {
      const reader = new ByteReader(frame, headerBytes);
      const message = readMessage(reader);
      return reader.left === 0 ? message : null;
    } catch (error) {
      // The checksum matched by chance.
      if (error instanceof RangeError || error instanceof TypeError) return null;
      throw error;
    }
  },

  describe(message: unknown): string {
    return describeMessage(message as ReplicaMessage);
  },
};

interface Fields {
  readonly [name: string]: unknown;
}

const tags = {
  append: tagOf('append'),
  appendReply: tagOf('appendReply'),
  heartbeat: tagOf('heartbeat'),
  heartbeatReply: tagOf('heartbeatReply'),
  request: tagOf('request'),
  reply: tagOf('reply'),
} as const;

/**
 * A world takes the digest of every message. These six are nearly all of them, and the loop over a row takes
 * several times as long. Each long one has a function of its own, because V8 inlines only so much into one.
 */
function digestOf(m: ReplicaMessage): number {
  switch (m.type) {
    case 'append':
      return digestOfAppend(m);
    case 'appendReply':
      return digestOfAppendReply(m);
    case 'heartbeat':
      return mixInteger(mixInteger(mixInteger(tags.heartbeat, m.term), m.round), m.commit);
    case 'heartbeatReply':
      return mixInteger(mixInteger(tags.heartbeatReply, m.term), m.round);
    case 'request':
      return mixCommand(mixInteger(mixInteger(tags.request, m.boot), m.attempt), m.command);
    case 'reply':
      return digestOfReply(m);
    default:
      return digestOfRare(m);
  }
}

function digestOfAppend(m: Append): number {
  const h = mixInteger(mixInteger(tags.append, m.term), m.prevIndex);
  return mixEntries(mixInteger(mixInteger(mixInteger(h, m.prevTerm), m.commit), m.epoch), m.entries);
}

function digestOfAppendReply(m: AppendReply): number {
  const h = mixInteger(mixInteger(mixInteger(tags.appendReply, m.term), m.index), m.epoch);
  const hinted = mixInteger(mixInteger(mixInteger(h, m.hintIndex), m.hintTerm), m.boot);
  return mixWord(hinted, (m.success ? 1 : 0) | (m.repairing ? 2 : 0));
}

function digestOfReply(m: ReplyMessage): number {
  const h = mixInteger(mixInteger(tags.reply, m.boot), m.attempt);
  return mixInteger(mixPlain(h, m.value), m.place);
}

function digestOfRare(m: ReplicaMessage): number {
  if (m.type === 'group') return mixWord(mixInteger(groupTag, m.group), digestOf(m.message));
  if (m.type === 'groups') {
    let hash = mixInteger(mixInteger(groupsTag, m.boot), m.messages.length);
    for (const one of m.messages) hash = mixWord(hash, digestOf(one));
    return hash;
  }
  const row = rowOfType.get(m.type);
  if (row === undefined) return mixPlain(otherTag, m);
  const values = m as unknown as Fields;
  return row.digested.reduce((hash, [name, field]) => field.mix(hash, values[name]), row.tag);
}

function writeMessage(w: ByteWriter, m: ReplicaMessage): void {
  if (m.type === 'group') {
    w.u8(groupTag);
    w.u53(m.group);
    writeMessage(w, m.message);
    return;
  }
  if (m.type === 'groups') {
    w.u8(groupsTag);
    w.u53(m.boot);
    w.u32(m.messages.length);
    for (const { group, message } of m.messages) {
      w.u53(group);
      writeMessage(w, message);
    }
    return;
  }
  const row = rowOfType.get(m.type);
  w.u8(row?.tag ?? otherTag);
  const values = m as unknown as Fields;
  if (row === undefined) writePlain(w, m);
  else for (const [name, field] of row.fields) field.write(w, values[name]);
}

function readMessage(r: ByteReader): unknown {
  const tag = r.u8();
  if (tag === groupTag) return readGroup(r);
  if (tag !== groupsTag) return readMember(r, tag);
  const boot = r.u53();
  const messages: unknown[] = [];
  for (let left = r.u32(); left > 0; left -= 1) messages.push(readGroup(r));
  return { type: 'groups', boot, messages };
}

function readGroup(r: ByteReader): unknown {
  return { type: 'group', group: r.u53(), message: readMember(r, r.u8()) };
}

/** Reads a message of one group: it cannot contain another wrapper. */
function readMember(r: ByteReader, tag: number): unknown {
  if (tag === otherTag) return readPlain(r);
  const row = rowOfTag.get(tag);
  if (row === undefined) throw new RangeError(`no such kind of message: ${tag}`);
  const message: { type: string; [name: string]: unknown } = { type: row.type };
  for (const [name, field] of row.fields) message[name] = field.read(r);
  return message;
}

function describeMessage(m: ReplicaMessage): string {
  if (m.type === 'group') return `group ${m.group}: ${describeMessage(m.message)}`;
  if (m.type === 'groups') return `boot ${m.boot}, ${m.messages.map(describeMessage).join('; ')}`;
  const row = rowOfType.get(m.type);
  return row === undefined ? JSON.stringify(m) : `${m.type} ${row.format(m)}`;
}
