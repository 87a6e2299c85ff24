import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import type { Violation } from '../../finding.ts';
import type { WatchContext } from '../../property.ts';
import { raftProgress, WROTE_AGAIN } from './raft-progress.ts';

/** Two replicas and a client. The faults end at 10 s, and a write has 6 s. */
function afterFaults() {
  const failed: string[] = [];
  const context = {
    servers: [0, 1],
    startCount: () => ({ count: 0 }),
    fail: ({ rule }: Violation) => failed.push(rule),
  } as unknown as WatchContext;
  const watch = raftProgress({ electionMs: 200, startMs: 0, durationMs: 10_000 }).watch(context);
  const see = (second: number, node: number, observation: object) =>
    watch.on[(observation as Observation).kind]!(observation as never, {
      at: second * 1e6,
      node,
      group: 0,
      boot: 1,
      seq: 0,
    });
  see(9, 0, { kind: 'raftSent', number: 1 });
  see(10, 0, { kind: 'healed' });
  see(11, 2, { kind: 'judging', name: 'writeAgain' });
  const hears = (second: number, node: number, number: number) =>
    see(second, node, { kind: 'raftGot', number, from: 1 - node });
  const verdictAt = (second: number) => (watch.waits!(second * 1e6) ? 'waits' : (failed[0] ?? 'passed'));
  return { see, hears, verdictAt };
}

test('the time counts from when the replicas have heard each other again', () => {
  const { hears, verdictAt } = afterFaults();
  hears(11, 0, 2);
  // This message was sent before the faults ended.
  hears(12, 1, 1);
  hears(13, 1, 3);
  expect([18.9, 19].map(verdictAt)).toEqual(['waits', 'no-progress']);
});

test('if they never do, it counts from when a back-off must be over', () => {
  expect([25.9, 26].map(afterFaults().verdictAt)).toEqual(['waits', 'no-progress']);
});

test.each([{ kind: WROTE_AGAIN }, { kind: 'judged', name: 'writeAgain' }])(
  '%j ends the wait',
  (observation) => {
    const { see, verdictAt } = afterFaults();
    see(12, 2, observation);
    expect(verdictAt(60)).toBe('passed');
  },
);
