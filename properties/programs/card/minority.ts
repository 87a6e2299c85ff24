/**
 * For a lock on several servers, such as Redlock, decides whether the servers that are down or cut off are
 * only a minority. If the user states `majoritySuffices`, such an outage excuses no failure. A `Trouble` is
 * one occurrence of a fault, and a *record* is a key or a table that the library writes.
 */
import { group } from 'd3-array';
import type { Handlers } from '../../property.ts';
import type { Call, Hold } from './calls.ts';
import { recordId, type RecordListener, type RecordUse } from './record-uses.ts';
import type { Terms } from './terms.ts';
import type { Trouble, Troubles } from './troubles.ts';

interface Known {
  readonly terms: Terms;
  readonly troubles: Troubles;
}

/** Follows which servers have granted the lock to each call. */
export class Grants implements RecordListener {
  /** By call, and then by record: the records that the call has written with its latest command on each. */
  readonly #own = new Map<Call, Map<string, RecordUse>>();
  /** By the worker, and by server: when it last got data from there. */
  readonly #heardUs = new Map<number, Map<number, number>>();

  readonly on: Handlers = {
    cardHeard: ({ worker, from }, { at }) => {
      this.#heardUs.getOrInsertComputed(worker, () => new Map<number, number>()).set(from, at);
    },
  };

  used(use: RecordUse): void {
    const own = this.#own.getOrInsertComputed(use.command.call, () => new Map<string, RecordUse>());
    if (['creates', 'adds', 'overwrote', 'renews'].includes(use.change)) own.set(recordId(use), use);
    else own.delete(recordId(use));
  }

  /**
   * Returns the servers that are known to have granted the lock to this call.
   * @param isAlone whether the run has had no other call
   */
  of(call: Call, isAlone: boolean, run: Known): readonly number[] {
    if (run.terms.seesWrites) return this.#written(call);
    // The user's own servers do not show their data. But they have no reason to refuse the only caller.
    const heard = [...(this.#heardUs.get(call.worker) ?? [])];
    if (isAlone) return heard.flatMap(([server, us]) => (us >= call.askedUs ? server : []));
    return bareMajorityOf(call, run);
  }

  /**
   * Returns the servers on which the call has written all of its records. One record is not enough, because a
   * server that has refused the lock may still get other writes, such as a token counter.
   */
  #written(call: Call): readonly number[] {
    const uses = [...(this.#own.get(call)?.values() ?? [])];
    const names = new Set(uses.map(({ name }) => name));
    const byServer = group(uses, ({ server }) => server);
    return [...byServer].flatMap(([server, own]) => (own.length === names.size ? server : []));
  }
}

/**
 * If only a bare majority of the servers has been reachable since the call began, all of those must have
 * granted it the lock. Otherwise, none is known to have.
 */
function bareMajorityOf({ firstAskedUs }: Call, { terms, troubles }: Known): readonly number[] {
  const lasting = troubles.all.filter(
    (one) => one.isOfServer && one.fromUs <= firstAskedUs && one.toUs === Infinity,
  );
  const left = terms.serverHosts.filter((server) => lasting.every(({ away }) => !away.includes(server)));
  return left.length === (terms.serverHosts.length >> 1) + 1 ? left : [];
}

/**
 * Whether enough of `servers` survive these outages to be a majority of all servers. That is never so with a
 * failover, because a master, its replicas and their monitors do not vote on a lock.
 */
function keepsMajority(servers: readonly number[], outages: readonly Trouble[], terms: Terms): boolean {
  const left = servers.filter((server) => outages.every(({ away }) => !away.includes(server)));
  return !terms.failsOver && 2 * left.length > terms.serverHosts.length;
}

/** Those of the troubles that take servers away from all workers, if a majority is left. */
export function minorityOutages(troubles: readonly Trouble[], terms: Terms): readonly Trouble[] {
  const outages = troubles.filter(({ away, isOfServer }) => isOfServer && away.length > 0);
  return keepsMajority(terms.serverHosts, outages, terms) ? outages : [];
}

/**
 * Returns the faults that may have affected a holder at this time or later. With `majoritySuffices`, an
 * outage counts only if the holder needs those servers for its majority, or if they may have lost data.
 */
export function feltByHolder(
  { call, grantedBy }: Hold,
  sinceUs: number,
  { terms, troubles }: Known,
): readonly Trouble[] {
  const felt = troubles.feltSince(call.worker, sinceUs);
  if (!terms.majoritySuffices || !keepsMajority(grantedBy, felt, terms)) return felt;
  return felt.filter((one) => one.away.length === 0 || troubles.lossOf(one) !== null);
}
