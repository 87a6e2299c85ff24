/** Changes the nodes, the duration or the faults of a built-in scenario, and refuses what cannot work. */
import { limits } from '../../core/errors.ts';
import { leaderStays } from '../../properties/raft/leader-stays.ts';
import { counted, duration } from '../../reports/words/figures.ts';
import type { Fault } from '../../sim/faults/faults.ts';
import { clientCrash, clientPause } from '../../sim/faults/nemesis/clients.ts';
import { minorityRestart } from '../../sim/faults/nemesis/crashes.ts';
import { bridge, majoritiesRing, partitionFaults, restCutOff } from '../../sim/faults/nemesis/partitions.ts';
import { streamOf } from '../../sim/random/random.ts';
import { checkNames } from '../engine/author/check-options.ts';
import { scenario } from '../engine/author/define.ts';
import { drawFrom } from '../engine/author/faults.ts';
import type { Range, Scenario, ScenarioSpec } from '../engine/author/scenario.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { variedName, type Variation } from '../engine/project/variation.ts';
import { faultNamed, faultNames } from './named-faults.ts';
import { traitsOf } from '../engine/author/system-kind.ts';

/** A plan holds all operations of its run in memory. */
const LONGEST_MS = 3_600_000;
/** A fault that none of so many draws starts needs a longer run. */
const DRAWS = 200;

type Refusal = readonly [reason: string, next: string];

const most = (range: Range): number => (typeof range === 'number' ? range : range[1]);

function whyOutOfBounds({ nodes = 1, durationMs = 1 }: Variation): Refusal | undefined {
  if (nodes < 1 || nodes > limits.clusterSize)
    return [`a group has 1 to ${limits.clusterSize} nodes`, '--nodes 5'];
  return durationMs > LONGEST_MS
    ? ['a run lasts at most an hour of virtual time', '--duration 60s, with more --seeds']
    : undefined;
}

function whyFixed(base: Scenario, { nodes, faults }: Variation): Refusal | undefined {
  if (base.properties.includes(leaderStays) && (faults !== undefined || (nodes ?? base.nodes) !== base.nodes))
    return [`${leaderStays.id} holds only with its own nodes and faults`, 'the scenario many-groups'];
  if (nodes === undefined) return undefined;
  const { founders } = (base.plan(1).configuration ?? {}) as { readonly founders?: number };
  if (founders === undefined || nodes >= founders + 2) return undefined;
  return [
    `its group begins with ${counted(founders, 'member')}, and its changes need two more nodes`,
    `--nodes ${founders + 2}`,
  ];
}

function nodesNeeded(fault: Fault): readonly [nodes: number, why: string] {
  if (fault.damages === true || fault === minorityRestart) return [3, 'it hits only a minority'];
  if (fault === bridge || fault === majoritiesRing) return [3, 'one node stands between two others'];
  return partitionFaults.includes(fault.id) ? [2, 'it cuts nodes off from each other'] : [1, ''];
}

function whyTooFewHosts({ faults, nodes, clients }: Scenario): Refusal | undefined {
  for (const fault of faults) {
    const [needed, why] = nodesNeeded(fault);
    if (most(nodes) < needed) {
      const reason = `the fault ${fault.id} needs at least ${needed} nodes, because ${why}`;
      return [reason, `--nodes ${needed}, or --faults crashes`];
    }
    if (most(clients) === 0 && (fault === clientCrash || fault === clientPause))
      return [`it has no client for the fault ${fault.id}`, '--faults crashes'];
  }
  return undefined;
}

/** Each fault that the user has named must have time to start, or else one of the scenario's own. */
function whyTooShort(varied: Scenario, spec: ScenarioSpec, named: Variation['faults']): Refusal | undefined {
  const { faults = [], durationMs } = spec;
  const context = {
    servers: most(varied.nodes),
    clients: most(varied.clients),
    faultPhaseUs: durationMs * 1_000,
    random: streamOf(1, 'variation'),
    atlas: [0],
  };
  const starts = faults.map((one) =>
    Array.from({ length: DRAWS }).some(() => drawFrom(one, context).length > 0),
  );
  const late = starts.indexOf(false);
  if (late < 0 || (named === undefined && starts.includes(true))) return undefined;
  return [
    `${named?.[late] ?? 'its faults'} would not start within ${duration(context.faultPhaseUs)}`,
    'a longer --duration, or --faults none',
  ];
}

/** The phase that heals only a quorum would cut off the other hosts. */
function healedAtOnce(base: Scenario): NonNullable<ScenarioSpec['healMs']> {
  const { quorumUs, allUs } = base.plan(1).world.phases;
  return { quorum: 0, all: (quorumUs + allUs) / 1_000 };
}

/**
 * A built-in scenario as `--nodes`, `--duration` and `--faults` change it. It keeps its load and its
 * properties. It has no coverage goals, because those were chosen for the original.
 * @throws ScenarioError with the reason why the combination cannot work
 */
export function variedScenario(base: Scenario, given: Variation): Scenario {
  checkNames('variedScenario()', given, ['nodes', 'durationMs', 'faults']);
  const variation = { ...given, faults: given.faults && faultNames(given.faults, base) };
  const name = variedName(base.name, variation);
  const refused = ([reason, next]: Refusal): ScenarioError =>
    new ScenarioError(`${name} cannot run: ${reason}.`, next);
  if (base.spec === undefined || traitsOf(base.system).isAsynchronous)
    throw refused(['it runs programs, whose hosts and faults are fixed', 'the scenario standard-chaos']);
  const unfit = whyOutOfBounds(variation) ?? whyFixed(base, variation);
  if (unfit !== undefined) throw refused(unfit);
  const drawn = variation.faults?.filter((one) => one !== restCutOff.id);
  const spec = {
    ...base.spec,
    summary: base.summary,
    // It may have a planted bug.
    process: base.system,
    nodes: variation.nodes ?? base.nodes,
    durationMs: variation.durationMs ?? base.spec.durationMs,
    faults: drawn?.map((one) => faultNamed(one, base)) ?? base.spec.faults ?? [],
    ...(variation.faults?.length === 0 && { healMs: healedAtOnce(base) }),
    ...(drawn !== undefined && { extraFaults: [] }),
    coverageGoals: [],
  };
  const varied = scenario(spec);
  const idle = whyTooFewHosts(varied) ?? whyTooShort(varied, spec, drawn);
  if (idle !== undefined) throw refused(idle);
  return { ...varied, name };
}
