/**
 * Pages of long runs: what is drawn of them, what is counted, and that both together are all; and how large
 * they become.
 */
import { expect, test } from 'vitest';
import { decodePage } from '../../../reports/page/decode-page.ts';
import { encodePage } from '../../../reports/page/encode-page.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import { stateAt } from '../../../reports/page/state/state-at.ts';
import { longRun } from './long-run.test-support.ts';

const input = longRun(90_000);
const whole = runPageOf(input);
const bounded = runPageOf(input, { messages: 6_000, steps: 9_000 });

test('a run within the bounds is drawn whole', () => {
  const { timeline } = whole;
  expect(timeline.density).toBeNull();
  expect(timeline.window).toEqual({ fromUs: 0, toUs: input.record.untilUs });
  expect(timeline.messages.sent).toHaveLength(input.record.messages.step.length);
});

test('of a longer one all of a window round the violation is drawn', () => {
  const { window, events, messages } = bounded.timeline;
  expect(window.fromUs).toBeGreaterThan(0);
  expect(window.fromUs).toBeLessThan(bounded.verdict.atUs);
  expect(window.toUs).toBeGreaterThanOrEqual(bounded.verdict.atUs);
  const within = (us: number): boolean => us >= window.fromUs && us <= window.toUs;
  const all = whole.timeline;
  expect(events.atUs.filter(within)).toEqual(all.events.atUs.filter(within));
  expect(messages.sentUs.filter(within)).toEqual(all.messages.sentUs.filter(within));
  expect(messages.sent.length).toBeLessThanOrEqual(6_000);
  // Ends of messages that cross the window's edge come on top.
  expect(events.seq.length).toBeLessThanOrEqual(9_500);
});

test('what is not drawn is counted, when it was sent', () => {
  const { density, messages } = bounded.timeline;
  const counted = density!.messages.reduce((sum, one) => sum + one, 0);
  expect(counted + messages.sent.length).toBe(input.record.messages.step.length);
  expect(density!.messages.length).toBeLessThanOrEqual(2_000);
});

test('outside the window there is nothing but what happened before the violation, and its messages', () => {
  const { window, events, messages, slice } = bounded.timeline;
  const ends = new Set([...messages.sent, ...messages.received, ...slice, ...bounded.stepEvents]);
  const strangers = events.atUs.flatMap((at, event) =>
    (at < window.fromUs || at > window.toUs) && !ends.has(event) ? [event] : [],
  );
  expect(strangers).toEqual([]);
});

test('operations, roles, faults and the timeline are of the whole run', () => {
  for (const part of ['roles', 'hostSpans', 'faults', 'operations'] as const)
    expect(bounded.timeline[part]).toEqual(whole.timeline[part]);
  expect(bounded.timeline.operations.id.length).toBeGreaterThan(2_000);
  expect(bounded.stepEvents.every((event, i) => event >= 0 || bounded.steps[i]!.node === null)).toBe(true);
});

test('the state at a step of the timeline is the same, however much is drawn', () => {
  bounded.stepEvents.forEach((event, i) => {
    if (event < 0) return;
    const state = stateAt(bounded, event, -1);
    const same = stateAt(whole, whole.stepEvents[i]!, -1);
    expect(state.nodes).toEqual(same.nodes);
    expect(state.columns.map((one) => one.index)).toEqual(same.columns.map((one) => one.index));
  });
});

test('the state of an event reads a small part of the changes of the logs', () => {
  const { log, events } = whole.timeline;
  let reads = 0;
  const change = new Proxy(log.change, { get: (all, row) => ((reads += 1), Reflect.get(all, row)) });
  const page = { ...whole, timeline: { ...whole.timeline, log: { ...log, change } } };
  // The first call builds the index.
  stateAt(page, 0);
  expect(reads).toBeGreaterThan(10_000);
  for (let i = 0; i < 100; i += 1) {
    reads = 0;
    stateAt(page, Math.floor((i * events.seq.length) / 100));
    expect(reads).toBeLessThan(600);
  }
});

test('an operation takes less than 30 bytes of the page, a drawn message less than 15: an hour of 100,000 is 5 MB', async () => {
  const text = encodePage(whole);
  const { operations, messages } = whole.timeline;
  expect(text.length).toBeLessThan(100_000 + 30 * operations.id.length + 15 * messages.sent.length);
  expect(await decodePage(text)).toEqual(whole);
});
