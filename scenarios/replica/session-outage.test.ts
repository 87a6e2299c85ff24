import { expect, test } from 'vitest';
import type { Property } from '../../properties/property.ts';
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { majorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { scenario } from '../engine/author/define.ts';
import { mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replica } from './replica-system.ts';

test('clients that are alive keep their sessions through long outages of the quorum', () => {
  const opened = new Set<number>();
  const counting: Property = {
    ...deadlineNotLate,
    id: 'sessions-counted',
    watch: () => ({ on: { sessionOpened: ({ session }) => void opened.add(session) } }),
  };
  const outages = scenario({
    name: 'session-outage',
    nodes: 3,
    clients: 4,
    durationMs: 120_000,
    network: { lossPpm: 0 },
    process: replica({ sessionTtlMs: 10_000 }),
    workload: mix({ put: 1 }, { thinkMs: 500, mode: 'closed' }),
    faults: [majorityRestarts({ everyMs: [18_000, 20_000], downMs: [12_000, 14_000] })],
    properties: [counting, deadlineNotLate],
  });
  const sessions = [1, 2, 3].map((seed) => {
    opened.clear();
    expect(runSeed(outages, seed).findings).toEqual([]);
    return opened.size;
  });
  expect(sessions).toEqual([4, 4, 4]);
});
