/**
 * The timeline of a custom system contains the cause, although the package knows neither its messages nor its
 * observations.
 */
import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { timelineSentence } from '../../../reports/timeline/step.ts';
import { linearizable } from '../../../properties/history/linearizability/linearizable.ts';
import { property } from '../../../properties/fold.ts';
import { pauses } from '../../../sim/faults/nemesis/pauses.ts';
import { scenario } from '../author/define.ts';
import { runSeed } from './run-seed.ts';
import type { ClientProcess, Done, Scenario } from '../author/scenario.ts';

function firstTimeline(one: Scenario, servers: number): string[] {
  for (let seed = 1; seed <= 30; seed += 1) {
    const { timeline, findings } = runSeed(one, seed);
    if (findings.length > 0) return timeline!.map((step) => timelineSentence(step, { servers }));
  }
  throw new Error('nothing was violated');
}

describe('the timeline of a lease whose renewal is lost', () => {
  const leaseUs = 500_000;
  const server = ({ clock, transport }: Ports): Process => {
    let lease = { owner: -1, untilUs: 0 };
    return {
      wake() {},
      receive(from, message) {
        const { f, id } = message as { f: string; id: number | null };
        const now = clock.monotonicUs();
        const isFree = lease.untilUs < now;
        const done = f === 'acquire' ? isFree : !isFree && lease.owner === from;
        if (done) lease = { owner: from, untilUs: f === 'release' ? 0 : now + leaseUs };
        if (id !== null) transport.send(from, { id, done });
      },
    };
  };
  const client = ({ clock, timers, transport }: Ports, _: unknown, done: Done): ClientProcess => {
    let open = 0;
    return {
      invoke(id, operation) {
        open = id;
        const { f } = operation as { f: string };
        transport.send(0, { f, id });
        if (f === 'acquire') timers.set(0, clock.monotonicUs() + 300_000);
      },
      wake: () => transport.send(0, { f: 'extend', id: null }),
      receive(_from, message) {
        const answer = message as { id: number; done: boolean };
        if (answer.id !== open) return;
        open = 0;
        done(answer.id, 'ok', answer.done);
      },
    };
  };

  test('shows the lost renewal', () => {
    const operations = [
      { waitUs: 0, op: { f: 'acquire' } },
      { waitUs: 700_000, op: { f: 'release' } },
    ];
    const lease = scenario({
      name: 'lease',
      nodes: 1,
      clients: 1,
      durationMs: 3_000,
      network: { lossPpm: 100_000 },
      process: { name: 'lease', process: server, client },
      workload: { draw: () => ({ mode: 'closed', operations }) },
      properties: [linearizable('mutex')],
    });
    expect(firstTimeline(lease, 1)).toContainEqual(
      expect.stringMatching(/^c0 sent n0 a message that was lost: .*"extend"/),
    );
  });
});

describe('the timeline of a leader that never checks whether it still leads', () => {
  const everyUs = 100_000;
  const registry = ({ clock, transport }: Ports): Process => {
    let leader = { node: -1, heardUs: 0 };
    return {
      wake() {},
      receive(from) {
        const now = clock.monotonicUs();
        if (leader.node === from || now - leader.heardUs > 1_000_000) leader = { node: from, heardUs: now };
        transport.send(from, { leader: leader.node });
      },
    };
  };
  const member = ({ clock, emit, node, timers, transport }: Ports): Process => {
    let leads = false;
    return {
      start: () => timers.set(0, clock.monotonicUs() + everyUs),
      wake() {
        if (leads) emit({ kind: 'leads' });
        transport.send(0, 'who leads?');
        timers.set(0, clock.monotonicUs() + everyUs);
      },
      receive(_from, message) {
        leads ||= (message as { leader: number }).leader === node;
      },
    };
  };
  const oneLeader = property('one-leader', {
    scope: 'world',
    start: () => ({ node: 0, at: 0 }),
    on: {
      leads: (last, _, fail, { node, at }) =>
        node === last.node || at - last.at > 150_000
          ? { node, at }
          : fail(`n${node} and n${last.node} lead.`),
    },
  });

  test('shows since when it leads, and the message that made the other one lead', () => {
    const latch = scenario({
      name: 'latch',
      nodes: 3,
      durationMs: 20_000,
      properties: [oneLeader],
      process: (ports) => (ports.node === 0 ? registry(ports) : member(ports)),
      faults: [pauses({ everyMs: [2_000, 4_000], lastMs: [1_200, 2_500] })],
    });
    const lines = firstTimeline(latch, 3);
    expect(lines).toContainEqual(
      expect.stringMatching(/^n\d emitted the observation "leads", and \d+ times more since$/),
    );
    expect(lines).toContainEqual(expect.stringMatching(/^n(\d) heard from n0: \{"leader":\1\}$/));
  });
});
