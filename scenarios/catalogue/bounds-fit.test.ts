/**
 * A checker whose bound is longer than its phase can never fail. So each scenario's own checkers get a run in
 * which something hangs from the start of a healed phase, and must report that by the end of this phase.
 */
import { describe, expect, test } from 'vitest';
import type { Observation } from '../../core/observe.ts';
import { Watchers } from '../../properties/watchers.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import { catalogue } from './index.ts';

type Op = { readonly f: string; readonly waitUs?: number; readonly steps?: number; readonly stepUs?: number };

/** The seeds 2 to 100 stand for all, and one in ten has a long healing. */
function longPlanOf(scenario: Scenario): ScenarioPlan {
  const usualUs = scenario.plan(1).world.phases.allUs;
  for (let seed = 2; seed <= 100; seed += 1) {
    const plan = scenario.plan(seed);
    if (plan.world.phases.allUs > usualUs) return plan;
  }
  throw new Error(`no seed of ${scenario.name} has a long healing`);
}

/** Of each kind of planned operation, the one that may take longest. */
function slowestOf({ clients }: ScenarioPlan): Op[] {
  const lengthOf = ({ waitUs = 0, steps = 0, stepUs = 0 }: Op) => waitUs + steps * stepUs;
  const all = clients.flatMap(({ operations }) => operations.map(({ op }) => op as Op));
  return [...new Map(all.sort((a, b) => lengthOf(a) - lengthOf(b)).map((op) => [op.f, op])).values()];
}

/** What the client and the leader observe at the healing. Nothing follows. */
type Hang = readonly [property: string, ofClient: readonly Observation[], ofLeader?: readonly Observation[]];

function hangsOf(op: Op): Hang[] {
  const invoked = { kind: 'invoked', process: 0, id: 1, op };
  const waits = { kind: 'queued', process: 0, id: 1, place: 5 };
  if (op.f === 'watch')
    return [
      ['progress', [invoked]],
      ['watch-gapless', [invoked]],
    ];
  if (op.f === 'observe')
    return [
      ['progress', [invoked]],
      ['leader-known', [invoked]],
    ];
  return [['progress', op.f === 'acquire' || op.f === 'arrive' ? [invoked, waits] : [invoked]]];
}

const read = { kind: 'attemptArrived', client: 9, attempt: 1, type: 'read', patienceUs: 0, watched: null };
const hangsOfServers: readonly Hang[] = [
  ['progress', [], [read]],
  ['progress', [], [{ kind: 'steppedDown', term: 1, reason: 'check-quorum' }]],
];

function isReported(scenario: Scenario, plan: ScenarioPlan, lengthUs: number, hang: Hang): boolean {
  const [property, ofClient, ofLeader = []] = hang;
  const watchers = new Watchers(
    scenario.properties.filter(({ id }) => id === property),
    {
      servers: [0, 1, 2],
      hosts: 4,
      progressBoundUs: scenario.progressBoundUs,
      rhoPpm: scenario.rhoPpm,
      traits: {},
      timings: scenario.system.timings?.(plan.configuration),
      maxStates: 1,
      searchAnyway: false,
    },
  );
  const at = (node: number, us = 0) => ({ at: us, node, group: 0, boot: 1, seq: 1 });
  watchers.observe({ kind: 'leaderElected', term: 1, lastIndex: 0, lastTerm: 0 }, at(0));
  watchers.observe({ kind: 'healed', phase: 'all', hosts: [0, 1, 2, 3] }, at(0));
  for (const one of ofClient) watchers.observe(one, at(3));
  for (const one of ofLeader) watchers.observe(one, at(0));
  watchers.end(at(0, lengthUs));
  return watchers.findings.length > 0;
}

function unreported(scenario: Scenario, plan: ScenarioPlan, hangs: readonly Hang[]): string[] {
  const { quorumUs, allUs } = plan.world.phases;
  return [quorumUs, allUs]
    .filter((lengthUs) => lengthUs > 0)
    .flatMap((lengthUs) => hangs.filter((hang) => !isReported(scenario, plan, lengthUs, hang)))
    .map((hang) => JSON.stringify(hang));
}

const healing = catalogue.filter(({ scenario }) => scenario.plan(1).world.phases.allUs > 0);

describe.each(healing.map(({ name, scenario }) => [name, scenario] as const))('%s', (_, scenario) => {
  test('the bounds for a request and for a member fit into each usual phase', () => {
    const hangs = [...hangsOf({ f: 'put' }), ...hangsOfServers];
    expect(unreported(scenario, scenario.plan(1), hangs)).toEqual([]);
  });

  test('the bound of each planned operation fits into each long phase, and a session ends in an outage', () => {
    const plan = longPlanOf(scenario);
    expect(unreported(scenario, plan, slowestOf(plan).flatMap(hangsOf))).toEqual([]);
    const { quorumUs } = plan.world.phases;
    const { sessionTtlUs = Infinity } = scenario.system.timings?.(plan.configuration) ?? {};
    expect(quorumUs === 0 || quorumUs > sessionTtlUs).toBe(true);
  });
});

test('a phase that is shorter than the bound of an operation is noticed', () => {
  const { scenario } = catalogue.find(({ name }) => name === 'members-replaced')!;
  const plan = scenario.plan(1);
  expect(unreported(scenario, plan, slowestOf(plan).flatMap(hangsOf)).join()).toContain('changeMembers');
});

test('in some seeds, no majority is left for longer than a session lives', () => {
  const { scenario } = catalogue.find(({ name }) => name === 'leader-crash')!;
  const outages = Array.from({ length: 100 }, (_, i) => scenario.plan(i + 2).world).flatMap((world) => {
    const cutOff = world.episodes.filter(
      ({ fault, durationUs }) => fault === 'isolated' && durationUs > 30e6,
    );
    return cutOff.length === 0 ? [] : [cutOff.length > world.servers / 2];
  });
  expect(new Set(outages)).toEqual(new Set([true]));
});
