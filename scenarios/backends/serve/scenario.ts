/** `stormglass serve` as a service: the unchanged command and its clients, under the faults of production. */
import { extname } from 'node:path';
import { linearizable } from '../../../properties/history/linearizability/linearizable.ts';
import { atMostHolders } from '../../../properties/programs/notes/at-most-holders.ts';
import { healthy } from '../production/healthy.ts';
import { calls } from '../../programs/services/clients/calls.ts';
import type { CallContext } from '../../programs/services/clients/calls.ts';
import { services } from '../../programs/services/services.ts';
import { atEnd } from '../../engine/author/at-end.ts';
import { scenario } from '../../programs/scenario.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { clientCount, founders, spare } from './hosts.ts';
import { faults } from './faults.ts';
import {
  failedWritesUnseen,
  fencesInOrder,
  noFalseAlarms,
  watchesWithoutGaps,
  writesAtMostOnce,
} from './properties.ts';

const extension = extname(import.meta.url);

const serve = {
  run: `../../cli/main${extension}`,
  args: [
    ...['serve', '--insecure', '--bind=0.0.0.0:7000', '--dir=/data/groups/one'],
    // A short run needs frequent snapshots, and fewer heartbeats make its idle time cheaper.
    ...['--snapshot-every=50', '--heartbeat=150ms', '--election-timeout=450ms'],
  ],
  // Each host has one process, so the lock of its folder is always free.
  commands: { flock: () => '' },
};

const system = (): ReturnType<typeof services> =>
  services(
    {
      replica: { ...serve, replicas: 3, replicaArgs: (n) => [`--id=${n - 1}`, `--peers=${founders.join()}`] },
      spare: { ...serve, replicaArgs: () => [`--join=${founders.join()}`, `--listen=${spare}`] },
    },
    { client: `./client/main${extension}`, from: import.meta.url },
  );

const keyOf = ({ random }: CallContext): string => `keys/${random.below(3)}`;

const workload = (): ReturnType<typeof calls> =>
  calls(
    {
      get: (call) => ({ key: keyOf(call) }),
      put: (call) => ({ key: keyOf(call), value: call.unique() }),
      create: (call) => ({ f: 'cas', key: keyOf(call), version: 0, value: call.unique() }),
      remove: (call) => ({ f: 'delete', key: keyOf(call) }),
      catchUp: {},
      work: ({ random }) => ({ workMs: random.below(4) === 0 ? 1_500 : 50 }),
      lead: ({ random }) => ({ workMs: random.below(300) }),
      visit: ({ unique, random }) => ({ name: unique(), bytes: random.below(30_000) }),
      replaceFounder: {},
    },
    {
      thinkMs: [100, 400],
      weights: { get: 12, put: 12, create: 3, remove: 3, catchUp: 2, work: 3, visit: 2 },
    },
  );

/** The scenario `serve` of the catalogue. It runs programs, so `catalogue` does not hold it. */
export function serveScenario(): Scenario {
  return scenario({
    name: 'serve',
    summary:
      'The real command "stormglass serve" and its clients run through power cuts, full disks, deployments and a membership change. This scenario runs only if you ask for it by name.',
    process: system(),
    clients: clientCount,
    workload: workload(),
    faults: faults(),
    // The server must not rely on what ext4 does beyond fsync(2), such as keeping the name of a synced file.
    disk: 'reordering',
    properties: [
      ...healthy(),
      linearizable('register'),
      atMostHolders(1),
      fencesInOrder,
      watchesWithoutGaps,
      failedWritesUnseen,
      writesAtMostOnce,
      noFalseAlarms,
      atEnd('groupRecovers', { settleMs: 120_000 }),
    ],
  });
}
