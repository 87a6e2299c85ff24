/** Decides whether the absent servers are a minority, which a lock on several servers can do without. */
import { group } from 'd3-array';
import { madeAt } from '../../map-entries.ts';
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
  /** By the call, and by record: those that it has written, and has not been refused since. */
  readonly #own = new Map<Call, Map<string, RecordUse>>();
  /** By the worker, and by server: when it last got data from there. */
  readonly #heardUs = new Map<number, Map<number, number>>();

  readonly on: Handlers = {
    cardHeard: ({ worker, from }, { at }) => {
      madeAt(this.#heardUs, worker, () => new Map<number, number>()).set(from, at);
    },
  };

  used(use: RecordUse): void {
    const own = madeAt(this.#own, use.command.call, () => new Map<string, RecordUse>());
    if (['creates', 'adds', 'overwrote', 'renews'].includes(use.change)) own.set(recordId(use), use);
    else own.delete(recordId(use));
  }

  /** @param isAlone whether the run has had no other call */
  of(call: Call, isAlone: boolean, run: Known): readonly number[] {
    if (run.terms.seesWrites) return this.#written(call);
    // The user's own servers do not show their data. But they have no reason to refuse the only caller.
    const heard = [...(this.#heardUs.get(call.worker) ?? [])];
    if (isAlone) return heard.flatMap(([server, us]) => (us >= call.askedUs ? server : []));
    return bareMajorityOf(call, run);
  }

  /** A server that has refused may still get other writes, such as a token, so it must have all records. */
  #written(call: Call): readonly number[] {
    const uses = [...(this.#own.get(call)?.values() ?? [])];
    const names = new Set(uses.map(({ name }) => name));
    const byServer = group(uses, ({ server }) => server);
    return [...byServer].flatMap(([server, own]) => (own.length === names.size ? server : []));
  }
}

/** If just a majority has been there since the call began, it cannot have got the lock from any others. */
function bareMajorityOf({ firstAskedUs }: Call, { terms, troubles }: Known): readonly number[] {
  const lasting = troubles.all.filter(
    (one) => one.isOfServer && one.fromUs <= firstAskedUs && one.toUs === Infinity,
  );
  const left = terms.serverHosts.filter((server) => lasting.every(({ away }) => !away.includes(server)));
  return left.length === (terms.serverHosts.length >> 1) + 1 ? left : [];
}

/** A master, its replicas and the servers that watch them form no quorum. */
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
 * The faults that a holder has felt at this time or later. If a majority must suffice, servers that are away
 * count only if the holder needs them for the majority of its grants, or if they may have lost data.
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
