/** Most runs end with a violation, so people look at the last instant most. */
import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { RecordBuilder } from '../../../properties/run/run-record.test-support.ts';
import { runPageOf } from '../data/run-page-of.ts';
import type { RunPage } from '../run-page.ts';
import { stateAt } from '../state/state-at.ts';

const recovered = (base: number, terms: readonly number[]): Observation => ({
  kind: 'recovered',
  term: 3,
  votedFor: null,
  base,
  baseTerm: 1,
  terms,
  sums: terms,
  repairing: false,
});
const started: Observation = { kind: 'started' };
const crashed: Observation = { kind: 'crashed', power: true };

/** Two servers. The first one makes these steps, a millisecond apart. */
function pageOf(...steps: readonly (readonly Observation[])[]): RunPage {
  const run = new RecordBuilder(2);
  run.step(1, { observed: [started, recovered(0, [])] });
  for (const observed of steps) run.step(0, { observed });
  const record = run.record();
  const { seed, servers, hosts, events, untilUs } = record;
  const reported = { version: '', commit: '', node: '', failingSeeds: null, command: '', vitestTest: '' };
  return runPageOf({
    record,
    finding: null,
    timeline: [],
    rule: null,
    linearizability: null,
    whatIf: null,
    about: { scenario: 'by-hand', seed, hash: null, servers, hosts, events, untilUs, ...reported },
  });
}
const atEnd = (page: RunPage) => stateAt(page, page.timeline.events.seq.length - 1).nodes[0];

test('a server that restarts at the last event is up; any other crashed one is down', () => {
  expect(atEnd(pageOf([started, recovered(0, [1])], [crashed], [started, recovered(0, [1])]))).toMatchObject({
    up: 'up',
    role: { now: 'follower' },
  });
  expect(atEnd(pageOf([started, recovered(0, [1])], [crashed]))).toMatchObject({ up: 'crashed' });
});

test('a server that starts from a snapshot has committed what the snapshot holds', () => {
  const snapshot: Observation = {
    kind: 'snapshotRestored',
    index: 6,
    term: 2,
    digest: 0,
    from: 'disk',
    file: '',
  };
  expect(atEnd(pageOf([started, recovered(4, [2, 2, 3]), snapshot]))?.commit.now).toBe(6);
});
