/** Mistakes of single replicas that the retries of clients hide, in real runs. */
import { expect, test } from 'vitest';
import type { ClientMessage } from '../../core/client-messages.ts';
import { Replica } from '../../core/replica/replica.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario, ScenarioSpec } from '../engine/author/scenario.ts';
import { acrossGroups, mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replace } from '../bugs/bug.ts';
import { healing, safetyAndProgress } from '../catalogue/standards.ts';
import { replicaGroups } from './replica-groups-system.ts';
import { replica, type ReplicaParts } from './replica-system.ts';

const load = mix({ put: 1, get: 3 }, { thinkMs: 100, mode: 'closed' });
const quiet = (spec: Pick<ScenarioSpec, 'process' | 'workload'>): Scenario =>
  scenario({
    ...healing,
    properties: safetyAndProgress,
    name: 'quiet',
    summary: 'No faults.',
    nodes: 3,
    clients: 2,
    durationMs: 1_000,
    faults: [],
    coverageGoals: [],
    ...spec,
  });
const rulesBroken = (tested: Scenario, seed = 1): unknown[] =>
  runSeed(tested, seed).findings.map(({ rule }) => rule);

/** @param change gets each message that a replica sends, and returns null to drop it */
function sending(change: (message: ClientMessage, leads: boolean) => ClientMessage | null): ReplicaParts {
  return {
    make(ports, options) {
      const send = (to: number, message: unknown): void => {
        const changed = change(message as ClientMessage, made.leader === ports.node);
        if (changed !== null) ports.transport.send(to, changed);
      };
      const made: Replica = new Replica({ ...ports, transport: { send } }, options);
      return made;
    },
  };
}

/** @param takes gets each message for a replica, and returns false to drop it */
function receiving(takes: (message: ClientMessage) => boolean): ReplicaParts {
  return {
    make(ports, options) {
      const made = new Replica(ports, options);
      replace(made, 'receive', (receive) => (from, message) => {
        if (takes(message as ClientMessage)) receive(from, message);
      });
      return made;
    },
  };
}

const dropsSomeReplies = sending((m) => (m.type === 'reply' && m.attempt % 7 === 0 ? null : m));
const followersAreBusy = sending((m, leads) =>
  m.type === 'reply' && !leads
    ? { type: 'refusal', boot: m.boot, attempt: m.attempt, code: 'TOO_MANY_READS', leader: -1 }
    : m,
);
const namesNoLeader = sending((m) => (m.type === 'welcome' ? { ...m, leader: -1 } : m));

test.each([
  [[], {}],
  [['silent-member'], dropsSomeReplies],
  [['refuses-all-reads'], followersAreBusy],
  [['wrong-leader-named'], namesNoLeader],
])('finds %j', (rules, parts) => {
  const process = replica({ readsAt: 'any', pendingReads: 1 }, parts);
  expect(rulesBroken(quiet({ process, workload: load }))).toEqual(rules);
});

test('finds a silent member of one of several groups', () => {
  const process = replicaGroups({ count: 2, voters: 3, sleeps: true }, {}, dropsSomeReplies);
  expect(rulesBroken(quiet({ process, workload: acrossGroups(load) }))).toEqual(['silent-member']);
});

test('a second run decides if no client asks anything after the healing', () => {
  const workload = { draw: () => ({ mode: 'closed', operations: [] }) as const };
  const correct = quiet({ process: replica(), workload });
  const first = runSeed(correct, 1, { secondRuns: false });
  expect(first.undecided).toHaveLength(2);
  expect(runSeed(correct, 1)).toMatchObject({ hash: first.hash, findings: [], undecided: [] });

  const mute = sending((m) => (m.type === 'reply' ? null : m));
  expect(runSeed(quiet({ process: replica({}, mute), workload }), 1)).toMatchObject({
    findings: [{ property: 'progress' }],
    secondRun: { plan: { world: { clients: 3 } } },
  });

  const ignoresWrites = receiving(({ type }) => type !== 'request');
  expect(rulesBroken(quiet({ process: replica({}, ignoresWrites), workload }))).toEqual(['no-success']);

  const diesOfReads = receiving(({ type }) => {
    if (type === 'read') throw new Error('cannot read');
    return true;
  });
  expect(runSeed(quiet({ process: replica({}, diesOfReads), workload }), 1).findings).toMatchObject([
    { property: 'process-alive' },
  ]);
});

test('a leader that loses its quorum during a transfer responds to the request', () => {
  const process = replica({}, { options: { timings: { checkQuorumUs: 120_000 } } });
  const workload = mix({ get: 1 }, { thinkMs: 100, mode: 'closed', transferEveryMs: 0 });
  for (const seed of [45, 89, 138]) expect(rulesBroken(quiet({ process, workload }), seed)).toEqual([]);
});
