/** Snapshots, the append-only file and copies of single values on demand. */
import { reasonOf } from '../../disk-errors.ts';
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, ofConnection, Options } from '../command.ts';
import { errors, RedisError } from '../errors.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { OK, Status } from '../reply.ts';
import { requestOf, Requests } from '../requests.ts';
import { commandsFor, commandsOf } from '../persistence/rewriting.ts';
import { hashOf } from '../scripts.ts';

const alreadySaving = new RedisError('ERR Background save already in progress');

const busyKey = new RedisError('BUSYKEY Target key name already exists.');
const badPayload = new RedisError('ERR DUMP payload version or checksum are wrong');

export const persistence: Commands = {
  dump: command(2, ({ db }, [, key]) => {
    const value = db.get(key);
    if (value === undefined) return null;
    const text = [...commandsFor(PLACEHOLDER, value)].map(requestOf).join('');
    return text + hashOf(text);
  }),
  restore: growing(-4, restore),
  save: ofConnection(1, ({ server }) => {
    if (server.snapshots!.isSaving) throw alreadySaving;
    if (!server.snapshots!.writeNow()) throw new RedisError('ERR');
    return OK;
  }),
  bgsave: ofConnection(-1, ({ server }, words) => {
    if (words.length > 2 || (words.length === 2 && !/^schedule$/i.test(words[1]))) throw errors.syntax;
    if (server.snapshots!.isSaving) throw alreadySaving;
    server.snapshots!.write();
    return new Status('Background saving started');
  }),
  lastsave: command(1, ({ server }) => Math.floor(server.snapshots!.savedAtMs / 1000)),
  bgrewriteaof: ofConnection(1, ({ server }) => {
    try {
      server.journal?.rewrite(commandsOf(server.databases));
    } catch (error) {
      // The old file stays in use.
      // eslint-disable-next-line no-console
      console.error(`Background AOF rewrite terminated with error: ${reasonOf(error)}`);
    }
    return new Status('Background append only file rewriting started');
  }),
};

/** The name of the key in a payload. A hash of the commands stands behind them. */
const PLACEHOLDER = 'key';
const HASH_LENGTH = 40;

/**
 * Payloads contain commands, and not Redis' own format. So those of other servers are refused, as Redis
 * refuses newer ones.
 */
function restore({ db, server }: Client, words: Words): Reply {
  const [, key, time, payload] = words;
  const options = new Options(words, 4);
  let [replaces, isAbsolute] = [false, false];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'REPLACE') replaces = true;
    else if (name === 'ABSTTL') isAbsolute = true;
    else if (name === 'IDLETIME') options.integerFrom(0, badIdleTime);
    else if (name === 'FREQ') {
      if (options.integerFrom(0, badFrequency) > 255) throw badFrequency;
    } else throw errors.syntax;
  }
  if (!replaces && db.has(key)) throw busyKey;
  const ms = integer(time);
  if (ms < 0) throw new RedisError('ERR Invalid TTL value, must be >= 0');
  const text = payload.slice(0, -HASH_LENGTH);
  if (payload !== text + hashOf(text)) throw badPayload;
  const endsAtMs = ms === 0 ? null : isAbsolute ? ms : db.nowMs + ms;
  db.delete(key);
  if (endsAtMs !== null && endsAtMs <= db.nowMs) return OK;
  db.replace(key, server.valueOf(commandsIn(text), PLACEHOLDER), 'restore', endsAtMs);
  server.record(['RESTORE', key, String(endsAtMs ?? 0), payload, 'REPLACE', 'ABSTTL']);
  return OK;
}

const badIdleTime = new RedisError('ERR Invalid IDLETIME value, must be >= 0');
const badFrequency = new RedisError('ERR Invalid FREQ value, must be >= 0 and <= 255');

function* commandsIn(text: string): Generator<readonly string[]> {
  const requests = new Requests();
  requests.add(text);
  for (let words = requests.next(); words !== null; words = requests.next()) {
    if (!words.slice(1, 3).includes(PLACEHOLDER)) throw badPayload;
    yield words;
  }
}
