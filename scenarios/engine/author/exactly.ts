/** `exactly()`: a scenario with a plan that its author wrote: these faults and operations, and no others. */
import type { Group } from '../../../core/groups/host.ts';
import { isBlank, shown } from '../../../core/text/bad-option.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { defined } from '../../../core/assert.ts';
import type { Fault } from '../../../sim/faults/faults.ts';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import { count, forAll, integer } from '../../../sim/faults/nemesis/number-rules.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { ClockPlan, Decision, DelaySpec, Episode, NetworkPlan, Target } from '../../../sim/plan.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { MATCHED, REQUEST } from '../../../sim/faults/targets.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { isAtEnd } from './at-end.ts';
import { checkDelay, checkedNetwork } from './check-conditions.ts';
import { checkList, checkNumbers } from './check-numbers.ts';
import { missingSelector } from './missing-selector.ts';
import { checkFields } from './check-options.ts';
import { drawClocks } from './conditions.ts';
import { checkDisk, damagePlanOf, diskOf } from './disk-plan.ts';
import { cutOffRest } from './draw-plan.ts';
import { patternOf, triggerWords } from './exact-trigger.ts';
import { hostNamesOf } from './host-names.ts';
import { kindOf } from './system-kind.ts';
import type { ClientPlan, PlannedOperation, Scenario, ScenarioPlan } from './scenario.ts';
import { settlingPlan, withAfterwardsOf } from './settle-plan.ts';
import { usualPlanOf } from './plan-parts.ts';
import type { ExactTrigger } from './exact-trigger.ts';
import { optional, required } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const runFields = {
  /** The number of hosts that are not clients. */
  servers: required<number>(),
  /** The number of clients. Default: as many as the faults and the operations name. */
  clients: optional<number>(),
  /** The faults, such as `[{ atMs: 310, fault: 'crash', hosts: ['bank'], forMs: 640 }]`. */
  faults: optional<readonly ExactFault[]>(),
  /** The operations, such as `[{ atMs: 20, client: 'client-1', op: { f: 'pay', amount: 250 } }]`. */
  operations: optional<readonly ExactOperation[]>(),
  /** What happens to single messages, such as `[{ from: 'bank', to: 'client-1', nth: 3, lost: true }]`. */
  messages: optional<readonly ExactMessage[]>(),
  /** When the faults end. Without `healMs`, the run also ends then. */
  untilMs: required<number>(),
  /** Healed phases after that, as in `scenario()`. Default: none. */
  healMs: optional<{ readonly quorum: number; readonly all: number }>(),
  /** The hosts that are healed first. Default: all. */
  quorum: optional<readonly string[]>(),
  /** How long every message takes. Default: the shortest delay of the scenario. */
  messageMs: optional<number>(),
  /** How long every fsync takes. Default: the shortest time of the scenario. */
  fsyncMs: optional<number>(),
  /** How links behave, as in `scenario()`. Default: no message is lost, copied or held back by chance. */
  network: optional<Partial<NetworkPlan>>(),
  /** A varying duration of fsyncs, as in `scenario()`. */
  fsync: optional<DelaySpec>(),
  /** As in `scenario()`. Default: the disk of the scenario. */
  disk: optional<'ordered' | 'reordering'>(),
  /** How much the clock of each host drifts, in parts per million. Default: not at all. */
  driftPpm: optional<{ readonly [host: string]: number }>(),
  /** The servers of each Raft group, if the system has several. Default: the seed chooses them. */
  groups: optional<readonly { readonly id: number; readonly voters: readonly string[] }[]>(),
  /**
   * Fixes fields of the object that your `System` draws as its configuration. The seed chooses the others.
   */
  configuration: optional<object>(),
};

/**
 * All that happens in a run. Hosts have the names that reports show: servers n0, n1 …, clients c0, c1 …, or
 * the names that the system gives them. Times are in milliseconds of virtual time, and may have fractions.
 */
export interface ExactRun extends OptionsOf<typeof runFields> {}

const faultFields = {
  atMs: required<number>(),
  /** Id of a fault class, as reports show it: `power-cut`. */
  fault: required<string>(),
  /**
   * Names of hosts, or a selector such as `leader`. May be left out with `on`: the host of that event, or
   * both ends of a request.
   */
  hosts: optional<readonly string[] | string>(),
  /** Default: until the end of the run. */
  forMs: optional<number>(),
  /**
   * Wait from `atMs` on for an event: `fsync`, `send`, `request` (its response is sent), `statement` (SQL is
   * about to write or lock a row), `rename` (or removal of a file), `note` (a program calls `record()`), or
   * an observation such as `voted`. A test has not passed if the event comes in none of its seeds.
   */
  on: optional<ExactTrigger>(),
  /** The arguments of the fault class: numbers, and lists of hosts. */
  args: optional<{ readonly [name: string]: number | readonly (string | number)[] }>(),
};

/** One fault of an `ExactRun`. */
export interface ExactFault extends OptionsOf<typeof faultFields> {}

const operationFields = {
  atMs: required<number>(),
  client: required<string>(),
  op: required<unknown>(),
  /** Skip the operation unless this client holds that lock. */
  ifHeld: optional<string>(),
  /** Group that the operation is for, if the system runs several (default 0). */
  group: optional<number>(),
};

/** The client begins it at this instant, or once its operation before has ended. */
export interface ExactOperation extends OptionsOf<typeof operationFields> {}

const messageFields = {
  from: required<string>(),
  to: required<string>(),
  nth: required<number>(),
  lost: optional<boolean>(),
  delayMs: optional<number>(),
  /** How often it arrives. */
  copies: optional<number>(),
};

/** The nth message, from 1, that one host sends to another. */
export interface ExactMessage extends OptionsOf<typeof messageFields> {}

/** Coverage is not checked: a run that its author wrote is not a sample. */
const neverChecked = Number.MAX_SAFE_INTEGER;
const clientsMax = 64;
const everyBuiltIn = Object.values(builtInFaults).flat();
const drift = integer(-999_999, Number.MAX_SAFE_INTEGER, 5_000);

/**
 * Wraps a scenario, so that its runs have only the faults and operations that you list. The seed still
 * decides the rest, such as election timeouts.
 * @throws ScenarioError (`BAD_SCENARIO`) if the scenario cannot run this, with the entry and the reason:
 *   `operations[1]: …`
 */
export function exactly(scenario: Scenario, run: ExactRun): Scenario {
  return new Exactly(scenario, run).scenario();
}

class Exactly {
  readonly #scenario: Scenario;
  readonly #run: ExactRun;
  readonly #names: readonly string[];
  /** The highest client that the run names, and one. */
  #clients = 0;

  constructor(scenario: Scenario, run: ExactRun) {
    this.#scenario = scenario;
    this.#run = run;
    checkFields('exactly()', run, runFields);
    const { servers, clients = 0 } = run;
    const { system } = scenario;
    const most = system.servers ?? system.serversMax ?? clientsMax;
    if (!Number.isSafeInteger(servers) || servers < (system.servers ?? 1) || servers > most) {
      const range = system.servers === undefined ? `1 to ${most}` : String(most);
      this.#refuse(
        'servers',
        `the system "${system.name}" runs ${range} servers; got ${servers}`,
        `servers: ${Math.min(3, most)}`,
      );
    }
    if (!Number.isSafeInteger(clients) || clients < 0 || clients > clientsMax) {
      this.#refuse('clients', `takes a whole number from 0 to ${clientsMax}; got ${clients}`, 'clients: 1');
    }
    const { hostNames } = system;
    const named = hostNames && hostNamesOf(hostNames, servers, clientsMax);
    this.#names = Array.from({ length: servers + clientsMax }, (_, host) =>
      hostName(host, { servers, hostNames: named }),
    );
    this.#clients = clients;
  }

  scenario(): Scenario {
    const { servers, untilMs, healMs = { quorum: 0, all: 0 }, quorum, groups, configuration } = this.#run;
    const { system, properties } = this.#scenario;
    const faultPhaseUs = this.#us('untilMs', untilMs);
    const quorumUs = this.#us('healMs.quorum', healMs.quorum);
    const allUs = this.#us('healMs.all', healMs.all);
    const faults = (this.#run.faults ?? []).map((fault, i) => this.#fault(`faults[${i}]`, fault));
    const clients = this.#loads();
    const decisions = (this.#run.messages ?? []).map((message, i) =>
      this.#message(`messages[${i}]`, message),
    );
    const network = checkedNetwork('exactly()', this.#run.network ?? {});
    checkDelay('exactly()', 'fsync', this.#run.fsync);
    checkDisk('exactly()', this.#run.disk);
    const driftPpm = checkNumbers(
      'exactly()',
      this.#run.driftPpm,
      forAll(this.#run.driftPpm, drift),
      'driftPpm.',
    );
    const drifts = Object.entries(driftPpm ?? {}).map(
      ([host, ppm]) => [this.#host('driftPpm', host), ppm] as const,
    );
    const firstHealed = quorum?.map((host) => this.#host('quorum', host));
    const givenGroups = groups?.map((group, i): Group => {
      const { id, voters } = checkNumbers('exactly()', group, { id: count(0) }, `groups[${i}].`);
      const hosts = voters.map((host) => this.#host(`groups[${i}]`, host));
      return { id, voters: hosts.sort((a, b) => a - b) };
    });
    const atEnd = properties.filter(isAtEnd).map((property) => property.calls);
    if (atEnd.length > 0 && allUs > 0) this.#clients = Math.max(1, this.#clients);
    const hosts = servers + this.#clients;
    const all = [...Array(hosts).keys()];
    const phases = { faultPhaseUs, quorumUs, allUs, quorum: firstHealed ?? all };
    const damaged = faults.filter(({ known }) => known.damages === true);
    const atlas = [...new Set(damaged.flatMap(({ episode: { target } }) => hostsIn(target) ?? all))]
      .filter((host) => host < servers)
      .sort((a, b) => a - b);
    const { messageMs, fsyncMs } = this.#run;
    const givenDelay = messageMs === undefined ? undefined : always(this.#us('messageMs', messageMs));
    const givenFsync = fsyncMs === undefined ? undefined : always(this.#us('fsyncMs', fsyncMs));
    // Not at once: a plan may need a baseline run, which cannot be made inside a promise.
    let first: ScenarioPlan | undefined;
    const usualPlan = (): ScenarioPlan => (first ??= usualPlanOf(this.#scenario));

    const plan = (seed: number): ScenarioPlan => {
      const usual = usualPlan().world;
      const { mode = 'closed' } = usualPlan().clients[0] ?? {};
      const delay = givenDelay ?? constant(usual.network.delay);
      const fsync = givenFsync ?? constant(usual.disk.fsync);
      const { disk = diskOf(usual.disk) } = this.#run;
      const episodes = faults.map(({ episode }, i) => ({ id: i + 1, ...episode }));
      if (quorumUs > 0 && phases.quorum.length < hosts) {
        const random = streamOf(seed, 'plan/phases');
        episodes.push(
          cutOffRest(episodes.length + 1, { faultPhaseUs, quorumUs }, hosts, phases.quorum, random),
        );
      }
      const clocks = drawClocks(hosts, 0, kindOf(system).conditions, streamOf(seed, 'plan/clocks')).map(
        (clock, host): ClockPlan => ({
          ...clock,
          driftPpm: drifts.find(([drifting]) => drifting === host)?.[1] ?? 0,
        }),
      );
      const drawn = system.configure?.(streamOf(seed, 'plan/system'), servers) ?? null;
      const grouped = givenGroups ?? system.groups?.(streamOf(seed, 'plan/groups'), servers);
      return {
        world: {
          seed,
          servers,
          clients: this.#clients,
          wire: 'structured',
          ...(system.hostNames !== undefined && { hostNames: this.#names.slice(0, hosts) }),
          network: { ...calmNetwork(usual.network), delay, ...network },
          disk: {
            fsync: this.#run.fsync ?? fsync,
            ...kindOf(system).conditions.disk,
            ...(disk === 'reordering' && { reordersNames: true }),
            ...(atlas.length > 0 && damagePlanOf(system)),
          },
          clocks,
          episodes,
          phases,
          ...(atlas.length > 0 && { atlas }),
        },
        configuration: configuration === undefined ? drawn : { ...(drawn as object), ...configuration },
        ...(grouped !== undefined && { groups: grouped }),
        clients: Array.from({ length: this.#clients }, (_, i) =>
          clients[i] === undefined ? idle : { mode, operations: clients[i] },
        ),
        ...(atEnd.length > 0 && allUs > 0 && { atEnd }),
        ...(decisions.length > 0 && { decisions }),
      };
    };
    const settling = (seed: number): ScenarioPlan =>
      withAfterwardsOf(usualPlan(), settlingPlan(plan(seed), properties));
    const used = new Set([...faults.map(({ known }) => known), ...(quorumUs > 0 ? [restCutOff] : [])]);
    return {
      ...this.#scenario,
      minSeeds: neverChecked,
      goals: [],
      faults: [...used],
      mixed: undefined,
      written: this.#namesOfEntries(decisions),
      plan: allUs === 0 ? plan : settling,
    };
  }

  #namesOfEntries(decisions: readonly Decision[]): NonNullable<Scenario['written']> {
    const { faults = [], messages = [] } = this.#run;
    const ofFault = ({ fault, on }: ExactFault): string => (on ? `${fault} ${triggerWords(on)}` : fault);
    const ofMessage = ({ from, to, nth }: ExactMessage): string => `message ${nth} from ${from} to ${to}`;
    return {
      faults: new Map(faults.map((one, i) => [i + 1, `faults[${i}] (${ofFault(one)})`])),
      messages: new Map(
        decisions.map(({ link, n }, i) => [
          `${link} ${n}`,
          `messages[${i}] (${ofMessage(defined(messages[i], 'each decision comes from a message'))})`,
        ]),
      ),
    };
  }

  #fault(entry: string, fault: ExactFault): { readonly known: Fault; readonly episode: Omit<Episode, 'id'> } {
    checkFields(`exactly(): ${entry}`, fault, faultFields);
    const classes = [...this.#scenario.faults, ...everyBuiltIn];
    const known = classes.find(({ id }) => id === fault.fault);
    if (known === undefined) {
      const ids = [...new Set(classes.map(({ id }) => id))];
      const near = nearest(String(fault.fault), ids, 1)[0] ?? ids.join(', ');
      return this.#refuse(
        entry,
        `the scenario "${this.#scenario.name}" has no fault class "${fault.fault}"`,
        near,
      );
    }
    const atUs = this.#faultBegins(entry, fault.atMs);
    const { hosts } = fault;
    const on = checkNumbers('exactly()', fault.on, { nth: count(0), row: count(1) }, `${entry}.on.`);
    const args = checkArguments(entry, fault.args ?? {});
    if (everyBuiltIn.includes(known)) checkNumbers('exactly()', args, { amount: count(0) }, `${entry}.args.`);
    const restUs = this.#us('untilMs', this.#run.untilMs) - atUs;
    return {
      known,
      episode: {
        fault: known.id,
        when: on === undefined ? { atUs } : this.#trigger(`${entry}.on`, on, atUs),
        durationUs: fault.forMs === undefined ? restUs : this.#us(`${entry}.forMs`, fault.forMs),
        target:
          (on?.event === 'request' || on?.event === 'statement') && hosts === undefined
            ? { select: REQUEST }
            : this.#target(entry, hosts, on !== undefined),
        args: Object.fromEntries(
          Object.entries(args).map(([name, value]) => [
            name,
            typeof value === 'number'
              ? value
              : value.map((one) =>
                  typeof one === 'number' ? one : this.#host(`${entry}.args.${name}`, one),
                ),
          ]),
        ),
      },
    };
  }

  #trigger(entry: string, on: NonNullable<ExactFault['on']>, afterUs: number): Episode['when'] {
    const { host, nth = 1, afterMs = 0 } = on;
    const match = patternOf(entry, on, this.#scenario.system);
    return {
      match: { ...match, ...(host !== undefined && { host: this.#host(entry, host) }) },
      nth,
      afterUs,
      delayUs: this.#us(`${entry}.afterMs`, afterMs),
    };
  }

  #target(entry: string, hosts: ExactFault['hosts'], waits: boolean): Target {
    if (hosts === undefined && waits) return { select: MATCHED };
    if (typeof hosts === 'string' && this.#names.includes(hosts))
      return { hosts: [this.#host(entry, hosts)] };
    if (typeof hosts === 'string') {
      const missing = missingSelector(this.#scenario.system, hosts);
      if (missing === null) return { select: hosts };
      return this.#refuse(entry, `"${hosts}" is no host, and ${missing}`, "hosts: ['n0']");
    }
    if (!Array.isArray(hosts) || hosts.length === 0) {
      return this.#refuse(entry, 'it names no hosts', "hosts: ['n0']");
    }
    return { hosts: hosts.map((host: string) => this.#host(entry, host)) };
  }

  /** By client. */
  #loads(): readonly (readonly PlannedOperation[] | undefined)[] {
    const { client } = this.#scenario.system;
    const loads: PlannedOperation[][] = [];
    const all = (this.#run.operations ?? []).map((operation, i) => {
      const entry = `operations[${i}]`;
      checkFields(`exactly(): ${entry}`, operation, operationFields);
      const checked = checkNumbers('exactly()', operation, { group: count(0) }, `${entry}.`);
      return { ...checked, entry, atUs: this.#operationBegins(entry, operation.atMs) };
    });
    for (const { entry, atUs, op, ifHeld, group, client: name } of all.sort((a, b) => a.atUs - b.atUs)) {
      if (client === undefined) {
        this.#refuse(entry, `the system "${this.#scenario.system.name}" has no client`, 'operations: []');
      }
      const i = this.#host(entry, name) - this.#run.servers;
      const firstClient = defined(this.#names[this.#run.servers], 'all possible clients have names');
      if (i < 0) this.#refuse(entry, `"${name}" is a server`, firstClient);
      if (op === undefined) this.#refuse(entry, 'it has no op', "op: { f: 'get', key: 'a' }");
      const more = { ...(ifHeld !== undefined && { ifHeld }), ...(group !== undefined && { group }) };
      (loads[i] ??= []).push({
        waitUs: 0,
        notBeforeUs: atUs,
        op,
        entry,
        ...more,
      });
    }
    return loads;
  }

  #message(entry: string, message: ExactMessage): Decision {
    checkFields(`exactly(): ${entry}`, message, messageFields);
    const { from, to, nth, lost, delayMs, copies } = checkNumbers(
      'exactly()',
      message,
      { nth: integer(1, Number.MAX_SAFE_INTEGER, 1), copies: count(0) },
      `${entry}.`,
    );
    return {
      link: `${this.#host(entry, from)}>${this.#host(entry, to)}`,
      n: nth,
      ...(lost !== undefined && { drop: lost }),
      ...(delayMs !== undefined && { delayUs: this.#us(`${entry}.delayMs`, delayMs) }),
      ...(copies !== undefined && { copies }),
    };
  }

  /** The number of a host; a client exists as soon as it is named. */
  #host(entry: string, name: string): number {
    const host = this.#names.indexOf(name);
    const { servers, clients } = this.#run;
    const there = this.#names.slice(0, servers + (clients ?? 1));
    if (host < 0 || (clients !== undefined && host >= servers + clients)) {
      return this.#refuse(entry, `there is no host "${name}"`, there.join(', '));
    }
    this.#clients = Math.max(this.#clients, host + 1 - servers);
    return host;
  }

  /** When a fault begins: before all hosts are healed. */
  #faultBegins(entry: string, atMs: number): number {
    const { untilMs, healMs } = this.#run;
    return this.#begins(entry, atMs, Number(untilMs), healMs === undefined ? 'the run ends' : 'faults end');
  }

  /** When an operation begins. Clients go on while hosts are healed. */
  #operationBegins(entry: string, atMs: number): number {
    const { untilMs, healMs = { quorum: 0, all: 0 } } = this.#run;
    const endMs = Number(untilMs) + Number(healMs.quorum) + Number(healMs.all);
    return this.#begins(entry, atMs, endMs, 'the run ends');
  }

  #begins(entry: string, atMs: number, endMs: number, what: string): number {
    const atUs = this.#us(`${entry}.atMs`, atMs);
    if (atMs < endMs) return atUs;
    return this.#refuse(
      entry,
      `it begins at ${atMs} ms, and ${what} at ${endMs} ms`,
      `atMs: ${Math.max(0, endMs - 1)}`,
    );
  }

  #us(entry: string, ms: number): number {
    const us = Math.round(ms * 1_000);
    if (Number.isSafeInteger(us) && us >= 0 && !isBlank(ms)) return us;
    return this.#refuse(entry, `takes milliseconds, 0 or more; got ${shown(ms)}`, '100');
  }

  #refuse(entry: string, why: string, write: string): never {
    throw new ScenarioError(`exactly(): ${entry}: ${why}.`, `Write ${write}.`);
  }
}

const idle: ClientPlan = { mode: 'closed', operations: [] };

type FaultArguments = NonNullable<ExactFault['args']>;

/** Only its fault class knows what an argument means. Some are negative, such as the jump of a clock. */
function checkArguments(entry: string, args: FaultArguments): FaultArguments {
  const rule = {
    takes: 'a number, or a list of hosts',
    example: 1,
    accepts: () => true,
    isStrict: true,
  } as const;
  for (const [name, value] of Object.entries(args)) {
    if (!Array.isArray(value)) continue;
    const numbers = value.map((one: unknown) => (typeof one === 'string' ? undefined : one));
    checkList('exactly()', `${entry}.args.${name}`, numbers, rule);
  }
  const single = Object.keys(args).filter((name) => !Array.isArray(args[name]));
  return checkNumbers(
    'exactly()',
    args,
    Object.fromEntries(single.map((name) => [name, rule])),
    `${entry}.args.`,
  );
}

function hostsIn(target: Target): readonly number[] | null {
  return 'hosts' in target ? target.hosts : null;
}

/** Every message takes the same time, and none is lost, copied or held back. */
export function calmNetwork(network: NetworkPlan): NetworkPlan {
  return { ...network, delay: constant(network.delay), lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
}

/** Always the shortest of these durations. */
export function constant({ minUs }: DelaySpec): DelaySpec {
  return always(minUs);
}

function always(us: number): DelaySpec {
  return { minUs: us, maxUs: us, tailPpm: 0, tailMaxUs: 0 };
}
