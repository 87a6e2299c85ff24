import { expect, test } from 'vitest';
import { WholeRequests } from './whole-requests.ts';

const sized = 'POST /a HTTP/1.1\r\nHost: shop\r\nContent-Length: 5\r\n\r\nhello';
const chunked = 'PUT /b?c=1 HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n';

function read(...pieces: string[]) {
  const reader = new WholeRequests();
  return pieces.flatMap((piece) => reader.read(Buffer.from(piece)));
}

test('requests are whole wherever their bytes are cut after the first line', () => {
  const text = sized + chunked;
  for (let at = text.indexOf('\n') + 1; at <= text.length; at += 1)
    expect(read(text.slice(0, at), text.slice(at))).toEqual([
      { version: 1, method: 'POST', target: '/a', headers: [['host', 'shop']], body: 'hello' },
      { version: 1, method: 'PUT', target: '/b?c=1', headers: [], body: 'hello' },
    ]);
});

test('other protocols have no requests, also after an upgrade', () => {
  expect(read('*1\r\n$4\r\nPING\r\n', sized)).toEqual([]);
  expect(read('GET /chat HTTP/1.1\r\nUpgrade: websocket\r\n\r\n', sized)).toEqual([]);
});
