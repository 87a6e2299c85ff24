import { expect, test } from 'vitest';
import { Replica } from '../../../core/replica/replica.ts';
import { inspectionExact } from '../../../properties/raft/inspection-exact.ts';
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { scenario } from '../../engine/author/define.ts';
import { mix } from '../../engine/author/workload.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { replica, type ReplicaParts } from '../replica-system.ts';
import { withInspection } from './inspection.ts';

function runWith(parts: ReplicaParts): { readonly rules: unknown[]; readonly completions: unknown[] } {
  const inspected = scenario({
    name: 'inspected',
    nodes: 3,
    clients: 2,
    durationMs: 2_000,
    process: replica({}, parts),
    workload: mix({ put: 1, get: 1 }, { thinkMs: 20 }),
    faults: [crashes({ everyMs: [500, 900] })],
    properties: [inspectionExact],
  });
  const completions: unknown[] = [];
  const { findings } = runSeed(inspected, 1, {
    withTimeline: false,
    onObservation(o, { at }) {
      if (o.kind === 'completed') completions.push({ ...o, at });
    },
  });
  return { rules: findings.map(({ rule }) => rule), completions };
}

test('inspections change nothing that clients see', () => {
  const plain = runWith({});
  expect(plain.completions.length).toBeGreaterThan(20);
  expect(runWith(withInspection({}))).toEqual(plain);
});

test('a replica that reports a wrong status is found', () => {
  class Boastful extends Replica {
    override get reached(): number {
      return this.status.lastIndex + 1;
    }
  }
  const parts = withInspection({ make: (ports, options) => new Boastful(ports, options) });
  expect(runWith(parts).rules).toEqual(['wrong-status']);
});
