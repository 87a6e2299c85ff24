import { expect, test } from 'vitest';
import { encodeHpack, HpackDecoder } from './hpack.ts';

test('the responses of RFC 7541, appendix C.6, which overflow a table of 256 bytes', () => {
  const decoder = new HpackDecoder();
  const decode = (hex: string): string[] | undefined =>
    decoder.decode(Buffer.from(hex, 'hex'))?.map(({ name, value }) => `${name} ${value}`);
  const date = 'd07abe941054d444a8200595040b8166e082a62d1bff';
  const location = '9d29ad171863c78f0b97c8e9ae82ae43d3';
  const same = [
    'cache-control private',
    'date Mon, 21 Oct 2013 20:13:21 GMT',
    'location https://www.example.com',
  ];
  expect(decode(`3fe101488264025885aec3771a4b6196${date}6e91${location}`)).toEqual([':status 302', ...same]);
  expect(decode('4883640effc1c0bf')).toEqual([':status 307', ...same]);
  // The first status has left the table.
  expect(decode('c2')).toEqual([' ']);
});

test('a block that ends within a header is invalid', () => {
  for (const hex of ['48', '488264', '488100', 'ff'])
    expect(new HpackDecoder().decode(Buffer.from(hex, 'hex'))).toBeNull();
});

test('encoded headers come back, whatever their length', () => {
  const headers = [0, 126, 127, 255, 20_000].map((length) => ({
    name: 'x',
    value: 'é'.repeat(length),
    isSensitive: length === 127,
  }));
  expect(new HpackDecoder().decode(Buffer.from(encodeHpack(headers), 'latin1'))).toEqual(headers);
});
