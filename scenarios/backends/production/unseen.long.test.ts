/** More of `unseen.test.ts`. */
import { expect, test } from 'vitest';
import { crashes, inMacrotask, runSeed, type Nemesis } from '../index.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { hosts } from '../../../sim/faults/targets.ts';
import { outage, shop, verdictOf } from './unseen.test-support.ts';
import { run } from './healthy.test-support.ts';

test.each([
  ['long-poll', outage, ''],
  ['hangs', { ...outage, options: { hangs: { except: ['GET /orders/*'] } } }, ''],
  ['hangs', { ...outage, options: { hangs: { except: ['order'] } } }, ''],
  ['hangs-and-audits', outage, '✗ handlers-end never-ends'],
  ['refuses', {}, ''],
  ['complains', { options: { logs: { rule: ['shop'] } } }, '✗ logged-errors without-fault'],
  ['complains', { options: { logs: { except: ['Error: no price*'] } } }, ''],
  ['complains-for-ever', outage, '? logged-errors goes-on'],
  ['complains-for-a-while', outage, ''],
  ['stops-its-timer', outage, '? background-resumes stopped'],
  ['stops-polling', { ...outage, options: { background: false } }, ''],
  ['unsubscribed', outage, '? background-resumes stopped'],
  ['subscribes-twice', outage, '? background-resumes doubled'],
  ['subscribes', outage, ''],
  ['reconnects', outage, '? background-resumes reconnects'],
])('%s (case %#)', async (way, setting, expected) => {
  expect(await verdictOf(shop(way, setting))).toBe(expected);
});

test('a warning of a printed error has its line', async () => {
  const [warning] = (await run(shop('complains', {}))).warnings!;
  expect(warning!.finding.message).toMatch(
    /^shop printed an error \d+ times without a fault: .* \(shop.mjs:28\)$/,
  );
  expect(warning!.subject).toBe('shop: Error: no price for article *');
});

const bothDown: Nemesis = {
  faults: [crash],
  drawEpisodes: () =>
    [1_000_000, 200_000].map((durationUs, host) => ({
      fault: crash.id,
      when: { atUs: 1_000_000 },
      durationUs,
      target: hosts(host),
      args: {},
    })),
};

test('a server that fails fast and then comes up gets a warning', async () => {
  expect(await verdictOf(shop('fails-fast', { faults: [bothDown] }))).toBe('? no-crashes failed-start');
  expect(await verdictOf(shop('fails-fast', { faults: [bothDown], options: { starts: false } }))).toBe('');
});

test('one that never comes up again is a violation', async () => {
  const faults = [crashes({ only: 'shop', everyMs: 2_500, downMs: 600, power: 0 })];
  const { findings } = await run(shop('never-again', { faults, options: { withinMs: 120_000 } }));
  expect(findings).toMatchObject([{ property: 'no-crashes', observed: { answer: 'it never came up' } }]);
});

test('so is a replica that is restarted slowly, while the others serve', async () => {
  const faults = [crashes({ only: 'shop-1', everyMs: 2_500, downMs: 600, power: 0 })];
  const service = { replicas: 2, restartMs: 60_000 };
  const options = { replicas: false, withinMs: 120_000 };
  expect(await verdictOf(shop('never-again', { faults, service, options }))).toBe('✗ no-crashes threw');
});

test('the timeline of a crash names the timer whose work it was', async () => {
  const { timeline } = await inMacrotask(() => runSeed(shop('dies-in-a-timer'), 2));
  expect(timeline!.map(({ text }) => text).join()).toMatch(
    /nobody caught it. The rejected promise .* It was the work of an interval of 200 ms, set at shop.mjs:\d+/,
  );
});
