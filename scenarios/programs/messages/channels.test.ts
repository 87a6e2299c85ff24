import { expect, test } from 'vitest';
import { broker } from '../../../sim/programs/servers/redis/tracing/broker.ts';
import { Channels } from './channels.ts';

const meaningOf = (line: string) => broker.meaningOf(line.split(' ').map((word) => Buffer.from(word)));

test.each([
  ['SUBSCRIBE other raft', 'PUBLISH raft hello'],
  ['PSUBSCRIBE r*t', 'publish raft hello'],
  ['BLPOP raft 0', 'RPUSH raft hello'],
  ['XREAD BLOCK 0 STREAMS raft $', 'XADD raft * data hello from 1'],
])('a replica that says %s gets the message of %s', (reading, posting) => {
  const channels = new Channels();
  channels.noteReader(1, meaningOf(reading));
  expect(meaningOf(posting).posts).toEqual([{ channel: 'raft', data: Buffer.from('hello') }]);
  expect(channels.receiversOf(0, 'raft', {})).toEqual({ hosts: [1], isSure: true });
});

test('in a channel of all replicas, only a field "to" says for whom a message is', () => {
  const channels = new Channels();
  for (const host of [0, 1, 2]) channels.noteReader(host, meaningOf('SUBSCRIBE raft'));
  expect(channels.receiversOf(2, 'raft', { from: 'c' })).toEqual({ hosts: [0, 1], isSure: false });
  expect(channels.receiversOf(0, 'raft', { from: 'a', to: 'c' })).toEqual({ hosts: [2], isSure: true });
});

test('a command is found wherever the stream is split, also with a line break in its data', () => {
  const stream = Buffer.from('PING\r\n*3\r\n$7\r\nPUBLISH\r\n$1\r\nc\r\n$4\r\na\r\nb\r\n');
  for (let at = 0; at <= stream.length; at += 1) {
    const reader = broker.newReader(true);
    const commands = [stream.subarray(0, at), stream.subarray(at)].flatMap((chunk) => reader.read(chunk));
    expect(commands.map(({ words }) => words.map((word) => Buffer.from(word).toString()))).toEqual([
      ['PING'],
      ['PUBLISH', 'c', 'a\r\nb'],
    ]);
  }
});
