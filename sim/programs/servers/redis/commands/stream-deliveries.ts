/** Delivery to consumers of a group: each entry belongs to one of them until it is acknowledged. */
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, Options } from '../command.ts';
import type { Consumer, Group, Pending } from '../data/group.ts';
import { find, placeAfter, placeOf } from '../data/group.ts';
import { compareIds, firstId, readId, textOfId } from '../data/stream-id.ts';
import { Stream } from '../data/stream.ts';
import { errors, RedisError } from '../errors.ts';
import type { Keyspace } from '../keyspace.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { noList } from '../reply.ts';
import { advance } from '../stream-lag.ts';
import { answerOrWait, entryOf, readLimit, readStreams } from './streams.ts';

const noGroup = (key: string, group: string, where = ''): RedisError =>
  new RedisError(`NOGROUP No such key '${key}' or consumer group '${group}'${where}`);

const goneStream = new RedisError('UNBLOCKED the stream key no longer exists');
const goneGroup = new RedisError('NOGROUP the consumer group this client was blocked on no longer exists');

export const streamDeliveries: Commands = {
  xreadgroup: command(-7, readGroup),
  xack: command(-4, ({ db }, [, key, name, ...ids]) => {
    const group = db.stream(key)?.groups.get(name);
    if (group === undefined) return 0;
    const known = ids.map((id) => readId(id, 0)).filter((id) => group.release(id)).length;
    if (known > 0) db.noted(key, null);
    return known;
  }),
  xpending: command(-3, pending),
  xclaim: growing(-6, claim),
  xautoclaim: growing(-6, claimIdle),
};

function groupOf(db: Keyspace, key: string, name: string): { stream: Stream; group: Group } {
  const stream = db.stream(key);
  const group = stream?.groups.get(name);
  if (stream === undefined || group === undefined) throw noGroup(key, name);
  return { stream, group };
}

/** The consumer with this name. It is created when it gets its first entry. */
export function consumerOf(db: Keyspace, key: string, group: Group, name: string): Consumer {
  const known = group.consumers.get(name);
  if (known === undefined) db.noted(key, 'xgroup-createconsumer');
  const consumer = known ?? group.join(name, db.nowMs);
  consumer.seenAtMs = db.nowMs;
  return consumer;
}

/** The command that stores in the append-only file which consumer owns an entry. */
function recordOf(key: string, group: Group, { id, consumer, deliveredAtMs, deliveries }: Pending): string[] {
  return [
    ...['XCLAIM', key, group.name, consumer.name, '0', textOfId(id)],
    ...['TIME', String(deliveredAtMs), 'RETRYCOUNT', String(deliveries), 'FORCE', 'JUSTID'],
    ...['LASTID', textOfId(group.lastId)],
  ];
}

function readGroup(client: Client, words: Words): Reply | undefined {
  const { db, server } = client;
  let [name, consumerName]: [string | null, string] = [null, ''];
  let keeps = true;
  const reading = readStreams(client, words, (option, options) => {
    if (option === 'GROUP') [name, consumerName] = [options.text(), options.text()];
    else if (option === 'NOACK') keeps = false;
    else return false;
    return true;
  });
  if (name === null) throw new RedisError('ERR Missing GROUP option for XREADGROUP');
  const groupName: string = name;
  const since = reading.ids.map((id, i) => {
    const key = reading.keys[i]!;
    if (db.stream(key)?.groups.has(groupName) !== true)
      throw noGroup(key, groupName, ' in XREADGROUP with GROUP option');
    if (id === '$')
      throw new RedisError(
        'ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would just return an empty result set.',
      );
    return id === '>' ? null : readId(id, 0);
  });
  return answerOrWait(client, reading, (place) => {
    const records: string[][] = [];
    const key = reading.keys[place]!;
    const stream = db.get(key);
    if (!(stream instanceof Stream)) throw goneStream;
    const group = stream.groups.get(groupName);
    if (group === undefined) throw goneGroup;
    const from = since[place]!;
    if (from !== null) {
      const { pending } = consumerOf(db, key, group, consumerName);
      const start = placeAfter(pending, from);
      return pending.slice(start, start + reading.count).map(({ id }) => {
        const entry = find(stream.entries, id);
        return entry === undefined ? [textOfId(id), noList] : entryOf(entry);
      });
    }
    const start = placeAfter(stream.entries, group.lastId);
    const entries = stream.entries.slice(start, start + reading.count);
    if (entries.length === 0) return null;
    const consumer = consumerOf(db, key, group, consumerName);
    for (const { id } of entries) {
      advance(stream, group, id);
      if (keeps) records.push(recordOf(key, group, group.give(id, consumer, db.nowMs, 1)));
    }
    const read = group.entriesRead === null ? [] : ['ENTRIESREAD', String(group.entriesRead)];
    records.push(['XGROUP', 'SETID', key, group.name, textOfId(group.lastId), ...read]);
    db.noted(key, null);
    server.record(...records);
    return entries.map(entryOf);
  });
}

function pending({ db }: Client, words: Words): Reply {
  const [, key, name] = words;
  const options = new Options(words, 3);
  let idleMs = 0;
  if (options.peek() === 'IDLE') {
    options.name();
    idleMs = options.integer();
  }
  const asks = options.left > 0;
  if (asks && (options.left < 3 || options.left > 4)) throw errors.syntax;
  const from = asks ? readLimit(options.text(), true) : firstId;
  const to = asks ? readLimit(options.text(), false) : firstId;
  const count = asks ? options.integer() : 0;
  const consumerName = options.left > 0 ? options.text() : null;
  const { group } = groupOf(db, key, name);
  if (!asks) return summary(group);
  const all = consumerName === null ? group.pending : group.consumers.get(consumerName)?.pending;
  if (all === undefined) return [];
  const found: Reply[] = [];
  for (let i = placeOf(all, from); i < all.length && found.length < count; i += 1) {
    const { id, consumer, deliveredAtMs, deliveries } = all.at(i)!;
    if (compareIds(id, to) > 0) break;
    const agoMs = db.nowMs - deliveredAtMs;
    if (agoMs >= idleMs) found.push([textOfId(id), consumer.name, Math.max(0, agoMs), deliveries]);
  }
  return found;
}

function summary({ pending: all, consumers }: Group): Reply {
  if (all.length === 0) return [0, null, null, noList];
  const counts = [...consumers.values()]
    .filter((consumer) => consumer.pending.length > 0)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((consumer) => [consumer.name, String(consumer.pending.length)]);
  return [all.length, textOfId(all.at(0)!.id), textOfId(all.at(-1)!.id), counts];
}

/** The fourth argument of XCLAIM and XAUTOCLAIM. */
function minIdleOf([name, , , , text]: Words): number {
  const problem = new RedisError(`ERR Invalid min-idle-time argument for ${name.toUpperCase()}`);
  return Math.max(0, integer(text, problem));
}

const badOption = (name: string): RedisError =>
  new RedisError(`ERR Invalid ${name} option argument for XCLAIM`);
const badCount = new RedisError('ERR COUNT must be > 0');
/** Redis reserves memory for each. */
const CLAIMS_MAX = Math.floor(2 ** 63 / 16);

function claim({ db, server }: Client, words: Words): Reply {
  const [, key, name, consumerName] = words;
  const { stream, group } = groupOf(db, key, name);
  const idleMs = minIdleOf(words);
  let at = 5;
  while (/^\d+(-\d+)?$/.test(words[at] ?? '')) at += 1;
  const ids = words.slice(5, at).map((id) => readId(id, 0));
  const options = new Options(words, at);
  let givenMs: number | null = null;
  let deliveries: number | null = null;
  let [forces, idsOnly] = [false, false];
  while (options.left > 0) {
    const option = options.peek();
    options.text();
    if (option === 'FORCE') forces = true;
    else if (option === 'JUSTID') idsOnly = true;
    else if (option === 'IDLE') givenMs = db.nowMs - options.integer(badOption(option));
    else if (option === 'TIME') givenMs = options.integer(badOption(option));
    else if (option === 'RETRYCOUNT') deliveries = options.integer(badOption(option));
    else if (option === 'LASTID') {
      const last = readId(options.text(), 0);
      if (compareIds(last, group.lastId) > 0) group.lastId = last;
    } else throw new RedisError(`ERR Unrecognized XCLAIM option '${words[words.length - options.left - 1]}'`);
  }
  const isPast = givenMs !== null && givenMs >= 0 && givenMs <= db.nowMs;
  const deliveredAtMs = isPast ? givenMs! : db.nowMs;
  const claimed: Reply[] = [];
  const records: string[][] = [];
  for (const id of ids) {
    const known = find(group.pending, id);
    const entry = find(stream.entries, id);
    if (entry === undefined) {
      if (group.release(id)) records.push(['XACK', key, name, textOfId(id)]);
      continue;
    }
    if (known === undefined ? !forces : db.nowMs - known.deliveredAtMs < idleMs) continue;
    const count = deliveries ?? (known?.deliveries ?? 0) + (idsOnly ? 0 : 1);
    const given = group.give(id, consumerOf(db, key, group, consumerName), deliveredAtMs, count);
    records.push(recordOf(key, group, given));
    claimed.push(idsOnly ? textOfId(id) : entryOf(entry));
  }
  if (records.length > 0) db.noted(key, null);
  server.record(...records);
  return claimed;
}

function claimIdle({ db, server }: Client, words: Words): Reply {
  const [, key, name, consumerName] = words;
  const idleMs = minIdleOf(words);
  const options = new Options(words, 5);
  const from = readLimit(options.text(), true);
  let [count, idsOnly] = [100, false];
  while (options.left > 0) {
    const option = options.name();
    if (option === 'JUSTID') idsOnly = true;
    else if (option === 'COUNT') {
      count = options.integerFrom(1, badCount);
      if (count > CLAIMS_MAX) throw badCount;
    } else throw errors.syntax;
  }
  const { stream, group } = groupOf(db, key, name);
  const claimed: Reply[] = [];
  const deleted: string[] = [];
  const records: string[][] = [];
  let looks = count * 10;
  let place = placeOf(group.pending, from);
  while (place < group.pending.length && looks > 0 && count > 0) {
    looks -= 1;
    const known = group.pending.at(place)!;
    const entry = find(stream.entries, known.id);
    if (entry === undefined) {
      group.release(known.id);
      deleted.push(textOfId(known.id));
      records.push(['XACK', key, name, textOfId(known.id)]);
      count -= 1;
      continue;
    }
    place += 1;
    if (db.nowMs - known.deliveredAtMs < idleMs) continue;
    const consumer = consumerOf(db, key, group, consumerName);
    group.give(known.id, consumer, db.nowMs, known.deliveries + (idsOnly ? 0 : 1));
    records.push(recordOf(key, group, known));
    claimed.push(idsOnly ? textOfId(known.id) : entryOf(entry));
    count -= 1;
  }
  if (records.length > 0) db.noted(key, null);
  server.record(...records);
  return [textOfId(group.pending.at(place)?.id ?? firstId), claimed, deleted];
}
