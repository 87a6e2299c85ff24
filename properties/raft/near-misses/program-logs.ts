/**
 * The near misses in the logs of one Raft group of programs. Notes may be late, messages show only parts of a
 * log, and neither names the members. So none of these near misses is certain until a second run has shown
 * that a replica without the entry really gets elected.
 */
import type { RaftMessage } from '../../../core/observe-messages.ts';
import type { Evidence } from '../../finding.ts';
import { noteEvidence, type Noted } from '../../from-notes/notes.ts';
import { entryKey } from '../sparse-log.ts';
import { couldWinWords, sideThatCouldWin, type Entry, type Replicas } from './could-win.ts';
import { KnownLog } from './known-log.ts';
import { isAnother, type Moment, type NearMiss } from './near-miss.ts';

/** The highest entry that a replica has applied. `byTerm` is the highest term until then. */
interface Commit extends Entry {
  readonly note: Noted;
  readonly byTerm: number;
}

export class ProgramLogs implements Replicas {
  /** Set once a message has broken a rule about entries. Until then, messages show too little of a log. */
  hasBreach = false;
  readonly #nameOf: (host: number) => string;
  readonly #logs = new Map<number, KnownLog>();
  /** The hosts that note their logs. Their messages are not needed. */
  readonly #noting = new Set<number>();
  /** The hosts that have applied an entry which their notes do not show. Their logs are not known. */
  readonly #withGaps = new Set<number>();
  /** By index and term: when the entry was first appended. */
  readonly #appendedAtUs = new Map<string, number>();
  readonly #misses: { readonly miss: NearMiss; readonly hosts: readonly number[] }[] = [];
  readonly #leadersWithout: { readonly host: number; readonly entry: Entry }[] = [];
  #commit: Commit | null = null;
  #highestTerm = 0;
  #electedAtUs = 0;
  /** The last event that has changed a log, until its result is checked. */
  #changed: Moment | null = null;

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  get hosts(): readonly number[] {
    return [...this.#logs.keys()];
  }

  get misses(): readonly NearMiss[] {
    this.#check();
    const trusted = this.#misses.filter(({ hosts }) => !hosts.some((host) => this.#withGaps.has(host)));
    return trusted.map(({ miss }) => miss);
  }

  /** Whether a replica was elected without a committed entry, and no later note has shown that it has it. */
  get hasLeaderWithoutEntry(): boolean {
    return this.#leadersWithout.some(({ host, entry }) => this.#logOf(host).lacks(entry));
  }

  lacksEntry(host: number): boolean {
    return this.#commit !== null && this.lastOf(host) !== null && this.#logOf(host).lacks(this.#commit);
  }

  lastOf(host: number): Entry | null {
    return this.#noting.has(host) || this.hasBreach ? this.#logOf(host).last : null;
  }

  isQuorum(_candidate: number, votes: (host: number) => boolean): boolean {
    return 2 * this.hosts.filter(votes).length > this.#logs.size;
  }

  /** A note, or a fact that a message shows. */
  hear(note: Noted, seq: number): void {
    this.#begin(seq);
    const log = this.#logOf(note.node);
    if ('term' in note) this.#highestTerm = Math.max(this.#highestTerm, note.term ?? 0);
    if (note.name === 'raft.leads') this.#elected(note, seq);
    else if (note.name === 'raft.applied') this.#applied(note, log);
    else if (note.shownBy === undefined || !this.#noting.has(note.node)) this.#changeLog(note, log);
    this.#changed = { atUs: note.at, seq };
  }

  sent(from: number, to: number, message: RaftMessage, seq: number): void {
    this.#begin(seq);
    // The receiver is a member, too, even if it never answers.
    this.#logOf(to);
    if (message.type !== 'RequestVote' || this.#noting.has(from)) return;
    const { lastIndex: index, lastTerm: term } = message;
    if (index !== null && term !== null) this.#logOf(from).endAt({ index, term });
  }

  /** A restarted replica may have lost entries. It says by `recovered` which ones it still has. */
  restarted(host: number, seq: number): void {
    this.#begin(seq);
    if (this.#noting.has(host)) this.#logOf(host).replace([], false);
  }

  /** One event may cut off entries and append them again, so only the state between events counts. */
  #begin(seq: number): void {
    if (seq !== this.#changed?.seq) this.#check();
  }

  #logOf(host: number): KnownLog {
    return this.#logs.getOrInsertComputed(host, () => new KnownLog());
  }

  #changeLog(note: Noted, log: KnownLog): void {
    if (note.name === 'raft.truncated') log.truncate(note.from);
    if (note.name !== 'raft.appended' && note.name !== 'raft.recovered') return;
    if (note.name === 'raft.recovered') log.replace([], note.boot === 1 && this.#commit === null);
    if (note.shownBy === undefined) this.#noting.add(note.node);
    for (const entry of note.entries) {
      log.append(entry);
      this.#appendedAtUs.getOrInsertComputed(entryKey(entry), () => note.at);
    }
  }

  #applied(note: Noted<'raft.applied'>, log: KnownLog): void {
    const { index, node } = note;
    if (this.#noting.has(node) && index > (log.last?.index ?? Infinity)) this.#withGaps.add(node);
    const term = note.term ?? log.termAt(index);
    if (term !== undefined && index > (this.#commit?.index ?? -1))
      this.#commit = { index, term, note, byTerm: this.#highestTerm };
  }

  #elected(election: Noted<'raft.leads'>, seq: number): void {
    const { node, term, at } = election;
    const commit = this.#commit;
    this.#electedAtUs = at;
    // An election may be noted after a later leader has committed an entry.
    if (commit === null || term <= commit.byTerm || !this.lacksEntry(node)) return;
    this.#leadersWithout.push({ host: node, entry: commit });
    const message = `${this.#did(commit)}, but ${this.#nameOf(node)} became leader of term ${term} without it.`;
    const seen = this.#seen(commit, { atUs: at, seq }, [noteEvidence(election)]);
    this.#add({ ...seen, kind: 'won-without-entry', message }, [node]);
  }

  #check(): void {
    const moment = this.#changed;
    const commit = this.#commit;
    this.#changed = null;
    if (moment === null || commit === null) return;
    const side = sideThatCouldWin(this);
    if (side === null) return;
    const miss = {
      ...this.#seen(commit, moment, []),
      kind: 'could-win-without-entry',
      message: couldWinWords(this.#did(commit), side.map(this.#nameOf)),
      side,
      lacking: side.filter((host) => this.lacksEntry(host)),
      sinceUs: Math.max(this.#electedAtUs, this.#appendedAtUs.get(entryKey(commit)) ?? 0),
    } as const;
    this.#add(miss, side);
  }

  #add(miss: NearMiss, hosts: readonly number[]): void {
    const alike = this.#misses.map((one) => one.miss).filter(({ kind }) => kind === miss.kind);
    if (isAnother(alike, miss.atUs)) this.#misses.push({ miss, hosts });
  }

  #seen(
    { index, note }: Commit,
    moment: Moment,
    more: readonly Evidence[],
  ): Omit<NearMiss, 'kind' | 'message'> {
    return { ...moment, about: { entry: index }, evidence: [noteEvidence(note), ...more], isCertain: false };
  }

  #did({ index, note }: Commit): string {
    return `${this.#nameOf(note.node)} ${note.shownBy === undefined ? 'applied' : 'committed'} entry ${index}`;
  }
}
