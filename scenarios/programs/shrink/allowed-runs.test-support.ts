/**
 * Shrinks random failing plans, and checks each run that the search makes against the options of its fault.
 * The system fails as soon as a few faults have struck, so the search may move them as far as it dares.
 */
import * as fc from 'fast-check';
import { property } from '../../../properties/fold.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import type { Episode } from '../../../sim/plan.ts';
import { atElection, matched, selectorOf, waitsForRequest } from '../../../sim/faults/targets.ts';
import * as stormglass from '../../backends/index.ts';
import { scenario } from '../../engine/author/define.ts';
import { faultsOf, startOf, withWorld } from '../../engine/author/plan-parts.ts';
import { traitsOf, kindOf } from '../../engine/author/system-kind.ts';
import type { Scenario, ScenarioPlan, System } from '../../engine/author/scenario.ts';
import { shrinkSteps } from './steps.ts';
import { reduce } from '../../engine/replay/reduce.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { soughtOf } from '../../engine/run/same-violation.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import { shrinkRun } from '../../engine/shrink/shrink-run.ts';
import { isShown, tryRun } from '../../engine/shrink/try-run.ts';

export const faultFunctions = Object.keys(builtInFaults);

const cases = fc.record({
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  /** Shrinking has other steps for a protocol, for programs, and for a program's Raft. */
  kind: fc.constantFrom('protocol', 'programs', 'raft'),
  /** A system of services has a fixed number of servers, so only the others can lose one. */
  hasServices: fc.boolean(),
  everyMs: fc.integer({ min: 300, max: 1_500 }),
  lastMs: fc.integer({ min: 100, max: 1_500 }),
  downMax: fc.integer({ min: 1, max: 2 }),
  isAimed: fc.boolean(),
  faultsNeeded: fc.integer({ min: 1, max: 4 }),
});

type Case = typeof cases extends fc.Arbitrary<infer T> ? T : never;

const services = [
  { name: 'spared', hosts: [0, 1], kind: 'program' },
  { name: 'hit', hosts: [2, 3, 4], kind: 'program' },
];

interface Options {
  readonly everyMs?: [number, number];
  readonly lastMs?: [number, number];
  readonly downMs?: [number, number];
  readonly downMax?: number;
  readonly only?: string;
}

/** The options of the case that the function takes. It refuses the others by name. */
function optionsFor(name: string, one: Case): Options {
  const lasts = [one.lastMs, 2 * one.lastMs];
  const all = {
    everyMs: [one.everyMs, 2 * one.everyMs],
    lastMs: lasts,
    downMs: lasts,
    lateMs: lasts,
    downMax: one.downMax,
    electionMs: 3_000,
    ...(one.hasServices && { only: 'hit' }),
    ...(one.isAimed && { leader: 0.4, aimedAtElection: 0.3, kinds: { isolatedLeader: 1, isolated: 1 } }),
  };
  return Object.entries(all).reduce<object>(
    (taken, [option, value]) => {
      try {
        nemesisOf(name, { ...taken, [option]: value });
        return { ...taken, [option]: value };
      } catch {
        return taken;
      }
    },
    name === 'clientFaults' ? { crash: 1, pause: 1 } : name === 'outages' ? { perMs: 3_000 } : {},
  );
}

function nemesisOf(name: string, options: object): Nemesis {
  return (stormglass as unknown as Record<string, (options: object) => Nemesis>)[name]!(options);
}

/** The seed decides who leads. The leader sends heartbeats, and is elected again and again. */
function toy({ hasServices }: Case): System {
  return {
    name: 'toy',
    ...(hasServices && { services, servers: 5 }),
    selectors: () => ({ observe() {}, resolve: (_name, _random, plan) => [plan.seed % plan.servers] }),
    process({ node, servers, clock, timers, transport, emit }, leader) {
      const beat = () => timers.set(0, clock.monotonicUs() + 20_000);
      let beats = 0;
      return {
        start: () => node === leader && beat(),
        receive() {},
        wake() {
          for (const to of servers) if (to !== node) transport.send(to, 'beat');
          if (beats++ % 10 === 0) emit({ kind: 'recorded', protocol: { name: 'raft.leads' } });
          beat();
        },
      };
    },
    client: () => ({ start() {}, receive() {}, wake() {}, invoke() {} }),
  };
}

/** The toy makes no requests and has no terms, so a fault that waits for one strikes at once. */
function runnable(plan: ScenarioPlan): ScenarioPlan {
  const episodes = plan.world.episodes.map((episode): Episode => {
    const { when, target } = episode;
    if ('atUs' in when || when.match.kind === atElection.match.kind) return episode;
    const isOfTrigger = waitsForRequest(episode) || target === matched;
    const hosts = { hosts: [when.match.host ?? 2] };
    return { ...episode, when: { atUs: when.afterUs }, target: isOfTrigger ? hosts : target };
  });
  return { ...withWorld(plan, { episodes }), configuration: plan.world.seed % plan.world.servers };
}

interface Strike {
  readonly id: number;
  readonly hosts: readonly number[];
  readonly atUs: number;
}

interface Made {
  readonly plan: ScenarioPlan;
  readonly strikes: readonly Strike[];
}

function scenarioOf(nemesis: Nemesis, one: Case, onRun: (made: Made) => void): Scenario {
  const enough = property('few-faults', {
    scope: 'world',
    start: () => 0,
    on: {
      faultStarted(count, _fault, fail) {
        if (count + 1 === one.faultsNeeded) fail('Enough faults have struck.');
        return count + 1;
      },
    },
  });
  const plain = toy(one);
  const run = ({ scenario: own, seed, plan, options }: Run) => {
    const strikes: Strike[] = [];
    const result = runSeed({ ...own, system: plain }, seed, {
      ...options,
      plan: runnable(plan),
      onObservation(observation, { at }) {
        const { kind, episode, targets } = observation as {
          kind: string;
          episode: number;
          targets: number[];
        };
        if (kind === 'faultStarted') strikes.push({ id: episode, hosts: targets, atUs: at });
      },
    });
    onRun({ plan, strikes });
    return result;
  };
  const traits = { ...traitsOf(plain), isSlow: one.kind !== 'protocol' };
  return scenario({
    name: 'toy',
    nodes: one.hasServices ? 5 : [3, 7],
    clients: [1, 3],
    durationMs: 15_000,
    process: {
      ...plain,
      kind: { ...kindOf(plain), traits, runtime: { run } as never, ...(traits.isSlow && { shrinkSteps }) },
    },
    faults: [nemesis],
    properties: [{ ...enough, ...(one.kind === 'raft' && { hears: ['raft-messages'] }) }],
  });
}

/** How many of its faults each function lets overlap, besides `crashes()` with its option. */
const oneAtATime = /Restarts|newAddresses|driftingClocks|dnsFailures/;

/** The limits that a run breaks, although the run that was found keeps them. */
function brokenLimits(name: string, options: Options, all: readonly Made[], made: Made): string[] {
  const found = all[0]!;
  const { everyMs = [0], downMs = [0], lastMs = downMs, only, downMax = Infinity } = options;
  const { servers, clients, seed, phases, atlas = [], absent = [] } = made.plan.world;
  const episodes = faultsOf(made.plan).toSorted((a, b) => startOf(a) - startOf(b));
  const drawn = (id: number) => found.plan.world.episodes.find((one) => one.id === id)!;
  const hit = made.strikes.flatMap(({ hosts }) => hosts);
  const isTooSoon = (later: Episode, i: number) => {
    const earlier = episodes[i - 1];
    // Half of its runs begin with a failure.
    if (earlier === undefined && name === 'dnsFailures') return false;
    // A fault that waited for a trigger may have struck shortly before the next one.
    const foundUs = [(id: number) => startOf(drawn(id)), (id: number) => struckUs(found, drawn(id))].map(
      (atUs) => Math.abs(atUs(later.id) - (earlier === undefined ? 0 : atUs(earlier.id))),
    );
    // That may also have happened in a run on the way, which the search has then written with fixed times.
    const waitedUs = all.flatMap(({ plan, strikes }) => {
      const [first, second] = [earlier, later].map((one) => strikes.find(({ id }) => id === one?.id));
      const waits = plan.world.episodes.some(({ id, when }) => id === earlier?.id && !('atUs' in when));
      return waits && first && second ? Math.abs(second.atUs - first.atUs) : [];
    });
    const gapUs = startOf(later) - (earlier === undefined ? 0 : startOf(earlier));
    return gapUs < Math.min(everyMs[0] * 1_000, ...foundUs, ...waitedUs);
  };
  const isTooShort = (one: Episode) =>
    one.durationUs <
    Math.min(lastMs[0] * 1_000, drawn(one.id).durationUs, phases.faultPhaseUs - startOf(one));
  const isAway = (host: number) => name === 'crashes' && hit.length > 0 && (only === undefined || host > 1);
  const checks = {
    'comes too soon': episodes.some(isTooSoon),
    'is too short': episodes.some(isTooShort),
    'overlaps too many others': atOnce(made) > Math.max(oneAtATime.test(name) ? 1 : downMax, atOnce(found)),
    'strikes while too many servers are left out':
      absent.some(isAway) && atOnce(made) + absent.filter(isAway).length > downMax,
    'hits a host that only spares': only !== undefined && hit.some((host) => host < 2),
    'misses its role': made.strikes.some(
      ({ id, hosts }) => selectorOf(drawn(id).target) !== null && hosts[0] !== seed % servers,
    ),
    'spares a host that is no client': episodes
      .flatMap(({ args }) => args['spared'] ?? [])
      .some((host) => host < servers || host >= servers + clients),
    'hits more than a minority':
      2 * atlas.length >= servers ||
      (name === 'minorityRestarts' && made.strikes.some(({ hosts }) => 2 * hosts.length >= servers)),
    'damages a disk that must stay whole': atlas.length > 0 && hit.some((host) => !atlas.includes(host)),
  };
  return Object.entries(checks).flatMap(([limit, isBroken]) => (isBroken ? limit : []));
}

function struckUs({ strikes }: Made, episode: Episode): number {
  return strikes.find(({ id }) => id === episode.id)?.atUs ?? startOf(episode);
}

/** The most faults in force at once. A stale name only accompanies a new address. */
function atOnce({ plan, strikes }: Made): number {
  const spans = strikes.flatMap(({ id, atUs }) => {
    const { fault, durationUs } = plan.world.episodes.find((one) => one.id === id)!;
    return fault === 'dns-stale' ? [] : { atUs, endUs: atUs + durationUs };
  });
  const countAt = (atUs: number) => spans.filter((one) => one.atUs <= atUs && atUs < one.endUs).length;
  return Math.max(0, ...spans.map(({ atUs }) => countAt(atUs)));
}

/** @returns how many runs were checked, and each limit that one of them broke, with its case */
export async function shrinkRandomPlans(
  name: string,
  count: number,
  round: number,
): Promise<{ runs: number; broken: string[] }> {
  const broken = new Map<string, string>();
  let runs = 0;
  for (const drawn of await fc.sample(cases, {
    seed: 100 * round + faultFunctions.indexOf(name),
    numRuns: count,
  })) {
    const needsServices = /Answers|Statements|deployments|hiccups/.test(name);
    const one = { ...drawn, hasServices: drawn.hasServices || needsServices };
    const options = optionsFor(name, one);
    const all: Made[] = [];
    const tried = scenarioOf(nemesisOf(name, options), one, (made) => all.push(made));
    const plan = tried.plan(one.seed);
    const [finding] = runSeed(tried, one.seed, { plan, withTimeline: false }).findings;
    if (finding === undefined) continue;
    const shown = tryRun(tried, soughtOf(finding), { plan, decisions: [], resolutions: [] }, () => {});
    if (!isShown(shown)) throw new Error('the run holds when it is repeated');
    // The search also tries the beginnings of other seeds. Here all seeds draw the plan that is compared.
    shrinkRun({ ...tried, plan: () => plan }, soughtOf(finding), shown, { eventsMax: 60_000 });
    const forFastCheck = [...reduce(plan, tried)].map((smaller) => ({ plan: smaller, strikes: [] }));
    runs += all.length;
    for (const made of [...all, ...forFastCheck])
      for (const limit of brokenLimits(name, options, all, made)) broken.set(limit, JSON.stringify(one));
  }
  return { runs, broken: [...broken].map(([limit, one]) => `A fault ${limit}: ${one}`) };
}
