/**
 * The real Raft replica and its client as a system for scenarios: draws a configuration for each seed, and
 * adapts their calls to the ports of a host.
 */
import { BytePool } from '../../core/byte-pool.ts';
import { errorOf } from '../../core/client/answers.ts';
import {
  Client,
  type ClientConfig,
  type ClientOutputs,
  type Connections,
  type OwnEnded,
  type Sent,
} from '../../core/client/client.ts';
import type { HeldLock } from '../../core/client/held-lock.ts';
import { withDefaults } from '../../core/client/options.ts';
import type { PageRules } from '../../core/client/watch.ts';
import type { ClientMessage } from '../../core/client-messages.ts';
import { replicaCodec, writeFrame } from '../../core/codec.ts';
import { CoreError, limits } from '../../core/errors.ts';
import type { GroupHost } from '../../core/groups/host.ts';
import { requireOwnEncoding } from '../../core/host/machine-fit.ts';
import { ownLevel } from '../../core/level.ts';
import type { Operation } from '../../core/machine/operations.ts';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import type { FunctionAnswer } from '../../core/machine/user/execute.ts';
import type { Outcome } from '../../core/observe.ts';
import type { Codec, Ports, Process, Random } from '../../core/ports.ts';
import { raftRules } from '../../core/raft/rules.ts';
import { Replica } from '../../core/replica/replica.ts';
import { requireLimits, type ReplicaOptions } from '../../core/replica/options.ts';
import { nearest } from '../../core/text/nearest.ts';
import { checkNames } from '../engine/author/check-options.ts';
import { checkNumbers } from '../engine/author/check-numbers.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { asScenarioError } from '../machine/as-scenario-error.ts';
import { withoutOutsideInputs } from '../machine/replaced-machine.ts';
import { machineLinearizable } from '../machine/model.ts';
import { isPlannedCall, operationOf, responseOf } from '../machine/planned-calls.ts';
import { propertiesOfMachine } from '../machine/properties.ts';
import { simulatedMachine } from '../machine/simulated-machine.ts';
import { CancelledWaits } from './cancelled-waits.ts';
import { withDamagedChunks } from './damaged-chunks.ts';
import { FencedResource, isStore, ResourceCalls } from './fenced-resource.ts';
import { endWhenRemoved, FollowingLinks } from './following.ts';
import { inspector } from './inspector.ts';
import { isTurn, LockTasks } from './lock-tasks.ts';
import type { Ask, ClientProcess, Done, System, Waits } from '../engine/author/scenario.ts';
import { replicaKind } from '../engine/author/system-kind.ts';
import { CoordinationSelectors } from './coordination-selectors.ts';
import { replicaKnobs } from './knobs.ts';
import {
  clientOptionsOf,
  configurationFor,
  configure,
  configureForOwnMachine,
  optionsAt,
  optionsOf,
  rhoOf,
  timingsOf,
  replicaDraws,
} from './replica-configuration.ts';
import type { ReplicaConfiguration, ReplicaDraws } from './replica-configuration.ts';
import { checkReplicaOptions } from './replica-numbers.ts';
import { ProtocolTap } from './protocol-tap.ts';
import { ReplicaTap } from './replica-tap.ts';
import { numberRulesOf } from '../../sim/faults/nemesis/option-schema.ts';
// Scenarios of the replica name these.
import '../coverage-goals/built-in.ts';

/** Replaces parts of the replica, to plant a bug. */
export interface ReplicaParts {
  /** Options for each replica in addition to the drawn ones (rules, machine). */
  readonly options?: ReplicaOptions;
  /**
   * Makes the process, instead of `new Replica(ports, options)`. Give `timings` and `rhoPpm` in `options`
   * above, because checkers and clients do not see what this function changes.
   */
  readonly make?: (ports: Ports, options: ReplicaOptions) => Process;
  /** Changes the ports of a host with several groups. @internal */
  readonly hostPorts?: (ports: Ports) => Ports;
  /** Makes the process of a host with several groups, instead of `new GroupHost(…)`. @internal */
  readonly host?: (...made: ConstructorParameters<typeof GroupHost<Process>>) => Process;
  /** The level (core/level.ts) that a server announces to clients with connections. @internal */
  readonly levelAt?: (host: number) => number;
  /** Changes each holder of a lock in the clients. @internal */
  readonly holder?: (holder: HeldLock) => void;
  /** How watches and observers treat pages of changes. @internal */
  readonly pageRules?: PageRules;
  /** Makes the client of each client host, instead of `new Client(config, random)`. */
  readonly client?: (config: ClientConfig, random: Random) => Client;
}

/** @throws ScenarioError for an unknown option in `draws`, with the nearest names */
export function checkDraws(what: string, draws: ReplicaDraws): void {
  checkNames(what, draws, Object.keys(replicaDraws));
}

/**
 * A misspelt rule would plant no bug, and the run would pass. Rules may have helpers and state beside them,
 * so other unknown keys are allowed.
 * @throws ScenarioError for a function whose name is near that of a rule
 */
export function checkRules(what: string, { options }: ReplicaParts): void {
  for (const [name, rule] of Object.entries(options?.rules ?? {})) {
    if (name in raftRules || typeof rule !== 'function') continue;
    const [near] = nearest(name, Object.keys(raftRules), 1);
    if (near !== undefined) throw new ScenarioError(`${what}: Raft has no rule "${name}".`, `Write ${near}.`);
  }
}

/**
 * @returns the draws and parts to go on with, in which numbers in strings are numbers
 * @throws ScenarioError for a wrong number, or for limits that do not fit together
 */
export function checkLimits(
  what: string,
  given: ReplicaDraws,
  parts: ReplicaParts,
): [ReplicaDraws, ReplicaParts] {
  const draws = checkNumbers(what, given, numberRulesOf(replicaDraws));
  const options = checkReplicaOptions(what, parts.options ?? {});
  if (parts.make === undefined) checkStart(what, draws, options);
  return [draws, parts.options === undefined ? parts : { ...parts, options }];
}

function checkStart(what: string, draws: ReplicaDraws, options: ReplicaOptions): void {
  const refusalWith = (random: Random): CoreError | null => {
    try {
      requireLimits(optionsOf(configure(draws, random), options, [0]), 1);
      return null;
    } catch (error) {
      if (error instanceof CoreError) return error;
      throw error;
    }
  };
  // Seeds draw the limits, so some of them can run if one of the extremes can.
  const ofLowest = refusalWith({ below: () => 0, between: (min) => min });
  const ofHighest = refusalWith({ below: (bound) => bound - 1, between: (_, max) => max });
  if (ofLowest !== null && ofHighest !== null)
    throw new ScenarioError(`${what}: a replica cannot start. ${ofHighest.message}`, ofHighest.next);
}

/** Timer key for the client's only deadline. */
const CLIENT_TIMER = 0;

export class ReplicaClient implements ClientProcess, ClientOutputs {
  readonly #ports: Ports;
  protected readonly client: Client;
  /** `null`: the client knows all servers by their hosts. */
  readonly #links: FollowingLinks | null;
  readonly #tasks: LockTasks;
  readonly #resource: ResourceCalls;
  readonly #cancelled: CancelledWaits;
  readonly #done: Done;
  readonly #waits: Waits;
  readonly #ask: Ask;
  /** The name of the user's machine, if any, and the calls of it that have not ended. */
  readonly #machine: string | undefined;
  readonly #calls = new Set<number>();
  #armedAt = -1;

  constructor(
    ports: Ports,
    configuration: ReplicaConfiguration,
    done: Done,
    waits: Waits,
    ask: Ask,
    parts: Pick<ReplicaParts, 'client' | 'holder' | 'levelAt' | 'make' | 'options'> = {},
  ) {
    this.#ports = ports;
    this.#done = done;
    this.#waits = waits;
    this.#ask = ask;
    this.#machine = parts.options?.stateMachine?.name;
    const { servers, node, boot } = ports;
    const make = parts.client ?? ((config, random) => new Client(config, random));
    const founders = servers.slice(0, configuration.founders);
    this.#links = configuration.clientsFollow === true ? new FollowingLinks(founders, ports.random) : null;
    this.client = make(
      {
        servers,
        ...this.#links?.config,
        node,
        boot,
        ...clientOptionsOf(configurationFor(configuration, parts)),
      },
      ports.random,
    );
    this.#resource = new ResourceCalls(ports, done, servers.length);
    this.#tasks = new LockTasks(
      ports,
      this.client,
      done,
      ask,
      rhoOf(configuration, parts.options),
      parts.holder,
    );
    this.#cancelled = new CancelledWaits(this.client, ask);
  }

  start(): void {
    if (this.#links !== null) this.flush();
  }

  invoke(id: number, operation: unknown): void {
    const nowUs = this.#ports.clock.monotonicUs();
    if (isTurn(operation)) this.#tasks.start(nowUs, id, operation);
    else if (isStore(operation)) this.#resource.start(nowUs, id, operation);
    else if (this.#machine !== undefined && isPlannedCall(operation)) {
      this.#calls.add(id);
      this.client.submit(nowUs, id, operationOf(operation, this.#machine));
    } else
      this.client.submit(
        nowUs,
        id,
        this.#cancelled.planned(nowUs, id, this.#stamped(operation as Operation)),
      );
    this.flush();
  }

  /** Adds the time of a write, which tools show to people. */
  #stamped(operation: Operation): Operation {
    if (operation.f !== 'putSiblings') return operation;
    return { ...operation, wallUs: Math.max(0, this.#ports.clock.wallUs()) };
  }

  receive(from: number, message: unknown): void {
    if (!this.#resource.receive(message)) {
      const node = this.#links?.nodeOf(from) ?? from;
      this.client.receive(this.#ports.clock.monotonicUs(), node, message as ClientMessage);
    }
    this.flush();
  }

  wake(_key: number): void {
    this.#armedAt = -1;
    const nowUs = this.#ports.clock.monotonicUs();
    this.client.wake(nowUs);
    this.client.drain(this);
    this.#tasks.wake(nowUs);
    this.#resource.wake(nowUs);
    this.#cancelled.wake(nowUs);
    this.flush();
  }

  describe(): unknown {
    return this.client.describe();
  }

  send(to: number, message: ClientMessage): void {
    this.#ports.transport.send(this.#links?.hostOf(to) ?? to, message);
  }

  connect(wanted: Connections): void {
    for (const [node, host] of this.#links!.connect(wanted))
      this.client.connected(this.#ports.clock.monotonicUs(), node, host, ownLevel);
  }

  waits(id: number, place: number): void {
    this.#waits(id, place);
  }

  began(op: Operation): OwnEnded {
    const id = this.#ask(op);
    return (...end) => this.#done(id, ...end);
  }

  done(
    id: number,
    outcome: Outcome,
    value: unknown,
    place: number,
    session: number,
    number: number,
    sent: Sent,
  ): void {
    const hasRun = this.#calls.delete(id) && outcome === 'ok' && (errorOf(value) ?? 'THREW') === 'THREW';
    this.#done(id, outcome, hasRun ? responseOf(value as FunctionAnswer) : value, place, session, number);
    this.#cancelled.ended(id);
    this.#tasks.completed(this.#ports.clock.monotonicUs(), id, outcome, value, session, sent);
  }

  protected flush(): void {
    this.client.drain(this);
    this.#ports.inspect?.(this.client, this.#ports.group);
    const atUs = Math.min(
      this.client.nextWakeUs(),
      this.#tasks.nextWakeUs(),
      this.#resource.nextWakeUs(),
      this.#cancelled.nextWakeUs(),
    );
    if (atUs === this.#armedAt) return;
    this.#armedAt = atUs;
    if (atUs === Number.MAX_SAFE_INTEGER) this.#ports.timers.cancel(CLIENT_TIMER);
    else this.#ports.timers.set(CLIENT_TIMER, atUs);
  }
}

/** A delete goes through the log like any write, but needs no room for a key. */
const probes = ['delete', 'get'].map((f) => ({ f, key: 'progress-probe' }));

const frames = new BytePool();
/** Frames share blocks, as on a real host, because an ArrayBuffer for each costs more than encoding it. */
const pooledCodec: Codec = { ...replicaCodec, encode: (message) => frames.copyOf(writeFrame(message)) };

export interface ReplicaSystem extends System<ReplicaConfiguration> {
  /**
   * Returns the same system with these parts replaced, to plant a bug. Its seeds draw the same configuration.
   */
  planted(parts: ReplicaParts): ReplicaSystem;
}

/** The first argument of `replica()`. */
export interface ReplicaSpec extends ReplicaDraws {
  /**
   * The state machine of your application, from `stateMachine()`. The scenario then also checks its
   * invariants, and that it is deterministic and linearizable. A workload calls it with
   * `{ f: 'command', name, args }` and `{ f: 'query', name, args }`. Many seeds restore snapshots often, and
   * read at followers.
   */
  readonly machine?: StateMachine;
}

/**
 * The built-in replica with its client.
 * @param spec fixes or narrows the configuration that each seed draws
 * @param parts replaced parts, to plant a bug
 * @throws ScenarioError for an unknown option in `spec`, a wrong number or a misspelt rule
 */
export function replica(spec: ReplicaSpec = {}, parts: ReplicaParts = {}): ReplicaSystem {
  const { machine, ...draws } = spec;
  if ('machine' in spec) return withUsersMachine(machine, draws, parts);
  const replaced = parts.options?.machine;
  if (replaced === undefined) return replicaSystem(draws, parts, configure);
  asScenarioError(() => requireOwnEncoding(replaced(0)));
  const options = { ...parts.options, machine: withoutOutsideInputs(replaced) };
  return replicaSystem(draws, { ...parts, options }, configureForOwnMachine);
}

function withUsersMachine(given: unknown, draws: ReplicaDraws, parts: ReplicaParts): ReplicaSystem {
  const { machine, optionsAt: watchedAt } = simulatedMachine(given);
  const { make = (ports, options) => new Replica(ports, options) } = parts;
  const own: ReplicaParts = {
    ...parts,
    options: { ...parts.options, stateMachine: machine, emitsKeyChanges: true },
    make: (ports, options) => make(ports, { ...options, ...watchedAt(ports) }),
  };
  return {
    ...replicaSystem(draws, own, configureForOwnMachine),
    machines: [given],
    properties: [...propertiesOfMachine(machine), machineLinearizable(machine)],
    // A bug that replaces the core's machine leaves no place for the user's, so it is not planted here.
    planted: (replaced) => withUsersMachine(given, draws, replaced.options?.machine ? parts : replaced),
  };
}

function replicaSystem(draws: ReplicaDraws, parts: ReplicaParts, draw: typeof configure): ReplicaSystem {
  checkDraws('replica()', draws);
  checkRules('replica()', parts);
  [draws, parts] = checkLimits('replica()', draws, parts);
  const make = parts.make ?? ((ports: Ports, options: ReplicaOptions) => new Replica(ports, options));
  return {
    name: 'replica',
    kind: replicaKind,
    serversMax: limits.clusterSize,
    configure: (random) => draw(draws, random),
    timings(configuration) {
      const client = withDefaults({ servers: [], node: 0, boot: 1, ...clientOptionsOf(configuration) });
      return {
        ...timingsOf(configurationFor(configuration, parts), parts.options),
        clientRetryUs: client.attemptTimeoutUs + client.retryMaxUs,
        hasOwnClients: parts.client !== undefined,
      };
    },
    knobs: replicaKnobs(draws, parts.options),
    process(host, configuration) {
      const ports = withDamagedChunks(host, configuration.sizes?.damagedChunks);
      const options = optionsAt(ports, configurationFor(configuration, parts), parts.options);
      return configuration.removedEnd === true
        ? endWhenRemoved(ports, (own) => make(own, options))
        : make(ports, options);
    },
    client: (ports, configuration, done, waits, ask) =>
      configuration.resource === true && ports.node === ports.servers.length
        ? new FencedResource(ports, done)
        : new ReplicaClient(ports, configuration, done, waits, ask, parts),
    codec: pooledCodec,
    tap: (show, { sizes }) => new ReplicaTap(show, sizes),
    protocolTap: (show, configuration) =>
      new ProtocolTap(show, optionsOf(configuration, parts.options ?? {}, [])),
    inspector,
    // Another machine may not know these operations.
    ...(parts.options?.machine === undefined && { probes }),
    rotsAtOnce: 'snapshot-',
    selectors: () => new CoordinationSelectors(),
    planted: (replaced) => replicaSystem(draws, replaced, draw),
  };
}
