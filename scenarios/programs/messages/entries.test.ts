import { encode, ExtData } from '@msgpack/msgpack';
import { describe, expect, test } from 'vitest';
import type { NoteName } from '../../../core/observe-notes.ts';
import { protocolNote } from '../../../sim/programs/notes/protocol-notes.ts';
import { entriesOf } from './entries.ts';
import { HeardRun, type Host } from './heard-run.test-support.ts';

const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
const pack = (value: unknown) => Buffer.from(encode(value, { useBigInt64: true }));
const long = (low: number, high = 0) => ({ low, high, unsigned: false });
const bytes = Buffer.of(0xff, 0xfe, 1);
const json = Buffer.from('{"op":"put"}');
const late = 'x'.repeat(5_000);

/** Two leaders send the same index and term, in MessagePack. */
function inMessages(...entries: object[]): HeardRun {
  const run = new HeardRun();
  for (const [at, entry] of entries.entries()) {
    const request = { term: 1 + at, prevLogIndex: 0, prevLogTerm: 0 };
    const from = at === 0 ? 'a' : 'b';
    run.send(from, 'c', pack({ ...request, entries: [] }));
    run.send(from, 'c', pack({ ...request, entries: [{ term: 1, ...entry }] }));
  }
  return run;
}

function note(run: HeardRun, host: Host, name: NoteName, given: unknown): void {
  run.note(
    host,
    name,
    protocolNote(name, [given], () => 0),
  );
}

/** Returns the verdicts of each checker that compares the commands in notes. */
function inNotes(one: unknown, other: unknown, newRun = () => new HeardRun()): string[] {
  const [appended, applied, elected] = [newRun(), newRun(), newRun()];
  note(appended, 'a', 'raft.appended', { index: 1, term: 1, command: one });
  note(appended, 'b', 'raft.appended', { index: 1, term: 1, command: other });
  note(applied, 'a', 'raft.applied', { index: 1, command: one });
  note(applied, 'b', 'raft.applied', { index: 1, command: other });
  note(elected, 'a', 'raft.applied', { index: 1, command: one });
  note(elected, 'b', 'raft.leads', 2);
  note(elected, 'b', 'raft.appended', { index: 1, term: 2, command: other });
  return [appended, applied, elected].flatMap((run) => run.verdicts());
}
const allThree = ['log-matching', 'state-machine-safety', 'leader-completeness'];

/** Each pair is tried in both orders, as the whole command and deep within one. */
function placings(one: unknown, other: unknown): (readonly [unknown, unknown])[] {
  const deep = (value: unknown) => ({ op: 'put', args: [{ value }] });
  const pairs = [[one, other] as const, [deep(one), deep(other)] as const];
  return [...pairs, ...pairs.map(([a, b]) => [b, a] as const)];
}

type Case = [name: string, one: unknown, other: unknown];

const same: Case[] = [
  ['a field that is undefined', { key: 'k', value: undefined }, { key: 'k' }],
  ['a field that is null', { key: 'k', value: null }, { key: 'k' }],
  ['the order of keys', { a: 1, b: 2 }, { b: 2, a: 1 }],
  ['a Date', new Date(5), viaJson(new Date(5))],
  ['numbers that JSON lacks', [NaN, Infinity, -0, undefined], [null, null, 0, null]],
  ['a Buffer', bytes, viaJson(bytes)],
  ['a Buffer of JSON', json, viaJson(json)],
  ['an empty Uint8Array', new Uint8Array(), {}],
  ['a Uint8Array', Uint8Array.from(json), viaJson(Uint8Array.from(json))],
  ['two forms of bytes in JSON', viaJson(bytes), viaJson(Uint8Array.from(bytes))],
  ['the bytes of a Float64Array', Buffer.from(Float64Array.of(1.5).buffer), { 0: 1.5 }],
  ['bytes as a list', bytes, [...bytes]],
  ['bytes as base64', bytes, bytes.toString('base64')],
  ['bytes of JSON as base64', json, json.toString('base64')],
  ['bytes as hex', json, json.toString('hex')],
  ['bytes as text', Buffer.from('é'), 'é'],
  ['a bigint as text', 2n ** 60n + 1n, '1152921504606846977'],
  ['a bigint as a number', 7n, 7],
  ['a Long', long(-1, -1), '-1'],
  ['a Long and a bigint', long(0, 1), 2n ** 32n],
  ['half of an emoji', { text: '😀'.slice(0, 1) }, { text: '\uFFFD' }],
  ['mixed forms', { a: bytes, b: new Date(0).toJSON(), c: null }, { a: viaJson(bytes), b: new Date(0) }],
];

const different: Case[] = [
  ['1 and "1"', 1, '1'],
  ['true and "true"', true, 'true'],
  ['0 and null', { value: 0 }, { value: null }],
  ['an empty text and nothing', { value: '' }, {}],
  ['false and nothing', { value: false }, {}],
  ['a list with null', [null], []],
  ['a list and an object', [1], { 0: 1 }],
  ['the order of a list', [1, 2], [2, 1]],
  ['a field that objects inherit', { constructor: 1 }, {}],
  ['the end of a long text', `${late}a`, `${late}b`],
  ['two Dates', new Date(5), new Date(6)],
  ['a Date and the text of another', new Date(5), new Date(6).toJSON()],
  ['bytes that are no text', Buffer.of(0xfe), Buffer.of(0xff)],
  ['bytes and the bytes of their base64', bytes, Buffer.from(bytes.toString('base64'))],
  ['bytes and the JSON of others', bytes, viaJson(Buffer.of(0xff, 0xfe, 2))],
  ['bytes and their beginning', bytes, viaJson(Uint8Array.of(0xff, 0xfe))],
  ['bytes of JSON', json, Buffer.from('{"op":"get"}')],
  ['bigints that round to one number', 2n ** 60n + 1n, 2n ** 60n + 2n],
  ['two Longs', long(1, 2 ** 30), long(2, 2 ** 30)],
];

describe('in messages', () => {
  const verdicts = (one: unknown, other: unknown) =>
    inMessages({ command: one }, { command: other }).verdicts();

  test.each(same)('%s makes no other entry', (_, one, other) => {
    expect(placings(one, other).flatMap((pair) => verdicts(...pair))).toEqual([]);
  });

  test.each(different)('%s: the entries differ', (_, one, other) => {
    for (const pair of placings(one, other)) expect(verdicts(...pair)).toEqual(['log-matching']);
  });

  test.each<[string, object, object, string[]]>([
    ['has null for one of its own fields', { key: 'k', value: null }, { key: 'k' }, []],
    ['has another field', { key: 'k' }, { value: 'k' }, ['log-matching']],
    ['is encoded anew', { data: pack({ a: 1, b: null }) }, { data: pack({ a: 1 }) }, []],
    ['is written anew', { op: 1, data: '{"a":1,"b":2}' }, { op: 1, data: '{"b":2,"a":1}' }, []],
    ["has msgpackr's undefined", { command: { a: new ExtData(0, Uint8Array.of(0)) } }, { command: {} }, []],
    ['has an unknown extension', { command: new ExtData(1, bytes) }, { command: '12.5' }, []],
    [
      'has two of them',
      { command: new ExtData(1, bytes) },
      { command: new ExtData(1, json) },
      ['log-matching'],
    ],
  ])('an entry that %s', (_, one, other, expected) => {
    expect(inMessages(one, other).verdicts()).toEqual(expected);
  });

  test('two forms from one leader do not end the comparison of commands', () => {
    const run = new HeardRun().appends('a', 'b', 1);
    run.appends('a', 'b', 1, { entries: [[1, { key: 'k', value: null }]] });
    run.appends('a', 'c', 1, { entries: [[1, { key: 'k' }]] });
    expect(run.appends('b', 'c', 2, { entries: [[1, { key: 'other' }]] }).verdicts()).toEqual([
      'log-matching',
    ]);
  });

  test('a finding has both entries, and shows where long ones differ', () => {
    expect(inMessages({ command: `${late}a` }, { command: `${late}b` }).finding.details).toEqual([
      expect.stringMatching(/^Entry 1 of a: term 1, …x+a"$/),
      expect.stringMatching(/^Entry 1 of b: term 1, …x+b"$/),
      expect.stringMatching(/^They differ in command: …x+a" and …x+b"$/),
    ]);
  });

  test.each([
    [1, '1', 'command.z.0: 1 and "1"'],
    [bytes, viaJson(Buffer.of(2)), 'command.z.0: "bytes fffe01" and "bytes 02"'],
    [{ value: 5n }, {}, 'command.z.0.value: "5" and null'],
  ])('a finding names the place that differs, behind two forms of one value: %#', (one, other, place) => {
    const run = inMessages(
      { command: { a: bytes, z: [one] } },
      { command: { a: viaJson(bytes), z: [other] } },
    );
    expect(run.finding.details?.at(-1)).toBe(`They differ in ${place}`);
  });
});

describe('in notes', () => {
  class Money {
    readonly cents: number;
    constructor(cents: number) {
      this.cents = cents;
    }
    toJSON = () => `${this.cents} cents`;
  }
  const map = new Map([['a', 1]]);

  test.each<Case>([
    ...same,
    ['a Map after JSON', map, {}],
    ['a Map as an object', map, { a: 1 }],
    ['a Map as pairs', map, [...map]],
    ['a Set after JSON', new Set([1]), {}],
    ['an ArrayBuffer', Uint8Array.from(bytes).buffer, bytes],
    ['a Float64Array', Float64Array.of(0.5), viaJson(Float64Array.of(0.5))],
    ['toJSON', new Money(5), '5 cents'],
    ['the fields behind toJSON', new Money(5), { cents: 5 }],
  ])('%s makes no other entry', (_, one, other) => {
    expect(placings(one, other).flatMap((pair) => inNotes(...pair))).toEqual([]);
  });

  test.each<Case>([
    ...different,
    ['two Maps', map, new Map([['a', 2]])],
    ['a Map and an empty one', map, new Map()],
    ['the keys 1 and "1"', new Map([[1, 0]]), new Map([['1', 0]])],
    ['two Sets', new Set([1]), new Set([2])],
    ['two ArrayBuffers', Uint8Array.of(1).buffer, Uint8Array.of(2).buffer],
    ['two objects with toJSON', new Money(5), new Money(6)],
  ])('%s: the entries differ', (_, one, other) => {
    for (const pair of placings(one, other)) expect(inNotes(...pair)).toEqual(allThree);
  });

  test('over gRPC, a follower has the defaults and the types of the schema', () => {
    const overGrpc = () =>
      new HeardRun().send('a', 'b', { term: 1, candidateId: 'a' }, { transport: 'gRPC', exchange: 1 });
    const given = { key: 'k', id: 7, op: 1, weight: 0.1 };
    const defaults = { value: '', size: long(0), flag: false, tags: [], blob: Buffer.of(), which: 'key' };
    const decoded = { key: 'k', id: '7', op: 'PUT', weight: Math.fround(0.1), ...defaults };
    expect(inNotes(given, decoded, overGrpc)).toEqual([]);
    expect(inNotes(given, decoded)).toEqual(allThree);
    for (const other of [{ value: 'v' }, { id: '8' }, { key: '' }, { tags: [0] }])
      expect(inNotes(given, { ...decoded, ...other }, overGrpc)).toEqual(allThree);
  });
});

test('an encoding that Stormglass does not know may add defaults, and nothing else', () => {
  const afterUnknown = () => new HeardRun().send('a', 'b', Buffer.of(1, 2));
  expect(inNotes({ key: 'k' }, { key: 'k', value: '' }, afterUnknown)).toEqual([]);
  expect(inNotes({ key: 1 }, { key: '1' }, afterUnknown)).toEqual(allThree);
  const verdicts = [0, 1].map((value) => {
    const run = new HeardRun(({ bytes: [term] }) => {
      const entries = [{ term: 1, command: term === 1 ? {} : { value } }];
      return [[], entries].map((some) => ({ term, prevIndex: 0, entries: some }));
    });
    return run.writes('a', 'c', Buffer.of(1)).writes('b', 'c', Buffer.of(2)).verdicts();
  });
  expect(verdicts).toEqual([[], ['log-matching']]);
});

test('an entry of Go may stand within the name of its type', () => {
  const entry = { Term: 2, Command: 'x' };
  expect(entriesOf([{ KvEntry: entry }])).toEqual(entriesOf([entry]));
  expect(entriesOf([{ Command: entry }])).toMatchObject([{ term: null }]);
});
