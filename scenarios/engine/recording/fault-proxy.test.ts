import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { FaultProxy } from './fault-proxy.ts';
import type { FaultProxyOptions } from './fault-proxy.ts';

let echo: Server;
/** The bytes that reached the server. */
let heard = '';
const opened: (() => unknown)[] = [];

beforeEach(async () => {
  heard = '';
  echo = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      heard += chunk.toString();
      socket.write(chunk);
    });
  });
  echo.listen(0, '127.0.0.1');
  await once(echo, 'listening');
});
afterEach(async () => {
  for (const close of opened.splice(0).reverse()) await close();
  await new Promise((resolve) => echo.close(resolve));
});

/** Starts a proxy for the server of this file. */
async function proxy(options: Partial<FaultProxyOptions> = {}): Promise<FaultProxy> {
  const started = await FaultProxy.start({ port: (echo.address() as AddressInfo).port, ...options });
  opened.push(() => started.close());
  return started;
}

async function connected(to: FaultProxy): Promise<Socket> {
  const socket = connect(to.port, '127.0.0.1');
  socket.on('error', () => undefined);
  opened.push(() => socket.destroy());
  await once(socket, 'connect');
  return socket;
}

/** Sends a request. True if it was answered, false if the connection was cut. */
function asked(socket: Socket, text: string): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (answered: boolean) => (): void => {
      socket.removeAllListeners('data').removeListener('close', closed);
      resolve(answered);
    };
    const closed = end(false);
    socket.once('data', end(true)).once('close', closed);
    socket.write(text);
  });
}

/** Waits until the server has received exactly this text. */
async function reached(text: string): Promise<void> {
  await expect.poll(() => heard, { interval: 1 }).toBe(text);
}

/**
 * Sends requests one after the other, and returns a sign for each: `.` answered, `?` received but not
 * answered, `x` not received.
 */
async function fates(seed: number, count: number): Promise<string> {
  const through = await proxy({ seed, cutOneIn: 5 });
  let socket = await connected(through);
  let text = '';
  for (let n = 0; n < count; n += 1) {
    heard = '';
    const answered = await asked(socket, 'ping');
    text += answered ? '.' : heard === 'ping' ? '?' : 'x';
    if (!answered) socket = await connected(through);
  }
  expect(through.cuts).toEqual({
    requests: text.replaceAll(/[^x]/g, '').length,
    replies: text.replaceAll(/[^?]/g, '').length,
  });
  return text;
}

describe('the proxy', () => {
  test('loses the same requests and replies for the same seed', async () => {
    const first = await fates(1, 80);
    expect(await fates(1, 80)).toBe(first);
    expect(await fates(2, 80)).not.toBe(first);
    for (const fate of ['.', '?', 'x']) expect(first).toContain(fate);
  });

  test('delivers every byte in order despite delays', async () => {
    const through = await proxy({ seed: 3, delayMsMax: 3, stallOneIn: 10, stallMs: 8 });
    const socket = await connected(through);
    let back = '';
    socket.on('data', (chunk) => (back += chunk.toString()));
    const sent = Array.from({ length: 40 }, (_, n) => `${n};`);
    for (const text of sent) {
      socket.write(text);
      await new Promise((resolve) => setImmediate(resolve));
    }
    while (back.length < sent.join('').length) await once(socket, 'data');
    expect(back).toBe(sent.join(''));
    expect(heard).toBe(back);
  });

  test('holds replies until it releases them, and loses them if it cuts the connection', async () => {
    const through = await proxy();
    const socket = await connected(through);
    through.hold('replies');
    let answered = false;
    const asking = asked(socket, 'a').then((yes) => (answered = yes));
    await reached('a');
    expect(answered).toBe(false);
    through.release();
    expect(await asking).toBe(true);

    through.hold('replies');
    const again = asked(socket, 'b');
    await reached('ab');
    through.cutAll();
    expect(await again).toBe(false);
  });

  test('delivers an answer after the client or the server has ended its side', async () => {
    const answering = createServer({ allowHalfOpen: true }, (socket) => {
      let asked = '';
      socket.on('data', (chunk) => (asked += chunk.toString()));
      socket.on('end', () => socket.end(`${asked}!`.repeat(100_000)));
    });
    answering.listen(0, '127.0.0.1');
    await once(answering, 'listening');
    opened.push(() => new Promise((resolve) => answering.close(resolve)));
    const through = await proxy({ port: (answering.address() as AddressInfo).port, delayMsMax: 5 });
    const socket = connect({ port: through.port, host: '127.0.0.1', allowHalfOpen: true });
    socket.end('hello');
    let heardBack = '';
    for await (const chunk of socket) heardBack += String(chunk);
    expect(heardBack).toBe('hello!'.repeat(100_000));
  });

  test('can change its faults while it runs', async () => {
    const through = await proxy();
    const socket = await connected(through);
    expect(await asked(socket, 'a')).toBe(true);
    through.setFaults({ cutOneIn: 1 });
    expect(await asked(socket, 'b')).toBe(false);
    through.setFaults();
    expect(await asked(await connected(through), 'c')).toBe(true);
  });

  test('closes at once even if bytes are held or delayed, and may be closed twice', async () => {
    const through = await proxy();
    const socket = await connected(through);
    expect(await asked(socket, 'a')).toBe(true);
    // A proxy that waited for this would outlast the test.
    through.setFaults({ stallOneIn: 1, stallMs: 600_000 });
    const answer = asked(socket, 'b');
    // When a later request has passed another proxy, this one has read its bytes too.
    await asked(await connected(await proxy()), 'c');
    through.hold('requests');
    await through.close();
    await through.close();
    expect(await answer).toBe(false);
  });

  test('closes the connection of a client if the server cannot be reached', async () => {
    const gone = createServer();
    gone.listen(0, '127.0.0.1');
    await once(gone, 'listening');
    const { port } = gone.address() as AddressInfo;
    await new Promise((resolve) => gone.close(resolve));
    const socket = await connected(await proxy({ port }));
    expect(await asked(socket, 'a')).toBe(false);
  });

  test('refuses options out of range', async () => {
    await expect(FaultProxy.start({ port: 0 })).rejects.toThrow(
      'port takes a whole number from 1 to 65535; got 0',
    );
    await expect(proxy({ cutOneIn: 0.5 })).rejects.toThrow('cutOneIn takes a whole number');
    await expect(proxy({ seed: -1 })).rejects.toThrow('seed takes a whole number');
  });
});
