/** Three replicas in one process, over real files and sockets; and what strangers may try. */
import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replicaCodec } from '../codec.ts';
import { limits } from '../errors.ts';
import { FileDisk } from './folder/file-disk.ts';
import { decodeHandshake, encodeHandshake, protocolVersion } from './network/handshake.ts';
import type { Greeting } from './network/handshake.ts';
import { RealGroup } from './real-group.test-support.ts';

/**
 * A client waits for less than a lease and a session last, so it cannot get a lock that was not given back.
 * The lease is the longest that a group grants, which leaves a busy machine the most time.
 */
const [waitMs, ttlMs] = [50_000, 60_000];
const longSession = { sessionTtlUs: 600_000_000 };

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(3);
});
afterEach(() => group.end());

describe('a group on real files and sockets', () => {
  test('serves puts, gets, cas and deletes, and reads at any replica', async () => {
    await group.startAll();
    const one = group.client();
    const first = await one.put('a', 'x');
    expect(await one.get('a')).toEqual({ value: 'x', version: first.version });
    expect(await one.cas('a', 0, 'y')).toEqual({ done: false, value: 'x', version: first.version });
    const second = await one.cas('a', first.version, 'y');
    expect(second).toMatchObject({ done: true });
    expect(await group.client({ readsAt: 'any' }).get('a')).toEqual({ value: 'y', version: second.version });
    expect(await one.delete('a')).toEqual({ existed: true });
    expect(await one.get('a')).toEqual({ value: null, version: 0 });
    await expect(one.put('k'.repeat(limits.keyBytes + 1), 1)).rejects.toThrow('KEY_TOO_LONG');
  });

  test('runs work under a lock one at a time, with increasing tokens, and refuses old tokens', async () => {
    await group.startAll();
    const clients = [group.client(), group.client()];
    const tokens: number[] = [];
    let working = 0;
    await Promise.all(
      [...clients, ...clients].map((one) =>
        one.withLock('red', async ({ token, guard, mayStart, again }) => {
          working += 1;
          expect([working, mayStart()]).toEqual([1, true]);
          tokens.push(token);
          expect(await one.execute({ f: 'put', key: 'k', value: token, guard })).toMatchObject({
            outcome: 'ok',
          });
          expect(await again(() => one.get('k'))).toMatchObject({ value: token });
          working -= 1;
        }),
      ),
    );
    expect(tokens).toEqual(tokens.toSorted((a, b) => a - b));
    expect(new Set(tokens).size).toBe(4);
    const late = await clients[0]!.execute({
      f: 'put',
      key: 'k',
      value: 0,
      guard: { lock: 'red', token: tokens[0]! },
    });
    expect(late.value).toEqual({ error: 'STALE_TOKEN', lock: 'red', token: tokens[0], current: 0 });
  });

  test('reports BUSY without waiting and CANCELLED after an abort, and releases the lock if the work throws', async () => {
    await group.startAll();
    const [one, other] = [group.client(), group.client()];
    const working = one.withLock('red', async ({ signal }) => {
      await expect(other.withLock('red', () => Promise.resolve(), { waitMs: 0 })).rejects.toThrow('BUSY');
      const stop = new AbortController();
      const waiting = other.withLock('red', () => Promise.resolve(), { signal: stop.signal });
      await group.observes(group.running[0]!, 'lockQueued');
      stop.abort();
      await expect(waiting).rejects.toThrow('CANCELLED');
      expect(signal.aborted).toBe(false);
      throw new Error('the work failed');
    });
    await expect(working).rejects.toThrow('the work failed');
    expect(await other.withLock('red', () => Promise.resolve('mine'))).toBe('mine');
  });

  test.each(['withLock', 'execute'])(
    'gives a lock to the next client if one that waits with %s is closed',
    async (how) => {
      await group.startAll();
      const [holder, leaving, next] = [group.client(), group.client(longSession), group.client()];
      await holder.withLock('red', async () => {
        const waiting =
          how === 'withLock'
            ? leaving.withLock('red', () => Promise.resolve('worked'), { ttlMs })
            : leaving.execute({
                f: 'acquire',
                lock: 'red',
                holder: 'h',
                waitUs: 600_000_000,
                ttlUs: ttlMs * 1_000,
              });
        await group.observes(group.running[0]!, 'lockQueued');
        leaving.close();
        if (how === 'withLock') await expect(waiting).rejects.toThrow('UNKNOWN: the client was closed while');
        else expect(await waiting).toMatchObject({ outcome: 'info' });
      });
      expect(await next.withLock('red', () => Promise.resolve('mine'), { waitMs })).toBe('mine');
    },
  );

  test('gets a lock back that was granted while its client was being closed', async () => {
    await group.startAll();
    const [leaving, next] = [group.client(longSession), group.client()];
    await leaving.put('a', 1);
    const acquire = { f: 'acquire', lock: 'red', waitUs: 0, ttlUs: ttlMs * 1_000 } as const;
    void leaving.execute({ ...acquire, holder: 'h' });
    const waiting = leaving.withLock('blue', () => Promise.resolve('worked'), { ttlMs });
    // Both requests are on their way, and come before any cancel.
    leaving.close();
    await expect(waiting).rejects.toThrow('UNKNOWN');
    for (const lock of ['red', 'blue']) {
      expect(await next.withLock(lock, () => Promise.resolve('mine'), { waitMs })).toBe('mine');
    }
    await group.observes(group.running[0]!, 'lockFreed');
  });

  test.each(['stays', 'is closed'])(
    'withdraws a request for a lock that it gave up in an outage, if the client %s',
    async (then) => {
      const all = await group.startAll();
      const [holder, leaving] = [group.client(), group.client({ ...longSession, giveUpUs: 2_000_000 })];
      const acquire = { f: 'acquire', lock: 'red', waitUs: 0, ttlUs: ttlMs * 1_000 } as const;
      await holder.put('a', 0);
      // This client gives up soon, so on a busy machine it needs several attempts to open its session.
      await expect.poll(() => leaving.put('a', 1)).toBeDefined();
      const leader = await group.leader();
      const followers = all.filter((one) => one !== leader);
      // The leader appends the request before it notices the outage, and cannot commit it.
      const stopped = Promise.all(followers.map((one) => group.stop(one)));
      expect(await leaving.execute({ ...acquire, holder: 'h' })).toMatchObject({ outcome: 'info' });
      await stopped;
      await group.start(followers[0]!.id);
      await group.observes(leader, 'lockGranted');
      if (then === 'is closed') leaving.close();
      expect(await holder.withLock('red', () => Promise.resolve('mine'), { waitMs })).toBe('mine');
    },
  );

  test('keeps the lock of work that a closed client has begun, until its lease ends', async () => {
    await group.startAll();
    const [leaving, next] = [group.client(longSession), group.client()];
    const working = leaving.withLock(
      'red',
      async ({ signal }) => {
        leaving.close();
        expect(signal.aborted).toBe(true);
        await expect(next.withLock('red', () => Promise.resolve(), { waitMs: 300 })).rejects.toThrow(
          'TIMEOUT',
        );
      },
      { ttlMs },
    );
    await expect(working).rejects.toThrow('CANCELLED');
  });

  test('lets two clients meet at a barrier, and merges concurrent values', async () => {
    await group.startAll();
    const [one, other] = [group.client(), group.client()];
    const [here, there] = [await one.barrier('b'), await other.barrier('b')];
    await here.register('one');
    await there.register('other');
    expect(await Promise.all([here.arrive('one'), there.arrive('other')])).toEqual(['tripped', 'tripped']);
    expect([here.generation, there.generation]).toEqual([2, 2]);
    const add = (values: readonly (number | string)[]): number => Math.max(0, ...values.map(Number)) + 1;
    await Promise.all(
      [1, 2, 3, 4].map((i) => (i % 2 === 0 ? one : other).update('app:sum', `a${i % 2}`, add)),
    );
    expect(await one.update('app:sum', 'a0', add)).toBe(5);
  });

  // Recordings are merged by time. With time 0, a start would seem to restore a snapshot before its entries
  // were committed.
  test('gives the observations of a start a time after those of the start before', async () => {
    const times: number[] = [];
    const onObservation = (_: unknown, { at }: { readonly at: number }): void => void times.push(at);
    const all = await group.startAll({ onObservation });
    await group.client().put('a', 1);
    for (const replica of all) await group.stop(replica);
    const last = Math.max(...times.splice(0));
    await group.start(0, { onObservation });
    expect(times[0]).toBeGreaterThanOrEqual(last);
  });

  test('refuses a founder with other addresses, unless the group has moved', async () => {
    const all = await group.startAll();
    const { version } = await group.client().put('a', 1);
    for (const replica of all) await group.stop(replica);
    const movedFrom = group.peers;
    group.peers = [...movedFrom.slice(1), movedFrom[0]!];
    await expect(group.start(0)).rejects.toThrow('FOLDER_OF_ANOTHER');
    await group.startAll({ movedFrom });
    expect(await group.client().get('a')).toEqual({ value: 1, version });
  });

  test('keeps acknowledged writes after all replicas have restarted', async () => {
    const all = await group.startAll();
    const { version } = await group.client().put('a', 1);
    for (const replica of all) await group.stop(replica);
    const again = await group.startAll();
    expect(again.map((replica) => replica.boot)).toEqual([2, 2, 2]);
    expect(await group.client().get('a')).toEqual({ value: 1, version });
  });

  test('continues without one replica, and transfers leadership', async () => {
    const all = await group.startAll();
    const one = group.client();
    await one.put('a', 1);
    const leader = await group.leader();
    const target = (leader.id + 1) % 3;
    await one.transfer(target);
    expect(all[target]!.leader).toBe(target);
    await group.stop(all[target]!);
    await one.put('a', 2);
    expect((await one.get('a')).value).toBe(2);
  });

  test('without a majority reports an unknown result, or that nothing happened', async () => {
    await group.start(0);
    const one = group.client({ giveUpUs: 400_000 });
    await expect(one.put('a', 1)).rejects.toThrow(/^(FAILED|UNKNOWN)/);
  });
});

describe('a start', () => {
  test('is refused on an address that is in use, and not counted', async () => {
    const first = await group.start(0);
    await expect(group.start(0, { folder: 'other' })).rejects.toThrow(
      /ADDRESS_NOT_BOUND: cannot listen on 127.0.0.1:\d+: another process listens/,
    );
    await group.stop(first);
    expect((await group.start(0, { folder: 'other' })).boot).toBe(1);
  });

  test('is refused in a folder that is in use, also by the same process', async () => {
    await group.start(0);
    await expect(group.start(1, { folder: 'n0' })).rejects.toThrow('FOLDER_IN_USE');
  });

  test.each(['the files of its log', 'the folder of its log'])(
    'is refused in a folder that has lost %s',
    async (lost) => {
      const all = await group.startAll();
      await group.client().put('a', 1);
      await group.caughtUp();
      for (const replica of all) await group.stop(replica);
      const log = join(group.root, 'n1', '0');
      if (lost.startsWith('the folder')) rmSync(log, { recursive: true });
      else for (const name of readdirSync(log)) rmSync(join(log, name));
      for (let tries = 0; tries < 2; tries += 1) {
        await expect(group.start(1)).rejects.toThrow(`FOLDER_DAMAGED: ${log} has lost the log`);
      }
    },
  );

  test('succeeds after a first start that ended before its log was durable', async () => {
    const disk = (path: string): FileDisk => new FileDisk(path, () => {});
    for (const replica of await group.startAll({ disk })) await group.stop(replica);
    expect(readdirSync(join(group.root, 'n1', '0'))).toEqual([expect.stringMatching(/\.tmp$/)]);
    rmSync(join(group.root, 'n2', '0'), { recursive: true });
    await group.startAll();
    await group.client().put('a', 1);
  });

  test('fails if it cannot record that the log is durable', async () => {
    const inTheWay = join(group.root, 'n0', 'boots.json.aside');
    const replica = await group.start(0, {
      onObservation: ({ kind }) => kind === 'recovered' && mkdirSync(inTheWay),
    });
    expect(await replica.stopped).toMatchObject({ code: 'FOLDER_UNUSABLE' });
  });

  test.each([
    ['10.0.0.1:7000', 'BAD_ADDRESS: "10.0.0.1:7000" is not on loopback'],
    ['example.org:7000', 'BAD_ADDRESS'],
    ['127.0.0.1', 'BAD_ADDRESS'],
    ['127.0.0.1:70000', 'BAD_ADDRESS'],
    ['', 'BAD_ADDRESS'],
  ])('is refused with the address "%s"', async (address, error) => {
    group.peers = [address];
    await expect(group.start(0)).rejects.toThrow(error);
  });

  test('is refused with a duplicate address, too many addresses, or none for its id', async () => {
    group.peers = ['127.0.0.1:7000', 'localhost:7000'];
    await expect(group.start(0)).rejects.toThrow('BAD_ADDRESS: 127.0.0.1:7000 stands twice');
    group.peers = Array.from({ length: 52 }, (_, i) => `127.0.0.1:${7000 + i}`);
    await expect(group.start(0)).rejects.toThrow('BAD_PEERS: a group has 1 to 51 replicas; got 52');
    group.peers = ['127.0.0.1:7000'];
    await expect(group.start(1)).rejects.toThrow('BAD_PEERS: id 1 has no address');
  });
});

/** Sends bytes to a replica and gives what comes back until it hangs up. */
function emit(id: number, bytes: Uint8Array): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    const socket = connect(Number(group.peers[id]!.split(':')[1]), '127.0.0.1', () => socket.write(bytes));
    socket.on('data', (chunk: Buffer) => parts.push(chunk));
    socket.on('error', reject);
    socket.on('close', () => resolve(Buffer.concat(parts)));
  });
}

describe('an unexpected connection is refused with one line, and the group continues', () => {
  const greeting: Greeting = {
    kind: 'greeting',
    protocol: protocolVersion,
    cluster: 'stormglass',
    role: 'replica',
    id: 1,
    instance: 'wiped',
    boot: 9,
    target: 0,
    report: null,
  };
  const refusalOf = async (change: Partial<Greeting>): Promise<unknown> =>
    decodeHandshake(await emit(0, encodeHandshake({ ...greeting, cluster: group.cluster, ...change })));

  beforeEach(async () => {
    // These tests send raw greetings, and prove no secret.
    await group.startAll({ insecure: true });
    await group.client().put('a', 1);
    const metBy = (id: number) =>
      Object.keys(JSON.parse(readFileSync(join(group.root, `n${id}`, 'peers.json'), 'utf8')));
    for (const id of [0, 1, 2]) await expect.poll(() => metBy(id)).toHaveLength(2);
  });
  afterEach(async () => {
    await group.client().put('b', 1);
  });

  test('with another version', async () => {
    expect(await refusalOf({ protocol: 2 })).toMatchObject({ code: 'OTHER_PROTOCOL' });
    await group.noticed(/OTHER_PROTOCOL: it speaks version 2, this replica version 1/);
  });

  test('from another cluster, or for another replica', async () => {
    expect(await refusalOf({ cluster: 'else' })).toMatchObject({ code: 'OTHER_CLUSTER' });
    expect(await refusalOf({ target: 2 })).toMatchObject({ code: 'OTHER_REPLICA' });
  });

  test('with the id of this replica, an unknown id, or the id of a peer with another folder', async () => {
    expect(await refusalOf({ id: 0 })).toMatchObject({ code: 'CLAIMED_ID' });
    expect(await refusalOf({ id: 7 })).toMatchObject({ code: 'UNKNOWN_ID' });
    expect(await refusalOf({})).toMatchObject({ code: 'CLAIMED_ID' });
    await group.noticed(/claims id 1, but its folder is not the one that replica 1 had/);
  });

  test('with garbage, a huge frame, or garbage after a valid handshake', async () => {
    expect(await emit(0, Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'))).toHaveLength(0);
    await group.noticed(/a stranger sent a frame of more bytes/);
    expect(await emit(0, new Uint8Array(64).fill(9, 4).fill(60, 0, 1))).toHaveLength(0);
    await group.noticed(/a stranger does not speak this protocol/);
    const asClient = encodeHandshake({ ...greeting, cluster: group.cluster, role: 'client', instance: '' });
    await emit(0, Buffer.concat([asClient, new Uint8Array(64).fill(9, 4).fill(60, 0, 1)]));
    await group.noticed(/a client sent what is no message/);
  });

  test('of a client that sends messages of replicas', async () => {
    const asClient = encodeHandshake({ ...greeting, cluster: group.cluster, role: 'client', instance: '' });
    const vote = replicaCodec.encode({ type: 'timeoutNow', term: 99 });
    await emit(0, Buffer.concat([asClient, vote]));
    await group.noticed(/a client sent what is no message/);
  });

  test('of a replica that lost its folder, with its old id', async () => {
    await group.stop(group.running.find((replica) => replica.id === 2)!);
    rmSync(join(group.root, 'n2'), { recursive: true });
    await group.start(2, { insecure: true });
    await group.noticed(/n[01]: replica 2 was refused: CLAIMED_ID/);
    await group.noticed(/n2: replica [01] at .* refused: CLAIMED_ID/);
  });
});
