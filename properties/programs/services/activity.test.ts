import { expect, test } from 'vitest';
import { Activity } from './activity.ts';

test.each([
  ['a.ts:9', { hasInexactLines: true }, ['a.ts:9']],
  ['a.ts:9', {}, []],
  ['a.ts:30', { hasInexactLines: true }, []],
  ['b.ts:9', { hasInexactLines: true }, []],
] as const)('a stopped loop at %s, and a baseline with a.ts:22 and %j', (place, mark, stopped) => {
  const work = { service: 'api', peer: '', request: '', place: 'a.ts:22', periodUs: 10, count: 0, ...mark };
  const plan = {
    services: [{ name: 'api', hosts: [0] }],
    baseline: { background: [{ kind: 'timer', ...work }] },
  };
  const activity = new Activity(plan as never);
  activity.on.loopRan?.({ kind: 'loopRan', place }, { node: 0, at: 1, group: 0, boot: 1, seq: 1 });
  expect(activity.differences(100, 200).map(({ work }) => work.place)).toEqual(stopped);
});
