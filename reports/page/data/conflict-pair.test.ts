/** Expected against observed, and the verdict's sentence, of a finding. */
import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { RecordBuilder } from '../../../properties/run/run-record.test-support.ts';
import { runPageOf } from './run-page-of.ts';
import type { RunPage } from '../run-page.ts';

/** The page of two steps of n0 and n1. The second one violates a custom property. */
function pageOf(finding: Partial<Finding>): RunPage {
  const builder = new RecordBuilder(2, 3);
  const first = builder.step(0, { observed: [{ kind: 'sent', number: 5 }] });
  builder.step(1, { message: builder.send(first, 1), observed: [{ kind: 'got', number: 7 }] });
  const record = builder.record();
  const about = {
    scenario: 'own',
    seed: 1,
    hash: null,
    version: '0',
    commit: '',
    node: '',
    servers: 2,
    hosts: 3,
    events: 2,
    untilUs: 2_000,
    failingSeeds: null,
    command: '',
    vitestTest: '',
  };
  const whole = {
    property: 'no-change',
    message: 'n1 got 7 of 5. Nobody knows why.',
    at: 2_000,
    seq: 2,
    nodes: [1],
    evidence: [
      { at: 1_000, node: 0, text: 'sent 5' },
      { at: 2_000, node: 1, text: 'got 7' },
    ],
    ...finding,
  };
  const timeline = [
    { number: 1, seq: 1, at: 1_000, node: 0, text: 'sent 5', rule: 'conflict' as const },
    { number: 2, seq: 2, at: 2_000, node: 1, text: 'got 7', rule: 'conflict' as const },
  ];
  return runPageOf({
    record,
    finding: whole,
    timeline,
    about,
    rule: null,
    linearizability: null,
    whatIf: null,
  });
}

test('the page shows the expected and observed values of a property in its own words', () => {
  const { pair } = pageOf({
    about: { entry: 7 },
    expected: { answer: 'got 5', reason: 'n0 sent 5.', entry: 6 },
    observed: { answer: 'got 7', reason: 'That is what n1 stored.' },
  });
  expect(pair).toEqual({
    subject: 'entry 7',
    who: null,
    expected: { answer: 'got 5', reason: 'n0 sent 5.', atUs: 1_000, node: 0, step: 1, entry: 6 },
    observed: {
      answer: 'got 7',
      reason: 'That is what n1 stored.',
      atUs: 2_000,
      node: 1,
      step: 2,
      entry: null,
    },
  });
});

describe('a custom property', () => {
  test('shows its first evidence against its last, each with its step of the timeline', () => {
    expect(pageOf({}).pair).toEqual({
      subject: null,
      who: null,
      isOfEvidence: true,
      expected: { answer: 'n0 sent 5', reason: '', atUs: 1_000, node: 0, step: 1, entry: null },
      observed: { answer: 'n1 got 7', reason: '', atUs: 2_000, node: 1, step: 2, entry: null },
    });
  });

  test('with a long message keeps all of it in the details', () => {
    const text = 'put the snapshot of entry 1,204 in the place of a log that had been durable up to 1,300';
    const { pair } = pageOf({
      evidence: [
        { at: 1_000, node: 0, text: 'sent 5' },
        { at: 2_000, node: 1, text },
      ],
    });
    expect(pair!.observed).toMatchObject({ answer: `n1 ${text}` });
  });

  test('with one piece of evidence has no pair, because the heading says all', () => {
    const { pair } = pageOf({ evidence: [{ at: 2_000, node: 1, text: 'got 7' }] });
    expect(pair).toBeNull();
  });

  test('without evidence has a verdict but no pair', () => {
    const page = pageOf({ evidence: [] });
    expect(page.pair).toBeNull();
    expect(page.verdict).toMatchObject({ state: 'violated', sentence: 'n1 got 7 of 5' });
  });

  test('has a verdict even if its message starts with a colon', () => {
    const message = 'n0 threw: Error: invariant broken: commit of 48 past the log’s end 18';
    expect(pageOf({ message }).verdict).toMatchObject({ sentence: message, details: [] });
  });

  test('has the first sentence of its message as verdict, and the rest as details', () => {
    expect(pageOf({ details: ['more'] }).verdict).toMatchObject({
      sentence: 'n1 got 7 of 5',
      details: ['Nobody knows why.', 'more'],
      atUs: 2_000,
      seq: 2,
    });
  });
});

test('a run that holds or is undecided says so, and has no pair and no slice', () => {
  const record = new RecordBuilder(1);
  record.step(0);
  const about = {
    scenario: 'own',
    seed: 1,
    hash: null,
    version: '0',
    commit: '',
    node: '',
    servers: 1,
    hosts: 1,
    events: 1,
    untilUs: 1_000,
    failingSeeds: null,
    command: '',
    vitestTest: '',
  };
  const input = {
    record: record.record(),
    finding: null,
    timeline: [],
    about,
    rule: null,
    linearizability: null,
    whatIf: null,
  };
  const held = runPageOf(input);
  expect(held.verdict).toMatchObject({ state: 'held', property: null });
  expect([held.pair, held.timeline.slice]).toEqual([null, []]);
  expect(runPageOf({ ...input, checked: { properties: 7, switchedOff: [] } }).verdict).toMatchObject({
    sentence: 'All 7 properties passed.',
    details: [],
  });
  // A property that was skipped never counts as held.
  const partly = { properties: 7, switchedOff: ['lease-not-early', 'lease-not-late'] };
  expect(runPageOf({ ...input, checked: partly }).verdict).toMatchObject({
    sentence: '5 of 7 properties passed; 2 were skipped.',
    details: ['Skipped, because this seed breaks what they assume: lease-not-early, lease-not-late.'],
  });
  const none = { properties: 1, switchedOff: ['lease-not-late'] };
  expect(runPageOf({ ...input, checked: none }).verdict.sentence).toBe(
    '0 of 1 property passed; 1 was skipped.',
  );
  const open = runPageOf({
    ...input,
    undecided: { property: 'linearizable-lock', message: 'Out of budget.' },
  });
  expect(open.verdict).toMatchObject({ state: 'undecided', property: 'linearizable-lock' });
});

test('a run without records has a page', () => {
  const record = new RecordBuilder(1).record();
  const about = {
    scenario: 'own',
    seed: 1,
    hash: null,
    version: '0',
    commit: '',
    node: '',
    servers: 1,
    hosts: 1,
    events: 0,
    untilUs: 0,
    failingSeeds: null,
    command: '',
    vitestTest: '',
  };
  const page = runPageOf({
    record,
    finding: null,
    timeline: [],
    about,
    rule: null,
    linearizability: null,
    whatIf: null,
  });
  expect(page.timeline.events.seq).toEqual([]);
});
