/**
 * Finds too many holders of a lock in the notes of programs. Two notes `acquired` in a row do not prove that:
 * a lease may have run out, or the note of a release may be late.
 */
import type { Envelope } from '../../../core/observe.ts';
import { Entries, isSameUser, releasedBy } from '../../data/lock-releases.ts';
import type { Handlers, CheckedCount, Watch, WatchContext } from '../../property.ts';
import { doubts, reportExcess } from './holder-findings.ts';
import { InnerReleases } from './inner-releases.ts';
import { Lateness } from '../../from-notes/lateness.ts';
import { onNotes, type Doubt } from '../../from-notes/notes.ts';
import { Crowd, permitsAmong, type Rival } from './permits.ts';
import { holderKey, LateRenewals, type Grant, type Release } from './renewals.ts';

interface Lease {
  /** The lease cannot end before this time. */
  sureUntilUs: number;
  /** After this time, its holder knows that the lease may be over. */
  claimedUntilUs: number;
  /** The lease may last until this time if it began only shortly before its note, long after `askedAt`. */
  possibleUntilUs: number;
}

interface Holding extends Lease {
  /** The grant, or the last renewal. */
  grant: Grant;
  readonly entries: Entries;
  /** The grants to others since its lease ended. They matter if the holder turns out to have worked on. */
  successors: Crowd[];
}

/** The grant of `crowd` came while nothing had ended `first`. Later notes of the first holder decide. */
interface Overlap {
  readonly first: Grant;
  readonly holding: Holding;
  readonly crowd: Crowd;
}

/** Servers keep deadlines in whole milliseconds. */
const ROUNDING_US = 2_000;
/** Without a fault, a response hardly takes longer, so a note comes at most this long after its event. */
const RESPONSE_US = 250_000;
/** A holder that lets its lease run out never notes a release, and would collect all later grants. */
const SUCCESSORS_MAX = 16;

export class Holders implements Watch {
  readonly on: Handlers;
  readonly #lateness: Lateness;
  readonly #driftPpm: number;
  readonly #checked: CheckedCount;
  readonly #context: WatchContext;
  /** By lock. */
  readonly #holdings = new Map<string, Set<Holding>>();
  readonly #overlaps = new Set<Overlap>();
  readonly #renewals = new LateRenewals();
  readonly #innerReleases = new InnerReleases();
  /** By lock and process: two grants without a holder's name. A second release shows that neither renewed. */
  readonly #repeats = new Map<string, { readonly first: Grant; readonly second: Grant }>();
  /** By host: the end of its last pause; Infinity during one. */
  readonly #resumedUs = new Map<number, number>();
  /** The notes with which holders have ended so far. */
  readonly #releasedAs = new Set<Release['name']>();

  constructor(context: WatchContext, checked: CheckedCount) {
    this.#lateness = Lateness.of(context);
    // The clocks of the holder and of the server may drift apart.
    this.#driftPpm = 2 * context.rhoPpm;
    this.#checked = checked;
    this.#context = context;
    this.on = {
      recorded: onNotes(context, {
        'lock.acquired': (note) => this.#acquire(note),
        'lock.releasing': (note) => this.#release(note),
        'lock.released': (note) => this.#release(note),
      }),
      recorderEnded: ({ program }, e) =>
        this.#drop(e.at, (one) => one.node === e.node && one.program === program),
      exited: (_, e) => this.#drop(e.at, (one) => one.node === e.node),
      crashed: (_, e) => this.#drop(e.at, (one) => one.node === e.node),
      paused: (_, e) => this.#pause(e.node),
      resumed: (_, e) => this.#resumedUs.set(e.node, e.at),
      started: (_, e) => this.#resumedUs.delete(e.node),
    };
  }

  /** Decides the overlaps whose first holder still holds. */
  end({ at: nowUs }: Envelope): void {
    for (const overlap of this.#overlaps) {
      // In a run without any late note, a holder that is awake is not about to make the first one.
      const isAwake = this.#resumedUs.get(overlap.first.node) !== Infinity;
      const keepsIt =
        isAwake && overlap.crowd.grant.at + RESPONSE_US < nowUs && !this.#releasedAs.has('lock.released');
      this.#decide(overlap, keepsIt || this.#hadNotReleased(overlap, nowUs));
    }
  }

  #acquire(grant: Grant): void {
    const all = this.#holdings.getOrInsertComputed(grant.lock, () => new Set());
    const earlier = [...all].find((one) => isSameUser(one.grant, grant));
    const isRepeat = earlier !== undefined && grant.at < earlier.claimedUntilUs && grant.reentrant !== true;
    if (isRepeat && grant.holder === null)
      this.#repeats.set(holderKey(grant), { first: earlier.grant, second: grant });
    else this.#repeats.delete(holderKey(grant));
    const own = this.#hold(grant, earlier);
    all.add(own);
    this.#innerReleases.acquired(grant);
    if (grant.at < own.claimedUntilUs) this.#checked.count += 1;
    // reports/result/unchecked.ts explains with this count why no grant was checked.
    else this.#context.count('noted-after-lease', 'lock-exclusion');
    const others = [...all].filter((one) => one !== own);
    const readers = others.filter((one) => one.grant.shared === true);
    const writers = others.filter((one) => one.grant.shared !== true);
    this.#compare(grant, own, readers);
    this.#compare(grant, own, writers);
  }

  /** Starts a holding, or continues the earlier one of the same holder. */
  #hold(grant: Grant, earlier: Holding | undefined): Holding {
    const earliestUs = this.#lateness.earliestUs(grant);
    const lease = this.#leaseOf(grant, earliestUs);
    earlier?.entries.enter(grant);
    if (earlier !== undefined && grant.reentrant === true) {
      // Some locks renew their lease when the holder enters again, and others do not.
      earlier.sureUntilUs = Math.min(earlier.sureUntilUs, lease.sureUntilUs);
      if (grant.ttlUs === null) return earlier;
      return Object.assign(earlier, { ...lease, sureUntilUs: earlier.sureUntilUs });
    }
    // A note after its lease can only cause a warning, which must not wait for a release that may never come.
    if (grant.at < lease.claimedUntilUs) this.#renewals.acquired(grant, earliestUs);
    if (earlier === undefined) return { grant, ...lease, entries: new Entries(), successors: [] };
    // After its lease, the holder may have stopped without a note, and this grant is then a new one.
    Object.assign(earlier, { grant, ...lease, successors: [] });
    this.#excuseWeakened(earlier, earliestUs);
    return earlier;
  }

  /** @param others all readers, or all other holders */
  #compare(grant: Grant, own: Holding, others: readonly Holding[]): void {
    const { at } = grant;
    const permits = permitsAmong(
      grant,
      others.map((one) => one.grant),
    );
    if (others.length < permits) return;
    const crowd = new Crowd(grant, permits);
    for (const holding of others) {
      const first = holding.grant;
      if (at < holding.sureUntilUs && at < own.sureUntilUs) this.#overlaps.add({ first, holding, crowd });
      else if (at < holding.claimedUntilUs)
        this.#count(crowd, {
          grant: first,
          doubt: at < own.claimedUntilUs ? doubts.time : doubts.askedEarly,
        });
      else if (at < holding.possibleUntilUs) this.#count(crowd, { grant: first, doubt: doubts.askedEarly });
      else if (holding.successors.length < SUCCESSORS_MAX) holding.successors.push(crowd);
    }
  }

  /** Takes one more holder that was there at a grant, and reports the grant once they are too many. */
  #count(crowd: Crowd, rival: Rival): void {
    this.#renewals.whenCounted(rival.grant, () =>
      this.#renewals.whenCounted(crowd.grant, () => {
        const excess = crowd.add(rival);
        if (excess !== null) reportExcess(this.#context, excess);
      }),
    );
  }

  /** Long before its note, a renewal may have made the lease shorter, or a writer a reader. */
  #excuseWeakened(renewed: Holding, earliestUs: number): void {
    const { ttlUs, shared } = renewed.grant;
    for (const overlap of this.#overlaps) {
      const { holding, first, crowd } = overlap;
      if (holding !== renewed) continue;
      const second = crowd.grant;
      const isShorter = ttlUs !== null && ttlUs < (first.ttlUs ?? Infinity);
      const isDowngrade = shared === true && first.shared !== true && second.shared === true;
      if ((isShorter && renewed.sureUntilUs <= second.at) || (isDowngrade && earliestUs <= second.at))
        this.#overlaps.delete(overlap);
    }
  }

  #leaseOf(grant: Grant, earliestUs: number): Lease {
    const { at, ttlUs, token, waitedUs, node } = grant;
    if (ttlUs === null) {
      // A lock has tokens because it can expire. And a pause may outlast a session.
      const mayBeOver = token !== null || (this.#resumedUs.get(node) ?? -Infinity) >= earliestUs;
      return { sureUntilUs: mayBeOver ? 0 : Infinity, claimedUntilUs: Infinity, possibleUntilUs: Infinity };
    }
    const lastsUs = ttlUs * (1 - this.#driftPpm / 1_000_000) - ROUNDING_US;
    return {
      sureUntilUs: earliestUs + lastsUs,
      claimedUntilUs: at - (waitedUs ?? 0) + lastsUs,
      // Every lease begins a little before its note, so a grant right at its end is no sign of a mistake.
      possibleUntilUs: at + lastsUs - Math.min(RESPONSE_US, ttlUs / 2),
    };
  }

  #release(note: Release): void {
    const released = releasedBy(note, this.#holdings.get(note.lock) ?? []);
    if (released.length === 0) return this.#releaseAgain(note);
    this.#releasedAs.add(note.name);
    for (const holding of released) {
      this.#innerReleases.released(holding.grant, note);
      const isOutermost = holding.entries.leave(note);
      if (!isOutermost) continue;
      this.#renewals.released(holding.grant, note);
      // A release that fits several holders does not tell which of them has worked until now.
      if (released.length === 1) this.#checkOutlived(holding, note);
      this.#close(holding, note.at, note);
    }
  }

  /** Takes a release from a holder that has released the lock already. */
  #releaseAgain(note: Release): void {
    const warn = (second: Grant, rival: Rival): void => this.#count(new Crowd(second, 1), rival);
    const nested = this.#innerReleases.releasedAgain(note);
    const repeat = this.#repeats.get(holderKey(note));
    if (nested !== null) warn(nested.second, { grant: nested.first, release: note, doubt: doubts.nested });
    else if (repeat !== undefined && this.#releasedAs.has(note.name)) {
      const { first, second } = repeat;
      warn(second, {
        grant: first,
        doubt: permitsAmong(second, [first]) > 1 ? doubts.unnamedPermits : doubts.unnamed,
      });
    }
  }

  #checkOutlived({ grant, successors }: Holding, release: Release): void {
    const hadFault = !this.#lateness.isFreeOfFaults(this.#lateness.earliestUs(grant), release.at);
    for (const crowd of successors) {
      // `released` may also say that the holder has noticed the loss of its lock, which a fault can delay.
      const hasWorked =
        release.name === 'lock.releasing' || (!hadFault && crowd.grant.at + RESPONSE_US < release.at);
      if (hasWorked) this.#count(crowd, { grant, release, doubt: doubts.time, outlived: { hadFault } });
    }
  }

  #drop(nowUs: number, hasEnded: (grant: Grant) => boolean): void {
    for (const all of this.#holdings.values())
      for (const holding of all) if (hasEnded(holding.grant)) this.#close(holding, nowUs);
  }

  #pause(node: number): void {
    this.#resumedUs.set(node, Infinity);
    for (const all of this.#holdings.values())
      for (const holding of all)
        if (holding.grant.node === node && holding.grant.ttlUs === null) holding.sureUntilUs = 0;
  }

  #close(holding: Holding, nowUs: number, release?: Release): void {
    this.#holdings.get(holding.grant.lock)?.delete(holding);
    for (const overlap of this.#overlaps) {
      if (overlap.holding !== holding) continue;
      this.#overlaps.delete(overlap);
      const isSure = release?.name === 'lock.releasing' || this.#hadNotReleased(overlap, nowUs);
      this.#decide(overlap, isSure, release);
    }
  }

  /** @param release the outermost one, if the first holder has noted it */
  #decide({ first, holding, crowd }: Overlap, isSure: boolean, release?: Release): void {
    // Only the outermost release shows that each counted grant was an entry, and none a renewal.
    const mayBeMiscounted = release === undefined && holding.entries.hasLeftInner;
    const doubt: Doubt | null = mayBeMiscounted ? doubts.unbalanced : isSure ? null : doubts.time;
    this.#count(crowd, { grant: first, release, doubt });
  }

  /** Whether a release before the second grant would have had its note by now. */
  #hadNotReleased({ first, crowd }: Overlap, nowUs: number): boolean {
    const mayBeLate =
      this.#releasedAs.has('lock.released') || this.#context.programs?.canNote?.('lock.released') === true;
    if (this.#releasedAs.has('lock.releasing') && !mayBeLate) return true;
    const dueUs = crowd.grant.at + this.#lateness.usualUs;
    return dueUs < nowUs && this.#lateness.isFreeOfFaults(first.at, dueUs);
  }
}
