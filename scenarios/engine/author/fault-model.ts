/**
 * Decides whether a scenario allows a plan that was made from one of its own plans. A program may rely on its
 * fault model, such as "at most one server is down". A run outside that model can fail in the same way as the
 * run that showed a bug, but without the bug, and then it also fails after the correct fix.
 *
 * A change must keep the limits (`fault-limits.ts`) of each entry of `faults` that may have drawn the fault.
 * Where the original plan is already beyond a measured limit, the changed one may go as far, but no further.
 */
import { max, min } from 'd3-array';
import type { DrawContext, Fault, Nemesis } from '../../../sim/faults/faults.ts';
import type { Episode, WorldPlan } from '../../../sim/plan.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { aimedObservations, needsRequest } from '../../../sim/faults/targets.ts';
import { FaultLimits, hostsHitAtOnce, observationsAwaited, turnsOf, type Draft } from './fault-limits.ts';
import { drawFrom, isMix } from './faults.ts';
import { harmlessFaults } from './harmless-faults.ts';
import { faultsOf, isHandWritten, startOf } from './plan-parts.ts';
import type { Scenario, ScenarioPlan } from './scenario.ts';

/** The limits of a fault are measured on so many runs, or on fewer that have so many episodes together. */
const RUNS = 200;
const EPISODES = 20_000;
/** A fault that is no longer than this, such as the reset of a connection, takes no host away. */
const INSTANT_US = 1_000;

/** One entry of the scenario's faults. */
interface Source {
  readonly classes: ReadonlySet<string>;
  /** Null: its episodes cannot be drawn by themselves, so they must stay as they are. */
  readonly item: Fault | Nemesis | null;
  /** `listed`: by the user. `mix`: such as `raftFaults()`. `extra`: added by `vary: true`. */
  readonly origin: 'listed' | 'mix' | 'extra';
}

/** The episode `later` starts at least `leastUs` after `earlier`, or after the start of the run. */
interface Spacing {
  readonly earlier: Episode | null;
  readonly later: Episode;
  readonly leastUs: (earlier: Episode | null) => number;
}

const models = new WeakMap<Scenario, FaultModel>();

/** A scenario has one model, because measuring its limits takes hundreds of draws. */
export function faultModelOf(scenario: Scenario): FaultModel {
  const model = models.get(scenario) ?? new FaultModel(scenario);
  models.set(scenario, model);
  return model;
}

export type { FaultModel };

class FaultModel {
  readonly #scenario: Scenario;
  readonly #sources: readonly Source[];
  /** Limits depend on the hosts: two servers are a minority of five, but not of four. */
  readonly #limits = new Map<Source, Map<string, FaultLimits>>();

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#sources = sourcesOf(scenario);
  }

  /** @param from a plan that the scenario allows. The episodes of `to` have the same ids as there */
  allows(from: ScenarioPlan, to: ScenarioPlan): boolean {
    const changed = new Map(faultsOf(to).map((episode) => [episode.id, episode]));
    return this.#sources.every((source) => {
      const own = faultsOf(from).filter(({ fault }) => source.classes.has(fault));
      const kept = own.filter(({ id }) => changed.has(id));
      if (kept.length === 0) return true;
      const limits = this.#limitsOf(source, from.world);
      const now = (episode: Episode): Episode => changed.get(episode.id) ?? episode;
      const keepsHosts = (episode: Episode): boolean =>
        limits.hasDrawnHostsOf(episode)
          ? this.#limitsOf(source, to.world).hasDrawnHostsOf(now(episode))
          : hostCount(to) < hostCount(from) || hasSameHosts(episode, now(episode));
      const isMoved = (episode: Episode): boolean =>
        startOf(now(episode)) !== startOf(episode) || now(episode).durationUs !== episode.durationUs;
      const keepsSpacing = ({ earlier, later, leastUs }: Spacing): boolean => {
        const moved = earlier && now(earlier);
        return distanceUs(moved, now(later)) >= leastUs(moved);
      };
      return (
        kept.every(keepsHosts) &&
        kept.every((episode) => keepsLength(limits, episode, now(episode), to.world)) &&
        kept.every((episode) => lastsAsLong(limits, [episode, from.world], [now(episode), to.world])) &&
        keepsTurns(limits, own, kept) &&
        (!kept.some(isMoved) || spacingsOf(source, limits, kept).every(keepsSpacing)) &&
        mayLeaveOut(source, limits, kept.map(now), from.world, to.world)
      );
    });
  }

  /** The shortest fault phase that cuts none of the plan's faults shorter than the scenario's runs do. */
  leastFaultPhaseUs(plan: ScenarioPlan): number {
    const ends = this.#sources.flatMap((source) =>
      faultsOf(plan)
        .filter(({ fault }) => source.classes.has(fault))
        .map((one) => startOf(one) + leastLastedUs(this.#limitsOf(source, plan.world), one, plan.world)),
    );
    return max(ends) ?? 0;
  }

  /** By how much all faults from an instant on may start sooner, while the earlier ones stay. */
  roomUs(plan: ScenarioPlan, fromUs: number): number {
    const spacings = this.#sources.flatMap((source) => {
      const own = faultsOf(plan).filter(({ fault }) => source.classes.has(fault));
      return own.length === 0 ? [] : spacingsOf(source, this.#limitsOf(source, plan.world), own);
    });
    const across = spacings.filter(
      ({ earlier, later }) => startOf(later) >= fromUs && (earlier === null || startOf(earlier) < fromUs),
    );
    return (
      min(across, ({ earlier, later, leastUs }) => distanceUs(earlier, later) - leastUs(earlier)) ?? Infinity
    );
  }

  /**
   * Whether a fault must go on waiting for its trigger, instead of striking at the time at which it struck.
   * Our own triggers only aim at moments that a fault could also meet by chance. A trigger on the user's
   * observation may be a condition, as in "crash a server only after it has recovered".
   */
  needsTrigger({ world }: ScenarioPlan, episode: Episode): boolean {
    const listed = this.#sources.filter(
      ({ origin, classes }) => origin === 'listed' && classes.has(episode.fault),
    );
    return observationsAwaited(episode)
      .filter((kind) => !aimedObservations.includes(kind))
      .some((kind) => listed.some((source) => this.#limitsOf(source, world).awaited.has(kind)));
  }

  #limitsOf(source: Source, { servers, clients, atlas = [] }: WorldPlan): FaultLimits {
    const byHosts = this.#limits.getOrInsertComputed(source, () => new Map<string, FaultLimits>());
    return byHosts.getOrInsertComputed(`${servers} ${clients} ${atlas.join()}`, () => {
      const { spec, system } = this.#scenario;
      const faultPhaseUs = (spec?.durationMs ?? 0) * 1_000;
      const context = {
        servers,
        clients,
        atlas,
        faultPhaseUs,
        services: system.services,
      };
      const { item } = source;
      const runs = item === null ? [] : inUtc(() => drawRuns(item, context));
      return new FaultLimits(runs, servers + clients, faultPhaseUs);
    });
  }
}

function sourcesOf(scenario: Scenario): readonly Source[] {
  const { spec, faults } = scenario;
  if (spec === undefined || isHandWritten(scenario))
    return [{ classes: idsOf(faults), item: null, origin: 'listed' }];
  const sourceOf = (item: Fault | Nemesis, origin: Source['origin']): Source => ({
    classes: idsOf('drawEpisodes' in item ? item.faults : [item]),
    item,
    origin,
  });
  const extra = spec.vary === true ? (spec.extraFaults ?? harmlessFaults) : [];
  return [
    ...(spec.faults ?? []).map((item) => sourceOf(item, isMix(item) ? 'mix' : 'listed')),
    ...extra.map(({ nemesis }) => sourceOf(nemesis, 'extra')),
  ];
}

function idsOf(faults: readonly Fault[]): ReadonlySet<string> {
  return new Set(faults.map(({ id }) => id));
}

function drawRuns(
  item: Fault | Nemesis,
  context: Omit<DrawContext, 'random'>,
): readonly (readonly Draft[])[] {
  const runs: (readonly Draft[])[] = [];
  for (let seed = 1, episodes = 0; seed <= RUNS && episodes < EPISODES; seed += 1) {
    try {
      const drafts = drawFrom(item, { ...context, seed, random: streamOf(seed, 'shrink/fault-limits') });
      runs.push(drafts);
      episodes += drafts.length;
    } catch {
      // A user's fault may throw for random numbers that no seed of the campaign gave it. No run has those.
    }
  }
  return runs;
}

function spacingsOf({ origin }: Source, limits: FaultLimits, episodes: readonly Episode[]): Spacing[] {
  // A trigger that counts from the start of the run, as for "the ninth election", has no time of its own.
  const timed = episodes
    .filter(({ when }) => 'atUs' in when || when.afterUs > 0)
    .toSorted((a, b) => startOf(a) - startOf(b));
  // The user of a ready-made mix has not said when the first fault may come.
  const firstUs = (episode: Episode): number => (origin === 'mix' ? 0 : limits.earliestStartUs(episode));
  return timed.flatMap((later, i) =>
    [null, ...timed.slice(0, i)].map((earlier) => ({
      earlier,
      later,
      leastUs(changed) {
        if (earlier === null || changed === null) return Math.min(startOf(later), firstUs(later));
        const longerUs = Math.max(0, changed.durationUs - earlier.durationUs);
        return Math.min(distanceUs(earlier, later) + longerUs, limits.leastDistanceUs(changed, later));
      },
    })),
  );
}

function distanceUs(earlier: Episode | null, later: Episode): number {
  return startOf(later) - (earlier === null ? 0 : startOf(earlier));
}

/** The end of the fault phase may cut any fault short. */
function keepsLength(limits: FaultLimits, from: Episode, to: Episode, { phases }: WorldPlan): boolean {
  const { least, most } = limits.durationsUs(from);
  const leftUs = phases.faultPhaseUs - startOf(to);
  return (
    to.durationUs >= Math.min(least, from.durationUs, leftUs) &&
    Math.min(to.durationUs, leftUs) <= Math.max(most, from.durationUs)
  );
}

type Placed = readonly [Episode, WorldPlan];

/** What follows the healing may rely on it that a fault has lasted for some time, as `lastMs` promises. */
function lastsAsLong(limits: FaultLimits, from: Placed, [to, world]: Placed): boolean {
  const { quorumUs, allUs } = world.phases;
  return quorumUs + allUs === 0 || lastedUs(to, world) >= leastLastedUs(limits, ...from);
}

function leastLastedUs(limits: FaultLimits, episode: Episode, world: WorldPlan): number {
  return Math.min(limits.leastLastedUs(episode), lastedUs(episode, world));
}

function lastedUs(episode: Episode, { phases }: WorldPlan): number {
  return Math.min(episode.durationUs, phases.faultPhaseUs - startOf(episode));
}

/** Without an episode, the later ones of its class come a turn sooner. */
function keepsTurns(limits: FaultLimits, all: readonly Episode[], kept: readonly Episode[]): boolean {
  if (kept.length === all.length) return true;
  const before = turnsOf(all);
  return [...turnsOf(kept)].every(([one, turn]) => turn === before.get(one) || limits.fitsTurn(one, turn));
}

/**
 * A server that never starts is as good as down. So it counts against a limit such as `downMax`, and one that
 * the user's fault spares must stay: the fix of a bug may need it.
 */
function mayLeaveOut(
  { origin }: Source,
  limits: FaultLimits,
  episodes: readonly Episode[],
  from: WorldPlan,
  to: WorldPlan,
): boolean {
  const { absent = [] } = to;
  const added = absent.filter((host) => from.absent?.includes(host) !== true);
  if (added.length === 0) return true;
  if (origin === 'listed' && !added.every((host) => limits.mayHit(host))) return false;
  const away = absent.filter((host) => limits.mayHit(host)).length;
  const hit = hostsHitAtOnce(episodes.filter((one) => one.durationUs > INSTANT_US && !needsRequest(one)));
  return away === 0 || hit === 0 || away + hit <= limits.hostsHitAtOnceMax;
}

function hostCount({ world }: ScenarioPlan): number {
  return world.servers + world.clients;
}

function hasSameHosts(a: Episode, b: Episode): boolean {
  const hostsIn = ({ target, args }: Episode): string =>
    JSON.stringify([
      target,
      Object.entries(args).filter(([, list]) => Array.isArray(list) && list.length > 0),
    ]);
  return hostsIn(a) === hostsIn(b);
}
