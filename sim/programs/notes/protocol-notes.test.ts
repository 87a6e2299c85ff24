import { expect, test } from 'vitest';
import type { NoteName } from '../../../core/observe-notes.ts';
import { barrier, lock, raft } from '../../notes.ts';
import { protocolNote } from './protocol-notes.ts';

const note = (name: NoteName, ...given: unknown[]) => protocolNote(name, given, () => 5_000);
const applied = (command: unknown) => note('raft.applied', { index: 1, command });
const cycle: { self?: object } = {};
cycle.self = cycle;

test('outside a simulation, the functions do not even read their arguments', () => {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const all = [raft, lock, barrier].flatMap(Object.values) as ((...given: unknown[]) => unknown)[];
  for (const call of all) expect(call(proxy, proxy)).toBeUndefined();
});

test('a command has the text of its copy through JSON, in any order of keys', () => {
  const command = { at: new Date(0), bytes: Buffer.from('a'), gone: undefined };
  const copy = applied(JSON.parse(JSON.stringify(command)));
  expect(applied(command)).toMatchObject(copy);
  expect(applied({ bytes: Uint8Array.of(97), at: new Date(0) })).toMatchObject(copy);
});

test('commands differ at any depth', () => {
  const deep = (value: bigint) =>
    Array.from({ length: 30 }).reduce((inner) => [inner], new Map([['k', value]]));
  expect(applied(deep(1n))).not.toEqual(applied(deep(2n)));
});

test('a grant has its token as digits, and the time since its request', () => {
  const grant = note('lock.acquired', 'door', { token: 2n ** 64n, ttlMs: 300, askedAt: 4_990 });
  expect(grant).toMatchObject({ token: '18446744073709551616', ttlUs: 300_000, waitedUs: 11_000 });
  expect(note('lock.acquired', 'door', { askedAt: 6_000 })).toMatchObject({ waitedUs: null });
});

test('a grant states permits, readers and re-entrance, and its release takes the same options', () => {
  const options = { permits: 2, shared: true, reentrant: true };
  expect(note('lock.acquired', 'door', options)).toMatchObject(options);
  expect(note('lock.acquired', 'door', { shared: false })).toEqual(note('lock.acquired', 'door'));
  expect(note('lock.releasing', 'door', options)).toEqual(note('lock.releasing', 'door'));
});

test.each([
  [note('raft.leads', undefined), 'term is undefined, and must be a whole number from 0'],
  [note('raft.appended', [{ term: 1 }]), 'index is undefined, and must be a whole number from 0'],
  [note('raft.applied', { index: 1, data: 'x' }), 'the entry needs a command or a term'],
  [applied(cycle), 'command is [object Object], and must be data without cycles'],
  [
    note('lock.acquired', 'door', { ttl: 5 }),
    'there is no option ttl, only token, ttlMs, askedAt, holder, permits, shared, reentrant',
  ],
  [note('lock.acquired', 'door', { permits: 0 }), 'permits is 0, and must be a whole number from 1'],
  [note('lock.acquired', 'door', { shared: 'read' }), 'shared is "read", and must be true or false'],
  [
    protocolNote('lock.acquired', ['door', { askedAt: 5 }], () => 1.7e12),
    'askedAt is 5, and must be a value of Date.now()',
  ],
  [note('lock.acquired', 'door', 7), 'the last argument is 7, and must be an object'],
  [note('lock.written', 'door', { token: 'ab' }), 'token is "ab", and must be a whole number from 0'],
  [note('barrier.arriving', 'gate'), 'parties is undefined, and must be a whole number from 0'],
])('a wrong argument gives an invalid note (%#)', (made, problem) => {
  expect(made).toMatchObject({ name: 'invalid', problem });
});
