/** A sample of `true-to-trace.long.test.ts`, and the runs whose pages once said what had not happened. */
import { expect, test } from 'vitest';
import { markLine } from '../../../reports/page/lanes/mark-details.ts';
import { catalogued } from '../../bugs/catch.ts';
import { exactly, property, protocol, scenario } from '../../index.ts';
import { expectTrueMarks, expectTrueTotals, tracedRun } from './true-to-trace.test-support.ts';

test('the marks and the totals of runs with crashes and locks are those of their traces', () => {
  const runs = [1, 3].map((seed) => tracedRun(catalogued('lock-storm'), seed, 6_000_000));
  for (const run of runs) expectTrueMarks(run);
  expectTrueTotals(runs);
  expect(runs.flatMap(({ page }) => page.timeline.messages.fate)).toContain('down');
  expect(runs.flatMap(({ page }) => page.timeline.locks)).not.toEqual([]);
});

/** n0 sends a heartbeat to each other server every 100 ms. The property fails at the second round. */
const greeting = scenario({
  name: 'greeting',
  nodes: 4,
  durationMs: 1_000,
  network: { lossPpm: 0, duplicationPpm: 0 },
  process: protocol<{ type: 'heartbeat' }, { kind: 'greeted' }>().process(
    ({ node, servers, timers, clock, transport, emit }) => ({
      start() {
        if (node === 0) timers.set(0, clock.monotonicUs() + 100_000);
      },
      wake() {
        for (const to of servers.slice(1)) transport.send(to, { type: 'heartbeat' });
        emit({ kind: 'greeted' });
        timers.set(0, clock.monotonicUs() + 100_000);
      },
      receive() {},
    }),
  ),
  properties: [
    property('greets-once', {
      start: () => 0,
      on: {
        greeted(times, _observation, fail) {
          if (times === 1) fail('n0 greeted again.');
          return times + 1;
        },
      },
    }),
  ],
});

const faults = [
  { atMs: 50, fault: 'pause', hosts: ['n2'], forMs: 500 },
  { atMs: 50, fault: 'crash', hosts: ['n3'], forMs: 500 },
];
const run = tracedRun(exactly(greeting, { servers: 4, faults, untilMs: 1_000 }), 1);

test('a message that waits, or is on its way, is not called lost', () => {
  expectTrueMarks(run);
  const { fate } = run.page.timeline.messages;
  expect(fate).toEqual(['received', 'paused', 'down', 'on-its-way', 'on-its-way', 'on-its-way']);
  expect(markLine(run.page, { kind: 'message', place: 1 })).toContain('waiting at a paused host');
  expect(markLine(run.page, { kind: 'message', place: 3 })).toContain('on its way');
});

test("a message of a user's protocol is not hidden for its name", () => {
  expect(run.page.timeline.messages.routine).not.toContain(1);
});
