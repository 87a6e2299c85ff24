/**
 * The real Raft replica and its client as a system for scenarios: draws a configuration for each seed, and
 * adapts their calls to the ports of a host.
 *
 * Many seeds draw limits far from the defaults, because bugs hide behind defaults. With a batch of one entry,
 * an old entry and the first one of a new leader are sent separately. With a snapshot every few entries, a
 * run of seconds has many snapshots. With few pending proposals, a burst reaches the limit.
 */
import { BytePool } from '../../../core/byte-pool.ts';
import {
  Client,
  type ClientConfig,
  type ClientOutputs,
  type Connections,
  type OwnEnded,
  type ReadsAt,
  type Sent,
} from '../../../core/client/client.ts';
import type { HeldLock } from '../../../core/client/held-lock.ts';
import type { ClientMessage } from '../../../core/client-messages.ts';
import { replicaCodec, writeFrame } from '../../../core/codec.ts';
import { CoreError, limits, sessionTtl, timings } from '../../../core/errors.ts';
import { ownLevel } from '../../../core/level.ts';
import type { Operation } from '../../../core/machine/operations.ts';
import type { Outcome } from '../../../core/observe.ts';
import type { Codec, Ports, Process, Random } from '../../../core/ports.ts';
import type { RaftTimings } from '../../../core/raft/options.ts';
import { raftRules } from '../../../core/raft/rules.ts';
import { Replica } from '../../../core/replica/replica.ts';
import { requireLimits, type ReplicaOptions } from '../../../core/replica/options.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { oneOf } from '../../../sim/distributions.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import { checkNumbers } from '../../engine/author/check-numbers.ts';
import { drawRange } from '../../engine/author/workload.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { CancelledWaits } from './cancelled-waits.ts';
import { FencedResource, isStore, ResourceCalls } from './fenced-resource.ts';
import { endWhenRemoved, FollowingLinks } from './following.ts';
import { isTurn, LockTasks } from './lock-tasks.ts';
import type { Ask, ClientProcess, Done, Range, System, Waits } from '../../engine/author/scenario.ts';
import { CoordinationSelectors } from './coordination-selectors.ts';
import { checkReplicaOptions, drawRules } from './replica-numbers.ts';
// Scenarios of the replica name these.
import '../reaches/built-in.ts';

/** The drawn configuration: plain data, part of the plan. */
export interface ReplicaConfiguration {
  readonly batchEntries: number;
  readonly windowAppends: number;
  readonly snapshotEveryEntries: number;
  readonly entriesKeptBehindSnapshot: number;
  readonly pendingProposals: number;
  readonly uncompactedEntries: number;
  /**
   * Limits in bytes: one append, appends in flight to a follower, uncommitted commands, one chunk. If missing
   * (old repros), the core's limits apply.
   */
  readonly batchBytes?: number;
  readonly windowBytes?: number;
  readonly uncommittedBytes?: number;
  readonly chunkBytes?: number;
  /** Chunks in flight to a follower, and pending reads of a replica. If missing, the core's limits apply. */
  readonly windowChunks?: number;
  readonly pendingReads?: number;
  /** Bytes in one slice of a snapshot. If missing: the core's default. */
  readonly sliceBytes?: number;
  /** Where clients read. If missing (old repros): at the leader. */
  readonly readsAt?: ReadsAt;
  /** Lifetime of clients' sessions; default 30 s. */
  readonly sessionTtlUs?: number;
  /** The host of the first client is a resource outside the group that checks fencing tokens. */
  readonly resource?: boolean;
  /** So many hosts founded the group. The others stand by. If missing: all. */
  readonly founders?: number;
  /** Clients know only the founders, and follow the members. If missing: they know all servers. */
  readonly clientsFollow?: boolean;
  /** A server ends when it knows that it was removed. If missing: it stays up. */
  readonly removedEnd?: boolean;
  /** Leaders answer reads from their leases. If missing: they ask the others. */
  readonly leaseReads?: boolean;
  /**
   * The shortest election timeout. The longest, and the time after which a leader without a quorum steps
   * down, are twice as long. If missing: the core's defaults.
   */
  readonly electionMinUs?: number;
  /** Clock drift that replicas expect. If missing: the core's default. */
  readonly rhoPpm?: number;
}

/** Values or ranges that replace the drawn defaults. */
export interface ReplicaDraws {
  /** Entries in one append (default 1 in half of the seeds, else 2, 8 or 64). */
  readonly batchEntries?: Range;
  /** Appends in flight to one follower (default 2, 4 or 16 with batches of fewer than 8 entries, else 16). */
  readonly windowAppends?: Range;
  /** Entries between two snapshots (default 20, 60, 200 or 1,000). */
  readonly snapshotEvery?: Range;
  /** Entries kept before a snapshot (default up to 200, less than one in `snapshotEvery`). */
  readonly keptBehind?: Range;
  /** Limit of pending proposals (default 128, in one of four seeds 24). */
  readonly pendingProposals?: Range;
  /**
   * Limit of uncompacted log entries (default 10,000, in one of four seeds little more than a snapshot
   * needs).
   */
  readonly uncompactedEntries?: Range;
  /** Bytes of commands in one append (default 256 KiB, in one of four seeds 40: some entries are larger). */
  readonly batchBytes?: Range;
  /** Bytes of appends in flight to a follower (default 1 MiB, in one of four seeds 2,000). */
  readonly windowBytes?: Range;
  /** Limit of bytes of uncommitted commands (default 16 MiB, in one of four seeds 1,500). */
  readonly uncommittedBytes?: Range;
  /** Bytes in one chunk of a snapshot (default 64 KiB, or 100 to 3,000 so that a snapshot needs many). */
  readonly chunkBytes?: Range;
  /** Chunks of a snapshot in flight to one follower (default 4). */
  readonly windowChunks?: Range;
  /** Bytes of a snapshot that a replica encodes in one event (default 256 KiB). */
  readonly sliceBytes?: Range;
  /** Limit of pending reads at one replica (default 1,024). */
  readonly pendingReads?: Range;
  /**
   * Where clients read: at the leader, at any replica, or through the log (default: any replica in one of
   * three seeds, else the leader).
   */
  readonly readsAt?: ReadsAt;
  /** Lifetime of clients' sessions in ms (default 30 s). */
  readonly sessionTtlMs?: Range;
  /** The first client is a resource outside the group (fenced-resource.ts). Give it no operations. */
  readonly resource?: boolean;
  /**
   * How many of the servers found the group (default: all). The others stand by until a client asks for them
   * (`memberChanges`).
   */
  readonly founders?: number;
  /**
   * Whether clients know only the founders, and must follow the members, as on real hosts (default: they know
   * all servers).
   */
  readonly clientsFollow?: boolean;
  /** Whether a server ends as soon as it knows that it was removed (default: it stays up). */
  readonly removedEnd?: boolean;
  /**
   * Whether leaders answer reads from their leases, without a message (default: no; `drawn`: in half of the
   * seeds).
   */
  readonly leaseReads?: boolean | 'drawn';
  /** The shortest election timeout in ms (default 150). The longest is twice as long. */
  readonly electionMs?: Range;
  /**
   * Clock drift that the replicas allow for, in ppm (default 10,000, as in a scenario). Give the scenario the
   * same `rhoPpm`.
   */
  readonly rhoPpm?: number;
}

/** Replaces parts of the replica, to plant a bug. */
export interface ReplicaParts {
  /** Options for each replica in addition to the drawn ones (rules, machine). */
  readonly options?: ReplicaOptions;
  /** Makes the process, instead of `new Replica(ports, options)`. */
  readonly make?: (ports: Ports, options: ReplicaOptions) => Process;
  /** Changes the ports of a host with several groups. @internal */
  readonly hostPorts?: (ports: Ports) => Ports;
  /** Changes each holder of a lock in the clients. @internal */
  readonly holder?: (holder: HeldLock) => void;
  /** Makes the client of each client host, instead of `new Client(config, random)`. */
  readonly client?: (config: ClientConfig, random: Random) => Client;
}

/** Reserved entries for commands that free resources, in a log with a low limit. */
const TIGHT_RESERVE = 32;

const batches = [1, 1, 1, 2, 8, 64] as const;
/**
 * With small batches there are many appends, and they overtake each other. This is tested with small windows
 * and with the default.
 */
const windowsOfSmallBatches = [2, 4, 16] as const;
const snapshotIntervals = [20, 60, 200, 1_000] as const;

function given(range: Range | undefined, drawn: number, random: Random): number {
  return range === undefined ? drawn : drawRange(range, random);
}

/** @throws ScenarioError for an unknown option in `draws`, with the nearest names */
export function checkDraws(what: string, draws: ReplicaDraws): void {
  checkNames(what, draws, {
    batchEntries: true,
    windowAppends: true,
    snapshotEvery: true,
    keptBehind: true,
    pendingProposals: true,
    uncompactedEntries: true,
    batchBytes: true,
    windowBytes: true,
    uncommittedBytes: true,
    chunkBytes: true,
    windowChunks: true,
    sliceBytes: true,
    pendingReads: true,
    readsAt: true,
    sessionTtlMs: true,
    resource: true,
    founders: true,
    clientsFollow: true,
    removedEnd: true,
    leaseReads: true,
    electionMs: true,
    rhoPpm: true,
  });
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

/** @throws ScenarioError for a wrong number, or for limits that do not fit together */
export function checkLimits(what: string, draws: ReplicaDraws, { options = {}, make }: ReplicaParts): void {
  checkNumbers(what, draws, drawRules);
  checkReplicaOptions(what, options);
  if (make !== undefined) return;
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

export function configure(draws: ReplicaDraws, random: Random): ReplicaConfiguration {
  const batchEntries = given(draws.batchEntries, oneOf(batches, random), random);
  const smallWindow = oneOf(windowsOfSmallBatches, random);
  const windowAppends = given(
    draws.windowAppends,
    batchEntries < 8 ? smallWindow : limits.windowAppends,
    random,
  );
  const snapshotEvery = given(draws.snapshotEvery, oneOf(snapshotIntervals, random), random);
  const keptBehind = given(draws.keptBehind, Math.min(200, random.below(snapshotEvery)), random);
  const pending = random.below(4) === 0 ? 24 : limits.pendingProposals;
  // Between two snapshots a log holds the kept entries, the interval, pending proposals and the reserve. With
  // a lower limit it would always be full.
  const tight = snapshotEvery + keptBehind + limits.pendingProposals + TIGHT_RESERVE + 16;
  const uncompacted = random.below(4) === 0 ? tight : limits.uncompactedEntries;
  const pendingProposals = given(draws.pendingProposals, pending, random);
  const uncompactedEntries = given(draws.uncompactedEntries, uncompacted, random);
  const small = (): boolean => random.below(4) === 0;
  const batchBytes = given(draws.batchBytes, small() ? 40 : limits.batchBytes, random);
  const windowBytes = given(draws.windowBytes, small() ? 2_000 : limits.windowBytes, random);
  const uncommittedBytes = given(draws.uncommittedBytes, small() ? 1_500 : limits.uncommittedBytes, random);
  const smallChunk = 100 + random.below(2_900);
  const chunkBytes = given(
    draws.chunkBytes,
    random.below(2) === 0 ? smallChunk : limits.snapshotChunkBytes,
    random,
  );
  const readsAt = random.below(3) === 0 ? 'any' : 'leader';
  return {
    batchEntries,
    windowAppends,
    snapshotEveryEntries: snapshotEvery,
    entriesKeptBehindSnapshot: keptBehind,
    pendingProposals,
    uncompactedEntries,
    batchBytes,
    windowBytes,
    uncommittedBytes,
    chunkBytes,
    readsAt: draws.readsAt ?? readsAt,
    ...(draws.sessionTtlMs === undefined
      ? {}
      : { sessionTtlUs: given(draws.sessionTtlMs, 0, random) * 1_000 }),
    ...(draws.windowChunks === undefined ? {} : { windowChunks: given(draws.windowChunks, 0, random) }),
    ...(draws.pendingReads === undefined ? {} : { pendingReads: given(draws.pendingReads, 0, random) }),
    ...(draws.resource === true ? { resource: true } : {}),
    ...(draws.founders === undefined ? {} : { founders: draws.founders }),
    ...(draws.clientsFollow === true ? { clientsFollow: true } : {}),
    ...(draws.removedEnd === true ? { removedEnd: true } : {}),
    ...(draws.leaseReads === true || (draws.leaseReads === 'drawn' && random.below(2) === 0)
      ? { leaseReads: true }
      : {}),
    ...(draws.electionMs === undefined ? {} : { electionMinUs: given(draws.electionMs, 0, random) * 1_000 }),
    ...(draws.rhoPpm === undefined ? {} : { rhoPpm: draws.rhoPpm }),
    ...(draws.sliceBytes === undefined ? {} : { sliceBytes: given(draws.sliceBytes, 0, random) }),
  };
}

/** The options of a replica, including those of a planted bug. */
export function optionsOf(
  configuration: ReplicaConfiguration,
  more: ReplicaOptions,
  servers: readonly number[],
): ReplicaOptions {
  const { batchEntries, windowAppends, pendingProposals, uncompactedEntries, founders } = configuration;
  const { leaseReads, electionMinUs, rhoPpm, sliceBytes } = configuration;
  return {
    ...more,
    ...(leaseReads !== undefined && { leaseReads }),
    ...(rhoPpm !== undefined && { rhoPpm }),
    ...(sliceBytes !== undefined && { snapshotSliceBytes: sliceBytes }),
    ...(electionMinUs !== undefined && {
      timings: { electionMinUs, electionMaxUs: electionMinUs * 2, checkQuorumUs: electionMinUs * 2 },
    }),
    ...(founders !== undefined && { founders: servers.slice(0, founders) }),
    ...(configuration.clientsFollow === true && { announcesMembers: true }),
    snapshotEveryEntries: configuration.snapshotEveryEntries,
    entriesKeptBehindSnapshot: configuration.entriesKeptBehindSnapshot,
    limits: {
      batchEntries,
      windowAppends,
      pendingProposals,
      reservedProposals: Math.min(limits.reservedProposals, pendingProposals >>> 2),
      uncompactedEntries,
      batchBytes: configuration.batchBytes ?? limits.batchBytes,
      windowBytes: configuration.windowBytes ?? limits.windowBytes,
      uncommittedBytes: configuration.uncommittedBytes ?? limits.uncommittedBytes,
      snapshotChunkBytes: configuration.chunkBytes ?? limits.snapshotChunkBytes,
      snapshotWindowChunks: configuration.windowChunks ?? limits.snapshotWindowChunks,
      pendingReads: configuration.pendingReads ?? limits.pendingReads,
      reservedEntries:
        uncompactedEntries < limits.uncompactedEntries ? TIGHT_RESERVE : limits.reservedEntries,
      ...more.limits,
    },
  };
}

export function timingsOf(configuration: ReplicaConfiguration, { options = {} }: ReplicaParts): RaftTimings {
  return { ...timings, ...optionsOf(configuration, options, []).timings };
}

/** Timer key for the client's only deadline. */
const CLIENT_TIMER = 0;
/** Clock drift that clients expect. The clocks of a plan may drift more. */
const CLIENT_RHO_PPM = 10_000;

export class ReplicaClient implements ClientProcess, ClientOutputs {
  readonly #ports: Ports;
  readonly #client: Client;
  /** `null`: the client knows all servers by their hosts. */
  readonly #links: FollowingLinks | null;
  readonly #tasks: LockTasks;
  readonly #resource: ResourceCalls;
  readonly #cancelled: CancelledWaits;
  readonly #done: Done;
  readonly #waits: Waits;
  readonly #ask: Ask;
  #armedAt = -1;

  constructor(
    ports: Ports,
    configuration: ReplicaConfiguration,
    done: Done,
    waits: Waits,
    ask: Ask,
    parts: Pick<ReplicaParts, 'client' | 'holder'> = {},
  ) {
    this.#ports = ports;
    this.#done = done;
    this.#waits = waits;
    this.#ask = ask;
    const { servers, node, boot } = ports;
    const { readsAt = 'leader', sessionTtlUs = sessionTtl.defaultUs } = configuration;
    const make = parts.client ?? ((config, random) => new Client(config, random));
    const founders = servers.slice(0, configuration.founders);
    this.#links = configuration.clientsFollow === true ? new FollowingLinks(founders, ports.random) : null;
    this.#client = make({ servers, ...this.#links?.config, node, boot, readsAt, sessionTtlUs }, ports.random);
    this.#resource = new ResourceCalls(ports, done, servers.length);
    this.#tasks = new LockTasks(ports, this.#client, done, ask, CLIENT_RHO_PPM, parts.holder);
    this.#cancelled = new CancelledWaits(this.#client, ask);
  }

  start(): void {
    if (this.#links !== null) this.#flush();
  }

  invoke(id: number, operation: unknown): void {
    const nowUs = this.#ports.clock.monotonicUs();
    if (isTurn(operation)) this.#tasks.start(nowUs, id, operation);
    else if (isStore(operation)) this.#resource.start(nowUs, id, operation);
    else
      this.#client.submit(
        nowUs,
        id,
        this.#cancelled.planned(nowUs, id, this.#stamped(operation as Operation)),
      );
    this.#flush();
  }

  /** Adds the time of a write, which tools show to people. */
  #stamped(operation: Operation): Operation {
    if (operation.f !== 'putSiblings') return operation;
    return { ...operation, wallUs: Math.max(0, this.#ports.clock.wallUs()) };
  }

  receive(from: number, message: unknown): void {
    if (!this.#resource.receive(message)) {
      const node = this.#links?.nodeOf(from) ?? from;
      this.#client.receive(this.#ports.clock.monotonicUs(), node, message as ClientMessage);
    }
    this.#flush();
  }

  wake(_key: number): void {
    this.#armedAt = -1;
    const nowUs = this.#ports.clock.monotonicUs();
    this.#client.wake(nowUs);
    this.#client.drain(this);
    this.#tasks.wake(nowUs);
    this.#resource.wake(nowUs);
    this.#cancelled.wake(nowUs);
    this.#flush();
  }

  describe(): unknown {
    return this.#client.describe();
  }

  send(to: number, message: ClientMessage): void {
    this.#ports.transport.send(this.#links?.hostOf(to) ?? to, message);
  }

  connect(wanted: Connections): void {
    for (const [node, host] of this.#links!.connect(wanted))
      this.#client.connected(this.#ports.clock.monotonicUs(), node, host, ownLevel);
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
    this.#done(id, outcome, value, place, session, number);
    this.#cancelled.ended(id);
    this.#tasks.completed(this.#ports.clock.monotonicUs(), id, outcome, value, session, sent);
  }

  #flush(): void {
    this.#client.drain(this);
    const atUs = Math.min(
      this.#client.nextWakeUs(),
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

const frames = new BytePool();
/** Frames share blocks, as on a real host, because an ArrayBuffer for each costs more than encoding it. */
const pooledCodec: Codec = { ...replicaCodec, encode: (message) => frames.copyOf(writeFrame(message)) };

export interface ReplicaSystem extends System<ReplicaConfiguration> {
  /**
   * Returns the same system with these parts replaced, to plant a bug. Its seeds draw the same configuration.
   */
  planted(parts: ReplicaParts): ReplicaSystem;
}

/**
 * The built-in replica with its client.
 * @param draws fixes or narrows the configuration that each seed draws
 * @param parts replaced parts, to plant a bug
 * @throws ScenarioError for an unknown option in `draws`, a wrong number or a misspelt rule
 */
export function replica(draws: ReplicaDraws = {}, parts: ReplicaParts = {}): ReplicaSystem {
  checkDraws('replica()', draws);
  checkRules('replica()', parts);
  checkLimits('replica()', draws, parts);
  const make = parts.make ?? ((ports: Ports, options: ReplicaOptions) => new Replica(ports, options));
  return {
    name: 'replica',
    serversMax: limits.clusterSize,
    configure: (random) => configure(draws, random),
    timings: (configuration) => timingsOf(configuration, parts),
    process(ports, configuration) {
      const options = optionsOf(configuration, parts.options ?? {}, ports.servers);
      return configuration.removedEnd === true
        ? endWhenRemoved(ports, (own) => make(own, options))
        : make(ports, options);
    },
    client: (ports, configuration, done, waits, ask) =>
      configuration.resource === true && ports.node === ports.servers.length
        ? new FencedResource(ports, done)
        : new ReplicaClient(ports, configuration, done, waits, ask, parts),
    codec: pooledCodec,
    rotsAtOnce: 'snapshot-',
    selectors: () => new CoordinationSelectors(),
    planted: (replaced) => replica(draws, replaced),
  };
}
