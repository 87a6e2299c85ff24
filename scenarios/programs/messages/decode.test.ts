import { describe, expect, test } from 'vitest';
import { HeardRun, type Host } from './heard-run.test-support.ts';

const placeholder = (num: number) => ({ _placeholder: true, num });
const websocket = { transport: 'WebSocket', route: '/socket.io/?EIO=4' } as const;
const polling = (version: number) => ({ route: `/socket.io/?EIO=${version}&sid=s`, exchange: 0 });
const text = (data: string) => Buffer.from(data);
const reasonsOf = (run: HeardRun) => [...run.listener.unreadable.failures.keys()];

/** Each returns the payloads of one packet, with their ways. */
const transports = {
  WebSocket: (packet: string, attached: Buffer[]) => [
    { data: text(packet), way: websocket },
    ...attached.map((data) => ({ data, way: { ...websocket, isBinary: true } })),
  ],
  polling: (packet: string, attached: Buffer[]) =>
    [packet, 'ok', attached.map((one) => `b${one.toString('base64')}`).join('\x1e')].map((body) => ({
      data: text(body),
      way: polling(4),
    })),
  'polling of Engine.IO 3': (packet: string, attached: Buffer[]) => {
    const packets = [packet, ...attached.map((one) => `b4${one.toString('base64')}`)];
    return [{ data: text(packets.map((one) => `${one.length}:${one}`).join('')), way: polling(3) }];
  },
};

describe.each(Object.entries(transports))('Socket.IO over %s', (_, payloadsOf) => {
  const send = (run: HeardRun, from: Host, to: Host, type: number, args: unknown[], attached: Buffer[]) => {
    const packet = `4${type}${attached.length}-/raft,7${JSON.stringify(args)}`;
    for (const { data, way } of payloadsOf(packet, attached)) run.send(from, to, data, way);
  };
  const append = (run: HeardRun, from: Host, term: number, prevIndex: number, commands: number[]) => {
    const entries = commands.map((_command, at) => ({ term: 1, command: placeholder(at) }));
    const attached = commands.map((byte) => Buffer.of(byte));
    send(run, from, 'c', 5, ['append', { term, prevIndex, prevTerm: prevIndex, entries }], attached);
  };

  test.each([
    [0xfe, []],
    [0xff, ['log-matching']],
  ])('a Buffer is compared by its bytes, not by its place: %i', (byte, verdicts) => {
    const run = new HeardRun();
    append(run, 'a', 1, 0, [0xfd, 0xfe, 1]);
    append(run, 'b', 2, 1, [byte, 1]);
    expect([run.verdicts(), reasonsOf(run)]).toEqual([verdicts, []]);
  });

  test('a whole request and its acknowledgement may be Buffers', () => {
    const run = new HeardRun();
    for (const candidate of ['a', 'b'] as const) {
      send(run, candidate, 'c', 5, ['vote', placeholder(0)], [text('{"term":1,"lastIndex":0,"lastTerm":0}')]);
      send(run, 'c', candidate, 6, [placeholder(0)], [text('{"term":1,"ok":true}')]);
      append(run, 'a', 1, 0, [1]);
    }
    expect(run.verdicts()).toEqual(['vote-once']);
  });
});

const request = JSON.stringify({ term: 1, prevIndex: 0, entries: [] });

test.each([
  [`42[${request},${JSON.stringify(placeholder(0))}]`, 'a packet of Socket.IO lacks some of its binary data'],
  [`451-[${request}]\x1e42[]`, 'a packet of Socket.IO lacks some of its binary data'],
  [`42[${request}`, 'a packet of Socket.IO has invalid JSON'],
  [`${request}{"group":`, 'the JSON is invalid'],
  [request + '\x01'.repeat(20), 'only a part of the message is JSON'],
  ['\x01\x02', 'the encoding is not JSON, MessagePack or gRPC'],
])('%j proves nothing', (data, reason) => {
  const run = new HeardRun().send('a', 'c', text(data), websocket).send('b', 'c', text(data), websocket);
  expect([run.verdicts(), run.listener.unreadable.failures.get(reason)?.count]).toEqual([[], 2]);
});

test.each([
  [btoa(request), { transport: 'WebSocket' }, ['the encoding is not JSON, MessagePack or gRPC']],
  ['ping', { transport: 'WebSocket' }, []],
  ['This replica is not the leader, so ask another one.', { exchange: 1, isResponse: true }, []],
  [`40/${'namespace'.repeat(9)},`, websocket, []],
] as const)('a text counts as undecoded only if it may be a request: %s', (data, way, reasons) => {
  expect(reasonsOf(new HeardRun().send('a', 'c', text(data), way))).toEqual(reasons);
});

test('the reply to an unreadable request is not taken for the reply to another', () => {
  const run = new HeardRun().elects('c', 'a', 1);
  run.call('b', 'c', '/vote', { term: 1, candidateId: 'b', lastLogIndex: 0, lastLogTerm: 0 });
  run.send('b', 'c', Buffer.of(1), { exchange: 99 });
  expect(run.send('c', 'b', { term: 1, ok: true }, { exchange: 99, isResponse: true }).verdicts()).toEqual(
    [],
  );
});

test("the user's function gets the address and each attachment, and what it decodes is no failure", () => {
  const seen: unknown[] = [];
  const run = new HeardRun(({ json, bytes, path, query, namespace }) => {
    seen.push([path, query, namespace]);
    return json === undefined ? { term: bytes[0], prevIndex: 0, entries: [] } : null;
  });
  const payloads = transports.WebSocket(`451-/raft,[${JSON.stringify(placeholder(0))}]`, [Buffer.of(1)]);
  for (const from of ['a', 'b'] as const)
    for (const { data, way } of payloads) run.send(from, 'c', data, way);
  expect([run.send('a', 'c', Buffer.of(2)).verdicts(), reasonsOf(run)]).toEqual([['election-safety'], []]);
  expect(seen[0]).toEqual(['/socket.io/', 'EIO=4', '/raft']);
});
