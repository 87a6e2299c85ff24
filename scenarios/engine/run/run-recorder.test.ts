import { describe, expect, test } from 'vitest';
import { catalogued } from '../../bugs/catch.ts';
import { RunRecorder } from './run-recorder.ts';
import { runSeed } from './run-seed.ts';
import { recorderOf } from './what-led-to.ts';
import type { TracedEvent } from './run-contract.ts';

describe('the record of a real run', () => {
  const scenario = catalogued('crash-during-fsync');
  const plan = scenario.plan(3);
  const recorder = recorderOf(scenario, plan);
  const events: TracedEvent[] = [];
  const result = runSeed(scenario, 3, {
    plan,
    recorder,
    checkHistory: false,
    onEvent: (event) => events.push(event),
  });
  const { servers, clients } = plan.world;
  const record = recorder.record(scenario.name, 3, plan.world);
  const { steps, messages } = record;

  test('does not change the run', () => {
    expect(runSeed(scenario, 3, { plan, checkHistory: false }).hash).toBe(result.hash);
  });

  test('has a step for each event of a host, and for each host that a fault affected', () => {
    const ofHosts = events.filter((event) => !/^(fault|heal)/.test(event.kind));
    const recorded = steps.seq.map((seq, i) => ({
      seq,
      host: steps.host[i],
      kind: steps.kind[i],
      at: steps.at[i],
    }));
    expect(recorded.filter((step) => !/^(fault|heal)/.test(step.kind!))).toEqual(
      ofHosts.map(({ seq, host, kind, at }) => ({ seq, host, kind, at })),
    );
    const crashes = record.observations.filter(({ observation }) => observation.kind === 'crashed');
    expect(crashes.length).toBe(result.counts.crashes);
    expect(crashes.every(({ step }) => /^(fault|heal)/.test(steps.kind[step]!))).toBe(true);
  });

  test('has every message, and links deliveries to messages', () => {
    expect(messages.step).toHaveLength(result.counts.messagesSent);
    const deliveries = steps.kind.flatMap((kind, step) => (kind === 'deliver' ? [step] : []));
    expect(steps.message.flatMap((message, step) => (message >= 0 ? [step] : []))).toEqual(deliveries);
    const namesItsMessage = (step: number): boolean => {
      const [message, text] = [steps.message[step]!, record.texts.get(step)!];
      const from = steps.host[messages.step[message]!]!;
      const link = `${from}>${steps.host[step]} #${messages.number[message]} `;
      return text.startsWith(link) && text.includes(messages.label[message]!);
    };
    expect(deliveries.filter((step) => !namesItsMessage(step))).toEqual([]);
    expect(deliveries.length).toBeGreaterThan(1_000);
    expect(steps.host.every((host) => host < servers + clients)).toBe(true);
  });

  test('has observations in the order of their steps', () => {
    const order = record.observations.map((one) => one.step);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
    expect(record.faults.map((fault) => fault.fault)).toContain('power-cut-in-fsync');
  });
});

test('a long run keeps only the last frequent observations, and all others', () => {
  const recorder = new RunRecorder(2, {});
  const envelope = { at: 0, node: 0, group: 0, boot: 1, seq: 0 };
  for (let seq = 1; seq <= 900_000; seq += 1) {
    envelope.seq = seq;
    envelope.at = seq;
    recorder.observe({ kind: 'committed', index: seq, term: 1, leading: true }, envelope);
    if (seq % 1_000 === 0) recorder.observe({ kind: 'termChanged', term: seq }, envelope);
  }
  const { observations } = recorder.record('long', 1, { servers: 2 });
  const committed = observations.filter(({ observation }) => observation.kind === 'committed');
  expect(committed.length).toBeGreaterThanOrEqual(400_000);
  expect(committed.length).toBeLessThanOrEqual(800_000);
  expect(committed.at(-1)!.observation).toMatchObject({ index: 900_000 });
  expect(observations.length - committed.length).toBe(900);
});

test('the label of a message is its type, or the first word of its description', () => {
  const recorder = new RunRecorder(2, { describe: (message) => `${String(message)} and more` });
  const sent = { from: 0, to: 1, number: 1, copies: 1, delayUs: 0, seq: 1, at: 0 };
  recorder.sent({ ...sent, message: { type: 'append', term: 1 } });
  recorder.sent({ ...sent, message: { type: 'group', group: 2, message: { type: 'vote' } } });
  recorder.sent({ ...sent, message: 'I lead' });
  recorder.sent({ ...sent, message: 7 });
  expect(recorder.record('own', 1, { servers: 2 }).messages.label).toEqual(['append', 'vote', 'I', 'and']);
});
