import { Buffer } from 'node:buffer';
import { expect, test } from 'vitest';
import { formatGrpc } from './grpc.ts';

function message(body: Buffer, isCompressed = false): Buffer {
  const prefix = Buffer.of(Number(isCompressed), 0, 0, 0, body.length);
  return Buffer.concat([prefix, body]);
}
const hex = (text: string) => message(Buffer.from(text.replaceAll(' ', ''), 'hex'));

test.each([
  ['a text and a number', hex('0a025237 109601'), '{"R7", 150}'],
  ['a negative number', hex('08 feffffffffffffffff01'), '{-2}'],
  ['a double and a float', hex('09 000000000000f83f 15 cdcccc3d'), '{1.5, 0.1}'],
  ['a message in a message', hex('1a05 0a03416e6e'), '{{"Ann"}}'],
  ['bytes', hex('0a02 00ff'), '{(2 bytes)}'],
  ['an empty message', hex(''), '{}'],
  ['two messages', Buffer.concat([hex('0801'), hex('0802')]), '{1} {2}'],
  ['JSON', message(Buffer.from('{"order":7}')), '{"order":7}'],
  ['a compressed message', message(Buffer.of(8, 1), true), '(2 bytes)'],
  ['a field that is cut off', hex('0a05 4100'), '(4 bytes)'],
  ['a part of a message', hex('0801').subarray(0, 6), null],
  ['an ordinary body', Buffer.from('hello, world'), null],
])('%s', (_, data, expected) => {
  expect(formatGrpc(data)).toBe(expected);
});
