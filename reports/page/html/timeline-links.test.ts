import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { picturePage } from './picture-page.test-support.ts';
import type { RunPage } from '../run-page.ts';
import { timelineLinks } from './timeline-links.ts';

const picture = picturePage();

test('a step links to the steps that led to it, by messages and on its own host', () => {
  const links = timelineLinks(picture);
  expect(links[9]).toEqual({ causes: [6, 9], effects: [] });
  expect(links[5]).toEqual({ causes: [5], effects: [7, 10] });
});

test('a step without a host has no links', () => {
  expect(timelineLinks(picture)[3]).toEqual({ causes: [], effects: [] });
});

/**
 * A run with a few events on three hosts. Some receive earlier messages, and some are steps of the timeline.
 */
const runs = fc
  .array(fc.record({ host: fc.nat(2), from: fc.option(fc.nat(30)), example: fc.boolean() }), {
    maxLength: 30,
  })
  .map((drawn): RunPage => {
    const { timeline } = picture;
    const sent: number[] = [];
    const message = drawn.map(({ from }, i) => (from === null || from >= i ? -1 : sent.push(from) - 1));
    const steps = drawn.flatMap(({ example }, i) => (example ? [i] : [])).slice(0, 12);
    return {
      ...picture,
      stepEvents: steps,
      steps: steps.map((_, i) => ({ ...picture.steps[0]!, number: i + 1 })),
      timeline: {
        ...timeline,
        events: {
          ...timeline.events,
          seq: drawn.map((_, i) => i),
          message,
          previous: drawn.map(({ host }, i) => drawn.findLastIndex((one, k) => k < i && one.host === host)),
        },
        messages: { ...timeline.messages, sent },
      },
    };
  });

test('a step links exactly to the steps of its causal past without another step between', async () => {
  await fc.assert(
    fc.property(runs, (page) => {
      const { events, messages } = page.timeline;
      const pastOf = (event: number): Set<number> => {
        const causes = [events.previous[event]!, messages.sent[events.message[event]!] ?? -1];
        return new Set(causes.filter((one) => one >= 0).flatMap((one) => [one, ...pastOf(one)]));
      };
      const pasts = page.stepEvents.map(pastOf);
      const before = (a: number, b: number): boolean => pasts[b]!.has(page.stepEvents[a]!);
      const all = [...page.stepEvents.keys()];
      timelineLinks(page).forEach(({ causes }, step) => {
        const nearest = all.filter(
          (one) => before(one, step) && !all.some((other) => before(one, other) && before(other, step)),
        );
        expect(causes).toEqual(nearest.map((one) => one + 1));
      });
    }),
    { numRuns: 200 },
  );
});

test('the links of a timeline with more than 32 steps do not wrap around', () => {
  const page = picturePage();
  const places = Array.from({ length: 40 }, (_, i) => i);
  const chain = { seq: places, previous: places.map((i) => i - 1), message: places.map(() => -1) };
  const timeline = { ...page.timeline, events: { ...page.timeline.events, ...chain } };
  const links = timelineLinks({ ...page, stepEvents: places, timeline });
  expect(links.slice(-2)).toEqual([
    { causes: [38], effects: [40] },
    { causes: [39], effects: [] },
  ]);
});
