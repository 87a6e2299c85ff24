/**
 * Finds out which restarts a scenario's own faults make. Rounds keep to those, because a protocol may
 * tolerate no others: one that keeps nothing on disk may not survive any restart.
 */
import { max, range } from 'd3-array';
import type { DrawContext, EpisodeDraft, Fault, FaultControl } from '../../../sim/faults/faults.ts';
import type { Episode } from '../../../sim/plan.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { AllowedRestarts } from '../../../sim/rounds/round.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { awayLimits, drawFrom } from '../author/faults.ts';
import type { Scenario, ScenarioSpec } from '../author/scenario.ts';

/** So many plans show nearly every kind of fault and every host that a scenario hits. */
const PLANS = 30;

type Hosts = Pick<DrawContext, 'servers' | 'clients'>;

/** What a scenario's faults restart. */
export interface Restarts extends AllowedRestarts {
  /**
   * If all its crashes aim at selectors: their names. A selector may stand for a condition, as one that names
   * no victim while another server recovers.
   */
  readonly selectors: readonly string[];
}

/** One server that one episode takes down. */
interface Crash {
  readonly host: number;
  readonly power: boolean;
  readonly awayMax: number;
  readonly selector: string | null;
}

export function allowedRestarts(scenario: Scenario, spec: ScenarioSpec, hosts: Hosts): Restarts {
  const all = crashesOf(scenario, spec, hosts);
  const plain = all.filter(({ selector }) => selector === null);
  const counted = plain.length > 0 ? plain : all;
  const hit = (power: boolean): number[] =>
    [...Array(hosts.servers).keys()].filter((host) =>
      counted.some((one) => one.host === host && one.power === power),
    );
  return {
    mayCrash: hit(false),
    mayLosePower: hit(true),
    awayMax: max(counted, ({ awayMax }) => awayMax) ?? 0,
    selectors: [...new Set(counted.flatMap(({ selector }) => selector ?? []))],
  };
}

function crashesOf({ faults, system }: Scenario, spec: ScenarioSpec, { servers, clients }: Hosts): Crash[] {
  const items = spec.faults ?? [];
  const limits = awayLimits(items, servers);
  const context = {
    servers,
    clients,
    faultPhaseUs: spec.durationMs * 1_000,
    atlas: [],
    services: system.services,
  };
  const drafts = range(1, PLANS + 1).flatMap((seed) => {
    const random = streamOf(seed, 'rounds/allowed-restarts');
    return items.flatMap((item) => drawFrom(item, { ...context, seed, random }));
  });
  const crashes: Crash[] = [];
  for (const draft of drafts) {
    const fault = faults.find(({ id }) => id === draft.fault);
    if (fault === undefined) continue;
    const awayMax = Math.min(servers, limits.get(fault.id) ?? servers);
    const selector = selectorOf(draft.target);
    for (const hosts of possibleTargets(draft, servers))
      startDry(fault, hosts, { id: 1, ...draft }, context, (host, power) => {
        if (host < servers) crashes.push({ host, power, awayMax, selector });
      });
  }
  return crashes;
}

function possibleTargets({ target, when }: EpisodeDraft, servers: number): readonly (readonly number[])[] {
  if ('hosts' in target) return [target.hosts];
  const listened = 'match' in when ? when.match.host : undefined;
  return (target.among ?? (listened === undefined ? range(servers) : [listened])).map((host) => [host]);
}

/** Starts and stops an episode without a world, and tells only of its crashes. */
function startDry(
  fault: Fault,
  hosts: readonly number[],
  episode: Episode,
  { servers, clients }: Hosts,
  crash: FaultControl['crash'],
): void {
  const random = streamOf(1, 'rounds/dry');
  const known = {
    servers,
    hosts: servers + clients,
    random,
    request: null,
    nowUs: () => 0,
    connectionsOf: () => [],
    crash,
  };
  const control = new Proxy(known, { get: (own, name) => (name in own ? Reflect.get(own, name) : () => {}) });
  try {
    fault.start(control as unknown as FaultControl, hosts, episode);
    fault.stop(control as unknown as FaultControl, hosts, episode);
  } catch {
    // A user's fault may need more of a world. Then only what it has done so far counts.
  }
}
