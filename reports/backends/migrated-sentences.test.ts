/** The sentences in this file are those of releases 0.1 to 0.8. Do not change them to today's wording. */
import { expect, test } from 'vitest';
import type { TimelineStep } from '../timeline/step.ts';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import { untriedLines } from './trial-lines.ts';
import { findingWithFacts, timelinesWithFacts } from '../migrations/sentences.ts';
import { toRunDocument } from '../result/json.ts';
import { readResult } from '../result/result.ts';

const replicas = { servers: 3 };
const programs = { servers: 2, hostNames: ['db', 'shop', 'client-1'] };

function step(node: number | null, text: string, from?: number, label = 'request'): TimelineStep {
  const message = from !== undefined && { message: { from, label, seq: 0 } };
  return { number: 1, seq: 1, at: 0, node, text, rule: 'message', ...message };
}

test.each([
  [programs, step(1, 'got from client-1, sent at 1.000 s: POST /pay', 2), '2 1 request POST /pay'],
  [programs, step(0, 'answered shop: GET paid:7 → nil', 1), '0 1 response GET paid:7 → nil'],
  [programs, step(0, 'ran for client-1: UPDATE orders', 1), '1 0 request ran for client-1: UPDATE orders'],
  [programs, step(2, 'was answered: paid', 1), '1 2 response paid'],
  [programs, step(2, 'found: order 7 was charged twice', 1), undefined],
  [programs, step(0, 'answered nobody: ok'), undefined],
  [replicas, step(1, 'heard from c0: put k1', 3), '3 1 request put k1'],
  [replicas, step(1, 'sent n2 a message that was lost: append term 3'), '1 2 lost append term 3'],
  [replicas, step(1, 'voted, on vote from n0', 0, 'vote'), '0 1 request vote → voted'],
  [replicas, step(null, 'A fault began: partition'), undefined],
])('a stored step gets its arrow: %#', (hosts, stored, expected) => {
  const [{ arrow } = stored] = timelinesWithFacts({ timeline: [stored] }, hosts).timeline;
  expect(arrow && `${arrow.from} ${arrow.to} ${arrow.kind} ${arrow.text}`).toBe(expected);
});

test('the steps of both compared runs get the parts that a report may cut', () => {
  const steps = [
    step(0, 'answered shop (connection 2, in a transaction), sent at 1.204 s: COMMIT → error 40001'),
  ];
  const stored = { explanation: { beside: { failing: steps, holding: steps } } };
  const { failing, holding } = timelinesWithFacts(stored, programs).explanation.beside;
  expect(holding).toEqual(failing);
  expect(failing[0]?.dispensable).toEqual({
    connection: ' (connection 2, in a transaction)',
    sentAt: ', sent at 1.204 s',
    failedRequest: 'COMMIT',
  });
});

test('a stored finding gets its short message, and the line that accepts it', () => {
  const acceptLine = "To accept it: atomicCalls({ except: ['pay'] })";
  const finding = { message: 'Although no fault was in force, pay() failed.', details: ['more', acceptLine] };
  expect(findingWithFacts(finding)).toEqual({
    ...finding,
    shortMessage: 'pay() failed.',
    acceptLine,
  });
});

test.each([
  ['0.1.0', true],
  ['0.7.0', true],
  ['0.8.0', false],
  ['0.10.0', false],
  ['1.0.0', false],
])('the sentences in a result of %s are parsed: %s', (version, isParsed) => {
  const timeline = [step(1, 'answered n0: ok')];
  const document = { ...toRunDocument(campaign([{ ...outcome(1, [lostEntry]), timeline }])), version };
  const reading = readResult(Buffer.from(JSON.stringify(document)));
  if (!('document' in reading)) throw new Error(reading.problem);
  expect(reading.document.scenarios[0]?.told[0]?.story?.[0]?.arrow !== undefined).toBe(isParsed);
});

test.each([
  ['0.7.0', true],
  ['0.8.0', true],
  ['0.9.0', false],
])('the details in a result of %s are parsed: %s', (version, isParsed) => {
  const editLine = 'It needs an account that was changed in the simulated database: users.role = "warden".';
  const details = ['• put 1', '  put 2', '✗ get 0', '(the marks)', editLine];
  const document = { ...toRunDocument(campaign([outcome(1, [{ ...lostEntry, details }])])), version };
  const reading = readResult(Buffer.from(JSON.stringify(document)));
  if (!('document' in reading)) throw new Error(reading.problem);
  const facts = { editLine, detailRoles: ['proof', 'context', 'wrong', 'legend', 'context'] };
  expect(reading.document.scenarios[0]?.told[0]?.finding).toEqual({
    ...lostEntry,
    details,
    ...(isParsed && facts),
  });
});

test('a refused route in a result of 0.7.0 still gets its advice', () => {
  const lines = untriedLines({ 'POST /closed never succeeded in the survey (status 403)': 0 });
  expect(lines.flat().join('\n')).toContain('To test a refused route');
});
