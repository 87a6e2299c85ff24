/** The options of a client, with their defaults. */
import type { ReportedMembers } from '../client-messages.ts';
import { CoreError, requireNumbers, sessionTtl } from '../errors.ts';
import type { RosterRules } from './roster-rules.ts';
import { clientRules, type ClientRules } from './rules.ts';
import { usualSizes, type Sizes } from '../sizes.ts';

/** Reads go to the leader, to any replica (both by ReadIndex), or through the log, like a write. */
export type ReadsAt = 'leader' | 'any' | 'log';

/** How a client finds replicas that have joined its group. */
export interface Following {
  /** Where the replicas are at first. `servers` must be their places in this list: 0, 1, 2 … */
  readonly addresses: readonly string[];
  /** Where the members are that a replica has told, by their ids. */
  readonly addressesOf: (reported: ReportedMembers) => ReadonlyMap<number, string>;
  /** Replaced to plant mistakes. @internal */
  readonly rules?: RosterRules;
}

/** Times in microseconds on the client's monotonic clock. */
export interface ClientConfig {
  /** Hosts of the replicas. The first attempt goes to a random one. */
  readonly servers: readonly number[];
  /** This client's host. */
  readonly node: number;
  /** How often this client has started, from 1. It keeps attempts of different boots apart. */
  readonly boot: number;
  /** How long to wait for a response before the client tries again. Default: 300 ms. */
  readonly attemptTimeoutUs?: number;
  /** How long to retry an operation, besides its time in a queue of the client that moves. Default: 5 s. */
  readonly giveUpUs?: number;
  /** How long its session lasts without contact to the group: 10 s to 10 min. Default: 30 s. */
  readonly sessionTtlUs?: number;
  /**
   * The replicas that answer reads (default: the leader). With `any`, a read begins at a random replica, and
   * tries the others in turn.
   */
  readonly readsAt?: ReadsAt;
  /** How often a waiting request is repeated (1 s). With more than 112 of them, it is less often. */
  readonly resubscribeUs?: number;
  /** The shortest wait after a refusal that names no leader. Default: 20 ms. */
  readonly retryMinUs?: number;
  /** The longest such wait. Default: 50 ms. */
  readonly retryMaxUs?: number;
  /**
   * With this, the client follows the members of its group. Its driver then makes the connections that
   * `ClientOutputs.connect` names, and calls `connected` for each. Default: it keeps to `servers`.
   */
  readonly following?: Following | null;
  /** Replaced to plant mistakes. @internal */
  readonly rules?: ClientRules;
  /** Seeds shrink them. @internal */
  readonly sizes?: Sizes;
}

/** How long a client tries in all. */
export const usualGiveUpUs = 5_000_000;

/** @throws CoreError BAD_CONFIGURATION */
export function withDefaults({
  attemptTimeoutUs = 300_000,
  giveUpUs = usualGiveUpUs,
  sessionTtlUs = sessionTtl.defaultUs,
  readsAt = 'leader',
  resubscribeUs = 1_000_000,
  retryMinUs = 20_000,
  retryMaxUs = 50_000,
  following = null,
  rules = clientRules,
  sizes = usualSizes,
  ...who
}: ClientConfig): Required<ClientConfig> {
  requireNumbers({ attemptTimeoutUs, giveUpUs, sessionTtlUs, resubscribeUs, retryMinUs, retryMaxUs });
  if (sessionTtlUs < sessionTtl.minUs || sessionTtlUs > sessionTtl.maxUs) {
    throw new CoreError(
      'BAD_CONFIGURATION',
      `A session lives ${sessionTtl.minUs} to ${sessionTtl.maxUs} us; got ${sessionTtlUs}.`,
      'Change sessionTtlUs.',
    );
  }
  // Without a wait, a client whose turn it is would retry at the same instant for ever.
  const areIntegers = Number.isSafeInteger(retryMinUs) && Number.isSafeInteger(retryMaxUs);
  if (!areIntegers || retryMinUs < 1 || retryMinUs > retryMaxUs) {
    throw new CoreError(
      'BAD_CONFIGURATION',
      `The wait after a refusal is 1 us or more, and its bounds are in order; got ${retryMinUs} to ${retryMaxUs} us.`,
      'Change retryMinUs or retryMaxUs.',
    );
  }
  return {
    attemptTimeoutUs,
    giveUpUs,
    sessionTtlUs,
    readsAt,
    resubscribeUs,
    retryMinUs,
    retryMaxUs,
    following,
    rules,
    sizes,
    // After a leading spread, V8 would give each such object a shape of its own, and read all of them slowly.
    ...who,
  };
}
