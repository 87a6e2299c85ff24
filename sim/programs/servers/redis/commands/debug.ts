/** DEBUG, as far as tests of programs can use it. */
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { ofConnection } from '../command.ts';
import { Hash, Members } from '../data/hash.ts';
import { Sequence } from '../data/sequence.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { textOfId } from '../data/stream-id.ts';
import { encodingOf } from '../encoding.ts';
import { errors } from '../errors.ts';
import type { Keyspace, Value } from '../keyspace.ts';
import { typeOf } from '../keyspace.ts';
import type { Reply } from '../reply.ts';
import {
  Attributed,
  BigNumber,
  Bool,
  Double,
  OK,
  Pairs,
  Members as SetReply,
  Status,
  Verbatim,
} from '../reply.ts';
import { hashOf } from '../scripts.ts';
import { notSimulated } from '../unsupported.ts';

export const debugging: Commands = { debug: ofConnection(-2, debug) };

function debug({ db, server }: Client, words: Words): Reply {
  const [, name, first] = words;
  const what = name.toUpperCase();
  if (what === 'RELOAD' || what === 'LOADAOF') {
    server.reload();
    return OK;
  }
  if (what === 'DIGEST') return new Status(digestOfAll(server.databases));
  if (what === 'DIGEST-VALUE')
    return words.slice(2).map((key) => {
      const value = db.get(key);
      return new Status(value === undefined ? EMPTY : hashOf(contentOf(value)));
    });
  if (what === 'OBJECT' && words.length > 2) {
    const value = db.peek(first);
    if (value === undefined) throw errors.noSuchKey;
    const size = contentOf(value).length;
    return new Status(
      `Value at:0x7f0000000000 refcount:1 encoding:${encodingOf(value)} serializedlength:${size} lru:0 lru_seconds_idle:0`,
    );
  }
  const example = what === 'PROTOCOL' && words.length > 2 ? examples[first.toLowerCase()] : undefined;
  if (example !== undefined) return example;
  throw notSimulated(`DEBUG ${what}`, 'Leave it out in simulated runs.');
}

/** An answer of each type. */
const examples: { readonly [type: string]: Reply } = {
  string: 'Hello World',
  integer: 12345,
  double: new Double(3.141),
  null: null,
  array: [0, 1, 2],
  set: new SetReply([0, 1, 2]),
  map: new Pairs([0, new Bool(false), 1, new Bool(true), 2, new Bool(false)]),
  bignum: new BigNumber('1234567999999999999999999999999999999'),
  true: new Bool(true),
  false: new Bool(false),
  attrib: new Attributed(
    new Pairs(['key-popularity', ['key:123', 90]]),
    'Some real reply following the attribute',
  ),
  verbatim: new Verbatim('This is a verbatim\nstring'),
};

const EMPTY = '0'.repeat(40);

/** The same for equal values, however they came about. */
function contentOf(value: Value): string {
  const sorted = (items: Iterable<readonly string[]>): readonly string[] =>
    [...items].map((item) => JSON.stringify(item)).sort((a, b) => (a < b ? -1 : 1));
  let content: unknown;
  if (typeof value === 'string') content = value;
  else if (value instanceof Sequence) content = value.slice();
  else if (value instanceof Hash) content = sorted(value);
  else if (value instanceof Members) content = sorted([...value].map((member) => [member]));
  else if (value instanceof SortedSet) content = value.order.slice();
  else content = value.entries.slice().map(({ id, fields }) => [textOfId(id), fields]);
  return JSON.stringify([typeOf(value), content]);
}

function digestOfAll(databases: readonly Keyspace[]): string {
  const all = databases.flatMap((db) =>
    db
      .stored()
      .map(([key, value, endsAtMs]) => JSON.stringify([db.index, key, contentOf(value), endsAtMs !== null])),
  );
  return all.length === 0 ? EMPTY : hashOf(all.sort((a, b) => (a < b ? -1 : 1)).join('\n'));
}
