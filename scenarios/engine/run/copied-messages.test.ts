import { expect, test } from 'vitest';
import type { Codec, Ports, Process } from '../../../core/ports.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { copierOf } from '../../../sim/message-copy.ts';
import { scenario, withConnections } from '../../index.ts';
import { runSeed } from './run-seed.ts';

/** n0 sends its log, and appends to it at once. n1 empties each log that it gets. */
function logsSeen(seed: number, overConnection: boolean): readonly string[] {
  const seen: string[] = [];
  const sendTo = (send: (message: unknown) => void): void => {
    const log = ['sent'];
    for (let i = 0; i < 100; i += 1) send({ log });
    log.push('never sent');
  };
  const startOf =
    ({ node, timers, clock }: Ports) =>
    (): void => {
      if (node === 0) timers.set(0, clock.monotonicUs() + 500_000);
    };
  const receive = (_: unknown, message: unknown): void =>
    void seen.push((message as { log: string[] }).log.splice(0).join());
  const process = overConnection
    ? withConnections((ports) => ({
        start: startOf(ports),
        wake() {
          const connection = ports.connect(1);
          sendTo((message) => connection.send(message));
        },
        message: receive,
      }))
    : (ports: Ports): Process => ({
        start: startOf(ports),
        wake: () => sendTo((message) => ports.transport.send(1, message)),
        receive,
      });
  runSeed(scenario({ name: 'log', nodes: 2, durationMs: 2_000, process, faults: [], properties: [] }), seed);
  return seen;
}

test.each([false, true])(
  'each receiver gets a message as it was sent; over a connection: %s',
  (overConnection) => {
    const seen = [1, 2, 3, 4, 5].flatMap((seed) => logsSeen(seed, overConnection));
    expect(new Set(seen)).toEqual(new Set(['sent']));
  },
);

test('a copy keeps bytes, maps, dates, cycles and any name of a field', () => {
  const copy = copierOf(plainCodec);
  const odd: unknown = JSON.parse('{"__proto__": {"a": 1}}');
  const mixed = { bytes: Buffer.from('a'), map: new Map([[1, [Buffer.from('b')]]]), set: new Set([1]) };
  for (const message of [mixed, { at: new Date(5) }, odd, [1n], Object.create(null)]) {
    expect(copy(message)).toStrictEqual(message);
    expect(copy(message)).not.toBe(message);
  }
  const cycle: { left?: unknown; right?: unknown } = {};
  Object.assign(cycle, { left: cycle, right: cycle });
  expect(copy(cycle)).toHaveProperty('left.right.left.left.right.left');
  const bytes = Buffer.from('a');
  const copied = copy(bytes);
  bytes.fill(0);
  expect(String(copied)).toBe('a');
});

test('the codec of a protocol copies its classes, and a function is refused', () => {
  class Vote {}
  const codec: Codec = { digest: () => 0, encode: () => new Uint8Array(), decode: () => new Vote() };
  expect(copierOf(codec)(new Vote())).toBeInstanceOf(Vote);
  expect(() => copierOf(plainCodec)({ reply() {} })).toThrow(/^NOT_DATA: a message is not plain data/);
});
