import { describe, expect, test } from 'vitest';
import { parseHistory } from './parse-history.ts';
import { writeHistory } from './write-history.ts';

type Call = readonly [f: string, invoked: unknown, completed: unknown, end?: string];

const eventsOf = (calls: readonly Call[]) =>
  calls.flatMap(([f, invoked, completed, type = 'ok']) => [
    { type: 'invoke', process: 0, f, value: invoked },
    { type, process: 0, f, value: completed },
  ]);
const edn = (value: unknown): string => JSON.stringify(value).replaceAll('null', 'nil');
const lines = (events: readonly object[]): string => events.map((one) => JSON.stringify(one)).join('\n');

const spellings: { readonly [name: string]: (events: ReturnType<typeof eventsOf>) => string } = {
  EDN: (all) => all.map((e) => `{:process 0 :type :${e.type} :f :${e.f} :value ${edn(e.value)}}`).join('\n'),
  log: (all) => all.map((e) => `0\t:${e.type}\t:${e.f}\t${edn(e.value)}\n`).join(''),
  array: (all) => JSON.stringify(all, null, 2),
  'numbered lines': (all) => lines(all.map((one, index) => ({ index, ...one }))),
  'lines with a nemesis': (all) =>
    lines([{ type: 'info', process: 'nemesis', f: 'start' }, ...all].map((one, time) => ({ ...one, time }))),
  'lines with keywords': (all) => lines(all.map((one) => ({ ...one, type: `:${one.type}`, f: `:${one.f}` }))),
};

const firstIn = (text: string): unknown => {
  const { op, outcome, value } = parseHistory(text).operations[0]!;
  return [op, outcome, value];
};

// prettier-ignore
const meanings: readonly (readonly [string, readonly Call[], object, string, unknown])[] = [
  ['a failed cas has no effect', [['cas', [1, 2], [1, 2], 'fail']], { f: 'cas', from: 1, to: 2 }, 'fail', undefined],
  ['a write gets its value', [['write', null, 5]], { f: 'write', value: 5 }, 'ok', null],
  ['a write changes its value', [['write', 2, 3]], { f: 'write', value: 3 }, 'ok', null],
  ['an acknowledgement is a response', [['write', 2, 'OK']], { f: 'write', value: 2 }, 'ok', 'OK'],
  ['nil changes nothing', [['write', 2, null]], { f: 'write', value: 2 }, 'ok', null],
  ['an unknown outcome changes nothing', [['write', 2, 3, 'info']], { f: 'write', value: 2 }, 'info', undefined],
  ['a cas gets its pair', [['cas', null, [1, 2]]], { f: 'cas', from: 1, to: 2 }, 'ok', true],
  ['a key stays', [['write', [7, null], [7, 5]], ['read', [7, null], [7, 5]]], { f: 'write', key: 7, value: 5 }, 'ok', null],
  ['a key of a cas stays', [['cas', [7, 1, null], [7, 1, 2]]], { f: 'cas', key: 7, from: 1, to: 2 }, 'ok', true],
  ['a version is a response', [['write', [null, 3], [1, 4]], ['read', [null, null], [1, 4]]], { f: 'write', value: 4 }, 'ok', { version: 1 }],
  ['a set gets its element', [['add', null, 4]], { f: 'add', value: 4 }, 'ok', null],
  ['a set reports a change', [['add', 4, false]], { f: 'add', value: 4 }, 'ok', false],
  ['a lock repeats its name', [['acquire', 7, 7]], { f: 'acquire', value: 7 }, 'ok', true],
  ['a transaction gets what it writes', [['txn', [['r', 1, null], ['w', 2, null]], [['r', 1, 3], ['w', 2, 4]]]],
    { f: 'txn', value: [['r', 1, null], ['w', 2, 4]], ops: [['r', 1, null], ['w', 2, 4]] }, 'ok', [['r', 1, 3], ['w', 2, 4]]],
];

describe.each(Object.entries(spellings))("in Jepsen's %s", (_, spelled) => {
  test.each(meanings)('%s', (_, calls, ...expected) => {
    expect(firstIn(spelled(eventsOf(calls)))).toEqual(expected);
  });
});

describe('in our own formats, the value of an end is the response', () => {
  const events = eventsOf([['write', 2, 3]]);
  const [invoke, ok] = events;

  test.each([
    ['lines', lines(events)],
    ['an array with a header', JSON.stringify([{ history: 1 }, ...events])],
    ['an array whose ends have no name', JSON.stringify([invoke, { ...ok, f: undefined }])],
    ['EDN with a header', `; stormglass history 2\n${spellings['EDN']!(events)}`],
  ])('%s', (_, text) => {
    expect(firstIn(text)).toEqual([{ f: 'write', value: 2 }, 'ok', 3]);
  });

  test('a request may have a field `index`', () => {
    expect(firstIn(lines([{ ...invoke, index: 0 }, ok!]))).toEqual([
      { f: 'write', value: 2, index: 0 },
      'ok',
      3,
    ]);
  });

  test('exported EDN means the same to a tool that ignores the header', () => {
    const exported = writeHistory(parseHistory(lines(events)).operations, 'jepsen-edn');
    expect(firstIn(exported.replace(/^;.*/, ''))).toEqual([{ f: 'write', value: 2 }, 'ok', 3]);
  });
});
