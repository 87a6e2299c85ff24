/**
 * Decodes `raftpb.Message`, the one message of etcd's Raft library (`raftpb/raft.proto` in
 * https://github.com/etcd-io/raft). Programs send it as plain bytes, with nothing that names its type.
 */
import { numberOrDigits } from './bytes.ts';
import { varintAt } from './grpc.ts';

/** The fields in the order of their numbers, which begin at 1. A list holds the schema of its items. */
interface Schema {
  readonly [name: string]: 'number' | 'flag' | 'bytes' | Schema | readonly [Schema];
}

const entry: Schema = { type: 'number', term: 'number', index: 'number', data: 'bytes' };
const message: Schema = {
  type: 'number',
  to: 'number',
  from: 'number',
  term: 'number',
  logTerm: 'number',
  index: 'number',
  entries: [entry],
  commit: 'number',
  snapshot: { data: 'bytes', metadata: { confState: 'bytes', index: 'number', term: 'number' } },
  reject: 'flag',
  rejectHint: 'number',
  context: 'bytes',
  vote: 'number',
};
const VARINT = 0n;
const WITH_LENGTH = 2n;

/** The fields that a stream needs to know. The value has all others, too. */
export interface EtcdMessage {
  readonly to: number | string;
  readonly from: number | string;
  readonly term: number;
  readonly index: number;
  readonly entries: readonly unknown[];
}

/** Null unless all of the bytes are one such message. */
export function etcdMessageIn(bytes: Uint8Array): EtcdMessage | null {
  return decoded(bytes, message) as EtcdMessage | null;
}

export function etcdEntryIn(bytes: Uint8Array): object | null {
  return decoded(bytes, entry);
}

function decoded(bytes: Uint8Array, schema: Schema): object | null {
  const fields = Object.entries(schema);
  const values = Object.fromEntries(fields.map(([name, kind]) => [name, zeroOf(kind)]));
  for (let at = 0; at < bytes.length;) {
    const tag = varintAt(bytes, at);
    const number = tag && varintAt(bytes, tag[1]);
    const field = tag && fields[Number(tag[0] >> 3n) - 1];
    if (tag === null || number === null || field == null) return null;
    const [name, kind] = field;
    const isVarint = kind === 'number' || kind === 'flag';
    at = number[1] + (isVarint ? 0 : Number(number[0]));
    if ((tag[0] & 7n) !== (isVarint ? VARINT : WITH_LENGTH) || at > bytes.length) return null;
    const value = valueOf(kind, number[0], bytes.subarray(number[1], at));
    if (value === null) return null;
    if (Array.isArray(kind)) (values[name] as unknown[]).push(value);
    else values[name] = value;
  }
  return values;
}

function valueOf(kind: Schema[string], number: bigint, content: Uint8Array): unknown {
  if (kind === 'number') return numberOrDigits(number);
  if (kind === 'flag') return number !== 0n;
  return kind === 'bytes' ? content : decoded(content, [kind].flat()[0]!);
}

function zeroOf(kind: Schema[string]): unknown {
  if (kind === 'number') return 0;
  if (kind === 'flag') return false;
  if (kind === 'bytes') return new Uint8Array();
  return Array.isArray(kind) ? [] : null;
}
