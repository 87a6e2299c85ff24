/** A link to a server of the test's own, which accepts it and then says nothing. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { levels } from '../../level.ts';
import { FrameReader } from './frames.ts';
import { encodeHandshake, greetingOf, isPing } from './handshake.ts';
import { Link } from './link.ts';
import { Network } from './network.ts';

async function linkToSilence(level: number): Promise<{ readonly events: string[]; readonly link: Link }> {
  const events: string[] = [];
  const report = { founders: 1, starts: [], lastIndex: 0, repairing: false, level, machines: [] };
  const server = createServer((socket) => {
    const reader = new FrameReader();
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) =>
      reader.push(chunk, (frame) => !isPing(frame) || events.push('ping') > 0),
    );
    socket.write(encodeHandshake({ kind: 'accepted', id: 0, instance: 'a', boot: 1, report }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const from = {
    cluster: 'c',
    role: 'client',
    id: 1,
    instance: '',
    boot: 1,
    target: 0,
    report: null,
  } as const;
  const link = new Link(address, greetingOf(from), new Network({}), {
    up: () => events.push('up'),
    down: (reason) => events.push(`down: ${reason}`),
    notice: (line) => events.push(line),
  });
  onTestFinished(() => {
    link.close();
    server.close();
  });
  return { events, link };
}

test('a link that gets no answer to its pings is made anew, but an older release gets no pings', async () => {
  const older = await linkToSilence(levels.memberChanges);
  await expect.poll(() => older.link.isUp).toBe(true);
  const { events } = await linkToSilence(levels.fleets);
  await expect.poll(() => events.join()).toMatch(/up,(ping,)+down: timeout,up/);
  expect(older.events.slice(older.events.indexOf('up'))).toEqual(['up']);
});
