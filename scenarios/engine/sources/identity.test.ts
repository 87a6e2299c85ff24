import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { IN_QUEUE } from '../../../properties/data/mistake.ts';
import type { Finding } from '../../../properties/finding.ts';
import { lostEntry } from '../../../reports/result/campaign.test-support.ts';
import type { Identity } from '../../../reports/result/tally.ts';
import { identityOf, idOf } from './identity.ts';
import { SourceFiles } from './source-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-identity-'));
afterAll(() => rmSync(folder, { recursive: true }));

function identityIn(source: string, finding: Partial<Finding>) {
  writeFileSync(join(folder, 'shop.js'), source);
  const run = { scenario: 'shop', seed: 1, servers: 1, file: null, repro: null, inForce: [], lastEvents: [] };
  const [sources, found] = [new SourceFiles([folder]), { ...lostEntry, ...finding }];
  return identityOf({ ...run, finding: { ...found, id: idOf('shop', found, sources) } }, sources);
}
const race = (read: number, write: number) => ({
  property: 'atomic-calls',
  subject: `shop.js:${read} shop.js:${write}`,
  place: `shop.js:${write}`,
});
const crash = (line: number) => ({ details: [`at pay (${folder}/shop.js:${line})`] });

test('a finding keeps its fingerprints when lines move, are indented, or get CRLF', () => {
  const moved = '// new\r\n  read( );\r\n\r\n  write();';
  expect(identityIn(moved, race(2, 4)).fingerprints).toEqual(
    identityIn('read();\nwrite();', race(1, 2)).fingerprints,
  );
  expect(identityIn(moved, crash(4)).fingerprints).toEqual(identityIn('write();', crash(1)).fingerprints);
});

test('two lines with the same text are two findings', () => {
  const [first, second] = [1, 2].map((line) => identityIn('write();\nwrite();', crash(line)));
  expect(first!.matches.filter((one) => second!.fingerprints.includes(one))).toEqual([]);
});

test('the same line in a new route above it does not take its fingerprints', () => {
  const route = (path: string) => `app.get('${path}', () => {\n  write();\n});\n`;
  const { fingerprints } = identityIn(route('/a'), crash(2));
  const both = route('/b') + route('/a');
  expect(identityIn(both, crash(5)).fingerprints).toEqual(fingerprints);
  expect(identityIn(both, crash(2)).matches.filter((one) => fingerprints.includes(one))).toEqual([]);
});

const isSame = (one: Identity, other: Identity) =>
  one.matches.some((match) => other.fingerprints.includes(match));
const mistake = (lines: number[], data: string[], property = 'atomic-calls') => ({
  property,
  topic: data.join(),
  mistake: { lines: lines.map((line) => `shop.js:${line}`), data, way: [] },
});

test.each([
  ['a further column', mistake([1, 3], ['orders total', 'orders tax']), false],
  ['a lost update of that column', mistake([1, 3], ['orders total'], 'lost-updates'), true],
  ['another read', mistake([2, 3], ['orders total']), false],
  ['another column', mistake([1, 3], ['orders state']), false],
  ['a further table', mistake([1, 3], ['orders total', 'payments']), false],
  ['a lost update of another column', mistake([1, 3], ['orders state'], 'lost-updates'), false],
])('a race and %s', (_, other, expected) => {
  const source = 'read();\ncheck();\nwrite();';
  expect(isSame(identityIn(source, other), identityIn(source, mistake([1, 3], ['orders total'])))).toBe(
    expected,
  );
});

test('the same line in a new method of its class does not take its fingerprints', () => {
  const method = (name: string) => `  async ${name}(\n    id,\n  ) {\n    write();\n  }\n`;
  const alone = identityIn(`class Shop {\n${method('pay')}}`, crash(5));
  const both = `class Shop {\n${method('refund')}${method('pay')}}`;
  expect([10, 5].map((line) => isSame(identityIn(both, crash(line)), alone))).toEqual([true, false]);
});

test('a helper that throws has a crash for each caller, and one that is wrong has one', () => {
  const areSame = (message: string) => {
    const [one, other] = [2, 3].map((caller) =>
      identityIn('helper();\npay();\nrefund();', {
        property: 'no-crashes',
        message,
        details: [1, caller].flatMap((line) => crash(line).details),
      }),
    );
    return isSame(one!, other!);
  };
  expect(['died of Error: no such order', 'died of TypeError: x is null'].map(areSame)).toEqual([
    false,
    true,
  ]);
});

test('a route whose path stands on the next line keeps its fingerprints, too', () => {
  const route = (path: string) => `app.post(\n  '${path}',\n  async () => {\n    write();\n  },\n);\n`;
  const alone = identityIn(route('/a'), crash(4));
  expect([10, 4].map((line) => isSame(identityIn(route('/b') + route('/a'), crash(line)), alone))).toEqual([
    true,
    false,
  ]);
});

const handlers = 'pay();\nread();\nwrite();\nship();';
const hang = (topic: string, variant: string | undefined, ...lines: number[]) =>
  identityIn(handlers, {
    ...mistake(lines, [], 'calls-end'),
    rule: 'never-ends',
    topic,
    ...(variant !== undefined && { variant }),
  });

test('hangs after different steps are two findings, unless they wait in the queue of a pool', () => {
  const pairs = [
    [hang('pay', 'pay after GET', 1, 2), hang('pay', 'pay after SET', 1, 3)],
    [hang('shop to db', 'pay after GET', 1, 2), hang('shop to db', IN_QUEUE, 4)],
    [hang('pay', 'pay after GET', 1, 2), hang('shop to db', IN_QUEUE, 1, 2)],
    [hang('pay', IN_QUEUE, 1), hang('shop to db', IN_QUEUE, 1, 2)],
    [hang('shop to db', IN_QUEUE, 1, 2), hang('shop to db', IN_QUEUE, 4)],
  ] as const;
  expect(pairs.map(([a, b]) => isSame(a, b) || isSame(b, a))).toEqual([false, false, true, true, true]);
});

test('a known hang of 0.6.0 stays known by its handler, or by its server', () => {
  expect(isSame(hang('pay', 'pay after GET', 1, 2), hang('pay', undefined, 1))).toBe(true);
  for (const variant of [IN_QUEUE, 'ship after its start'])
    expect(isSame(hang('shop to db', variant, 4), hang('shop to db', undefined, 1))).toBe(true);
});

const atLine = (line: number, finding: Partial<Finding>) =>
  identityIn('vote();\nappend();', { place: `shop.js:${line}`, ...finding });

test('two rules of one property are two findings, also at one line', () => {
  expect(isSame(atLine(1, { rule: 'too-low' }), atLine(1, { rule: 'too-high' }))).toBe(false);
});

test.each([
  [
    { detail: { kind: 'raft', raftRule: 'early-commit' } },
    { detail: { kind: 'raft', raftRule: 'early-commit' }, place: 'shop.js:2' },
    true,
  ],
  [
    { detail: { kind: 'raft', raftRule: 'early-commit' } },
    { detail: { kind: 'raft', raftRule: 'early-commit' }, property: 'log-matching' },
    true,
  ],
  [
    { detail: { kind: 'raft', raftRule: 'early-commit' } },
    { detail: { kind: 'raft', raftRule: 'old-term-commit' } },
    false,
  ],
  [
    { detail: { kind: 'raft', raftRule: 'early-commit' } },
    { detail: { kind: 'raft', raftRule: 'unknown' } },
    false,
  ],
  [
    { detail: { kind: 'raft', raftRule: 'unknown' } },
    { detail: { kind: 'raft', raftRule: 'unknown' }, place: 'shop.js:2' },
    true,
  ],
  [
    { detail: { kind: 'raft', raftRule: 'unknown' } },
    { detail: { kind: 'raft', raftRule: 'unknown' }, property: 'log-matching' },
    false,
  ],
] as const)('findings of a Raft with %j and %j are the same: %s', (one, other, same) => {
  expect(isSame(atLine(1, one), atLine(1, other))).toBe(same);
  expect(isSame(atLine(1, other), atLine(1, one))).toBe(same);
});

test('an entry without a rule of Raft, as up to 0.8.0, covers each rule at any line', () => {
  expect(isSame(atLine(2, { detail: { kind: 'raft', raftRule: 'older-log' } }), atLine(1, {}))).toBe(true);
});
