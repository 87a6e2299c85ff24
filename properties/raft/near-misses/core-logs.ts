/**
 * The near misses of a Raft that emits the observations of our core. These show each log, each snapshot and
 * each change of members at once. So only one near miss is left that no checker reports as a violation.
 */
import type { Envelope } from '../../../core/observe.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { LogBook } from '../log-book.ts';
import { Members } from '../members/members.ts';
import { couldWinWords, sideThatCouldWin, type Entry, type Replicas } from './could-win.ts';
import { isAnother, type NearMiss } from './near-miss.ts';

export class CoreLogs implements Replicas {
  readonly hosts: readonly number[];
  readonly misses: NearMiss[] = [];
  readonly on: Handlers;
  readonly #book: LogBook;
  readonly #members: Members;
  readonly #nameOf: (host: number) => string;
  /** The replicas that have shown their logs, and that do not abstain while they repair them. */
  readonly #voting = new Set<number>();
  #electedAtUs = 0;
  #checkedUpTo = 0;

  constructor(context: WatchContext) {
    this.hosts = context.servers;
    this.#book = LogBook.of(context);
    this.#members = Members.of(context);
    this.#nameOf = hostNamer(context);
    this.on = {
      recovered: ({ repairing }, { node }) =>
        repairing ? this.#voting.delete(node) : this.#voting.add(node),
      rejoined: (_, { node }) => this.#voting.add(node),
      leaderElected: (_, { at }) => (this.#electedAtUs = at),
      committed: (_, envelope) => this.#check(envelope),
    };
  }

  lacksEntry(host: number): boolean {
    return !this.#book.holdsCommitted(this.#book.log(host), this.#book.committed.last);
  }

  lastOf(host: number): Entry | null {
    const log = this.#book.log(host);
    return log.anchored && this.#voting.has(host) ? { index: log.last, term: log.termAt(log.last) } : null;
  }

  isQuorum(candidate: number, votes: (host: number) => boolean): boolean {
    return this.#members.isQuorum(candidate, votes) && this.#members.votersOf(candidate).includes(candidate);
  }

  #check({ at, seq, node }: Envelope): void {
    const { committed } = this.#book;
    const index = committed.last;
    if (index === this.#checkedUpTo) return;
    this.#checkedUpTo = index;
    const side = isAnother(this.misses, at) ? sideThatCouldWin(this) : null;
    if (side === null) return;
    this.misses.push({
      kind: 'could-win-without-entry',
      atUs: at,
      seq,
      sinceUs: this.#electedAtUs,
      side,
      lacking: side.filter((host) => this.lacksEntry(host)),
      message: couldWinWords(`${this.#nameOf(node)} committed entry ${index}`, side.map(this.#nameOf)),
      about: { entry: index },
      evidence: [committed.evidenceAt(index)],
      isCertain: true,
    });
  }
}
