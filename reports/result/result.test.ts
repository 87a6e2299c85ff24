import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from './campaign.test-support.ts';
import type { TimelineStep } from '../timeline/step.ts';
import { fromRunDocument, toRunDocument } from './json.ts';
import { readResult, runDocument } from './result.ts';
import { verdictOf } from './verdict.ts';

test('a campaign survives JSON and the schema of its document', () => {
  const document = toRunDocument(campaign([outcome(2, [lostEntry]), outcome(1, [lostEntry])]));
  expect(runDocument.parse(JSON.parse(JSON.stringify(document)))).toEqual(document);
  expect(document.scenarios[0]?.violations.map((v) => v.seed)).toEqual([1, 2]);
  expect(document.verdict).toBe('violated');
});

test('so does a timeline, with advice and all that its steps can have', () => {
  const step: Required<TimelineStep> = {
    number: 1,
    seq: 9,
    at: 12,
    node: 2,
    text: 'charged order 7 again',
    rule: 'message',
    decides: true,
    isMistake: true,
    place: 'shop.ts:14',
    within: 'ioredis/built/Redis.js:332',
    wrapper: 'p-retry/index.js:57',
    differs: true,
    isMinor: true,
    isRequired: true,
    statesFromUs: 5,
    states: [{ node: 0, text: 'view 3' }],
    strand: 'A',
    mistake: { places: ['a.ts:2'], lines: ['a.ts:1', 'a.ts:2'], data: ['orders'], way: [], caller: 'pay' },
    skipped: 2,
    message: { from: 0, label: 'request', seq: 8 },
    arrow: { from: 0, to: 2, kind: 'request', text: 'POST /charge' },
    dispensable: { connection: ' (connection 2)', sentAt: ', sent at 0.001 s', failedRequest: 'COMMIT' },
  };
  const isolation = 'Two transactions overlap.';
  const document = toRunDocument(campaign([{ ...outcome(1, [lostEntry]), timeline: [step], isolation }]));
  const reading = readResult(Buffer.from(JSON.stringify(document)));
  if (!('document' in reading)) throw new Error(reading.problem);
  expect(toRunDocument(fromRunDocument(reading.document))).toEqual(document);
  expect(JSON.stringify(document)).toContain('"decides":true');
  expect(JSON.stringify(document)).toContain(isolation);
});

test('faults and coverage goals keep their counts whatever their names, and hold only counts by name', () => {
  const document = toRunDocument(campaign([outcome(1)]));
  const read = (goals: unknown) =>
    readResult(
      Buffer.from(
        JSON.stringify({ ...document, scenarios: [{ ...document.scenarios[0], goalHits: goals }] }),
      ),
    );
  const odd = JSON.parse('{"__proto__":3,"constructor":0,"a":1}') as object;
  const reading = read(odd);
  if (!('document' in reading)) throw new Error(reading.problem);
  expect(Object.entries(reading.document.scenarios[0]!.goalHits)).toEqual(Object.entries(odd));
  for (const bad of [[], null, 3, { a: -1 }, { a: '1' }]) expect(read(bad)).toHaveProperty('problem');
});

test('a document of schema 4 can be read; counts that it lacks are taken as complete', () => {
  const now = toRunDocument(campaign([outcome(1), outcome(2)]));
  const [scenario] = now.scenarios;
  const { touched: _touched, counts, ...rest } = scenario!;
  const { activeRuns: _activeRuns, ...counted } = counts;
  const before = { ...now, schema: 4, scenarios: [{ ...rest, counts: counted }] };
  const reading = readResult(Buffer.from(JSON.stringify(before)));
  if (!('document' in reading)) throw new Error(reading.problem);
  expect(toRunDocument(fromRunDocument(reading.document))).toEqual(now);
});

test('untrusted results come before a violation, and an interruption before both', () => {
  const violated = campaign([outcome(1, [lostEntry])]);
  const trouble = {
    scenario: 'crash-during-fsync',
    seed: 1,
    message: 'event 7 differs',
    file: null,
    trace: null,
  };
  expect(verdictOf({ ...violated, nondeterminism: [trouble] })).toBe('nondeterministic');
  expect(verdictOf({ ...violated, nondeterminism: [trouble], interrupted: true })).toBe('interrupted');
});

test('a campaign without runs, or with a scenario without runs, is undecided, never held', () => {
  const cut = campaign([outcome(1)]);
  expect(verdictOf(cut)).toBe('held');
  expect(verdictOf({ ...cut, scenarios: [...cut.scenarios, ...campaign([]).scenarios] })).toBe('undecided');
  expect(verdictOf(campaign([]))).toBe('undecided');
});
