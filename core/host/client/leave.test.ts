/** The end of a client, and what a program hears of its session and its connections. */
import { once } from 'node:events';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { RealGroup } from '../real-group.test-support.ts';

let group: RealGroup;
afterEach(() => group.end());

async function started(): Promise<void> {
  group = await RealGroup.ofSize(1);
  await group.startAll();
}

const long = { ttlMs: 30_000 };

describe('leave', () => {
  test('frees leaderships, locks, participants and ephemeral keys before it resolves', async () => {
    await started();
    const [first, successor] = [group.client(), group.client()];
    const { signal } = await first.campaign('team', 'first', long);
    const stage = await first.barrier('stage', { minParticipants: 2 });
    await stage.register('worker');
    await first.put('alive', 1, { ephemeral: true });
    const work = vi.fn(({ signal: ended }: { signal: AbortSignal }) => once(ended, 'abort'));
    const calls = Promise.allSettled([first.withLock('lock', work, long), stage.arrive('worker')]);
    await expect.poll(() => work.mock.calls.length).toBe(1);

    await first[Symbol.asyncDispose]();
    await calls;
    expect([signal.aborted, await successor.leader('team')]).toEqual([true, null]);
    expect(await successor.withLock('lock', async () => 'got it', { waitMs: 0 })).toBe('got it');
    await (await successor.barrier('stage', { minParticipants: 2 })).register('worker');
    expect((await successor.get('alive')).value).toBeNull();
    await expect(first.get('alive')).rejects.toMatchObject({ code: 'CLOSED' });
    await first.leave();
  });

  test('lets pending writes end', async () => {
    await started();
    const client = group.client();
    const writes = Promise.all(Array.from({ length: 500 }, (_, i) => client.put(`k${i}`, i)));
    await client.leave({ waitMs: Infinity });
    expect(await writes).toHaveLength(500);
  });

  test('waits for both requests of members()', async () => {
    await started();
    const client = group.client();
    await client.get('a');
    const asked = client.members().then(() => 'answered', String);
    await client.leave();
    expect(await asked).toBe('answered');
  });

  test('waits for the last page of a listing', async () => {
    await started();
    const client = group.client();
    await Promise.all(Array.from({ length: 40 }, (_, i) => client.put(`k${i}`, 'x'.repeat(60_000))));
    const listed = client.list('k').then(({ entries }) => entries.length, String);
    await client.leave();
    expect(await listed).toBe(40);
  });

  test('is no success if close() has cut it short', async () => {
    await started();
    const client = group.client();
    await client.campaign('team', 'me', long);
    const leaving = client.leave();
    client.close();
    await expect(leaving).rejects.toMatchObject({ code: 'CLOSED' });
  });

  test('keeps a lock whose work does not end', async () => {
    await started();
    const client = group.client();
    const work = vi.fn(() => new Promise(() => {}));
    client.withLock('lock', work, long).catch(() => {});
    await expect.poll(() => work.mock.calls.length).toBe(1);
    await expect(client.leave({ waitMs: 10 })).rejects.toMatchObject({ code: 'WORK_NOT_ENDED' });
    await expect(group.client().withLock('lock', work, { waitMs: 0 })).rejects.toThrow();
    expect(work).toHaveBeenCalledOnce();
  });
});

describe('a client that all replicas refuse', () => {
  test('warns once of its waits, and names the refusal in the error of withLock', async () => {
    await started();
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const client = group.client({ cluster: 'misspelt', giveUpUs: 300_000 });
    client.campaign('team', 'me').catch(() => {});
    client.watch({ key: 'k' });
    await expect(client.withLock('lock', async () => {}, { waitMs: 0 })).rejects.toThrow(/OTHER_CLUSTER/);
    await expect
      .poll(() => warn.mock.calls)
      .toMatchObject([[/^the campaign .*OTHER_CLUSTER/, { code: 'REFUSED' }]]);
    warn.mockRestore();
  });

  test('rejects its waits on request', async () => {
    await started();
    const client = group.client({ cluster: 'misspelt' });
    const options = { rejectIfRefused: true };
    const ends = await Promise.allSettled([
      client.campaign('team', 'me', options),
      client.observe('team', options).next(),
      client.watch({ key: 'k' }, options).ready,
    ]);
    const reason = { code: 'REFUSED', message: expect.stringContaining('OTHER_CLUSTER') };
    expect(ends).toMatchObject([{ reason }, { reason }, { reason }]);
  });
});

test('a program hears that its connections were lost and are back, and that its session has ended', async () => {
  await started();
  const heard: string[] = [];
  const client = group.client({
    onConnected: () => heard.push('connected'),
    onDisconnected: () => heard.push('disconnected'),
    onSessionLost: () => heard.push('session lost'),
  });
  await client.put('k', 1);
  await group.stop(group.running[0]!);
  await expect.poll(() => heard).toEqual(['connected', 'disconnected']);
  // A group that is founded anew knows no session.
  await group.start(0, { folder: 'anew' });
  await client.put('k', 2).catch(() => {});
  await expect.poll(() => heard).toEqual(['connected', 'disconnected', 'connected', 'session lost']);
});

test('an argument of the wrong type has a code', async () => {
  await started();
  const client = group.client();
  const wrong = undefined as never;
  const calls = [
    () => client.withLock('lock', {} as never),
    () => client.update('k', 'me', wrong),
    () => client.put('k', 1, null as never),
    () => client.put('k', 1, 'ephemeral' as never),
    () => client.delete('k', 7 as never),
    () => client.setLimits(wrong),
    () => client.changeMembers(wrong),
    () => client.execute(wrong),
    () => group.client({ peers: wrong }),
    () => group.client({ onConnected: 5 as never }),
  ];
  for (const call of calls)
    await expect(Promise.resolve().then<unknown>(call)).rejects.toMatchObject({ code: 'BAD_ARGUMENT' });
});
