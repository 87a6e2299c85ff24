/**
 * Chooses the optional operations that a search should try next: those that may or may not have taken effect.
 */
import type { OnProgress } from '../../search/progress.ts';
import { apply } from './apply.ts';
import type { Foresight } from './foresight.ts';
import { Lookahead } from './lookahead.ts';
import { createsRevision, putsOf, type EtcdOperation, type EtcdRequest } from './requests.ts';
import { claimedRevisions } from './revision-order.ts';
import { mayHaveLease, type Store } from './store.ts';

/** A set of optional operations, with one bit for each. */
export type OptionalSet = bigint;

/** The work that all searches of one history share, counted in steps of the model. */
export interface Budget {
  left: number;
  readonly onProgress?: OnProgress | undefined;
}

/** Where a search stands. */
export interface Situation {
  readonly store: Store;
  /** The required operations that are not placed, and that real time allows to go next. */
  readonly open: readonly EtcdOperation[];
  /** The optional operations that are placed. */
  readonly used: OptionalSet;
}

export interface Guess {
  readonly operation: EtcdOperation;
  /** False if the operation is placed already, and so are all others of its group that have been invoked. */
  readonly isFree: boolean;
  /** The operation as a set. If it is not free: all these members of its group. */
  readonly bits: OptionalSet;
  /** The store that it leaves. */
  readonly after: Store;
}

/**
 * Operations that no response can tell apart, such as puts of one key whose values nobody has read. Once they
 * have been invoked, it makes no difference which of them takes effect, so only one is tried.
 */
interface Group {
  /** In order of invocation. */
  readonly members: readonly { readonly operation: EtcdOperation; readonly bit: OptionalSet }[];
  readonly mayWrite: boolean;
  /** The only revision that they can create; `undefined`: any. */
  readonly revision: number | undefined;
}

export class Guesser {
  readonly #budget: Budget;
  readonly #foresight: Foresight;
  readonly #lookahead: Lookahead;
  readonly #claimed: ReadonlySet<number>;
  /** In the order of their first invocation. */
  readonly #groups: readonly Group[];
  readonly #leasesOfOptionalPuts: ReadonlySet<string | undefined>;

  /** @param optional those of `operations` that are optional, in order of invocation */
  constructor(
    operations: readonly EtcdOperation[],
    optional: readonly EtcdOperation[],
    foresight: Foresight,
    budget: Budget,
  ) {
    this.#budget = budget;
    this.#foresight = foresight;
    this.#claimed = claimedRevisions(operations);
    this.#lookahead = new Lookahead(operations, this.#claimed);
    this.#leasesOfOptionalPuts = new Set(optional.flatMap(({ op }) => putsOf(op)).map(({ lease }) => lease));
    const all = optional.map((operation, i) => ({ operation, bit: 1n << BigInt(i) }));
    this.#groups = [...Map.groupBy(all, ({ operation }) => foresight.likenessOf(operation)).values()].map(
      (members) => {
        const { operation } = members[0]!;
        return {
          members,
          mayWrite: createsRevision(operation.op, operation.value) !== 'no',
          revision: operation.value?.revision ?? foresight.revisionOf(operation),
        };
      },
    );
  }

  /**
   * The guesses that could be of use, the most promising one first.
   * @param mayRise whether the revision of the store may rise now
   */
  guessesIn(situation: Situation, mayRise: boolean): readonly Guess[] {
    const { store, open, used } = situation;
    const deadline = deadlineOf(open);
    const next = store.revision + 1;
    const needsWriter = mayRise && !this.#claimed.has(next);
    this.#budget.left -= this.#groups.length >>> 6;
    const guesses: (Guess & { readonly cost: number })[] = [];
    for (const { mayWrite, revision = next, members } of this.#groups) {
      const { op, value, invokedAt } = members[0]!.operation;
      if (invokedAt > deadline) break;
      const isWriter = needsWriter && mayWrite && revision === next;
      const isEnabling = this.#enablesAnother(op, situation, needsWriter);
      if (!isWriter && !isEnabling) continue;
      const member = latestFree(members, deadline, used);
      this.#budget.left -= 1;
      const stores = apply(store, member.operation.op, value);
      for (const after of typeof stores === 'string' ? [] : stores) {
        const isOfUse = after.revision === next ? isWriter && this.#foresight.allows(op, after) : isEnabling;
        if (isOfUse) guesses.push({ ...member, after, cost: this.#lookahead.costOf(op, store, after) });
      }
    }
    // A request that times out usually takes effect soon or never, so of equal guesses the latest is best.
    return guesses.sort(
      (a, b) =>
        Number(b.isFree) - Number(a.isFree) ||
        b.after.revision - a.after.revision ||
        a.cost - b.cost ||
        b.operation.invokedAt - a.operation.invokedAt,
    );
  }

  /** Whether another operation may need this request now, even if it creates no revision. */
  #enablesAnother(request: EtcdRequest, { store, open }: Situation, needsWriter: boolean): boolean {
    if (request.f === 'compact') {
      return open.some(
        ({ op, value }) => value?.error === 'compacted' && isRefusedAfter(op, request.revision),
      );
    }
    if (request.f === 'leaseGrant') {
      if (mayHaveLease(store, request.lease)) return false;
      if (needsWriter && this.#leasesOfOptionalPuts.has(request.lease)) return true;
      return open.some(({ op }) => putsOf(op).some(({ lease }) => lease === request.lease));
    }
    // A transaction that took effect with an unknown result may have been rejected for a missing lease.
    return (
      request.f === 'leaseRevoke' &&
      open.some(({ op, value }) => op.f === 'transaction' && value?.results === undefined)
    );
  }
}

/** The first return of an open operation. An operation that was invoked later cannot go before that one. */
export function deadlineOf(open: readonly EtcdOperation[]): number {
  return open.reduce((deadline, { completedAt }) => Math.min(deadline, completedAt), Infinity);
}

function isRefusedAfter(request: EtcdRequest, compacted: number): boolean {
  if (request.f === 'compact') return request.revision <= compacted;
  return request.f === 'range' && (request.revision ?? Infinity) < compacted;
}

/** The last member that was invoked by the deadline and is not placed, if there is one. */
function latestFree(members: Group['members'], deadline: number, used: OptionalSet): Omit<Guess, 'after'> {
  let bits = 0n;
  for (let i = members.length - 1; i >= 0; i -= 1) {
    const { operation, bit } = members[i]!;
    if (operation.invokedAt > deadline) continue;
    if ((used & bit) === 0n) return { operation, bits: bit, isFree: true };
    bits |= bit;
  }
  return { operation: members[0]!.operation, bits, isFree: false };
}
