import { expect, test } from 'vitest';
import { warningLinesOf } from '../../terminal/counter-lines.ts';
import { verdictSentence } from '../../terminal/terminal.ts';
import { campaign, lostEntry, outcome } from '../../result/campaign.test-support.ts';
import { zeroCounts, type Counters } from '../../result/counts/counters.ts';
import { leftToTry } from '../../result/left-to-try.ts';
import type { CampaignTally } from '../../result/tally.ts';
import { inWords, missedIn } from '../../result/untested.ts';
import { exitCodes } from '../../result/exit-codes.ts';
import { verdictOf } from '../../result/verdict.ts';

const refused = ['refused POST /a', 'refused PUT /b'];

function oneSeed(writes: readonly string[], more: Counters = {}, seed = outcome(1)): CampaignTally {
  const whole = campaign([{ ...seed, counters: { ...zeroCounts({ writes }), ...more } }]);
  const scenarios = whole.scenarios.map((one) => ({
    ...one,
    about: { ...one.about, traits: { showsByNotes: true, hasConnections: true } },
  }));
  return { ...whole, scenarios };
}

test.each([
  [refused, 'none of its 2 writes works'],
  [[...refused, 'logout POST /bye'], 'none of its 2 writes works, apart from sign-up, login and logout'],
  [[...refused, 'login POST /login'], 'none of its 2 writes works, apart from sign-up and login'],
  [['refused POST /a'], 'its only write does not work'],
])('if no write works, the exit code is 4 (%#)', (writes, why) => {
  const tally = oneSeed(writes);
  expect(exitCodes[verdictOf(tally)]).toBe(4);
  expect(verdictSentence(tally)).toContain(`Coverage not met: ${why};`);
  expect(tally.scenarios.flatMap(missedIn).map(inWords)).toContain(why);
});

test.each([
  ['one write works', oneSeed([...refused, 'works POST /c']), 'held'],
  ['a seed has made one work', oneSeed(refused, { calls: { 'ok PUT /b': 1 } }), 'held'],
  ['there is only a login', oneSeed(['login POST /login']), 'held'],
  ['there is a violation', oneSeed(refused, {}, outcome(1, [lostEntry])), 'violated'],
])('the verdict stays if %s', (_, tally, verdict) => expect(verdictOf(tally)).toBe(verdict));

test('a refused route has never succeeded, also if no seed has called it', () => {
  const calls = ['ok POST /a', 'ok GET /b', 'ok GET /c'];
  const tally = oneSeed(refused, zeroCounts({ calls, 'refused-reads': ['GET /b'] }));
  expect(leftToTry(tally)).toMatchObject({ neverSucceeded: ['GET /b', 'POST /a'], notCalled: ['GET /c'] });
  expect(
    tally.scenarios
      .flatMap(warningLinesOf)
      .map(([, text]) => text)
      .filter((text) => text.includes('not called')),
  ).toEqual([expect.stringMatching(/^GET \/c /)]);
});
