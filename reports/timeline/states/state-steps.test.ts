import { expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { RecordBuilder, type StepSpec } from '../../../properties/run/run-record.test-support.ts';
import type { RecordedState } from '../../../properties/run/states.ts';
import { sequenceDiagram } from '../../ci/sequence-diagram.ts';
import { timeline as schema } from '../../result/timeline.ts';
import type { ExplainedViolation } from '../../result/tally.ts';
import { statesIn, timelineSentence } from '../step.ts';
import { buildTimeline } from '../timeline.ts';

/** Two servers, whose states a test writes down step by step. */
class Run {
  readonly builder = new RecordBuilder(2);
  readonly #states: RecordedState[] = [];
  readonly #now: object[] = [{}, {}];
  readonly #boots = [1, 1];

  constructor(first: object) {
    for (const host of [0, 1]) this.step(host, first, { kind: 'start' });
  }

  step(host: number, changed: object, spec: StepSpec = {}, message?: object): number {
    const step = this.builder.step(host, { text: 'timer 0', ...spec });
    if (spec.observed?.[0]?.kind === 'started') this.#boots[host]! += 1;
    this.#now[host] = { ...this.#now[host], ...changed };
    const fields = { ...this.#now[host] };
    const boot = this.#boots[host]!;
    this.#states.push({ step, host, boot, fields, ...(message && { message: JSON.stringify(message) }) });
    return step;
  }

  /** The step `from` sends the message to n1. */
  tell(from: number, message: { type: string; [field: string]: unknown }, changed: object): void {
    this.step(1, changed, { message: this.builder.send(from, 1, message.type) }, message);
  }

  /** Of a finding at the last step, whose evidence refers to no observation. */
  timeline(property = 'invariant', fromUs?: number) {
    const record = { ...this.builder.record(), states: this.#states };
    const { untilUs: at, events: seq } = record;
    const node = record.steps.host.at(-1)!;
    const evidence = [...(fromUs === undefined ? [] : [fromUs]), at].map((at) => ({
      at,
      node,
      text: 'is wrong',
    }));
    const finding = { property, message: 'Wrong.', at, seq, nodes: [node], evidence } as unknown as Finding;
    const steps = buildTimeline(record, finding);
    return { steps, text: steps.map((step) => timelineSentence(step, record)).join('\n') };
  }
}

test('an early loss, a restart and a fault outlast hundreds of later changes on another host', () => {
  const run = new Run({ log: ['a', 'b'], queue: [] });
  run.tell(run.builder.step(0), { type: 'copy', entries: ['a'] }, { log: ['a'] });
  run.builder.faults.push({ fault: 'lossy', hosts: [0], seq: 5, fromUs: 4_500, toUs: 6_000, cut: null });
  run.builder.step(1, { seq: 6, observed: [{ kind: 'crashed', power: false }] });
  run.step(1, { log: [] }, { kind: 'start', observed: [{ kind: 'started' }] });
  for (let i = 0; i < 300; i += 1) run.step(0, { queue: i % 2 === 0 ? [`job${i}`] : [] });
  const { steps, text } = run.timeline();
  expect(text).toContain(
    [
      'n1 got copy from n0 (entries [a]): log [a, b] → [a]',
      'A fault began: lossy (n0), until 0.006 s',
      'n1 crashed',
      'n1 restarted: log [a] → []',
    ].join('\n'),
  );
  expect(text).toMatch(/queue \[job298\] → \[\]; is wrong$/);
  expect(steps.length).toBeLessThanOrEqual(25);
  expect(schema.parse(steps)).toEqual(steps);
  const diagram = sequenceDiagram({ servers: 2, timeline: steps } as ExplainedViolation);
  expect(diagram).toMatch(/copy: log[^]*restarted/);
});

test('leaves out numbers that each tick or heartbeat changes, but not a term that spreads', () => {
  const run = new Run({ a: 0, b: { c: 0 }, d: 1 });
  for (let i = 2; i < 12; i += 1) {
    run.tell(run.step(0, { a: i }), { type: 'x' }, { b: { c: 1_000 * i } });
    run.tell(run.step(0, { d: i }, { text: 'timer 1' }), { type: 'y', d: i }, { d: i });
  }
  const { steps, text } = run.timeline();
  expect(text).toContain('n0 woke up (timer 1): d 10 → 11');
  expect(text).not.toMatch(/: a |b\.c/);
  expect(statesIn(steps)[1]).toEqual({ node: 1, text: 'a 0, b {c 11000}, d 11' });
});

test('a server that is down shows its last state', () => {
  const run = new Run({ view: 1 });
  run.step(0, { view: 2 }, { observed: [{ kind: 'threw', message: 'no' }] });
  expect(statesIn(run.timeline().steps).map(({ text }) => text)).toEqual([
    'down; its last state: view 2',
    'view 1',
  ]);
});

test('a finding of progress shows the messages that a server kept ignoring', () => {
  const run = new Run({ status: 'recovering' });
  for (let i = 0; i < 5; i += 1)
    run.builder.step(1, { message: run.builder.send(run.builder.step(0), 1, 'help') });
  run.builder.step(0);
  expect(run.timeline('progress', 1_000).text).toContain('n1 got help from n0, and 4 more of its kind later');
});
