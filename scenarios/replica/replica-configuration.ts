/**
 * The configuration that each seed draws for the replica and its client, and the options that follow from it.
 *
 * Many seeds draw limits far from the defaults, because bugs hide behind defaults. With a batch of one entry,
 * an old entry and the first one of a new leader are sent separately. With a snapshot every few entries, a
 * run of seconds has many snapshots. With few pending proposals, a burst reaches the limit.
 */
import type { ClientConfig, ReadsAt } from '../../core/client/client.ts';
import { limits, sessionTtl, timings } from '../../core/errors.ts';
import type { Ports, Random } from '../../core/ports.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { defaultRhoPpm } from '../../core/replica/replica.ts';
import { logLimit } from '../../core/replica/snapshot-interval.ts';
import { usualSizes, type Sizes } from '../../core/sizes.ts';
import { defaultSliceBytes } from '../../core/slices.ts';
import type { ReplicaTimings } from '../../properties/property.ts';
import { oneOf } from '../../sim/random/distributions.ts';
import type { Range } from '../engine/author/scenario.ts';
import { drawRange } from '../engine/author/workload.ts';
import { sizesForOwnMachine, type DrawnSizes } from './size-knobs.ts';
import { limit } from './replica-numbers.ts';
import {
  count,
  finite,
  integer,
  milliseconds,
  orRange,
  rate,
} from '../../sim/faults/nemesis/number-rules.ts';
import { optional } from '../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../sim/faults/nemesis/option-schema.ts';

/** The drawn configuration: plain data, part of the plan. */
export interface ReplicaConfiguration {
  readonly batchEntries: number;
  readonly windowAppends: number;
  readonly snapshotEveryEntries: number;
  readonly entriesKeptBehindSnapshot: number;
  readonly pendingProposals: number;
  readonly uncompactedEntries: number;
  /**
   * Limits in bytes: one append, appends in flight to a follower, uncommitted commands, one chunk. If
   * missing, the core's limits apply.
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
  /** Where clients read. If missing: at the leader. */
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
  /** Only a scenario with `vary` draws this and the following options. If missing: the core's defaults. */
  readonly electionMaxUs?: number;
  readonly checkQuorumUs?: number;
  readonly heartbeatUs?: number;
  readonly preVoteUs?: number;
  readonly snapshotRetryUs?: number;
  readonly commandsPerProposal?: number;
  readonly quotaBytes?: number;
  readonly watchHistory?: number;
  readonly attemptTimeoutUs?: number;
  readonly giveUpUs?: number;
  readonly resubscribeUs?: number;
  readonly retryMinUs?: number;
  readonly retryMaxUs?: number;
  readonly announcesMembers?: boolean;
  /** The first server has the shortest election timeouts, so it wins most elections. */
  readonly firstServerLeads?: boolean;
  /** The sizes that the seed has shrunk. @internal */
  readonly sizes?: Partial<DrawnSizes>;
}

export const replicaDraws = {
  /** Entries in one append (default 1 in half of the seeds, else 2, 8 or 64). */
  batchEntries: optional<Range>(limit),
  /** Appends in flight to one follower (default 2, 4 or 16 with batches of fewer than 8 entries, else 16). */
  windowAppends: optional<Range>(limit),
  /** Entries between two snapshots (default 20, 60, 200 or 1,000). */
  snapshotEvery: optional<Range>(limit),
  /** Entries kept before a snapshot (default up to 200, less than one in `snapshotEvery`). */
  keptBehind: optional<Range>(orRange(count(0))),
  /** Limit of pending proposals (default 128, in one of four seeds 24). */
  pendingProposals: optional<Range>(limit),
  /**
   * Limit of uncompacted log entries (default 10,000, in one of four seeds little more than a snapshot
   * needs).
   */
  uncompactedEntries: optional<Range>(limit),
  /** Bytes of commands in one append (default 256 KiB, in one of four seeds 40: some entries are larger). */
  batchBytes: optional<Range>(limit),
  /** Bytes of appends in flight to a follower (default 1 MiB, in one of four seeds 2,000). */
  windowBytes: optional<Range>(limit),
  /** Limit of bytes of uncommitted commands (default 16 MiB, in one of four seeds 1,500). */
  uncommittedBytes: optional<Range>(limit),
  /** Bytes in one chunk of a snapshot (default 64 KiB, or 100 to 3,000 so that a snapshot needs many). */
  chunkBytes: optional<Range>(finite(limit)),
  /** Chunks of a snapshot in flight to one follower (default 4). */
  windowChunks: optional<Range>(limit),
  /** Bytes of a snapshot that a replica encodes in one event (default 256 KiB). */
  sliceBytes: optional<Range>(orRange(integer(1, Number.MAX_SAFE_INTEGER, 1_024))),
  /** Limit of pending reads at one replica (default 1,024). */
  pendingReads: optional<Range>(limit),
  /**
   * Where clients read: at the leader, at any replica, or through the log (default: any replica in one of
   * three seeds, else the leader).
   */
  readsAt: optional<ReadsAt>(),
  /** Lifetime of clients' sessions in ms (default 30 s). */
  sessionTtlMs: optional<Range>(
    orRange({
      takes: `milliseconds from ${sessionTtl.minUs / 1_000} to ${sessionTtl.maxUs / 1_000}`,
      example: 30_000,
      accepts: (ms) => ms * 1_000 >= sessionTtl.minUs && ms * 1_000 <= sessionTtl.maxUs,
      isStrict: true,
    }),
  ),
  /** The first client is a resource outside the group (fenced-resource.ts). Give it no operations. */
  resource: optional<boolean>(),
  /**
   * How many of the servers found the group (default: all). The others stand by until a client asks for them
   * (`memberChanges`).
   */
  founders: optional<number>(count(1, 3)),
  /**
   * Whether clients know only the founders, and must follow the members, as on real hosts (default: they know
   * all servers).
   */
  clientsFollow: optional<boolean>(),
  /** Whether a server ends as soon as it knows that it was removed (default: it stays up). */
  removedEnd: optional<boolean>(),
  /**
   * Whether leaders answer reads from their leases, without a message (default: no; `drawn`: in half of the
   * seeds).
   */
  leaseReads: optional<boolean | 'drawn'>(),
  /** The shortest election timeout in ms (default 150). The longest is twice as long. */
  electionMs: optional<Range>(
    orRange(finite({ ...milliseconds, takes: 'milliseconds above 0', accepts: (ms) => ms > 0 })),
  ),
  /**
   * Clock drift that the replicas allow for, in ppm (default 10,000, as in a scenario). Give the scenario the
   * same `rhoPpm`.
   */
  rhoPpm: optional<number>(rate),
};

/** Values or ranges that replace the drawn defaults. */
export interface ReplicaDraws extends OptionsOf<typeof replicaDraws> {}

/** Reserved entries for commands that free resources, in a log with a low limit. */
export const TIGHT_RESERVE = 32;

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

/** A follower that misses a few entries then needs a snapshot, and may be asked to read right after it. */
const restoringOften: ReplicaDraws = { snapshotEvery: [1, 3], keptBehind: 0, readsAt: 'any' };

/** A user's machine has its own code for snapshots, which the usual intervals would hardly ever run. */
export function configureForOwnMachine(draws: ReplicaDraws, random: Random): ReplicaConfiguration {
  return configure(random.below(2) === 0 ? { ...restoringOften, ...draws } : draws, random);
}

/** The configuration that holds for replicas with these parts. */
export function configurationFor(
  configuration: ReplicaConfiguration,
  { make, options }: { readonly make?: unknown; readonly options?: ReplicaOptions },
): ReplicaConfiguration {
  const { sizes } = configuration;
  if (sizes === undefined || (make === undefined && options?.machine === undefined)) return configuration;
  return { ...configuration, sizes: sizesForOwnMachine(sizes) };
}

export function sizesOf(configuration: ReplicaConfiguration): Sizes {
  const { sizes, snapshotEveryEntries, uncompactedEntries } = configuration;
  if (sizes === undefined) return usualSizes;
  return {
    ...usualSizes,
    ...sizes,
    leastSnapshotEntries: snapshotEveryEntries,
    leastLogEntries: uncompactedEntries,
  };
}

/** The options of a replica, including those of a planted bug. */
export function optionsOf(
  configuration: ReplicaConfiguration,
  more: ReplicaOptions,
  servers: readonly number[],
): ReplicaOptions {
  const { batchEntries, windowAppends, pendingProposals, uncompactedEntries, founders } = configuration;
  const { leaseReads, electionMinUs, rhoPpm, sliceBytes, sizes } = configuration;
  const { defaultQuotaBytes, entryOverheadBytes } = sizes ?? {};
  // Without these two options, the interval of snapshots and the log grow with the state, as on real hosts.
  const growsWithState = entryOverheadBytes !== undefined;
  const ownTimings = {
    ...(electionMinUs === undefined
      ? more.timings
      : { electionMinUs, electionMaxUs: electionMinUs * 2, checkQuorumUs: electionMinUs * 2 }),
    ...present(configuration, [
      'electionMaxUs',
      'checkQuorumUs',
      'heartbeatUs',
      'preVoteUs',
      'snapshotRetryUs',
    ]),
  };
  return {
    ...present(configuration, ['watchHistory', 'quotaBytes', 'announcesMembers']),
    ...(sizes !== undefined && { sizes: sizesOf(configuration) }),
    ...(defaultQuotaBytes !== undefined && { defaultQuota: () => defaultQuotaBytes }),
    ...more,
    ...(Object.keys(ownTimings).length > 0 && { timings: ownTimings }),
    ...(leaseReads !== undefined && { leaseReads }),
    ...(rhoPpm !== undefined && { rhoPpm }),
    ...(sliceBytes !== undefined && { snapshotSliceBytes: sliceBytes }),
    ...(founders !== undefined && { founders: servers.slice(0, founders) }),
    ...(configuration.clientsFollow === true && { announcesMembers: true }),
    ...(!growsWithState && { snapshotEveryEntries: configuration.snapshotEveryEntries }),
    entriesKeptBehindSnapshot: configuration.entriesKeptBehindSnapshot,
    limits: {
      batchEntries,
      windowAppends,
      pendingProposals,
      reservedProposals: Math.min(limits.reservedProposals, pendingProposals >>> 2),
      ...(!growsWithState && { uncompactedEntries }),
      batchBytes: configuration.batchBytes ?? limits.batchBytes,
      windowBytes: configuration.windowBytes ?? limits.windowBytes,
      uncommittedBytes: configuration.uncommittedBytes ?? limits.uncommittedBytes,
      snapshotChunkBytes: configuration.chunkBytes ?? limits.snapshotChunkBytes,
      snapshotWindowChunks: configuration.windowChunks ?? limits.snapshotWindowChunks,
      pendingReads: configuration.pendingReads ?? limits.pendingReads,
      reservedEntries:
        uncompactedEntries < limits.uncompactedEntries ? TIGHT_RESERVE : limits.reservedEntries,
      ...present(configuration, ['commandsPerProposal']),
      ...more.limits,
    },
  };
}

/** The options of the replica on these ports. */
export function optionsAt(
  { node, servers }: Pick<Ports, 'node' | 'servers'>,
  configuration: ReplicaConfiguration,
  more: ReplicaOptions = {},
): ReplicaOptions {
  const options = optionsOf(configuration, more, servers);
  if (configuration.firstServerLeads !== true || node !== servers[0]) return options;
  const { electionMinUs, electionMaxUs } = { ...timings, ...options.timings };
  const soonUs = electionMinUs + Math.ceil((electionMaxUs - electionMinUs) / 16);
  return { ...options, timings: { ...options.timings, electionMaxUs: soonUs } };
}

export function timingsOf(configuration: ReplicaConfiguration, options: ReplicaOptions = {}): ReplicaTimings {
  const all = optionsOf(configuration, options, []);
  const { reservedEntries = limits.reservedEntries } = all.limits ?? {};
  return {
    ...timings,
    ...all.timings,
    // Half leaves a margin, because checkers see neither where a log begins nor the size of every snapshot.
    roomyLogEntries: (logLimit(all, 0) - reservedEntries) / 2,
    smallSnapshotBytes: (all.snapshotSliceBytes ?? defaultSliceBytes) / 2,
    rhoPpm: rhoOf(configuration, options),
    sessionTtlUs: configuration.sessionTtlUs ?? sessionTtl.defaultUs,
    ...(configuration.sizes !== undefined && { limits: configuration.sizes }),
  };
}

/** The drift that replicas and clients allow for. The clocks of a plan may drift more. */
export function rhoOf(configuration: ReplicaConfiguration, options: ReplicaOptions = {}): number {
  return configuration.rhoPpm ?? options.rhoPpm ?? defaultRhoPpm;
}

export function clientOptionsOf(configuration: ReplicaConfiguration): Partial<ClientConfig> {
  const { readsAt = 'leader', sessionTtlUs = sessionTtl.defaultUs } = configuration;
  const times = ['attemptTimeoutUs', 'giveUpUs', 'resubscribeUs', 'retryMinUs', 'retryMaxUs'] as const;
  const ofGroup = sizesOf(configuration);
  const excess = configuration.sizes?.excessWindow ?? 0;
  const sizes = excess === 0 ? ofGroup : { ...ofGroup, sessionWindow: ofGroup.sessionWindow + excess };
  return {
    readsAt,
    sessionTtlUs,
    sizes,
    ...present(configuration, times),
  };
}

/** A field that is undefined would overwrite a default. */
function present<K extends keyof ReplicaConfiguration>(
  configuration: ReplicaConfiguration,
  names: readonly K[],
): Pick<ReplicaConfiguration, K> {
  const fields = names.map((name) => [name, configuration[name]]).filter(([, value]) => value !== undefined);
  return Object.fromEntries(fields) as Pick<ReplicaConfiguration, K>;
}
