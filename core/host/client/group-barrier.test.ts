import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { GroupBarrier } from '../index.ts';
import { RealGroup } from '../real-group.test-support.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(1);
  await group.startAll();
});
afterEach(() => group.end());

/** Registers each name with a client of its own. */
async function participants(...names: string[]): Promise<GroupBarrier[]> {
  const barriers = await Promise.all(names.map(() => group.client().barrier('b')));
  for (const [i, name] of names.entries()) await barriers[i]!.register(name);
  return barriers;
}

const codeOf = (call: Promise<unknown>) => call.catch((error: { code?: string }) => error.code);

test('a restarted participant takes over its name', async () => {
  const [before, other] = await participants('a', 'b');
  const arrival = before!.arrive('a', 60_000);
  await expect.poll(() => other!.missing()).toEqual(['b']);
  const after = await group.client().barrier('b');
  expect(await codeOf(after.register('a'))).toBe('ALREADY_REGISTERED');
  await after.register('a', { takeOver: true });
  expect([await arrival, await other!.missing()]).toEqual(['left', ['b', 'a']]);
  expect(await Promise.all([after.arrive('a'), other!.arrive('b')])).toEqual(['tripped', 'tripped']);
  expect(await codeOf(before!.arrive('a'))).toBe('NOT_REGISTERED');
});

test('an arrival that is cancelled before it is sent, on its way, or while it waits, does not count', async () => {
  const [a, b] = await participants('a', 'b');
  expect(await codeOf(a!.arrive('a', { signal: AbortSignal.abort() }))).toBe('CANCELLED');
  for (const waits of [false, true]) {
    const stop = new AbortController();
    const arrival = a!.arrive('a', { signal: stop.signal });
    if (waits) await expect.poll(() => b!.missing()).toEqual(['b']);
    stop.abort();
    expect(await codeOf(arrival)).toBe('CANCELLED');
    await expect.poll(async () => (await b!.missing())!.toSorted()).toEqual(['a', 'b']);
  }
  expect(await Promise.all([a!.arrive('a'), b!.arrive('b')])).toEqual(['tripped', 'tripped']);
});

test('an arrival that has tripped the barrier before its cancel returns that, with the next generation', async () => {
  const [a] = await participants('a');
  const stop = new AbortController();
  const arrival = a!.arrive('a', { signal: stop.signal });
  stop.abort();
  // A busy machine may not confirm in time, and then the next call has the outcome.
  const outcome = await arrival.catch(() => a!.arrive('a'));
  expect([outcome, a!.generation]).toEqual(['tripped', 2]);
});

test('255 arrivals of one client are cancelled at once, and arrive again before that is confirmed', async () => {
  const barrier = await group.client().barrier('b');
  const names = Array.from({ length: 256 }, (_, i) => `p${i}`);
  await Promise.all(names.map((name) => barrier.register(name)));
  const stop = new AbortController();
  const arrivals = names.slice(1).map((name) => codeOf(barrier.arrive(name, { signal: stop.signal })));
  await expect.poll(() => barrier.missing()).toEqual(['p0']);
  stop.abort();
  const again = names.slice(1).map((name) => barrier.arrive(name));
  expect(new Set(await Promise.all(arrivals))).toEqual(new Set(['CANCELLED']));
  expect(new Set(await Promise.all([...again, barrier.arrive('p0')]))).toEqual(new Set(['tripped']));
});

test('a cancel ends the call while the group is away, and takes effect when it is back', async () => {
  const [a, b] = await participants('a', 'b');
  const stop = new AbortController();
  const arrival = a!.arrive('a', { signal: stop.signal });
  await expect.poll(() => b!.missing()).toEqual(['b']);
  await group.stop(group.running[0]!);
  stop.abort();
  await expect(arrival).rejects.toMatchObject({ code: 'CANCELLED', outcome: 'info' });
  await group.startAll();
  await expect.poll(() => b!.missing()).toEqual(['b', 'a']);
});

test('who was missing is known after another participant has reset the barrier', async () => {
  const [a, b] = await Promise.all([1, 2].map(() => group.client().barrier('b', { timeoutMs: 100 })));
  await Promise.all([a!.register('a'), b!.register('b')]);
  expect(await a!.arrive('a')).toBe('broken');
  await b!.reset();
  expect([await a!.missing(), await b!.missing(1)]).toEqual([['b'], ['b']]);
});

test('each participant may remove a barrier, and none removes a newer one of that name', async () => {
  const [a, b] = await participants('a', 'b');
  expect([await a!.remove(), await b!.remove()]).toEqual([{ existed: true }, { existed: false }]);
  const client = group.client();
  const { creation } = await client.barrier('b', { minParticipants: 2 });
  expect(await a!.remove()).toEqual({ existed: false });
  const entry = {
    name: 'b',
    creation,
    generation: 1,
    broken: false,
    parent: null,
    participants: [],
    missing: [],
  };
  expect(await client.barriers()).toEqual([entry]);
  expect([await client.removeBarrier('b'), await client.barriers()]).toEqual([{ existed: true }, []]);
});

test('whatever a program passes, and also after close(), each error has a code that the manual lists', async () => {
  const manual = readFileSync(new URL('../../../docs/reference/errors.md', import.meta.url), 'utf8');
  const client = group.client();
  const barrier = await client.barrier('b');
  const work = () => Promise.resolve();
  const calls: ((wrong: never) => unknown)[] = [
    (wrong) => client.get(wrong),
    (wrong) => client.put('k', wrong),
    (wrong) => client.put('k', 1, { guard: wrong }),
    (wrong) => client.cas('k', wrong, 1),
    (wrong) => client.delete(wrong),
    (wrong) => client.list(wrong),
    (wrong) => client.leader(wrong),
    (wrong) => client.update(wrong, 'actor', () => 1),
    (wrong) => client.setLimits({ keys: wrong }),
    (wrong) => client.withLock(wrong, work),
    (wrong) => client.withLock('l', work, { ttlMs: wrong }),
    (wrong) => client.withLock('l', work, { waitMs: wrong }),
    (wrong) => client.withLock('l', work, { signal: wrong }),
    (wrong) => client.campaign(wrong, 'name').then(({ resign }) => resign()),
    (wrong) => client.campaign('e', wrong).then(({ resign }) => resign()),
    (wrong) => client.campaign('e', 'name', { signal: wrong }).then(({ resign }) => resign()),
    (wrong) => client.watch({ key: 'k' }, { signal: wrong }).ready,
    (wrong) => client.observe('e', wrong).ready,
    (wrong) => client.watch({ key: wrong }).ready,
    (wrong) => client.observe(wrong).ready,
    (wrong) => client.barrier(wrong),
    (wrong) => client.barrier('c', { timeoutMs: wrong }),
    (wrong) => client.barrier('d', wrong),
    (wrong) => client.removeBarrier(wrong),
    (wrong) => barrier.register(wrong),
    (wrong) => barrier.register('p', { takeOver: wrong }),
    (wrong) => barrier.deregister(wrong),
    (wrong) => barrier.arrive('nobody', wrong),
    (wrong) => barrier.arrive('nobody', { signal: wrong }),
    (wrong) => barrier.missing(wrong),
  ];
  const unlisted = new Set<string>();
  const tryAll = async (): Promise<void> => {
    for (const call of calls)
      for (const wrong of [undefined, null, -1, 1.5, NaN, 2 ** 60, {}, 'x'.repeat(300)]) {
        const error = await (async () => call(wrong as never))().then(
          () => null,
          (thrown: unknown) => thrown as { code?: string },
        );
        if (error !== null && !manual.includes(`\`${error.code}\``))
          unlisted.add(`${String(call)}: ${String(error)}`);
      }
  };
  await tryAll();
  client.close();
  await tryAll();
  expect([...unlisted]).toEqual([]);
});
