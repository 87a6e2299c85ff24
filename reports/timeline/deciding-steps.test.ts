import { describe, expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { evidence, type Finding } from '../../properties/finding.ts';
import { RecordBuilder } from '../../properties/run/run-record.test-support.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { mustStay, timelineSentence, type Timeline } from './step.ts';
import { buildTimeline } from './timeline.ts';

/** A finding whose evidence is the first observation of each of these steps. */
function findingAt(record: RunRecord, cited: readonly number[]): Finding {
  const { steps, observations } = record;
  const all = cited.map((step) =>
    evidence(observations.find((one) => one.step === step)!.observation, {
      at: steps.at[step]!,
      node: steps.host[step]!,
    }),
  );
  const nodes = [...new Set(all.map(({ node }) => node))];
  return { property: 'p', message: 'Wrong.', at: record.untilUs, seq: record.events, nodes, evidence: all };
}

/** The sentences that no report may leave out. */
function staying(timeline: Timeline, record: RunRecord): string[] {
  return timeline.filter(mustStay).map((step) => timelineSentence(step, record));
}

describe('the timeline of a protocol keeps', () => {
  const saw = (kind: string, fields: object = {}) => ({ observed: [{ kind, ...fields } as Observation] });
  const stayingOf = (record: RunRecord, ...cited: number[]): string[] =>
    staying(buildTimeline(record, findingAt(record, cited)), record);

  test('the input of the violating step and its sender, even for a late heartbeat', () => {
    const run = new RecordBuilder(3);
    const late = run.send(run.step(0), 1, 'heartbeat');
    for (let i = 0; i < 30; i += 1) run.step(1, { message: run.send(run.step(2), 1, 'append') });
    const last = run.step(1, { message: late, ...saw('logTruncated', { from: 1, last: 3 }) });
    expect(stayingOf(run.record(), last)).toEqual([
      'n0 sent n1: heartbeat',
      'n1 removed entries 1–3 from its log, on heartbeat from n0',
    ]);
  });

  test('the server that responded, with its restart and the snapshot that it installed', () => {
    const run = new RecordBuilder(2, 3);
    const first = run.step(0, saw('changed'));
    run.step(1, saw('crashed', { power: false }));
    run.step(1, { kind: 'start', ...saw('started') });
    run.step(1, saw('snapshotRestored', { index: 9, term: 1, digest: 0, from: 'leader' }));
    const reply = run.send(run.step(1, saw('readServed', { index: 9, leading: false })), 2, 'reply');
    run.step(1, saw('crashed', { power: true }));
    const last = run.step(2, { message: reply, ...saw('heard') });
    expect(stayingOf(run.record(), first, last).slice(1, -1)).toEqual([
      'n1 crashed',
      expect.stringMatching(/^n1 (re)?started/),
      expect.stringMatching(/^n1 restored the snapshot at 9 from the leader/),
      expect.stringMatching(/^n1 served a read .*, and replied to c0$/),
    ]);
  });

  test('the append that cut a log, though the loss shows only later', () => {
    const run = new RecordBuilder(2);
    const first = run.step(0, saw('acknowledged'));
    run.step(1, { message: run.send(first, 1, 'append'), ...saw('logTruncated', { from: 1, last: 3 }) });
    const last = run.step(1, saw('lacks'));
    expect(stayingOf(run.record(), first, last)).toContain(
      'n1 removed entries 1–3 from its log, on append from n0',
    );
  });

  test('the message that brought the term, and the step that began an fsync', () => {
    const run = new RecordBuilder(2);
    run.step(1, { message: run.send(run.step(0), 1, 'vote'), ...saw('termChanged', { term: 4 }) });
    const file = { file: 'log', length: 8 };
    run.step(1, saw('fsyncStarted', file));
    const observed = [
      { kind: 'voted', term: 4, candidate: 0 },
      { kind: 'fsynced', ...file },
    ];
    const last = run.step(1, { kind: 'fsynced', observed });
    expect(stayingOf(run.record(), last)).toEqual([
      'n1 heard from n0: vote',
      expect.stringMatching(/, and began an fsync$/),
      'n1 voted for n0 in term 4, at the end of an fsync',
    ]);
  });

  test('each fault of a run that has few, however long ago it ended', () => {
    const run = new RecordBuilder(2);
    run.faults.push({ fault: 'lossy', hosts: [0], seq: 1, fromUs: 0, toUs: 10, cut: null });
    const last = run.step(1, { seq: 2, at: 60_000_000, ...saw('wrong') });
    expect(stayingOf({ ...run.record(), plannedFaults: 1 }, last)[0]).toBe('A fault began: lossy (n0)');
    expect(stayingOf({ ...run.record(), plannedFaults: 30 }, last)).toHaveLength(1);
  });

  test('a request of the evidence that another replica has ignored, as far as there is room', () => {
    const run = new RecordBuilder(2);
    run.step(0, saw('entryAppended', { index: 1, term: 1, sum: 0, entry: 'noop', leading: true }));
    const first = run.step(1, saw('readArrived'));
    run.step(0, { message: run.send(first, 0, 'readIndex') });
    const last = run.step(1, { message: run.send(run.step(0), 1, 'append'), ...saw('stillOwed') });
    const timeline = buildTimeline(run.record(), findingAt(run.record(), [first, last]));
    expect(timeline.map(({ text }) => text)).toContain('heard from n1: readIndex, and sent nothing then');
  });

  test('only what has happened in the group of the finding', () => {
    const run = new RecordBuilder(1);
    const appended = { index: 5, sum: 0, entry: 'command', leading: true };
    run.step(0, saw('entryAppended', { ...appended, term: 7 }));
    run.step(0, saw('entryAppended', { ...appended, term: 2 }));
    const last = run.step(0, saw('committed', { index: 5, term: 2, leading: true }));
    const observations = run.record().observations.map((one) => ({ ...one, group: Math.min(one.step, 1) }));
    const record = { ...run.record(), observations };
    const timeline = buildTimeline(record, { ...findingAt(record, [last]), about: { group: 1 } });
    expect(timeline.filter(({ rule }) => rule === 'entry').map(({ text }) => text)).toEqual([
      'appended entry 5 (term 2) as leader',
    ]);
  });
});
