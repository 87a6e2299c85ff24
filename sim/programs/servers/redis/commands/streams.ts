import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, Options, readTimeoutMs } from '../command.ts';
import { placeAfter } from '../data/group.ts';
import type { StreamId } from '../data/stream-id.ts';
import { after, before, compareIds, firstId, lastId, readId, textOfId } from '../data/stream-id.ts';
import type { Entry } from '../data/stream.ts';
import { Stream } from '../data/stream.ts';
import { errors, RedisError, wrongArguments } from '../errors.ts';
import type { Reply } from '../reply.ts';
import { noList, OK, Pairs } from '../reply.ts';
import { Trimming } from '../stream-trimming.ts';

const tooSmall = new RedisError(
  'ERR The ID specified in XADD is equal or smaller than the target stream top item',
);
const exhausted = new RedisError(
  'ERR The stream has exhausted the last possible ID, unable to add more items',
);
const twoTrimmings = new RedisError(
  'ERR syntax error, MAXLEN and MINID options at the same time are not compatible',
);
const zeroId = new RedisError('ERR The ID specified in XADD must be greater than 0-0');
const unbalanced = (name: string): RedisError =>
  new RedisError(
    `ERR Unbalanced '${name}' list of streams: for each stream key an ID or '$' must be specified.`,
  );

export const streams: Commands = {
  xlen: command(2, ({ db }, [, key]) => db.stream(key)?.entries.length ?? 0),
  xrange: command(-4, (client, words) => range(client, words, false)),
  xrevrange: command(-4, (client, words) => range(client, words, true)),
  xdel: command(-3, ({ db }, [, key, ...ids]) => {
    const stream = db.stream(key);
    if (stream === undefined) return 0;
    const removed = ids.map((id) => readId(id, 0)).filter((id) => stream.delete(id)).length;
    if (removed > 0) db.changed(key, 'xdel');
    return removed;
  }),
  xtrim: command(-4, ({ db, server }, words) => {
    const options = new Options(words, 2);
    const trimming = new Trimming(options.name(), options, db.limits);
    if (options.left > 0) throw errors.syntax;
    const [, key] = words;
    const stream = db.stream(key);
    if (stream === undefined) return 0;
    const removed = trimming.trim(stream);
    if (removed > 0) db.changed(key, 'xtrim');
    server.record(['XTRIM', key, 'MAXLEN', '=', String(stream.entries.length)]);
    return removed;
  }),
  xread: command(-4, read),
  xsetid: command(-3, setLastId),
  xadd: growing(-5, add),
};

function setLastId({ db }: Client, words: Words): Reply {
  const [, key, text] = words;
  const id = readId(text, 0);
  const options = new Options(words, 3);
  let [entriesAdded, maxDeletedId]: [number | null, StreamId] = [null, firstId];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'ENTRIESADDED' && options.left > 0)
      entriesAdded = options.integerFrom(0, new RedisError('ERR entries_added must be positive'));
    else if (name === 'MAXDELETEDID' && options.left > 0) {
      maxDeletedId = readId(options.text(), 0);
      if (compareIds(id, maxDeletedId) < 0)
        throw new RedisError(
          'ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id',
        );
    } else throw errors.syntax;
  }
  const stream = db.stream(key);
  if (stream === undefined) throw errors.noSuchKey;
  const last = stream.entries.at(-1);
  if (last !== undefined && compareIds(id, last.id) < 0)
    throw new RedisError('ERR The ID specified in XSETID is smaller than the target stream top item');
  if (entriesAdded !== null && entriesAdded < stream.entries.length)
    throw new RedisError(
      'ERR The entries_added specified in XSETID is smaller than the target stream length',
    );
  stream.lastId = id;
  stream.entriesAdded = entriesAdded ?? stream.entriesAdded;
  if (compareIds(maxDeletedId, firstId) !== 0) stream.maxDeletedId = maxDeletedId;
  db.noted(key, 'xsetid');
  return OK;
}

function add({ db, server }: Client, words: Words): Reply {
  const [name, key] = words;
  const options = new Options(words, 2);
  let mayMake = true;
  let trimming: Trimming | null = null;
  let word = options.text();
  for (; /^(nomkstream|maxlen|minid)$/i.test(word); word = options.text()) {
    if (/^nomkstream$/i.test(word)) mayMake = false;
    else if (trimming !== null) throw twoTrimmings;
    else trimming = new Trimming(word.toUpperCase(), options, db.limits);
  }
  const idText = word;
  if (idText !== '*' && !/^\d+-\*$/.test(idText) && compareIds(readId(idText, 0), firstId) === 0)
    throw zeroId;
  const fields = options.rest();
  if (fields.length === 0 || fields.length % 2 !== 0) throw wrongArguments(name.toLowerCase());
  const known = db.stream(key);
  if (known === undefined && !mayMake) return null;
  if (known !== undefined && compareIds(known.lastId, lastId) === 0) throw exhausted;
  const id = nextId(idText, known?.lastId ?? firstId, db.nowMs);
  const stream = db.orNew(key, known, () => new Stream());
  stream.add(id, fields, db.limits['stream-node-max-entries']);
  const record = [['XADD', key, textOfId(id), ...fields]];
  db.changed(key, 'xadd');
  if (trimming !== null && trimming.trim(stream) > 0) {
    db.changed(key, 'xtrim');
    record.push(['XTRIM', key, 'MAXLEN', '=', String(stream.entries.length)]);
  }
  server.record(...record);
  return textOfId(id);
}

function nextId(text: string, last: StreamId, nowMs: number): StreamId {
  if (text === '*') return nowMs > last.ms ? { ms: nowMs, seq: 0 } : after(last)!;
  const auto = /^(\d+)-\*$/.exec(text)?.[1];
  const id = readId(auto ?? text, 0);
  if (auto !== undefined && id.ms === last.ms) {
    const next = after(last)!;
    if (next.ms !== id.ms) throw tooSmall;
    return next;
  }
  if (compareIds(id, last) <= 0) throw tooSmall;
  return id;
}

const badStart = new RedisError('ERR invalid start ID for the interval');
const badEnd = new RedisError('ERR invalid end ID for the interval');

/** A limit of a range: `-`, `+`, an id, or `(` and an id that is excluded. */
export function readLimit(text: string, isStart: boolean): StreamId {
  if (text === '-') return firstId;
  if (text === '+') return lastId;
  const open = text.length > 1 && text.startsWith('(');
  const id = readId(open ? text.slice(1) : text, isStart ? 0 : lastId.seq);
  if (!open) return id;
  const next = isStart ? after(id) : before(id);
  if (next === null) throw isStart ? badStart : badEnd;
  return next;
}

export const entryOf = ({ id, fields }: Entry): readonly Reply[] => [textOfId(id), fields];

function range({ db }: Client, words: Words, reverse: boolean): Reply {
  const [, key, first, second] = words;
  const [from, to] = [readLimit(reverse ? second : first, true), readLimit(reverse ? first : second, false)];
  const options = new Options(words, 4);
  let count = Infinity;
  while (options.left > 0) {
    if (options.name() !== 'COUNT') throw errors.syntax;
    count = Math.max(0, options.integer());
  }
  const stream = db.stream(key);
  if (stream === undefined) return [];
  if (count === 0) return noList;
  const [start, end] = stream.span(from, to);
  if (!reverse) return stream.entries.slice(start, Math.min(end, start + count)).map(entryOf);
  return stream.entries
    .slice(Math.max(start, end - count), end)
    .reverse()
    .map(entryOf);
}

/** The streams that XREAD or XREADGROUP reads, and how long it waits. */
export interface Reading {
  count: number;
  blockMs: number | null;
  keys: readonly string[];
  ids: readonly string[];
}

/** @param other reads an option that only one of the two commands has */
export function readStreams(
  { isScript }: Client,
  words: Words,
  other: (name: string, options: Options) => boolean,
): Reading {
  const reading: Reading = { count: Infinity, blockMs: null, keys: [], ids: [] };
  const options = new Options(words, 1);
  for (let name = options.name(); name !== 'STREAMS'; name = options.name()) {
    if (name === 'COUNT') reading.count = Math.max(0, options.integer()) || Infinity;
    else if (name === 'BLOCK') {
      if (isScript)
        throw new RedisError(`ERR ${words[0]} command is not allowed with BLOCK option from scripts`);
      reading.blockMs = readTimeoutMs(options.text());
    } else if (!other(name, options)) throw errors.syntax;
  }
  const rest = options.rest();
  if (rest.length === 0) throw errors.syntax;
  if (rest.length % 2 !== 0) throw unbalanced(words[0].toLowerCase());
  const { length } = rest;
  return { ...reading, keys: rest.slice(0, length / 2), ids: rest.slice(length / 2) };
}

/**
 * Answers with entries of several streams, or waits for one of them.
 * @param entriesOf reads the stream at this position of the command
 */
export function answerOrWait(
  client: Client,
  { keys, blockMs }: Reading,
  entriesOf: (place: number) => readonly Reply[] | null,
): Reply | undefined {
  const found = keys.flatMap((key, i) => {
    const entries = entriesOf(i);
    return entries === null ? [] : [[key, entries] as const];
  });
  if (found.length > 0) return shown(client, found);
  return client.waitFor({
    keys,
    timeoutMs: blockMs,
    otherwise: noList,
    attempt: (key) => {
      const entries = entriesOf(keys.indexOf(key));
      return entries === null ? undefined : shown(client, [[key, entries]]);
    },
  });
}

function shown({ protocol }: Client, found: readonly (readonly [string, readonly Reply[]])[]): Reply {
  return protocol === 3 ? new Pairs(found.flat()) : found;
}

function read(client: Client, words: Words): Reply | undefined {
  const { db } = client;
  const reading = readStreams(client, words, () => false);
  const since = reading.ids.map((id, i) => {
    if (id === '>')
      throw new RedisError(
        'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
      );
    const stream = db.stream(reading.keys[i]!);
    return id === '$' ? (stream?.lastId ?? firstId) : readId(id, 0);
  });
  return answerOrWait(client, reading, (place) => {
    const stream = db.stream(reading.keys[place]!);
    if (stream === undefined) return null;
    const from = placeAfter(stream.entries, since[place]!);
    const entries = stream.entries.slice(from, from + reading.count);
    return entries.length === 0 ? null : entries.map(entryOf);
  });
}
