import { expect, test } from 'vitest';
import { chunksOf } from './body-chunks.ts';

test.each([
  ['HTTP/1.1 200 OK\r\n\r\n1\r\na\r\n2;x=y\r\nbc\r\n0\r\n\r\n', ['a', 'bc']],
  ['end\r\n5\r\nbeg', ['end', 'beg']],
  ['1\r\na\r\n9\r\n\r\n1\r\nb\r\nc\r\n1\r', ['a', '\r\n1\r\nb\r\nc']],
  ['POST / HTTP/1.1\r\ncontent-length: 7\r\n\r\na\r\n1\r\nb', ['a\r\n1\r\nb']],
])('%j has the chunks %j', (raw, chunks) => {
  expect(chunksOf(Buffer.from(chunks.join('')), Buffer.from(raw)).map(String)).toEqual(chunks);
});
