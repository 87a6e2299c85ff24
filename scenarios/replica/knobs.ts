/**
 * The options of the replica and its client that a varied scenario draws, as FoundationDB does with its
 * knobs. A rare state becomes common at an extreme: a history of one change is always just full.
 */
import { withDefaults } from '../../core/client/options.ts';
import { limits, sessionTtl, timings } from '../../core/errors.ts';
import { quotaBytesMax, type ReplicaOptions } from '../../core/replica/options.ts';
import { defaultSliceBytes } from '../../core/slices.ts';
import { oneOf } from '../../sim/random/distributions.ts';
import type { Knobs } from '../engine/author/scenario.ts';
import {
  rhoOf,
  TIGHT_RESERVE,
  timingsOf,
  type ReplicaConfiguration,
  type ReplicaDraws,
} from './replica-configuration.ts';
import {
  drawSizes,
  sizeNames,
  sizesForOwnMachine,
  sizesWithout,
  usualDrawnSizes,
  type DrawnSizes,
} from './size-knobs.ts';

/** These say what a scenario is about, and its load and properties depend on them. */
type Setting = 'resource' | 'founders' | 'clientsFollow' | 'removedEnd' | 'rhoPpm';
type Name = Exclude<keyof ReplicaConfiguration, Setting | 'sizes'>;

interface Knob<Value> {
  /** The default of the core. */
  readonly usual: Value;
  /** With these, the group must still make progress in time. */
  readonly mild?: readonly Value[];
  /** With these, it must be safe, and may be slow. */
  readonly extreme?: readonly Value[];
  /** The core's name of the option, if that is another. */
  readonly option?: string;
  /** The option of `replica()` that fixes it, if that has another name. */
  readonly fixedBy?: keyof ReplicaDraws;
}

const client = withDefaults({ servers: [], node: 0, boot: 1 });

const table: { readonly [N in Name]: Knob<Required<ReplicaConfiguration>[N]> } = {
  batchEntries: { usual: limits.batchEntries, mild: [limits.batchEntries], extreme: [1] },
  batchBytes: { usual: limits.batchBytes, extreme: [1] },
  windowAppends: { usual: limits.windowAppends, mild: [256], extreme: [1] },
  windowBytes: { usual: limits.windowBytes, extreme: [1, 200] },
  uncommittedBytes: { usual: limits.uncommittedBytes, extreme: [1, 200] },
  pendingProposals: { usual: limits.pendingProposals, extreme: [1, 4] },
  pendingReads: { usual: limits.pendingReads, mild: [16], extreme: [1, 2] },
  commandsPerProposal: { usual: limits.commandsPerProposal, mild: [1, 2] },

  snapshotEveryEntries: {
    usual: limits.snapshotEveryEntries,
    mild: [5, 10],
    extreme: [1, 2],
    fixedBy: 'snapshotEvery',
  },
  entriesKeptBehindSnapshot: { usual: limits.entriesKeptBehindSnapshot, mild: [0, 1], fixedBy: 'keptBehind' },
  uncompactedEntries: { usual: limits.uncompactedEntries, extreme: [56, 96] },
  chunkBytes: { usual: limits.snapshotChunkBytes, extreme: [16, 40], option: 'snapshotChunkBytes' },
  windowChunks: {
    usual: limits.snapshotWindowChunks,
    mild: [32],
    extreme: [1],
    option: 'snapshotWindowChunks',
  },
  // Writes wait while the log is compacted. In slices of 200 bytes, that can take 100 ms for each snapshot.
  sliceBytes: { usual: defaultSliceBytes, mild: [4_000], extreme: [16, 200], option: 'snapshotSliceBytes' },
  watchHistory: { usual: limits.watchHistory, mild: [1, 2, 4, 16] },
  quotaBytes: { usual: quotaBytesMax, extreme: [1_000, 5_000] },
  announcesMembers: { usual: false, mild: [true], fixedBy: 'clientsFollow' },
  leaseReads: { usual: false, mild: [true] },

  heartbeatUs: { usual: timings.heartbeatUs, mild: [25_000, 70_000], extreme: [15_000, 140_000] },
  electionMinUs: {
    usual: timings.electionMinUs,
    mild: [250_000],
    extreme: [60_000, 600_000],
    fixedBy: 'electionMs',
  },
  electionMaxUs: { usual: timings.electionMaxUs, mild: [450_000], extreme: [155_000], fixedBy: 'electionMs' },
  checkQuorumUs: {
    usual: timings.checkQuorumUs,
    mild: [900_000],
    extreme: [80_000, 5_000_000],
    fixedBy: 'electionMs',
  },
  preVoteUs: { usual: timings.preVoteUs, mild: [200_000], extreme: [5_000, 1_000_000] },
  // A server that leads again and again shows what it keeps from its earlier terms.
  firstServerLeads: { usual: false, mild: [true], fixedBy: 'electionMs' },
  snapshotRetryUs: { usual: timings.snapshotRetryUs, mild: [100_000], extreme: [1_000, 5_000_000] },

  readsAt: { usual: client.readsAt, mild: ['any'], extreme: ['log'] },
  sessionTtlUs: {
    usual: client.sessionTtlUs,
    mild: [sessionTtl.minUs],
    extreme: [sessionTtl.minUs, sessionTtl.maxUs],
    fixedBy: 'sessionTtlMs',
  },
  attemptTimeoutUs: { usual: client.attemptTimeoutUs, mild: [200_000], extreme: [30_000, 2_000_000] },
  giveUpUs: { usual: client.giveUpUs, extreme: [400_000, 30_000_000] },
  resubscribeUs: { usual: client.resubscribeUs, mild: [200_000], extreme: [50_000, 5_000_000] },
  retryMinUs: { usual: client.retryMinUs, mild: [1] },
  retryMaxUs: { usual: client.retryMaxUs, extreme: [20_000, 500_000] },
};

/** What options need of each other. Without it, a correct group could do no work at all. */
const needs: readonly ((configuration: ReplicaConfiguration, options: ReplicaOptions) => boolean)[] = [
  (configuration, options) => {
    const { heartbeatUs, electionMinUs, electionMaxUs, checkQuorumUs } = timingsOf(configuration, options);
    return heartbeatUs < electionMinUs && electionMinUs < electionMaxUs && heartbeatUs < checkQuorumUs;
  },
  ({ uncompactedEntries, snapshotEveryEntries, entriesKeptBehindSnapshot }) =>
    uncompactedEntries > snapshotEveryEntries + entriesKeptBehindSnapshot + TIGHT_RESERVE,
];

/** Each seed draws one of these as the chance of each knob, so that some turn few and some turn most. */
const percentsTurned = [10, 30, 60];

const optionOf = (name: Name): string => table[name].option ?? name;

/** The knobs that a scenario has left open. */
function openKnobs(draws: ReplicaDraws, options: ReplicaOptions): readonly Name[] {
  // Timings only make sense together, so a scenario that gives one has fixed all.
  const given: Record<string, unknown> = {
    ...draws,
    ...options,
    ...options.limits,
    ...(options.timings && { ...timings, firstServerLeads: false }),
  };
  return (Object.keys(table) as Name[]).filter(
    (name) => given[table[name].fixedBy ?? name] === undefined && given[optionOf(name)] === undefined,
  );
}

/** The plan of a seed that shrinks nothing has no such field. */
function withSizes(configuration: ReplicaConfiguration, sizes: Partial<DrawnSizes>): ReplicaConfiguration {
  const { sizes: _, ...others } = configuration;
  return Object.keys(sizes).length === 0 ? others : { ...others, sizes };
}

/** @param ownDefaults values that this system has in place of the core's defaults */
export function replicaKnobs(
  draws: ReplicaDraws,
  options: ReplicaOptions = {},
  ownDefaults: Partial<ReplicaConfiguration> = {},
): Knobs<ReplicaConfiguration> {
  const open = openKnobs(draws, options);
  const mayGrow = open.includes('snapshotEveryEntries') && open.includes('uncompactedEntries');
  const openSizes = sizeNames.filter((name) => mayGrow || name !== 'entryOverheadBytes');
  const usualOf = (name: Name): Required<ReplicaConfiguration>[Name] =>
    ownDefaults[name] ?? table[name].usual;
  const fits = (before: ReplicaConfiguration, after: ReplicaConfiguration): boolean =>
    needs.every((holds) => holds(after, options) || !holds(before, options));
  return {
    turn(drawn, random, { isExtreme, driftsWithin, randomOfSizes, mayShrinkLimits }) {
      // The extreme sizes refuse requests, too.
      const drawnSizes = drawSizes(openSizes, isExtreme && mayShrinkLimits, randomOfSizes);
      const sizes = mayShrinkLimits ? drawnSizes : sizesForOwnMachine(drawnSizes);
      const percent = oneOf(percentsTurned, random);
      // With worse clocks, a leader's lease does not promise a fresh read.
      const allowed = driftsWithin(rhoOf(drawn, options)) ? open : open.filter((one) => one !== 'leaseReads');
      // With one entry on its way at a time, the next write cannot carry a forgotten one along.
      const isNarrow = isExtreme && mayShrinkLimits && randomOfSizes.below(2) === 0;
      const narrow = open.filter((name) => isNarrow && (name === 'batchEntries' || name === 'windowAppends'));
      return allowed.reduce(
        (configuration, name) => {
          const { mild = [], extreme = mild }: Knob<unknown> = table[name];
          const values = isExtreme ? extreme : mild;
          if (values.length === 0 || random.below(100) >= percent) return configuration;
          const turned = { ...configuration, [name]: oneOf(values, random) };
          return fits(configuration, turned) ? turned : configuration;
        },
        { ...withSizes(drawn, sizes), ...Object.fromEntries(narrow.map((name) => [name, 1])) },
      );
    },
    turned: (configuration) => [
      ...open.flatMap((name) => {
        const usual = usualOf(name);
        const value = configuration[name] ?? usual;
        return value === usual ? [] : { name: optionOf(name), value, usual };
      }),
      ...sizeNames.flatMap((name) => {
        const value = configuration.sizes?.[name];
        return value === undefined ? [] : { name, value, usual: usualDrawnSizes[name] };
      }),
    ],
    reset(configuration, names) {
      const chosen = open.filter((name) => names.includes(optionOf(name)));
      const sizes = sizesWithout(configuration.sizes ?? {}, (name) => names.includes(name));
      const reset = {
        ...withSizes(configuration, sizes),
        ...Object.fromEntries(chosen.map((one) => [one, usualOf(one)])),
      };
      return fits(configuration, reset) ? reset : null;
    },
  };
}
