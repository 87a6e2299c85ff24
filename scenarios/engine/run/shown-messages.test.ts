import { expect, test } from 'vitest';
import { property, runSeed, scenario, withConnections } from '../../index.ts';
import type { Ports, Property } from '../../index.ts';

function heardIn(process: Parameters<typeof scenario>[0]['process'], more: object = {}) {
  const heard: string[] = [];
  const hears = property('hears', {
    start: () => 0,
    sent: (_, { to, message }, __, { node }) => heard.push(`${node} to ${to}: ${String(message)}`),
    received: (_, { from, message }, __, { node }) => heard.push(`${node} from ${from}: ${String(message)}`),
  });
  const hashOf = (properties: Property[]) =>
    runSeed(scenario({ name: 'm', nodes: 2, durationMs: 30_000, process, properties, ...more }), 1).hash;
  expect(hashOf([hears])).toBe(hashOf([]));
  return heard;
}

const pingPong = ({ node, transport }: Ports) => ({
  start: () => void (node === 0 && transport.send(1, 'ping')),
  receive: (from: number, message: unknown) => void (message === 'ping' && transport.send(from, 'pong')),
  wake() {},
});
const network = { lossPpm: 0, duplicationPpm: 0 };

test('a property hears each message at both ends, and changes no hash', () => {
  expect(heardIn(pingPong, { network })).toEqual([
    '0 to 1: ping',
    '1 from 0: ping',
    '1 to 0: pong',
    '0 from 1: pong',
  ]);
});

test('over connections it hears each message once, although TCP repeats segments', () => {
  const process = withConnections(({ node, connect }) => ({
    start: () => void (node === 0 && connect(1).send(0)),
    message: (connection, count) => void (Number(count) < 20 && connection.send(Number(count) + 1)),
  }));
  const heard = heardIn(process, { network: { lossPpm: 150_000, duplicationPpm: 200_000 } });
  expect(heard.map((line) => Number(line.split(': ')[1]))).toEqual([...Array(42).keys()].map((n) => n >> 1));
});

test('a finding shows the request and its reply, also if one step has both', () => {
  const rule = property('no-pong', {
    start: () => 0,
    received: (count) => count + 1,
    sent: (count, { message }, fail) => (message === 'pong' ? fail('It answered.') : count),
  });
  const { timeline } = runSeed(
    scenario({ name: 'm', nodes: 2, durationMs: 100, process: pingPong, network, properties: [rule] }),
    1,
  );
  expect(timeline?.at(-1)?.text).toContain('got from n0: "ping", and sent n0: "pong"');
});

test.each(['sent', 'received'])('over connections, an error of %s is no violation of the process', (name) => {
  const process = withConnections(({ node, connect }) => ({
    start: () => void (node === 0 && connect(1).send(0)),
  }));
  const properties = [property('broken', { start: () => 0, [name]: () => JSON.parse('{') })];
  expect(() => runSeed(scenario({ name: 'm', nodes: 2, durationMs: 5_000, process, properties }), 1)).toThrow(
    `property "broken": ${name} threw`,
  );
});
