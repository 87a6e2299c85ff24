/**
 * Writes a shrunk run as an `ExactRun`, for a test that people read and keep. The test leaves random choices
 * to seeds, so that it survives changes of the code. So each simpler form is tried with several seeds, and
 * kept if enough of them show the violation, and if the scenario's faults allow it.
 */
import { defined } from '../../../core/assert.ts';
import { diskOf } from '../author/disk-plan.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import type { Episode } from '../../../sim/plan.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { calmNetwork, constant, exactly, type ExactFault, type ExactRun } from '../author/exactly.ts';
import { faultModelOf } from '../author/fault-model.ts';
import { faultsOf, usualPlanOf, startOf, strikeOf } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import type { ExactTest } from '../replay/exact-test-text.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { FoundViolation, Sought } from '../run/same-violation.ts';
import { soughtOf } from '../run/same-violation.ts';
import { operationsOf, plannedOf } from './smaller-plans.ts';
import { withoutStages } from './stages.ts';
import type { Shown } from './try-run.ts';
import { beforeEnd, checkedRun, isShown, tryRun, worldEvents } from './try-run.ts';
import type { Pattern } from '../../../sim/plan.ts';

/** How many seeds a test runs: the first of these in which enough seeds show the violation. */
const seedCounts = [20, 50, 100, 200, 500];
const enough = 5;
/** Times are rounded to one of these, in ms, the coarsest first. */
const grainsMs = [1_000, 100, 10, 1];
/** Tried as the duration of every message or fsync. */
const constantsMs = [1, 5, 20];
/** Arguments of built-in faults that list hosts. */
const hostLists = ['spared', 'left', 'right'];
const faultIds = Object.values(builtInFaults).flatMap((classes) => classes.map(({ id }) => id));

/**
 * Returns null if no run that can be written down shows the violation.
 * @param eventsMax most events of all runs together; with few, the test stays longer than it need be
 */
export function exactTest(
  scenario: Scenario,
  pinned: Pinned,
  found: FoundViolation,
  eventsMax: number,
  onProgress: () => void,
): ExactTest | null {
  const sought = soughtOf(found);
  let shown = tryRun(scenario, sought, pinned, onProgress);
  if (isShown(shown) && pinned.plan.stages !== undefined)
    shown = tryRun(scenario, sought, { ...pinned, plan: withoutStages(shown) }, onProgress);
  return isShown(shown) ? new Writing(scenario, sought, eventsMax, onProgress).test(shown) : null;
}

class Writing {
  readonly #scenario: Scenario;
  readonly #sought: Sought;
  readonly #onProgress: () => void;
  #eventsLeft: number;
  #best!: ExactRun;
  /** The plan of the run before it was simplified. */
  #whole: ScenarioPlan | undefined;
  #first = 1;
  #seeds = Infinity;
  #enough = enough;
  /** By a run and its seed: whether it shows the violation. Rounding gives the same run again and again. */
  readonly #known = new Map<string, boolean>();

  constructor(scenario: Scenario, sought: Sought, eventsMax: number, onProgress: () => void) {
    this.#eventsLeft = eventsMax;
    this.#scenario = scenario;
    this.#sought = sought;
    this.#onProgress = onProgress;
  }

  test(shown: Shown): ExactTest | null {
    const whole = wholeRun(this.#scenario, shown);
    // With other random choices it may take longer until the violation occurs.
    const longer = [0, 500, 2_000].map((ms) => ({ ...whole, untilMs: Math.ceil(whole.untilMs) + ms }));
    for (const run of [whole, ...longer]) {
      const seeds = this.#seedsFor(run);
      if (seeds === Infinity) continue;
      this.#best = run;
      this.#seeds = seeds;
    }
    if (this.#seeds === Infinity) {
      // Only few random choices show it, so the test names one.
      this.#best = whole;
      [this.#first, this.#seeds, this.#enough] = [shown.run.plan.world.seed, 1, 1];
      if (!this.#isShownEnough(whole)) return null;
    }
    this.#whole = written(this.#scenario, this.#best)?.plan(1);
    this.#simplify();
    if (this.#first === 1 && this.#seeds > 1) this.#seeds = Math.min(this.#seeds, this.#seedsFor(this.#best));
    return { run: this.#best, seeds: this.#seeds, first: this.#first };
  }

  /** The number of seeds that a test of this run needs; Infinity unless that is fewer than so far. */
  #seedsFor(run: ExactRun): number {
    let shown = 0;
    let seed = 1;
    for (const count of seedCounts.filter((one) => one < this.#seeds)) {
      for (; seed <= count && this.#eventsLeft > 0; seed += 1) {
        if (this.#shows(run, seed)) shown += 1;
        if (shown >= enough) return count;
      }
    }
    return Infinity;
  }

  /** Whether enough seeds of the test show the violation. It gives up on a run that falls behind. */
  #isShownEnough(run: ExactRun): boolean {
    const seedsForEach = this.#seeds / this.#enough;
    let shown = 0;
    for (let tried = 0; shown < this.#enough && tried < (shown + 1) * seedsForEach; tried += 1)
      if (this.#shows(run, this.#first + tried)) shown += 1;
    return shown === this.#enough;
  }

  #shows(run: ExactRun, seed: number): boolean {
    const key = JSON.stringify([run, seed]);
    const shows = this.#known.get(key) ?? this.#tries(run, seed);
    this.#known.set(key, shows);
    return shows;
  }

  #tries(run: ExactRun, seed: number): boolean {
    const scenario = written(this.#scenario, run);
    if (scenario === null) return false;
    const pinned = { plan: scenario.plan(seed), decisions: [], resolutions: [] };
    const tried = checkedRun(beforeEnd(scenario, this.#sought), this.#sought, pinned, this.#onProgress);
    this.#eventsLeft -= worldEvents + (isShown(tried) ? tried.result.events : tried.events);
    return isShown(tried);
  }

  /** The faults of `run` must be in their original order. */
  #keeps(run: ExactRun): boolean {
    const plan = written(this.#scenario, run)?.plan(1);
    if (plan === undefined || this.#whole === undefined) return false;
    return faultModelOf(this.#scenario).allows(this.#whole, plan) && this.#keepsIfShown(run);
  }

  #keepsIfShown(run: ExactRun): boolean {
    if (this.#eventsLeft <= 0 || !this.#isShownEnough(run)) return false;
    this.#best = run;
    return true;
  }

  #simplify(): void {
    for (const field of optional) {
      if (this.#best[field] === undefined || this.#keeps(without(this.#best, field))) continue;
      if (field === 'configuration' || field === 'driftPpm') this.#fewerFields(field);
    }
    (this.#best.faults ?? []).forEach((_, i) => this.#simplerFault(i));
    this.#constantTimes();
    this.#rounderTimes();
    const { faults } = this.#best;
    if (faults !== undefined) this.#keepsIfShown({ ...this.#best, faults: [...faults].sort(byTime) });
  }

  /** One duration for all messages, or for all fsyncs, in place of random ones. */
  #constantTimes(): void {
    for (const ms of constantsMs) {
      const { network, fsync } = this.#best;
      if (network !== undefined) this.#keeps({ ...without(this.#best, 'network'), messageMs: ms });
      if (fsync !== undefined) this.#keeps({ ...without(this.#best, 'fsync'), fsyncMs: ms });
    }
  }

  #fewerFields(field: 'configuration' | 'driftPpm'): void {
    for (const name of Object.keys(defined(this.#best[field], 'the run has this field'))) {
      this.#keeps({ ...this.#best, [field]: without(this.#best[field] as Record<string, unknown>, name) });
    }
  }

  #simplerFault(i: number): void {
    const faults = (): readonly ExactFault[] => defined(this.#best.faults, 'the run has faults');
    const fault = (): ExactFault => defined(faults()[i], 'a simpler run keeps each fault');
    const keeps = (simpler: ExactFault): boolean =>
      this.#keeps({ ...this.#best, faults: faults().with(i, simpler) });
    // `power-cut` in place of `power-cut-in-vote`: the same effect, aimed differently.
    const plainer = faultIds.filter((id) => id !== fault().fault && fault().fault.includes(id));
    plainer.some((id) => keeps({ ...fault(), fault: id }));
    if (fault().args !== undefined && !keeps(without(fault(), 'args'))) {
      const args = () => defined(fault().args, 'the fault has kept its arguments');
      for (const name of Object.keys(args())) keeps({ ...fault(), args: without(args(), name) });
    }
    keeps(without(fault(), 'forMs'));
  }

  #rounderTimes(): void {
    const { faults = [], operations = [] } = this.#best;
    const times: readonly ((run: ExactRun, change: (ms: number) => number) => ExactRun)[] = [
      (run, change) => ({ ...run, untilMs: change(run.untilMs) }),
      // From the last one on, because a fault may have room to be later only when the next one is.
      ...[...faults.entries()]
        .toReversed()
        .flatMap(([i, fault]) => [
          changing('faults', i, 'atMs'),
          ...(fault.forMs === undefined ? [] : [changing('faults', i, 'forMs')]),
        ]),
      ...operations.map((_, i) => changing('operations', i, 'atMs')),
    ];
    for (const time of times) {
      grainsMs.some((grain) =>
        [Math.round, Math.ceil, Math.floor].some((round) => {
          const rounder = time(this.#best, (ms) => round(ms / grain) * grain);
          return rounder.untilMs > 0 && this.#keeps(rounder);
        }),
      );
    }
  }
}

/** Fields that may be left out, the hardest to read first. */
const optional = [
  ...(['configuration', 'network', 'fsync', 'driftPpm', 'groups', 'messages', 'clients'] as const),
  ...(['quorum', 'healMs', 'disk'] as const),
];

function changing(list: 'faults' | 'operations', i: number, field: 'atMs' | 'forMs') {
  return (run: ExactRun, change: (ms: number) => number): ExactRun => {
    const entries = run[list] as readonly ExactFault[];
    const entry = defined(entries[i], 'a simpler run keeps each entry');
    const ms = defined(entry[field], 'only a time that is given is rounded');
    return { ...run, [list]: entries.with(i, { ...entry, [field]: change(ms) }) };
  };
}

function byTime(a: ExactFault, b: ExactFault): number {
  return a.atMs - b.atMs;
}

/** Null if `exactly()` refuses it. A simpler form may end before its last operation begins. */
function written(scenario: Scenario, run: ExactRun): Scenario | null {
  try {
    return exactly(scenario, run);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

function without<T extends object>(object: T, field: keyof T): T {
  return Object.fromEntries(Object.entries(object).filter(([name]) => name !== field)) as T;
}

/** All that the plan says, in the words of `exactly()`. */
function wholeRun(scenario: Scenario, shown: Shown): ExactRun {
  const { plan, decisions } = shown.run;
  const { world } = plan;
  const { phases, servers, clients } = world;
  const nameOf = (host: number): string => hostName(host, world);
  const untilMs = phases.faultPhaseUs / 1_000;
  const usual = usualPlanOf(scenario).world;
  const drifting = world.clocks.flatMap(({ driftPpm }, host) =>
    driftPpm === 0 ? [] : [[nameOf(host), driftPpm] as const],
  );
  const faults = faultsOf(plan)
    .map((episode) => faultOf(unconfined(episode, shown), nameOf))
    .filter(({ atMs }) => atMs < untilMs);
  const operations = operationsOf(shown).map((one) => {
    const { op, ifHeld, group } = plannedOf(shown, one);
    const more = { ...(ifHeld !== undefined && { ifHeld }), ...(group !== undefined && { group }) };
    return { atMs: one.fromUs / 1_000, client: nameOf(servers + one.client), op, ...more };
  });
  const messages = decisions.map(({ link, n, drop, delayUs, copies }) => {
    const [from, to] = link.split('>').map((host) => nameOf(Number(host))) as [string, string];
    return {
      from,
      to,
      nth: n,
      ...(drop !== undefined && { lost: drop }),
      ...(delayUs !== undefined && { delayMs: delayUs / 1_000 }),
      ...(copies !== undefined && { copies }),
    };
  });
  const heals = phases.quorumUs + phases.allUs > 0;
  return {
    servers,
    clients,
    ...(plan.configuration !== null && { configuration: plan.configuration as object }),
    ...(plan.groups !== undefined && {
      groups: plan.groups.map(({ id, voters }) => ({ id, voters: voters.map(nameOf) })),
    }),
    ...(!isSame(world.network, calmNetwork(usual.network)) && { network: world.network }),
    ...(!isSame(world.disk.fsync, constant(usual.disk.fsync)) && { fsync: world.disk.fsync }),
    ...(diskOf(world.disk) !== diskOf(usual.disk) && { disk: diskOf(world.disk) }),
    ...(drifting.length > 0 && { driftPpm: Object.fromEntries(drifting) }),
    ...(faults.length > 0 && { faults }),
    ...(operations.length > 0 && { operations }),
    ...(messages.length > 0 && { messages }),
    untilMs,
    ...(heals && {
      healMs: {
        quorum: phases.quorumUs / 1_000,
        all: Math.max(phases.settlesAfterUs ?? phases.allUs, Math.min(phases.allUs, 1_000)) / 1_000,
      },
      quorum: phases.quorum.map(nameOf),
    }),
  };
}

/** `exactly()` cannot confine an aim to some hosts, as `only` does. So such a fault names its hosts. */
function unconfined(episode: Episode, { result }: Shown): Episode {
  const isConfined = 'among' in episode.target && selectorOf(episode.target) !== null;
  const strike = isConfined ? strikeOf(episode, result.resolutions) : null;
  return strike === null ? episode : { ...episode, target: { hosts: strike.hosts } };
}

function faultOf(episode: Episode, nameOf: (host: number) => string): ExactFault {
  const { fault, when, target, durationUs, args } = episode;
  const selector = selectorOf(target);
  const named = Object.entries(args).map(([name, value]) => [
    name,
    typeof value !== 'number' && hostLists.includes(name) ? value.map(nameOf) : value,
  ]);
  return {
    atMs: startOf(episode) / 1_000,
    fault,
    ...('match' in when && {
      on: {
        ...eventOf(when.match),
        ...(when.match.host !== undefined && { host: nameOf(when.match.host) }),
        ...(when.nth > 1 && { nth: when.nth }),
        ...(when.delayUs > 0 && { afterMs: when.delayUs / 1_000 }),
      },
    }),
    ...('hosts' in target && { hosts: target.hosts.map(nameOf) }),
    ...(selector !== null && { hosts: selector }),
    forMs: durationUs / 1_000,
    ...(named.length > 0 && { args: Object.fromEntries(named) as NonNullable<ExactFault['args']> }),
  };
}

function eventOf({ on, kind, type, step, text, row }: Pattern): NonNullable<ExactFault['on']> {
  if (kind === 'recorded') return { event: 'note', ...(type !== undefined && { name: type }) };
  if (on !== 'request' && on !== 'statement')
    return { event: kind ?? on, ...(type !== undefined && { type }) };
  return {
    event: on,
    ...(step !== undefined && { step }),
    ...(text !== undefined && { text }),
    ...(kind !== undefined && { kind }),
    ...(row !== undefined && { row }),
  };
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
