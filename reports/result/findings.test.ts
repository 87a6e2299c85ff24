import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from './campaign.test-support.ts';
import { dropRepeatedWarnings, findingsOf } from './findings.ts';
import { campaignWith } from './findings.test-support.ts';
import { fromRunDocument, toRunDocument } from './json.ts';
import { readResult } from './result.ts';
import { verdictOf } from './verdict.ts';

test('wrong data comes first, then crashes and hangs, then missing defences', () => {
  const tally = campaignWith(
    { property: 'calls-end', rule: 'no-time-limit', topic: '1' },
    { property: 'calls-end', rule: 'never-ends', topic: '2' },
    { property: 'no-crashes', rule: 'threw' },
    { property: 'nobodyPaysTwice', rule: 'assertion-failed' },
  );
  expect(findingsOf(tally).map(({ number, harm, seed }) => [number, harm, seed])).toEqual([
    [1, 'data', 4],
    [2, 'crash', 3],
    [3, 'hang', 2],
    [4, 'defence', 1],
  ]);
});

test('findings of one check at one line are one entry', () => {
  const at = (topic: string) => ({ property: 'lost-updates', topic });
  const listed = findingsOf(campaignWith(at('7'), at('9'), at('7')));
  expect(listed.map((one) => one.status === 'new' && one.kinds.length)).toEqual([2, 1]);
});

test('a known finding comes last, fails nothing, and survives in the document', () => {
  const tally = campaignWith({ property: 'lost-updates' });
  const [scenario] = tally.scenarios;
  Object.assign(scenario!, { known: scenario!.kinds, kinds: [], violations: [] });
  const reading = readResult(new TextEncoder().encode(JSON.stringify(toRunDocument(tally))));
  if (!('document' in reading)) throw new Error(reading.problem);
  expect(reading.document.findings).toMatchObject([
    {
      status: 'known',
      places: [{ file: 'shop.ts', line: 1 }],
      cause: null,
      command: expect.stringContaining('replay'),
    },
  ]);
  const read = fromRunDocument(reading.document);
  expect([verdictOf(read), findingsOf(read)[0]!.status]).toEqual(['held', 'known']);
});

test('a half-done request that a trial has found is no warning, whichever function reaches its line', () => {
  const halfDone = { ...lostEntry, rule: 'half-done' };
  const warning = (subject: string, line: string) => {
    const finding = { ...halfDone, property: 'half-done', passedLines: ['repo.ts:3', line] };
    return { finding, subject, toRule: '', toSilence: '' };
  };
  const ofTrial = {
    ...halfDone,
    subject: 'POST /orders alone',
    place: 'shop.ts:7',
    about: { function: 'buy' },
  };
  const warnings = [warning('buyAgain', 'shop.ts:7'), warning('refund', 'shop.ts:20')];
  const tally = campaign([outcome(1, [ofTrial]), { ...outcome(2), warnings }]);
  dropRepeatedWarnings(tally.scenarios[0]!);
  expect(findingsOf(tally)).toMatchObject([{ status: 'new' }, { warning: { subject: 'refund' } }]);
});
