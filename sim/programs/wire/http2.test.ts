import { Buffer } from 'node:buffer';
import { expect, test } from 'vitest';
import { DATA, END_STREAM, frameOf, HEADERS, PREFACE, SETTINGS } from './http2-frames.ts';
import { formatBytes } from './format.ts';

const headers = (id: number, fields: Readonly<Record<string, string>>) =>
  frameOf(HEADERS, 0, id, [
    Buffer.from(
      Object.entries(fields)
        .map(([name, value]) => `${name}\0${value}\0\0`)
        .join(''),
    ),
  ]);
const data = (id: number, text: string) => frameOf(DATA, END_STREAM, id, [Buffer.from(text)]);
const words = (...frames: (readonly Uint8Array[])[]) => formatBytes(Buffer.concat(frames.flat()), true);

test.each([
  ['the beginning', 'SETTINGS', [[PREFACE], frameOf(SETTINGS, 0, 0)]],
  ['a request', 'POST /a {"b":1}', [headers(1, { ':method': 'POST', ':path': '/a' }), data(1, '{"b":1}')]],
  [
    'two answers',
    '200 OK one; 404 Not Found',
    [headers(1, { ':status': '200' }), headers(3, { ':status': '404' }), data(1, 'one')],
  ],
  [
    'an error of gRPC',
    'grpc-status 5 no tea',
    [headers(1, { 'grpc-status': '5', 'grpc-message': 'no%20tea' })],
  ],
  ['the end of an answer', 'END_STREAM', [headers(1, { 'grpc-status': '0' })]],
  ['something else', 'abcdefghijk', [[Buffer.from('abcdefghijk')]]],
] as const)('%s: %s', (_, expected, frames) => {
  expect(words(...frames)).toBe(expected);
});
