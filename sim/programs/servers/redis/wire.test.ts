import { expect, test } from 'vitest';
import { formatRedis } from './wire.ts';

test.each([
  ['$-1\r\n', 'nil'],
  ['_\r\n', 'nil'],
  ['#t\r\n', 'true'],
  [',1.5\r\n', '1.5'],
  ['*2\r\n$1\r\na\r\n:3\r\n', 'a 3'],
  ['%1\r\n+proto\r\n:3\r\n', 'proto 3'],
  ['>3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$2\r\nhi\r\n', 'message news hi'],
  ['~0\r\n', 'nothing'],
  ['-ERR no\r\n', 'error ERR no'],
])('an answer of either version of the protocol: %j', (text, words) => {
  expect(formatRedis(text, false)).toBe(words);
});

test('other texts are left to other protocols', () => {
  expect(formatRedis('HTTP/1.1 200 OK\r\n', false)).toBeNull();
  expect(formatRedis('*1\r\n$4\r\nping\r\n', true)).toBe('PING');
});

test('a command that is cut short within a length ends the text', () => {
  expect(formatRedis('*3\r\n$3\r\nGET\r\n$*1\r\n$4\r\nPING\r\n', true)).toBe('GET');
});
