/** The messages of MongoDB's wire protocol. A connection opens with the old OP_QUERY, then uses OP_MSG. */
import { checksumOf } from './checksum.ts';
import { MongoError } from './errors.ts';
import { decode, encode } from './values/codec.ts';
import type { Doc, Value } from './values/value.ts';
import { docOf, int } from './values/value.ts';

export const MESSAGE_BYTES_MAX = 48_000_000;
const HEADER_BYTES = 16;
/** Four bytes of flags follow the header. */
const BODY_START = HEADER_BYTES + 4;
const [OP_REPLY, OP_QUERY, OP_GET_MORE, OP_MSG] = [1, 2004, 2005, 2013];
/** The old update, insert, delete and killCursors have no reply for an error. No compression is agreed. */
const CLOSING_OPS = [2001, 2002, 2006, 2007, 2012];
const QUERY_FAILURE = 2;
const [CHECKSUM, MORE_TO_COME, EXHAUST_ALLOWED] = [1, 2, 1 << 16];
/** A server must understand the lower 16 flags. */
const UNKNOWN_FLAGS = 0xffff - CHECKSUM - MORE_TO_COME;

export interface Message {
  readonly id: number;
  readonly isLegacy: boolean;
  readonly wantsReply: boolean;
  /** Whether it may get several replies. */
  readonly allowsExhaust: boolean;
  readonly bytes: Buffer;
}

export class MessageReader {
  /** Whether a header or a checksum was wrong. The real server then closes the connection without a reply. */
  isBroken = false;
  /** The number of bytes of a message that is not complete. */
  left = 0;
  #chunks: Buffer[] = [];
  #needed = 4;

  read(data: Buffer): Message[] {
    const messages: Message[] = [];
    this.#chunks.push(data);
    this.left += data.length;
    while (!this.isBroken && this.left >= this.#needed) {
      const all = this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks);
      const length = all.readInt32LE(0);
      const isWhole = length <= all.length;
      this.isBroken = length < BODY_START || length > MESSAGE_BYTES_MAX;
      if (this.isBroken) break;
      this.#chunks = [isWhole ? all.subarray(length) : all];
      this.left = this.#chunks[0]!.length;
      this.#needed = isWhole ? 4 : length;
      if (isWhole) this.#add(messages, all.subarray(0, length));
    }
    return messages;
  }

  #add(messages: Message[], bytes: Buffer): void {
    const [id, op, flags] = [bytes.readInt32LE(4), bytes.readInt32LE(12), bytes.readUInt32LE(HEADER_BYTES)];
    const isLegacy = op === OP_QUERY || op === OP_GET_MORE;
    const has = (flag: number): boolean => !isLegacy && (flags & flag) !== 0;
    // The real server skips a message of an unknown kind.
    if (!isLegacy && op !== OP_MSG) return void (this.isBroken = CLOSING_OPS.includes(op));
    this.isBroken = isLegacy
      ? !bytes.includes(0, BODY_START)
      : has(UNKNOWN_FLAGS) || (has(CHECKSUM) && !endsWithChecksum(bytes));
    if (!this.isBroken)
      messages.push({
        id,
        isLegacy,
        wantsReply: !has(MORE_TO_COME),
        allowsExhaust: has(EXHAUST_ALLOWED),
        bytes,
      });
  }
}

function endsWithChecksum(bytes: Buffer): boolean {
  return checksumOf(bytes.subarray(0, -4)) === bytes.readUInt32LE(bytes.length - 4);
}

/** @returns the reply if it reads a collection in the way that MongoDB 5.1 has removed, else null */
export function removedRead({ bytes, isLegacy }: Message): Doc | null {
  if (!isLegacy) return null;
  const isQuery = bytes.readInt32LE(12) === OP_QUERY;
  if (isQuery && bytes.toString('utf8', BODY_START, bytes.indexOf(0, BODY_START)).endsWith('.$cmd'))
    return null;
  const $err = `${isQuery ? 'OP_QUERY' : 'OP_GET_MORE'} is no longer supported. The client driver may require an upgrade.`;
  return docOf({ $err, code: int(5_739_101), ok: 0 });
}

/** Each sequence of documents becomes a field of the command. @throws MongoError */
export function commandIn({ bytes, isLegacy }: Message): Doc {
  // The name of a collection follows the flags, and then two numbers.
  if (isLegacy) return new Map([...decode(bytes, bytes.indexOf(0, BODY_START) + 9), ['$db', 'admin']]);
  const end = bytes.length - ((bytes[HEADER_BYTES]! & CHECKSUM) === 0 ? 0 : 4);
  const sequences: [string, Value][] = [];
  let body: Doc | undefined;
  for (let at = BODY_START; at < end; at += 1 + lengthAt(bytes, at + 1, end)) {
    if (bytes[at] === 1) sequences.push(sequenceIn(bytes, at + 1, end));
    else if (bytes[at] !== 0) throw new MongoError(40_432, `Unknown section kind ${bytes[at]}`);
    else if (body === undefined) body = decode(bytes, at + 1);
    else throw new MongoError(40_430, 'Multiple body sections in message');
  }
  if (body === undefined) throw new MongoError(40_587, 'OP_MSG messages must have a body');
  const command = new Map(body);
  for (const [name, docs] of sequences) {
    if (body.has(name))
      throw new MongoError(40_433, `Duplicate field between body and document sequence ${name}`);
    if (command.has(name)) throw new MongoError(40_431, `Duplicate document sequence: ${name}`);
    command.set(name, docs);
  }
  return command;
}

function sequenceIn(bytes: Buffer, from: number, messageEnd: number): [string, Doc[]] {
  const end = from + 4 <= messageEnd ? from + bytes.readInt32LE(from) : Infinity;
  if (end < from + 4 || end > messageEnd)
    throw new MongoError('Overflow', 'Invalid advance past end of buffer');
  const nameEnd = bytes.indexOf(0, from + 4);
  const docs: Doc[] = [];
  if (nameEnd < 0 || nameEnd >= end) throw new MongoError('InvalidBSON', 'A sequence has no name');
  for (let at = nameEnd + 1; at < end; at += lengthAt(bytes, at, end)) docs.push(decode(bytes, at));
  return [bytes.toString('utf8', from + 4, nameEnd), docs];
}

function lengthAt(bytes: Buffer, at: number, end: number): number {
  const length = at + 4 <= end ? bytes.readInt32LE(at) : 0;
  if (length >= 5 && at + length <= end) return length;
  throw new MongoError('InvalidBSON', 'incorrect BSON length');
}

/** @param responseTo the id of the request, or of the last reply to it */
export function replyBytes(
  { isLegacy }: Message,
  { id, responseTo, isLast }: { readonly id: number; readonly responseTo: number; readonly isLast: boolean },
  reply: Doc,
): Buffer {
  const head = Buffer.alloc(HEADER_BYTES + (isLegacy ? 20 : 5));
  const body = encode(reply);
  const words = [
    head.length + body.length,
    id,
    responseTo,
    isLegacy ? OP_REPLY : OP_MSG,
    reply.has('$err') ? QUERY_FAILURE : isLast ? 0 : MORE_TO_COME,
  ];
  for (const [i, word] of words.entries()) head.writeInt32LE(word, 4 * i);
  // The number of documents.
  if (isLegacy) head.writeInt32LE(1, head.length - 4);
  return Buffer.concat([head, body]);
}
