import { describe, expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { RecordBuilder } from '../../properties/run/run-record.test-support.ts';
import { buildTimeline } from './timeline.ts';
import { timeline as schema } from '../result/timeline.ts';
import { stepTextMax, timelineSentence } from './step.ts';
import type { Finding } from '../../properties/finding.ts';

/**
 * n1 acknowledges entry 8 before it is durable, n0 commits it, and n1 loses it in a power cut. n2 is not
 * involved.
 */
function lostEntry(withCrash: readonly Observation[] = []) {
  const run = new RecordBuilder(3, 4);
  const asked = run.step(3, {
    observed: [{ kind: 'invoked', process: 0, id: 5, op: { f: 'put', key: 'k1', value: 9 } }],
  });
  const request = run.send(asked, 0, 'request');
  const appended = run.step(0, {
    message: request,
    observed: [
      { kind: 'entryAppended', index: 8, term: 3, sum: 1, entry: 'command', leading: true },
      { kind: 'recordsWritten', file: 'wal', end: 100, lastIndex: 8, lastTerm: 3 },
    ],
  });
  const sent = run.send(appended, 1);
  const follower = run.step(1, {
    message: sent,
    text: '0>1 #1 append term 3 +1',
    observed: [{ kind: 'entryAppended', index: 8, term: 3, sum: 1, entry: 'command', leading: false }],
  });
  const reply = run.send(follower, 0, 'appendReply');
  const apart = run.step(2, { observed: [{ kind: 'termChanged', term: 4 }] });
  const elsewhere = run.step(2, { observed: [{ kind: 'logTruncated', from: 8, last: 8 }] });
  const committed = run.step(0, {
    message: reply,
    observed: [{ kind: 'committed', index: 8, term: 3, leading: true }],
  });
  const crashed = run.step(1, { kind: 'fault', observed: [{ kind: 'crashed', power: true }, ...withCrash] });
  const recovered = run.step(1, {
    kind: 'start',
    observed: [
      { kind: 'started' },
      {
        kind: 'recovered',
        term: 3,
        votedFor: 0,
        base: 0,
        baseTerm: 0,
        terms: [1, 1, 1, 2, 2, 3, 3],
        sums: [],
        repairing: false,
      },
    ],
  });
  const { steps } = run.record();
  const finding: Finding = {
    property: 'committed-durable',
    message: 'Entry 8 (term 3) is lost.',
    at: steps.at[recovered]!,
    seq: steps.seq[recovered]!,
    nodes: [0, 1],
    about: { entry: 8, term: 3 },
    evidence: [
      {
        at: steps.at[committed]!,
        node: 0,
        text: 'committed 8',
        observation: { kind: 'committed', index: 8, term: 3 },
      },
      {
        at: steps.at[recovered]!,
        node: 1,
        text: 'recovered up to 7',
        observation: { kind: 'recovered', term: 3 },
      },
    ],
  };
  return { run, finding, apart, elsewhere, crashed };
}

describe('a timeline', () => {
  test('has the steps that led to the conflict, in order, and ends with it', () => {
    const { run, finding } = lostEntry();
    const timeline = buildTimeline(run.record(), finding);
    expect(
      timeline.map((step) => `${step.number} ${step.seq} ${timelineSentence(step, run.record())}`),
    ).toEqual([
      '1 2 n0 appended entry 8 (term 3) as leader',
      '2 3 n1 appended entry 8 (term 3), on append from n0',
      '3 6 n0 committed 8',
      '4 7 n1 lost power',
      '5 8 n1 recovered up to 7',
    ]);
    expect(timeline.map((step) => step.rule)).toEqual(['entry', 'entry', 'conflict', 'host', 'conflict']);
    expect(timeline[1]!.message).toEqual({ from: 0, label: 'append', seq: 2 });
    expect(timeline.map(({ arrow }) => arrow && `${arrow.from}>${arrow.to} ${arrow.text}`)).toEqual([
      '3>0 request → appended entry 8 (term 3) as leader',
      '0>1 append → appended entry 8 (term 3)',
      '1>0 appendReply → committed 8',
      undefined,
      undefined,
    ]);
    expect(schema.parse(timeline)).toEqual(timeline);
  });

  test('has the whole of a long step, whose reason comes last', () => {
    const losses = [{ path: '/0/segment-0000000000000035', how: 'reverted' }];
    const { run, finding } = lostEntry([{ kind: 'filesLost', losses }]);
    expect(buildTimeline(run.record(), finding).map(({ text }) => text)).toContain(
      'lost power, and the power cut undid a change of /0/segment-0000000000000035: it was not synced',
    );
  });

  test('has no steps that did not happen before the conflict', () => {
    const { run, finding, apart, elsewhere } = lostEntry();
    const record = run.record();
    const seqs = buildTimeline(record, finding).map((step) => step.seq);
    expect(seqs).not.toContain(record.steps.seq[apart]);
    expect(seqs).not.toContain(record.steps.seq[elsewhere]);
  });

  test('has the faults in force, and a crash as a step of its host', () => {
    const { run, finding, crashed } = lostEntry();
    const crash = run.record().steps.seq[crashed]!;
    const partition = { fault: 'partition', hosts: [1], seq: 4.5, fromUs: 4_500, toUs: Infinity, cut: null };
    const over = { fault: 'slow', hosts: [1], seq: 0.5, fromUs: 10, toUs: 20, cut: null };
    run.faults.push(over, partition, {
      fault: 'power-cut',
      hosts: [1],
      seq: crash,
      fromUs: 7_000,
      toUs: 8_000,
      cut: null,
    });
    const faults = buildTimeline(run.record(), { ...finding, at: 4e6 }).filter((step) => step.node === null);
    // The short fault counts, too: it ended less than two seconds before.
    expect(faults.map((step) => step.text)).toEqual([
      'A fault began: slow (n1)',
      'A fault began: partition (n1 cut off from the rest)',
    ]);
  });

  test('of a finding without evidence ends with the last step of a host that it names', () => {
    const { run, finding } = lostEntry();
    const timeline = buildTimeline(run.record(), {
      ...finding,
      evidence: [],
      nodes: [2],
      message: 'Something is wrong.',
    });
    expect(timeline.map((step) => [step.node, step.rule])).toEqual([
      [2, 'near'],
      [2, 'conflict'],
    ]);
  });

  test('uses the text of evidence without a reference, at its host and time', () => {
    const { run, finding } = lostEntry();
    const own = { at: 3_000, node: 1, text: 'lost what it had promised' };
    const timeline = buildTimeline(run.record(), { ...finding, evidence: [own] });
    expect(timeline.at(-1)).toMatchObject({
      seq: 3,
      node: 1,
      rule: 'conflict',
      text: `${own.text}, on append from n0`,
    });
  });

  test('does not use the text of evidence for a step at another time', () => {
    const { run, finding } = lostEntry();
    run.step(0);
    const late = { at: 9_000_000, node: 1, text: 'had not heard of entry 8' };
    const timeline = buildTimeline(run.record(), { ...finding, seq: 99, evidence: [late] });
    expect(timeline.at(-1)).toMatchObject({ seq: 8, node: 1, rule: 'conflict' });
    expect(timeline.at(-1)!.text).not.toBe(late.text);
  });

  test('is empty if nothing was recorded', () => {
    expect(buildTimeline(new RecordBuilder(3).record(), lostEntry().finding)).toEqual([]);
  });
});

describe('a timeline stays within twelve sentences of 90 characters', () => {
  const finding: Finding = {
    property: 'lock-exclusion',
    message: 'At index 9 session 3 and session 4 hold l0 with token 7.',
    at: 1,
    seq: 200_000,
    nodes: [0],
    about: { lock: 'l0', session: 4, token: 7, entry: 9 },
    evidence: [{ at: 200_000_000, node: 0, text: 'granted l0 to session 4, token 7, at 9' }],
  };
  const kinds = (i: number): Observation[] => [
    {
      kind: 'lockGranted',
      index: i,
      lock: 'l0',
      session: 4,
      holder: 'h',
      number: 1,
      token: 7,
      ttlUs: 1,
      queuedAt: 0,
    },
    { kind: 'entryAppended', index: 9, term: i, sum: 0, entry: 'command', leading: true },
    { kind: 'leaderElected', term: i, lastIndex: 1, lastTerm: 1 },
    { kind: 'crashed', power: true },
    {
      kind: 'invoked',
      process: 0,
      id: i,
      op: { f: 'put', key: 'x'.repeat(100_000), guard: { lock: 'l0', token: 7 } },
    },
    {
      kind: 'lockFreed',
      index: i,
      lock: 'l0\n\u001b[31m',
      session: 4,
      token: 7,
      version: 1,
      reason: 'expired',
    },
  ];

  test('in a run with 200,000 relevant steps', () => {
    const run = new RecordBuilder(3, 5);
    for (let i = 0; i < 200_000; i += 1)
      run.step(i % 5, i % 20 === 0 ? { observed: [kinds(i)[(i / 20) % 6]!] } : {});
    for (let i = 0; i < 50; i += 1) {
      run.faults.push({
        fault: `fault-${i}`,
        hosts: [0],
        seq: i + 0.5,
        fromUs: 199_000_000,
        toUs: Infinity,
        cut: null,
      });
    }
    const timeline = buildTimeline(run.record(), finding);
    expect(timeline).toHaveLength(12);
    expect(timeline.map((step) => step.number)).toEqual(timeline.map((_, i) => i + 1));
    expect(timeline.every(({ text }) => text.length <= stepTextMax)).toBe(true);
    expect(timeline.filter((step) => step.node === null)).toHaveLength(2);
  });

  test('with too much evidence: it has the first and the last', () => {
    const run = new RecordBuilder(3);
    const evidence = Array.from({ length: 40 }, (_, i) => {
      run.step(i % 3, { at: i * 1_000, observed: [{ kind: 'termChanged', term: i }] });
      return { at: i * 1_000, node: i % 3, text: `moved to term ${i}` };
    });
    const timeline = buildTimeline(run.record(), { ...finding, evidence });
    const conflict = timeline.filter((step) => step.rule === 'conflict');
    expect(conflict.map((step) => step.at)).toEqual([0, 37_000, 38_000, 39_000]);
    expect(timeline.length).toBeLessThanOrEqual(12);
  });

  test('without observations: it has the last steps', () => {
    const run = new RecordBuilder(2);
    let message = -1;
    for (let i = 0; i < 10; i += 1) message = run.send(run.step(i % 2, { message }), (i + 1) % 2, 'ask');
    const timeline = buildTimeline(run.record(), { ...finding, evidence: [], nodes: [1] });
    expect(timeline.map((step) => step.rule)).toEqual(['near', 'near', 'near', 'message', 'conflict']);
    expect(timeline[0]!.text).toBe('heard from n0: ask');
  });
});

test('if two hosts never exchanged messages, the timeline has their last message from a third one', () => {
  const run = new RecordBuilder(3);
  for (const host of [1, 2]) run.step(host, { message: run.send(run.step(0), host, `n${host} is first`) });
  const evidence = [1, 2].map((node) => {
    run.step(node, { at: 10_000 * node, observed: [{ kind: 'leads' }] });
    return { at: 10_000 * node, node, text: 'leads' };
  });
  const [at, seq] = [20_000, 6];
  const finding = {
    property: 'one-leader',
    message: 'n2 leads, and so does n1.',
    at,
    seq,
    nodes: [2],
    evidence,
  };
  const timeline = buildTimeline(run.record(), finding);
  expect(timeline.filter((step) => step.rule === 'message').map(({ node, text }) => [node, text])).toEqual([
    [1, 'heard from n0: n1 is first'],
    [2, 'heard from n0: n2 is first'],
  ]);
});
