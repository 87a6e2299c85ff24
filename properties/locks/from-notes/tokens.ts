/**
 * Finds fencing tokens that go back. Notes may come in another order than their events. So one event counts
 * as earlier only if its note came before the other event can have happened.
 */
import type { CheckedCount, WatchContext } from '../../property.ts';
import { Lateness } from '../../from-notes/lateness.ts';
import type { Doubt, Noted, NoteHandlers } from '../../from-notes/notes.ts';
import type { Grant } from './renewals.ts';

export type Write = Noted<'lock.written'>;
export type FencedGrant = Grant & { readonly token: string };
type OnOlder<N> = (before: N, note: N, doubt: Doubt | null) => void;

/** Keeps each note whose token is higher than all before it. */
class HighestTokens<N extends FencedGrant | Write> {
  readonly #notes: N[] = [];

  /** The note with the highest token up to this time, if that is above the token of `note`. */
  #above(note: N, untilUs: number): N | undefined {
    const highest = this.#notes.findLast(({ at }) => at <= untilUs);
    return highest !== undefined && BigInt(highest.token) > BigInt(note.token) ? highest : undefined;
  }

  #add(note: N): void {
    const last = this.#notes.at(-1);
    if (last === undefined || BigInt(note.token) > BigInt(last.token)) this.#notes.push(note);
  }

  /** @param earliestUs of the event of `note` */
  compare(note: N, earliestUs: number, onOlder: OnOlder<N>): void {
    const earlier = this.#above(note, earliestUs);
    const before = earlier ?? (note.waitedUs === null ? this.#above(note, note.at) : undefined);
    if (before !== undefined) onOlder(before, note, earlier === undefined ? orderDoubt(note) : null);
    this.#add(note);
  }
}

function orderDoubt({ name }: Noted): Doubt {
  return {
    reason: 'the second note may be late',
    line: `${name}(name, { token, askedAt }), with askedAt = Date.now() before the request`,
  };
}

const nameDoubt: Doubt = {
  reason: 'both have one name, so one holder may have moved to another host',
  line: 'lock.acquired(name, { holder }), with a name that no other holder has',
};

export function followGrants(
  context: WatchContext,
  checked: CheckedCount,
  onOlder: OnOlder<FencedGrant>,
): NoteHandlers {
  const lateness = Lateness.of(context);
  const highest = new Map<string, HighestTokens<FencedGrant>>();
  /** By token and lock. */
  const firstGrants = new Map<string, FencedGrant>();
  return {
    'lock.acquired'({ token, ...rest }) {
      // Readers may all get the token of the last writer.
      if (token === null || rest.shared === true) return;
      const grant = { ...rest, token };
      const first = firstGrants.getOrInsertComputed(`${token} ${grant.lock}`, () => grant);
      // A renewal keeps its token, and so may a holder that has restarted.
      const isRenewal = first.holder === grant.holder && (grant.holder !== null || first.node === grant.node);
      if (first === grant) checked.count += 1;
      else if (!isRenewal) return onOlder(first, grant, null);
      else if (first.node !== grant.node) onOlder(first, grant, nameDoubt);
      // The holder of one permit renews its token while later holders have higher ones.
      if (first !== grant && (first.permits ?? 1) > 1) return;
      const tokens = highest.getOrInsertComputed(grant.lock, () => new HighestTokens());
      tokens.compare(grant, lateness.earliestUs(grant), onOlder);
    },
  };
}

const resourceDoubt: Doubt = {
  reason: 'two hosts made these notes, which may be late or be about two resources',
  line: 'lock.written(name, { token, resource, askedAt })',
};

export function followWrites(
  context: WatchContext,
  checked: CheckedCount,
  onOlder: OnOlder<Write>,
): NoteHandlers {
  const lateness = Lateness.of(context);
  const highest = new Map<string, HighestTokens<Write>>();
  /** These hosts take the same writes again after a restart, each at its own pace. */
  const replicas = new Set<number>();
  const tokensOf = ({ lock, resource }: Write, ...scope: number[]): HighestTokens<Write> =>
    highest.getOrInsertComputed(JSON.stringify([lock, resource, ...scope]), () => new HighestTokens());
  return {
    'raft.applied': ({ node }) => replicas.add(node),
    'lock.written'(write) {
      const { node, boot, at, waitedUs, resource } = write;
      checked.count += 1;
      if (waitedUs !== null) return tokensOf(write).compare(write, lateness.earliestUs(write), onOlder);
      if (replicas.has(node)) return tokensOf(write, node, boot).compare(write, at, onOlder);
      tokensOf(write, node).compare(write, at, onOlder);
      tokensOf(write).compare(write, lateness.earliestUs(write), (before, _, doubt) => {
        if (before.node !== node) onOlder(before, write, resource === null ? resourceDoubt : doubt);
      });
    },
  };
}
