import { expect, test } from 'vitest';
import { defaultTimings } from '../../../properties/raft/timings.ts';
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { replica } from '../../replica/replica-system.ts';
import { runSeed } from '../run/run-seed.ts';
import { scenario } from './define.ts';
import { withRests } from './rests.ts';
import { mix } from './workload.ts';

const busy = scenario({
  name: 'busy',
  nodes: 3,
  clients: 2,
  durationMs: 3_000,
  process: replica(),
  workload: mix({ put: 1 }, { thinkMs: 10 }),
  faults: [crashes({ everyMs: [100, 400], downMs: [50, 300] })],
  properties: [],
});

test.each([1, 2, 3])('in a rest, no operation begins, and no fault begins or ends: seed %i', (seed) => {
  const plan = withRests(busy.plan(seed), defaultTimings, streamOf(seed, 'rests'));
  const rests = plan.clients[0]!.rests!;
  const times = { invoked: [], faultStarted: [], faultEnded: [] } as Record<string, number[]>;
  runSeed(busy, seed, { plan, onObservation: ({ kind }, { at }) => times[kind]?.push(at) });

  const isInRest = (at: number) => rests.some(({ fromUs, untilUs }) => at > fromUs && at < untilUs);
  for (const all of Object.values(times)) {
    expect(all.length).toBeGreaterThan(3);
    expect(all.filter(isInRest)).toEqual([]);
  }
  expect(times['faultEnded']).toHaveLength(times['faultStarted']!.length);
  expect(rests.at(-1)!.untilUs).toBe(plan.world.phases.faultPhaseUs);
});
