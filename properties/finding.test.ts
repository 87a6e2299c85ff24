import { expect, test } from 'vitest';
import { textsIn, type Finding } from './finding.ts';

function finding(rule: string, message: string): Finding {
  return { property: 'healthy', rule, message, at: 0, seq: 0, nodes: [], evidence: [] };
}

test.each([
  ['no-time-limit', 'A call of pay() has no timeout. client has waited.', 'pay() has no time limit'],
  ['no-time-limit', 'A call of pay() has no timeout. client has waited.', 'pay() has no timeout'],
  ['time-out', 'Although no fault was in force, pay() of client failed with ETIMEDOUT.', 'time-out'],
  ['dropped', 'shop was working on GET / when SIGTERM came, and ended without a response.', 'an answer'],
  ['amplified', 'pay() caused 40 requests. In a baseline run, such a call causes at most 3.', 'calm run'],
])('%s: "%s" has the text "%s"', (rule, message, text) => {
  expect(textsIn(finding(rule, message), [text, 'something else'])).toEqual([text]);
});

test('an earlier word matches no finding that never had it', () => {
  const race = finding('race', 'Neither order of the two gives these responses. Error: timeout');
  expect(textsIn(race, ['answer', 'time limit', 'time-out'])).toEqual([]);
});
