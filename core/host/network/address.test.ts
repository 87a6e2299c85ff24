import { expect, test } from 'vitest';
import { isLoopback, parseAddress, parseBind, parsePeers, showAddress } from './address.ts';
import { Network } from './network.ts';

test.each([
  ['DB1.Example.test:7000', 'db1.example.test:7000', false],
  ['my_service:07000', 'my_service:7000', false],
  ['127.example.test.:1', '127.example.test.:1', false],
  ['192.0.2.1:7000', '192.0.2.1:7000', false],
  ['[FD00:0:0:0:0:0:0:01]:7000', '[fd00::1]:7000', false],
  [' Localhost:7000', '127.0.0.1:7000', true],
  ['[0:0:0:0:0:0:0:1]:7000', '[::1]:7000', true],
  ['[::ffff:7f00:2]:7000', '127.0.0.2:7000', true],
])('"%s" has the normal form %s', (text, normal, onLoopback) => {
  expect(showAddress(parseAddress(text))).toBe(normal);
  expect(isLoopback(parseAddress(text))).toBe(onLoopback);
});

test.each([
  ...['a', 'a:0', '::1:7000', '[fe80::1%eth0]:1', 'a b:1', 'a=b:1', '-a:1', 'a..b:1'],
  ...['127.1:1', '0x7f000001:1', '192.0.2.256:1', 'https://a:1', `${'a'.repeat(64)}:1`],
])('"%s" is no address', (text) => {
  expect(() => parseAddress(text)).toThrow(`BAD_ADDRESS: "${text}" is not an address`);
});

test.each(['0.0.0.0:7000', '[::]:7000', '[0::0]:7000', '[::ffff:0.0.0.0]:7000'])(
  'the wildcard %s is good for listening only',
  (text) => {
    expect(() => parseAddress(text)).toThrow('names no machine');
    expect(parseBind(text, 1).port).toBe(7000);
  },
);

test('an address to listen on may leave out the port', () => {
  const shown = ['0.0.0.0', '::', '[::]'].map((text) => showAddress(parseBind(text, 7)));
  expect(shown).toEqual(['0.0.0.0:7', '[::]:7', '[::]:7']);
});

test('two forms of one address are the same peer', () => {
  expect(() => parsePeers(['[fd00::1]:1', '[FD00:0::1]:1'])).toThrow('stands twice');
});

test('plain text beyond loopback must be asked for, and the error names both ways', () => {
  const beyond = [parseAddress('db1.test:7000')];
  expect(() => new Network({}).requireAllowed(beyond)).toThrow(/--ca, --cert and --key.*--insecure/);
  expect(new Network({ insecure: true }).objectionTo(beyond[0]!)).toBeNull();
});
