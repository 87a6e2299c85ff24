import { expect, onTestFinished, test, vi } from 'vitest';
import type { Client } from '../../client/client.ts';
import { ConnectedClient } from '../../client/connected-client.ts';
import { replicaCodec } from '../../codec.ts';
import { levels } from '../../level.ts';
import { Bench } from '../../machine/bench.test-support.ts';
import { RealGroup } from '../real-group.test-support.ts';
import { ClientDriver } from './client-driver.ts';
import type { ListOptions } from './listing.ts';

async function clientOfOne() {
  const group = await RealGroup.ofSize(1);
  onTestFinished(() => group.end());
  await group.startAll();
  return group.client();
}

test('list returns the keys after a key, up to a limit, and fetches no further page', async () => {
  const client = await clientOfOne();
  // Five such values fill one answer.
  for (const key of 'abcdefghijkl') await client.put(`k/${key}`, 'x'.repeat(120_000));
  const list = async (options: ListOptions): Promise<string> =>
    (await client.list('k/', options)).entries.map(({ key }) => key.at(-1)).join('');
  const execute = vi.spyOn(ClientDriver.prototype, 'execute');
  onTestFinished(() => execute.mockRestore());
  expect(await list({ limit: 2 })).toBe('ab');
  expect(execute).toHaveBeenCalledOnce();
  expect(await list({ limit: 7, after: 'k/b' })).toBe('cdefghi');
  expect(await list({ limit: 7, after: 'k/i' })).toBe('jkl');
  expect(await list({ after: 'k/a' })).toBe('bcdefghijkl');
  expect(await list({ limit: 0 })).toBe('');
});

test('list refuses a limit or a key that can mean nothing', async () => {
  const client = await clientOfOne();
  for (const options of [{ limit: NaN }, { limit: -1 }, { limit: 1.5 }, { limit: '3' }, { after: 7 }, 5]) {
    const message = expect.stringContaining(String(Object.values(options)[0] ?? options));
    await expect(client.list('', options as ListOptions)).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      message,
    });
  }
});

test.each([
  [levels.userMachines, { f: 'list', prefix: 'k' }, 3],
  [levels.outcomes, { f: 'page', prefix: 'k', limit: 2 }, 2],
])('a replica of level %i gets a limit only if it knows limits', (level, expected, keys) => {
  const sent: { op: unknown }[] = [];
  const send = (frame: Uint8Array): boolean => sent.push(replicaCodec.decode(frame) as { op: unknown }) > 0;
  const wired = new ConnectedClient({} as Client, {
    linkTo: () => ({ isUp: true, level, send }),
    settleSoon() {},
  });
  wired.send(0, { type: 'read', boot: 1, attempt: 1, op: { f: 'page', prefix: 'k', limit: 2 } });
  expect(sent.map(({ op }) => op)).toEqual([expected]);
  const bench = new Bench();
  const session = bench.open();
  for (const key of ['k1', 'k2', 'k3']) bench.ask(session, { f: 'put', key, value: 1 });
  expect(bench.machine.read(expected)).toHaveProperty('entries.length', keys);
});
