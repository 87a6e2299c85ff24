/**
 * Draws the plan of a seed: everything about a run that is decided before it starts. Each part draws from its
 * own random stream, so a change to one part (one more client, another fault) does not change the others.
 *
 * A run has three phases: faults happen for `faultPhaseUs`, a quorum is healed for `quorumUs`, and then all
 * is healed for `allUs`.
 *
 * | stream | decides |
 * |---|---|
 * | `plan/cluster` | servers, clients, message encoding |
 * | `plan/system` | the system's configuration |
 * | `plan/groups` | the voters of each group, if the system runs several |
 * | `plan/network`, `plan/clocks` | base conditions of links and clocks |
 * | `plan/load`, `plan/clients/i` | the operations of clients: shared draws, and those of each client |
 * | `plan/faults/i` | the episodes of item i of the scenario's faults |
 * | `plan/atlas` | the servers whose durable data may be damaged |
 * | `plan/phases` | the quorum that is healed first, and how the other hosts are cut off from it |
 * | `plan/pauses` | when the faults and the load stop, in a scenario with `converges()` (`settle-plan.ts`) |
 */
import type { Group } from '../../../core/groups/host.ts';
import type { Fault, Nemesis } from '../../../sim/faults/faults.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import type { DelaySpec, Episode, NetworkPlan } from '../../../sim/plan.ts';
import { streamOf, type Stream } from '../../../sim/random/random.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { drawClocks, drawNetwork, driftBound } from './conditions.ts';
import { damagePlanOf } from './disk-plan.ts';
import { drawFrom } from './faults.ts';
import { hostNamesOf } from './host-names.ts';
import { missingSelector } from './missing-selector.ts';
import { kindOf } from './system-kind.ts';
import type { ClientPlan, Range, ScenarioPlan, System, Workload } from './scenario.ts';
import { drawRange } from './workload.ts';

/** Increase this whenever a seed draws another plan than before. dev/golden/plans.txt guards it. */
export const seedEpoch = 14;

/** The checked and complete fields of a scenario from which a plan is drawn. */
export interface PlanSource {
  readonly name: string;
  readonly system: System;
  readonly nodes: Range;
  readonly clients: Range;
  readonly faultPhaseUs: number;
  readonly quorumUs: number;
  readonly allUs: number;
  readonly workload: Workload | undefined;
  /** Functions that check the outcome. After all faults are healed, clients call nothing else. */
  readonly atEnd: readonly string[];
  readonly nemeses: readonly (Fault | Nemesis)[];
  readonly network: Partial<NetworkPlan>;
  readonly fsync: DelaySpec | undefined;
  readonly disk?: 'ordered' | 'reordering' | undefined;
  /** How much faults may change the rate of clocks, and how much it differs without any. */
  readonly rhoPpm: number;
  readonly driftPpm: number;
}

/** Default duration of an fsync: 0.1–1 ms, one in 200 up to 20 ms more. */
const usualFsync: DelaySpec = { minUs: 100, maxUs: 1_000, tailPpm: 5_000, tailMaxUs: 20_000 };

type StreamFor = (part: string) => Stream;

/**
 * Draws the plan of a seed.
 * @param streams how the names of its random streams begin
 * @throws ScenarioError if a fault aims at a selector that the system does not have
 */
export function drawPlan(source: PlanSource, seed: number, streams = 'plan'): ScenarioPlan {
  const stream: StreamFor = (part) => streamOf(seed, `${streams}/${part}`);
  const { system, faultPhaseUs, quorumUs, allUs } = source;
  const cluster = stream('cluster');
  const servers = drawRange(source.nodes, cluster);
  const clients = drawRange(source.clients, cluster);
  // One seed in sixteen encodes its messages as bytes. That is slower, but it tests the codec.
  const bytes = cluster.below(16) === 0;
  const canTravel = system.codec?.encode !== undefined && system.codec.decode !== undefined;
  const configuration = system.configure?.(stream('system'), servers) ?? null;
  const groups = system.groups?.(stream('groups'), servers);
  if (groups !== undefined) checkGroups(source.name, groups, servers);

  const damageable = drawDamageable(source, stream, servers, groups);
  // An episode is one occurrence of a fault.
  const episodes = drawEpisodes(source, seed, stream, servers, clients, damageable);
  // After the faults, only a quorum is healed at first, and it must make progress by itself.
  const phases = stream('phases');
  const quorum = drawQuorum(servers, groups, clients, damageable, phases);
  if (quorumUs > 0 && quorum.length < servers + clients) {
    episodes.push(cutOffRest(episodes.length + 1, source, servers + clients, quorum, phases));
  }

  const { conditions } = kindOf(system);
  const wanted = source.nemeses.find((one): one is Nemesis => 'conditions' in one)?.conditions?.(seed) ?? {};
  const drift = driftBound(source.driftPpm, source.rhoPpm, episodes);
  const loads = drawLoads(source, stream, {
    seed,
    servers,
    clients,
    ...(groups !== undefined && { groups }),
  });
  return {
    world: {
      seed,
      servers,
      clients,
      ...(system.hostNames !== undefined && {
        hostNames: hostNamesOf(system.hostNames, servers, clients),
      }),
      wire: bytes && canTravel ? 'bytes' : 'structured',
      network: drawNetwork({ ...wanted.network, ...source.network }, conditions, stream('network')),
      disk: {
        fsync: source.fsync ?? wanted.fsync ?? usualFsync,
        ...conditions.disk,
        ...(source.disk === 'reordering' && { reordersNames: true }),
        ...(damageable.length > 0 && damagePlanOf(system)),
      },
      clocks: drawClocks(servers + clients, drift, conditions, stream('clocks')),
      episodes,
      phases: { faultPhaseUs, quorumUs, allUs, quorum },
      ...(damageable.length > 0 && { atlas: damageable }),
    },
    configuration,
    ...(groups !== undefined && { groups }),
    clients: loads,
    ...(source.atEnd.length > 0 && { atEnd: source.atEnd }),
  };
}

/** The operations of each client, and the pauses between them. */
function drawLoads(
  { workload, faultPhaseUs, quorumUs, allUs, atEnd }: PlanSource,
  stream: StreamFor,
  cluster: {
    readonly seed: number;
    readonly servers: number;
    readonly clients: number;
    readonly groups?: readonly Group[];
  },
): ClientPlan[] {
  const totalUs = faultPhaseUs + quorumUs + (atEnd.length > 0 ? 0 : allUs);
  return Array.from({ length: cluster.clients }, (_, client) => {
    const random = stream(`clients/${client}`);
    const context = {
      ...cluster,
      client,
      faultPhaseUs,
      totalUs,
      random,
      common: stream('load'),
    };
    return workload?.draw(context) ?? { mode: 'closed', operations: [] };
  });
}

function drawOrder(servers: number, random: Stream): number[] {
  const order: number[] = [];
  for (let host = 0; host < servers; host += 1) order.push(host);
  for (let i = servers - 1; i > 0; i -= 1) {
    const j = random.below(i + 1);
    const kept = order[i] as number;
    order[i] = order[j] as number;
    order[j] = kept;
  }
  return order;
}

/**
 * Whether these hosts are a minority of every group, or of all servers if there are no groups. The other
 * hosts can then make progress.
 */
export function isMinority(
  hosts: readonly number[],
  servers: number,
  groups: readonly Group[] | undefined,
): boolean {
  if (groups === undefined) return hosts.length <= (servers - 1) >>> 1;
  return groups.every(
    ({ voters }) => voters.filter((host) => hosts.includes(host)).length <= (voters.length - 1) >>> 1,
  );
}

/**
 * The servers whose durable data may be damaged in this run: at least one, and at most a minority of every
 * group; none if no fault damages data. A plan stores them as `atlas`, after TigerBeetle's fault atlas.
 */
function drawDamageable(
  source: PlanSource,
  stream: StreamFor,
  servers: number,
  groups: readonly Group[] | undefined,
): readonly number[] {
  const damages = source.nemeses.some((one) =>
    'drawEpisodes' in one ? one.faults.some((fault) => fault.damages === true) : one.damages === true,
  );
  const spare = (servers - 1) >>> 1;
  if (!damages || spare === 0) return [];
  const random = stream('atlas');
  const order = drawOrder(servers, random);
  const most = random.between(1, spare);
  const damageable: number[] = [];
  for (const host of order) {
    if (damageable.length < most && isMinority([...damageable, host], servers, groups)) damageable.push(host);
  }
  return damageable.sort((a, b) => a - b);
}

/** Draws undamaged servers, as few as possible so that every group still has a majority. */
function drawServersOfQuorum(
  servers: number,
  groups: readonly Group[] | undefined,
  damageable: readonly number[],
  random: Stream,
): number[] {
  const order = drawOrder(servers, random);
  if (groups === undefined) {
    return order.filter((host) => !damageable.includes(host)).slice(0, (servers >>> 1) + 1);
  }
  const away = [...damageable];
  for (const host of order) {
    if (!away.includes(host) && isMinority([...away, host], servers, groups)) away.push(host);
  }
  return order.filter((host) => !away.includes(host));
}

/**
 * Draws a majority of undamaged servers, of each group if there are several, and each client with probability
 * 3/4. The first client is always in.
 */
function drawQuorum(
  servers: number,
  groups: readonly Group[] | undefined,
  clients: number,
  damageable: readonly number[],
  random: Stream,
): number[] {
  const quorum = drawServersOfQuorum(servers, groups, damageable, random).sort((a, b) => a - b);
  for (let client = 0; client < clients; client += 1) {
    const healed = random.below(4) !== 0;
    if (healed || client === 0) quorum.push(servers + client);
  }
  return quorum;
}

function drawEpisodes(
  source: PlanSource,
  seed: number,
  stream: StreamFor,
  servers: number,
  clients: number,
  damageable: readonly number[],
): Episode[] {
  const episodes: Episode[] = [];
  for (const [position, nemesis] of source.nemeses.entries()) {
    const random = stream(`faults/${position}`);
    const { faultPhaseUs, system } = source;
    const context = {
      servers,
      clients,
      faultPhaseUs,
      random,
      atlas: damageable,
      services: system.services,
      seed,
    };
    for (const draft of drawFrom(nemesis, context)) {
      const selector = selectorOf(draft.target);
      const missing = selector === null ? null : missingSelector(source.system, selector);
      if (missing !== null) {
        throw new ScenarioError(
          `scenario "${source.name}": fault "${draft.fault}" aims at "${selector}", but ${missing}.`,
          'Add selectors() to the system, or aim at hosts.',
        );
      }
      const { fault, ...rest } = draft;
      episodes.push({ id: episodes.length + 1, fault, ...rest });
    }
  }
  return episodes;
}

/** When a quorum is healed, cuts it off from all other hosts: healing does not touch the links to them. */
export function cutOffRest(
  id: number,
  source: Pick<PlanSource, 'faultPhaseUs' | 'quorumUs'>,
  hosts: number,
  quorum: readonly number[],
  random: Stream,
): Episode {
  const rest: number[] = [];
  for (let host = 0; host < hosts; host += 1) if (!quorum.includes(host)) rest.push(host);
  return {
    id,
    fault: restCutOff.id,
    when: { atUs: source.faultPhaseUs - 1 },
    durationUs: source.quorumUs + 1,
    target: { hosts: rest },
    args: { passing: random.below(3) },
  };
}

/** @throws ScenarioError if the groups do not fit the number of servers */
function checkGroups(name: string, groups: readonly Group[], servers: number): void {
  const wrong = (what: string, next: string): never => {
    throw new ScenarioError(`scenario "${name}": ${what}.`, next);
  };
  if (groups.length === 0) wrong('it has no group', 'Return at least one group.');
  const ids = new Set<number>();
  for (const { id, voters } of groups) {
    if (id >>> 0 !== id || ids.has(id)) {
      wrong(
        `group ${id} is not an integer from 0 to 2^32 - 1, or is used twice`,
        'Number the groups 1, 2, 3.',
      );
    }
    ids.add(id);
    const known = voters.every((host, i) => host >= 0 && host < servers && host > (voters[i - 1] ?? -1));
    if (voters.length === 0 || !known) {
      wrong(
        `group ${id} has the voters ${JSON.stringify(voters)}; they must be hosts from 0 to ${servers - 1} in ascending order`,
        'List each server once, in ascending order.',
      );
    }
  }
}
