import { expect, test } from 'vitest';
import { verdictSentence } from '../terminal/terminal.ts';
import { campaign, outcome } from './campaign.test-support.ts';
import { NOT_READY } from './idle-runs.ts';

test('one seed whose clients could not begin misses its coverage, and the verdict says why', () => {
  const idle = outcome(1);
  const counts = { ...idle.counts, operationsOk: 0, operationsFail: 5 };
  const verdict = (unserved: string) => verdictSentence(campaign([{ ...idle, counts, unserved }]));
  expect(verdict(`${NOT_READY}: api did not listen`)).toMatch(/^Coverage not met: .*api did not listen;/);
  expect(verdict('api refused connections')).toMatch(/^Coverage not met: none of 6 operations succeeded/);
});

test('so does one seed of programs in which no call succeeded', () => {
  const idle = outcome(1);
  const tally = campaign([{ ...idle, counts: { ...idle.counts, operationsOk: 0, operationsFail: 5 } }]);
  Object.assign(tally.scenarios[0]!.about, { traits: { showsByNotes: true, hasConnections: true } });
  expect(verdictSentence(tally)).toMatch(/^Coverage not met/);
});
