/**
 * One row for each message between replicas, and between clients and replicas: its byte in a frame, who may
 * send it to a replica, its fields in the order in which they are written, and a short text for people. Bytes
 * and digests follow from the fields.
 */
import { crc32c } from './bytes.ts';
import type { ByteReader, ByteWriter } from './bytes.ts';
import type { ClientMessage } from './client-messages.ts';
import { defined } from './assert.ts';
import { decodeCommand, describeCommand, mixCommand, readCommand, writeCommand } from './machine/commands.ts';
import { describeRead, mixRead, readRead, writeRead } from './machine/operations.ts';
import { mixInteger, mixText, mixWord } from './machine/digest.ts';
import { mixPlain, readPlain, readText, writePlain, writeText } from './machine/plain-data.ts';
import type { EntryKind } from './observe.ts';
import type { Entry } from './raft/entry.ts';
import { membersOfList } from './raft/members.ts';
import type { RaftMessage } from './raft/messages.ts';

/** A message of one group. */
export type MemberMessage = RaftMessage | ClientMessage;

interface Field<T> {
  mix(hash: number, value: T): number;
  write(writer: ByteWriter, value: T): void;
  read(reader: ByteReader): T;
}

/** An integer from 0. */
const count: Field<number> = { mix: mixInteger, write: (w, value) => w.u53(value), read: (r) => r.u53() };
/** A host; −1 for none. */
const host: Field<number> = { mix: mixInteger, write: (w, value) => w.i32(value), read: (r) => r.i32() };
const checksum: Field<number> = { mix: mixWord, write: (w, value) => w.i32(value), read: (r) => r.i32() };
const flag: Field<boolean> = {
  mix: (hash, value) => mixWord(hash, value ? 1 : 0),
  write: (w, value) => w.flag(value),
  read: (r) => r.flag(),
};
const text: Field<string> = { mix: mixText, write: writeText, read: readText };
const plain: Field<unknown> = { mix: mixPlain, write: writePlain, read: readPlain };
const command: Field<unknown> = { mix: mixCommand, write: writeCommand, read: readCommand };
const readOperation: Field<unknown> = { mix: mixRead, write: writeRead, read: readRead };
const bytes: Field<Uint8Array> = {
  mix: (hash, value) => mixWord(hash, crc32c(value)),
  write: (w, value) => w.bytes(value),
  read: (r) => r.bytes(),
};

function listOf<T>(item: Field<T>): Field<readonly T[]> {
  return {
    mix: (hash, items) => items.reduce((h, value) => item.mix(h, value), hash),
    write(w, items) {
      w.u32(items.length);
      for (const value of items) item.write(w, value);
    },
    read(r) {
      // The count comes from another process, so no memory is reserved for it.
      const items: T[] = [];
      for (let left = r.u32(); left > 0; left -= 1) items.push(item.read(r));
      return items;
    },
  };
}
const voter: Field<number> = { mix: mixInteger, write: (w, value) => w.u32(value), read: (r) => r.u32() };

/** By their byte. */
const entryKinds: readonly EntryKind[] = ['noop', 'command', 'configuration', 'snapshot'];
const commandKind = entryKinds.indexOf('command');

/** The digest covers an entry's body by its checksum. */
export function mixEntries(hash: number, entries: readonly Entry[]): number {
  let h = hash;
  for (const { index, term, sum, kind } of entries) {
    h = mixWord(mixInteger(mixInteger(h, index), term), sum);
    h = mixWord(h, kind === 'command' ? commandKind : entryKinds.indexOf(kind));
  }
  return h;
}

const entries: Field<readonly Entry[]> = {
  ...listOf<Entry>({
    mix: (hash, entry) => mixEntries(hash, [entry]),
    write(w, entry) {
      w.u53(entry.index);
      w.u53(entry.term);
      w.u8(entryKinds.indexOf(entry.kind));
      w.i32(entry.sum);
      w.bytes(entry.body);
    },
    read(r) {
      const [index, term, kind] = [r.u53(), r.u53(), entryKinds[r.u8()]];
      if (kind === undefined) throw new RangeError('no such kind of entry');
      const [sum, body] = [r.i32(), r.bytes()];
      return { index, term, kind, body, sum, command: kind === 'command' ? decodeCommand(body) : null };
    },
  }),
  mix: mixEntries,
};

type FieldsOf<M> = { readonly [K in Exclude<keyof M, 'type'>]: Field<M[K]> };

interface Row<M> {
  readonly tag: number;
  /** Who may send it to a replica; `null` for answers to clients. */
  readonly sender: 'replica' | 'client' | null;
  readonly fields: FieldsOf<M>;
  /** The order in which the digest takes the fields, if it is another one. */
  readonly digestOrder?: readonly (keyof FieldsOf<M>)[];
  /** Formats the part of the message's text that follows its type. */
  readonly format: (m: M) => string;
}

type Table = { readonly [T in MemberMessage['type']]: Row<Extract<MemberMessage, { readonly type: T }>> };

const orUnknown = (leader: number): string => (leader < 0 ? 'unknown' : String(leader));
const vote = { term: count, granted: flag } as const;
const formatVote = (m: { readonly term: number; readonly granted: boolean }): string =>
  `term ${m.term} ${m.granted ? 'granted' : 'refused'}`;

const table: Table = {
  preVote: {
    tag: 1,
    sender: 'replica',
    fields: { term: count, lastIndex: count, lastTerm: count },
    format: (m) => `term ${m.term} last ${m.lastIndex}@${m.lastTerm}`,
  },
  preVoteReply: { tag: 2, sender: 'replica', fields: vote, format: formatVote },
  vote: {
    tag: 3,
    sender: 'replica',
    fields: { term: count, forced: flag, lastIndex: count, lastTerm: count },
    digestOrder: ['term', 'lastIndex', 'lastTerm', 'forced'],
    format: (m) =>
      `term ${m.term} last ${m.lastIndex}@${m.lastTerm}${m.forced ? ', told to by the leader' : ''}`,
  },
  voteReply: { tag: 4, sender: 'replica', fields: vote, format: formatVote },
  append: {
    tag: 5,
    sender: 'replica',
    fields: { term: count, prevIndex: count, prevTerm: count, commit: count, epoch: count, entries },
    format: (m) => `term ${m.term} prev ${m.prevIndex}@${m.prevTerm} +${m.entries.length} commit ${m.commit}`,
  },
  appendReply: {
    tag: 6,
    sender: 'replica',
    fields: {
      term: count,
      success: flag,
      epoch: count,
      index: count,
      hintIndex: count,
      hintTerm: count,
      boot: count,
      repairing: flag,
    },
    format: (m) =>
      `term ${m.term} ${m.success ? `match ${m.index}` : `refused ${m.index} hint ${m.hintIndex}@${m.hintTerm}`}${m.repairing ? ', repairing' : ''}`,
  },
  heartbeat: {
    tag: 7,
    sender: 'replica',
    fields: { term: count, round: count, commit: count },
    format: (m) => `term ${m.term} round ${m.round} commit ${m.commit}`,
  },
  heartbeatReply: {
    tag: 8,
    sender: 'replica',
    fields: { term: count, round: count },
    format: (m) => `term ${m.term} round ${m.round}`,
  },
  snapshotChunk: {
    tag: 9,
    sender: 'replica',
    fields: {
      term: count,
      index: count,
      snapshotTerm: count,
      voters: listOf(voter),
      size: count,
      sum: checksum,
      attempt: count,
      offset: count,
      bytes,
    },
    digestOrder: [
      ...(['term', 'index', 'snapshotTerm', 'voters', 'sum', 'size'] as const),
      ...(['attempt', 'offset', 'bytes'] as const),
    ],
    format: (m) =>
      `term ${m.term} ${m.index}@${m.snapshotTerm} bytes ${m.offset}-${m.offset + m.bytes.length} of ${m.size}, attempt ${m.attempt}`,
  },
  readIndex: {
    tag: 10,
    sender: 'replica',
    fields: { boot: count, id: count },
    format: (m) => String(m.id),
  },
  readIndexReply: {
    tag: 11,
    sender: 'replica',
    fields: { boot: count, id: count, index: count },
    format: (m) => `${m.id} index ${m.index}`,
  },
  timeoutNow: { tag: 12, sender: 'replica', fields: { term: count }, format: (m) => `term ${m.term}` },
  snapshotChunkReply: {
    tag: 13,
    sender: 'replica',
    fields: { term: count, index: count, attempt: count, end: count, held: count },
    format: (m) => `term ${m.term} ${m.index} attempt ${m.attempt}: holds ${m.held}`,
  },
  repair: { tag: 14, sender: 'replica', fields: { boot: count }, format: (m) => `since boot ${m.boot}` },
  repaired: {
    tag: 15,
    sender: 'replica',
    fields: { term: count, boot: count, index: count },
    format: (m) => `term ${m.term} since boot ${m.boot}, once durable up to ${m.index}`,
  },
  removed: {
    tag: 16,
    sender: 'replica',
    fields: { members: listOf(voter) },
    format: (m) => `by ${membersOfList(m.members).incoming.join(',')}`,
  },
  sleep: {
    tag: 17,
    sender: 'replica',
    fields: { term: count, round: count, commit: count, boot: count },
    format: (m) => `term ${m.term} round ${m.round} commit ${m.commit}`,
  },

  hello: { tag: 20, sender: 'client', fields: { nonce: count }, format: (m) => String(m.nonce) },
  welcome: {
    tag: 21,
    sender: null,
    fields: { nonce: count, boot: count, leader: host },
    format: (m) => `${m.nonce} boot ${m.boot} leader ${orUnknown(m.leader)}`,
  },
  request: {
    tag: 22,
    sender: 'client',
    fields: { boot: count, attempt: count, command },
    format: (m) => `${m.attempt} boot ${m.boot}: ${describeCommand(m.command)}`,
  },
  reply: {
    tag: 23,
    sender: null,
    fields: { boot: count, attempt: count, value: plain, place: count },
    format: (m) => `${m.attempt} at ${m.place}: ${JSON.stringify(m.value)}`,
  },
  refusal: {
    tag: 24,
    sender: null,
    fields: { boot: count, attempt: count, code: text, leader: host },
    format: (m) => `${m.attempt} ${m.code}${m.leader < 0 ? '' : ` leader ${m.leader}`}`,
  },
  read: {
    tag: 25,
    sender: 'client',
    fields: { boot: count, attempt: count, op: readOperation },
    format: (m) => `${m.attempt} boot ${m.boot}: ${describeRead(m.op)}`,
  },
  transfer: {
    tag: 26,
    sender: 'client',
    fields: { boot: count, attempt: count, target: host },
    format: (m) => `${m.attempt} to ${m.target}`,
  },
  members: {
    tag: 27,
    sender: 'client',
    fields: { boot: count, attempt: count },
    format: (m) => `${m.attempt}`,
  },
  change: {
    tag: 28,
    sender: 'client',
    fields: {
      boot: count,
      attempt: count,
      voters: listOf(voter),
      learners: listOf(voter),
      hosts: text,
      replaces: count,
      withinUs: count,
    },
    // Worlds have no addresses.
    digestOrder: ['boot', 'attempt', 'voters', 'learners', 'replaces', 'withinUs'],
    format: (m) =>
      `${m.attempt} to ${m.voters.join(',')}${m.learners.length === 0 ? '' : `, learners ${m.learners.join(',')}`}`,
  },
};

/** A row whose message is not known to the compiler. */
export interface MessageRow {
  readonly type: string;
  readonly tag: number;
  readonly sender: 'replica' | 'client' | null;
  readonly fields: readonly (readonly [name: string, field: Field<unknown>])[];
  readonly digested: readonly (readonly [name: string, field: Field<unknown>])[];
  readonly format: (m: MemberMessage) => string;
}

const rows = Object.entries(table).map(([type, row]): MessageRow => {
  const fields = row.fields as unknown as { readonly [name: string]: Field<unknown> };
  const written = Object.keys(fields);
  const pairs = (names: readonly string[]) =>
    names.map((name) => [name, defined(fields[name], 'the row has this field')] as const);
  return {
    type,
    tag: row.tag,
    sender: row.sender,
    fields: pairs(written),
    digested: pairs((row as { readonly digestOrder?: readonly string[] }).digestOrder ?? written),
    format: row.format as MessageRow['format'],
  };
});

/** The rows by the message's type, and by its byte. */
export const rowOfType: ReadonlyMap<unknown, MessageRow> = new Map(rows.map((row) => [row.type, row]));
export const rowOfTag: ReadonlyMap<number, MessageRow> = new Map(rows.map((row) => [row.tag, row]));

export const tagOf = (type: MemberMessage['type']): number => table[type].tag;

/** Whether a decoded frame is a message that this role may send to a replica. */
export function maySend(role: 'replica' | 'client', message: unknown): boolean {
  const { type } = (message ?? {}) as { readonly type?: unknown };
  return rowOfType.get(type)?.sender === role;
}
