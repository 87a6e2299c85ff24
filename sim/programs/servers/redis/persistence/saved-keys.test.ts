import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { storeOf } from '../../../../server-data.ts';
import { attachServer, serverProgram } from '../../index.ts';
import type { Driver } from '../../store.test-support.ts';
import { checkStore, drive } from '../../store.test-support.ts';
import { anyCommand } from '../testing/any-command.test-support.ts';
import { families } from '../testing/families.test-support.ts';

const redis = (...argv: string[]) => ({ file: serverProgram('redis'), prepare: attachServer, argv });
const begin = `import Redis from 'ioredis';
  const connect = (host) => new Redis({ host, protocol: 2 }).on('error', () => undefined);
  const [one, other] = [connect('server'), connect('server')];
  const named = (flat) => Object.fromEntries(flat.flatMap((name, i) => (i % 2 === 0 ? [[name, flat[i + 1]]] : [])));
  const hex = (bytes) => { const text = bytes.toString(); return Buffer.from(text).equals(bytes) ? text : bytes.toString('latin1').replace(/[\\x80-\\xff]/g, (byte) => '\\\\x' + byte.charCodeAt(0).toString(16)); };
  const readers = {
    string: async (key) => hex(await other.getBuffer(key)),
    list: (key) => other.lrange(key, 0, -1),
    set: async (key) => (await other.smembers(key)).sort(),
    hash: async (key) => Object.fromEntries(Object.entries(await other.hgetall(key)).sort(([a], [b]) => (a < b ? -1 : 1))),
    zset: async (key) => (await other.zrange(key, 0, -1, 'WITHSCORES')).flatMap((member, i, all) =>
      i % 2 === 0 ? [[member, { inf: 'Infinity', '-inf': '-Infinity' }[all[i + 1]] ?? Number(all[i + 1])]] : []),
    async stream(key) {
      const groups = {};
      for (const { name, 'last-delivered-id': lastId } of (await other.xinfo('GROUPS', key)).map(named).sort((a, b) => (a.name < b.name ? -1 : 1)))
        groups[name] = {
          lastId,
          consumers: (await other.xinfo('CONSUMERS', key, name)).map((flat) => named(flat).name).sort(),
          pending: (await other.xpending(key, name, '-', '+', 100)).map(([id, consumer, , deliveries]) => ({ id, consumer, deliveries })),
        };
      return { entries: await other.xrange(key, '-', '+'), lastId: named(await other.xinfo('STREAM', key))['last-generated-id'], groups };
    },
  };
  async function dump() {
    const [rows, rest] = [[], []];
    for (const place of ['0', '1']) {
      await other.select(place);
      for (const key of (await other.keys('*')).sort()) {
        const [type, endsAtMs] = [await other.type(key), await other.pexpiretime(key)];
        rows.push({ place, key, value: { type, value: await readers[type](key), ...(endsAtMs > 0 && { endsAtMs }) } });
        rest.push(await other.object('ENCODING', key));
      }
    }
    await other.select(0);
    return { rows, rest };
  }`;
const withRedis = (work: (driver: Driver) => void, ...argv: string[]) => drive(redis(...argv), begin, work);
const text = (value: string) => ({ type: 'string', value });

const { connection: _connection, transactions: _transactions, ...ofKeys } = families;
const more = `
  FLUSHALL
  DEBUG RELOAD
  XADD s * field value
  XGROUP CREATE s group 0 MKSTREAM
  XREADGROUP GROUP group consumer COUNT 1 STREAMS s >
  XAUTOCLAIM s group consumer 0 0
  EVAL redis.call('RPUSH',KEYS[1],'x') 1 key`;
const commands = fc.oneof(...[...Object.values(ofKeys), more].map(anyCommand));
const writes = commands.map((words) => `one.call(...${JSON.stringify(words)})`);

test('after any commands, the changes are exact and each state comes back, also after a power cut', async () => {
  await withRedis(
    (driver) => {
      checkStore(driver, writes, 10);
      driver.ask(`one.multi().rpush('list', 1, 2).hset('hash', 'f', 1).set('ends', 1, 'EX', 9_999).exec()`);
      const [{ rows }, state] = [driver.ask('dump()'), driver.store.save()];
      driver.ask(`one.multi().flushall().set('later', 1).exec().then(() => sleep(2_000))`);
      state.restore();
      driver.restart();
      expect(driver.ask('dump()').rows).toEqual(rows);
      expect(() => state.changes()).toThrow('its server has stopped or restarted');
    },
    ...['--appendonly', 'yes'],
  );
});

test('a snapshot does not keep what was undone', async () => {
  await withRedis(({ ask, store, restart }) => {
    ask(`one.set('a', 'saved')`);
    const state = store.save();
    ask(`one.set('a', 'undone').then(() => one.save())`);
    state.restore();
    restart();
    expect(ask(`one.get('a')`)).toBe('saved');
  });
});

test('changes are in order; a key that comes back or runs out of time is none', async () => {
  await withRedis(({ ask, store }) => {
    ask(`one.multi().mset('back', 1, 'gone', 1, 'né', 'é').set('ends', 1, 'PX', 500).exec()`);
    const state = store.save();
    ask(
      `one.multi().set('né', Buffer.of(0xe9)).del('gone').incr('back').decr('back').set('added', 1).exec()`,
    );
    ask(`sleep(1_000).then(() => one.get('ends'))`);
    expect(state.changes()).toEqual([
      { place: '0', key: 'added', after: text('1') },
      { place: '0', key: 'gone', before: text('1') },
      { place: '0', key: 'né', before: text('é'), after: text('\\xe9') },
    ]);
    state.restore();
    expect(ask(`one.mget('ends', 'gone')`)).toEqual([null, '1']);
    state.release();
    expect(() => state.restore()).toThrow('the saved state was released');
  });
});

test('a restore wakes a client that waits, breaks a WATCH, and publishes nothing', async () => {
  await withRedis(
    ({ ask, store }) => {
      ask(`one.multi().rpush('jobs', 'first').set('watched', 1).exec()`);
      const state = store.save();
      ask(`one.multi().lpop('jobs').incr('watched').exec().then(() => one.watch('watched'))`);
      ask(
        `(globalThis.events = [], connect('server').on('pmessage', (_, __, event) => events.push(event)).psubscribe('__keyspace*'))`,
      );
      ask(`(globalThis.job = other.blpop('jobs', 0), sleep(100))`);
      state.restore();
      expect(ask('job')).toEqual(['jobs', 'first']);
      expect(ask(`one.multi().incr('watched').exec()`)).toBeNull();
      expect(ask('sleep(100).then(() => events)')).toEqual(['lpop', 'del']);
    },
    ...['--notify-keyspace-events', 'KA'],
  );
});

test('an open transaction and a replica are refused; a replica follows the restore of its master', async () => {
  const others = { replica: redis('--replicaof', 'server 6379') };
  const work = ({ ask, store, world }: Driver): void => {
    ask(`one.set('a', 'saved').then(() => one.wait(1, 0))`);
    const state = store.save();
    ask(`one.set('a', 'undone').then(() => one.multi({ pipeline: false }))`);
    expect(store.obstacle()).toBe('a transaction is open');
    expect(() => store.save()).toThrow('The data of server cannot be saved: a transaction is open.');
    expect(() => state.restore()).toThrow('cannot be put back: a transaction is open');
    ask('one.discard()');
    state.restore();
    expect(ask(`sleep(100).then(() => connect('replica').get('a'))`)).toBe('saved');
    expect(storeOf(world, 2)!.obstacle()).toMatch(/^it is a replica/);
    expect(storeOf(world, 1)).toBeNull();
  };
  await drive(redis(), begin, work, { others });
});

test('saving and listing keep the hash of a run', async () => {
  const codes = await fc.sample(writes, { seed: 1, numRuns: 50 });
  const hashOf = (saves: boolean) =>
    withRedis(({ ask, store }) => {
      for (const code of codes) {
        const state = saves ? store.save() : null;
        ask(code);
        state?.changes();
      }
    });
  expect(await hashOf(true)).toBe(await hashOf(false));
});
