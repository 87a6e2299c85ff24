/**
 * The part of `session-kept` for the leases that `withLock` and `campaign` renew. A holder gives its lock up
 * before the lease expires in the log, so these rules read the history of the client. A holder must renew its
 * lease while it works, and must stop when its call has ended, or nobody else ever gets the lock.
 */
import { side, type Evidence } from '../finding.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';

/** A holder that has not asked for a renewal after this share of its lease has left no time for retries. */
const LATEST_SHARE = 2 / 3;

/** One call of `withLock`. */
interface Turn {
  readonly node: number;
  readonly lock: string;
  readonly holder: string | undefined;
  /** The operation whose response will tell the next lease. */
  awaited: number | null;
  lease: { readonly at: number; readonly ttlUs: number; readonly operation: number } | null;
  /**
   * Its releases without a response. A nested acquire counts, too: if the work ends meanwhile, the release
   * waits for its response.
   */
  readonly releases: Set<number>;
  /** Since when it need not renew this lease, because it has asked for a release, or its host was paused. */
  excusedAt: number;
}

export function leasesRenewed(context: WatchContext): Handlers {
  const turns = new Map<number, Turn>();
  /**
   * By client, lock and holder: the end of the latest call of `withLock`, unless the holder has acquired
   * since.
   */
  const ends = new Map<string, Evidence>();

  const checkRenewal = (holding: string, lock: string, renewal: Evidence): void => {
    const end = ends.get(holding);
    if (end === undefined) return;
    const client = hostNamer(context)(end.node);
    context.fail({
      rule: 'renewed-after-end',
      message: `${client} renewed its lease on lock ${lock} after its call of withLock had ended, so it keeps a lock that nobody uses.`,
      about: { lock },
      expected: side('no renewal', `${client} no longer needed lock ${lock}.`),
      observed: side('lease renewed', `${client} asked for a renewal.`),
      evidence: [end, renewal],
    });
  };

  const checkLoss = (id: number, { node, lock, lease, excusedAt }: Turn, at: number): void => {
    if (lease === null) return;
    const idleUs = Math.min(at, excusedAt) - lease.at;
    if (idleUs <= lease.ttlUs * LATEST_SHARE) return;
    const client = hostNamer(context)(node);
    const length = seconds(lease.ttlUs);
    context.fail({
      rule: 'lease-not-renewed',
      message: `${client} lost lock ${lock} during its work. It had a lease of ${length}, and ran for ${seconds(idleUs)} without asking for a renewal.`,
      about: { lock, operation: id },
      expected: side('lease renewed', `${client} was running, and still needed lock ${lock}.`),
      observed: side('lock lost', `${client} did not ask for a renewal.`),
      evidence: [
        { at: lease.at, node, text: `got a lease of ${length} on lock ${lock}`, operation: lease.operation },
        { at, node, text: `lost lock ${lock}`, operation: id },
      ],
    });
  };

  return {
    invoked({ id, op }, { node, at }) {
      const { f, lock, holder } = (op ?? {}) as { f?: string; lock?: string; holder?: string };
      if (lock === undefined) return;
      if (f === 'acquire') ends.delete(`${node} ${lock} ${holder}`);
      if (f === 'withLock')
        turns.set(id, {
          node,
          lock,
          holder,
          awaited: null,
          lease: null,
          releases: new Set(),
          excusedAt: Infinity,
        });
      const own = [...turns.values()].filter(
        (one) => one.node === node && one.lock === lock && one.holder === holder,
      );
      if (f === 'renew' && own.length === 0)
        checkRenewal(`${node} ${lock} ${holder}`, lock, {
          at,
          node,
          text: `asked to renew lock ${lock}`,
          operation: id,
        });
      for (const turn of own) {
        if (f === 'acquire' && turn.awaited === null) turn.awaited = id;
        else if (f === 'acquire' || f === 'release') {
          turn.releases.add(id);
          turn.excusedAt = Math.min(turn.excusedAt, at);
        } else if (f === 'renew') {
          turn.awaited = id;
          turn.lease = null;
        }
      }
    },
    completed({ id, value }, { at }) {
      if (turns.size === 0) return;
      const { end, ttlUs } = (value ?? {}) as { end?: string; ttlUs?: number };
      const ended = turns.get(id);
      turns.delete(id);
      if (ended !== undefined) {
        const { node, lock, holder } = ended;
        const text = `ended its call of withLock for lock ${lock}`;
        if (end !== undefined) ends.set(`${node} ${lock} ${holder}`, { at, node, text, operation: id });
        if (end === 'lost') checkLoss(id, ended, at);
      }
      for (const turn of turns.values()) {
        turn.releases.delete(id);
        if (turn.awaited !== id || ttlUs === undefined) continue;
        turn.lease = { at, ttlUs, operation: id };
        // What has happened to an earlier lease says nothing about this one.
        turn.excusedAt = turn.releases.size > 0 ? at : Infinity;
      }
    },
    paused(_o, { node, at }) {
      for (const turn of turns.values())
        if (turn.node === node) turn.excusedAt = Math.min(turn.excusedAt, at);
    },
    crashed(_o, { node }) {
      for (const [id, turn] of turns) if (turn.node === node) turns.delete(id);
    },
  };
}
