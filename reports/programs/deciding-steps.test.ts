import { describe, expect, test } from 'vitest';
import { evidence, type Finding } from '../../properties/finding.ts';
import { RecordBuilder } from '../../properties/run/run-record.test-support.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { logOf } from './log/log.ts';
import { programTimeline } from './program-timeline.ts';
import { RecordedServices } from './recorded-services.test-support.ts';
import { mustStay, timelineSentence, type Timeline } from '../timeline/step.ts';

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

describe('the timeline of programs keeps', () => {
  const stayingOf = (record: RunRecord, finding: Finding): string[] =>
    staying(programTimeline(record, logOf(record, finding), finding).timeline, record);

  test('the message that raised the term of a replica, and the last one that it read', () => {
    const run = new RecordBuilder(2);
    let number = 0;
    const send = (from: number, term: number, atMs: number): number => {
      number += 1;
      const message = { type: 'RequestVote', group: null, term, lastIndex: 0, lastTerm: 0 };
      const sent = { number, to: 1 - from, message, shows: [], breach: null, lines: [] };
      const step = run.step(from, { at: 1_000 * atMs, observed: [{ kind: 'raftSent', ...sent }] });
      if (from === 0) run.step(1, { observed: [{ kind: 'raftGot', number, from, message }] });
      return step;
    };
    for (const [i, term] of [1, 2, 2, 2].entries()) send(0, term, 1_000 * i);
    const last = send(1, 2, 3_050);
    const record = { ...run.record(), traits: { showsByNotes: true, hasConnections: true } };
    const finding = findingAt(record, [last]);
    const { timeline } = programTimeline(record, logOf(record, finding), finding);
    expect(timeline.filter(mustStay).map(({ node, at }) => [node, at / 1_000])).toEqual([
      [1, 1_001],
      [0, 3_000],
      [1, 3_001],
      [1, 3_050],
    ]);
  });

  test('the crash of a replica that lacks an edit, although other crashes are nearer to that edit', () => {
    const run = new RecordedServices('server', 'client-1', 'client-2', 'client-3');
    const edit = { id: 'e1', author: 1, at: run.nowUs };
    for (const host of [...Array<string>(10).fill('client-3'), 'client-2']) {
      run.happens(host, 'crashed');
      run.happens(host, 'started');
    }
    const finding = {
      ...run.fails('An edit is missing.'),
      detail: { kind: 'sync' as const, stuck: { replica: 2, edit } },
    };
    expect(stayingOf(run.record(), finding)).toContain('client-2 crashed');
  });
});
