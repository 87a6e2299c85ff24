/** Follows one group of a user's Raft: its members, its latest leader, and its messages after the healing. */
import type { RaftMessage, TrafficSoFar } from '../../../core/observe-messages.ts';
import type { RaftNote } from '../../../core/observe-notes.ts';
import { ElectionTimeout } from './election-timeout.ts';
import { Leadership } from './leadership.ts';
import { endOf, isOfLeader, type OfLeader, type Passage } from './passage.ts';

/** What is known of a member across terms and restarts. All are indexes of its log. */
export class Member {
  /** It has never sent or read a message about a later entry. */
  mayHold = -Infinity;
  /** The furthest snapshot that it has read. */
  snapshotEnd = -Infinity;
  /** According to its notes. */
  appended = -Infinity;
  applied = -Infinity;
  appliedSinceStart = -Infinity;
  /** The end of its log when it last asked for votes. */
  campaign: { readonly term: number; readonly lastIndex: number } | null = null;
}

export class Group {
  /** Each host that has sent a message of this group, or was sent one. */
  readonly members = new Map<number, Member>();
  readonly timeout = new ElectionTimeout();
  /** Those since the healing, and the one before. The last one has the highest term. */
  leaderships: Leadership[] = [];
  /** The messages since the healing, in the order in which they were sent. */
  passages: Passage[] = [];
  healedUs = Infinity;
  hasReadableReplies = false;
  /** Whether a commit index has named the last entry. In some Rafts it counts from another number. */
  hasCommitAtEnd = false;
  /** Whether its messages may really be those of several groups. */
  isInDoubt = false;

  member(host: number): Member {
    return this.members.getOrInsertComputed(host, () => new Member());
  }

  get leadership(): Leadership | undefined {
    return this.leaderships.at(-1);
  }

  healed(atUs: number): void {
    this.healedUs = atUs;
    this.passages = [];
    this.leaderships = this.leaderships.slice(-1);
    for (const follower of this.leadership?.followers.values() ?? []) follower.healed();
  }

  started(host: number, atUs: number): void {
    const member = this.members.get(host);
    if (member !== undefined) member.appliedSinceStart = -Infinity;
    this.timeout.started(host, atUs);
    this.leadership?.followers.get(host)?.restarted();
    this.stopsLeading(host, atUs);
  }

  /** Does nothing unless this host is the latest leader. */
  stopsLeading(host: number, atUs: number): void {
    const { leadership } = this;
    if (host === leadership?.leader) leadership.endedUs ??= atUs;
  }

  sent(passage: Passage, shows: readonly RaftNote[]): void {
    const { from, to, message, sentUs } = passage;
    const sender = this.member(from);
    this.member(to);
    this.timeout.sent(passage);
    if (sentUs >= this.healedUs) this.passages.push(passage);
    this.hasReadableReplies ||= message.type === 'AppendReply';
    if (message.type === 'RequestVote' && message.lastIndex !== null)
      sender.campaign = { term: message.term, lastIndex: message.lastIndex };
    if (message.type === 'RequestVote' && this.#isOfLaterTerm(message)) this.stopsLeading(from, sentUs);
    if (isOfLeader(message)) this.#leads(from, message, shows, sentUs);
    const { leadership } = this;
    if (from === leadership?.leader) leadership.follower(to).transfer.add(passage);
    if (to !== leadership?.leader) return;
    leadership.follower(from).transfer.add(passage);
    leadership.follower(from).sent(passage, leadership.term);
  }

  read(passage: Passage, traffic: TrafficSoFar | undefined): void {
    const { from, to, message, readUs, followsUnreadable } = passage;
    const { leadership } = this;
    this.timeout.read(passage);
    if (followsUnreadable) leadership?.follower(to).gotUnreadable(readUs);
    if (message.type === 'AppendReply' && this.#isOfLaterTerm(message)) this.stopsLeading(to, readUs);
    if (!isOfLeader(message)) return;
    const member = this.member(to);
    member.mayHold = Math.max(member.mayHold, endOf(message));
    if (message.type === 'InstallSnapshot') member.snapshotEnd = Math.max(member.snapshotEnd, endOf(message));
    if (from === leadership?.leader && message.term === leadership.term)
      leadership.follower(to).read(message, leadership.lastIndexAt(readUs), readUs, traffic);
  }

  noted(host: number, note: RaftNote, atUs: number): void {
    const member = this.members.get(host);
    const { leadership } = this;
    if (member === undefined) return;
    if (note.name === 'raft.applied') {
      member.applied = Math.max(member.applied, note.index);
      member.appliedSinceStart = note.index;
      leadership?.follower(host).applied(note.index, atUs);
    }
    const last = note.name === 'raft.appended' ? note.entries.at(-1) : undefined;
    if (last === undefined) return;
    member.appended = last.index;
    // Notes may count entries from 1 where messages count them from 0.
    if (host === leadership?.leader && last.term === leadership.term)
      leadership.reaches(last.index - 1, atUs);
  }

  #isOfLaterTerm({ term }: RaftMessage): boolean {
    return term > (this.leadership?.term ?? Infinity);
  }

  #leads(host: number, request: OfLeader, shows: readonly RaftNote[], atUs: number): void {
    const member = this.member(host);
    member.mayHold = Math.max(member.mayHold, endOf(request));
    const isNew = request.term > (this.leadership?.term ?? -Infinity);
    if (isNew) this.leaderships.push(new Leadership(host, request.term, atUs));
    const { leadership } = this;
    if (host !== leadership?.leader || request.term !== leadership.term) return;
    // A request for votes may give the length of a log that begins at 0.
    if (isNew && member.campaign?.term === request.term)
      leadership.reaches(member.campaign.lastIndex - 1, atUs);
    leadership.sent(request, shows, atUs);
    this.hasCommitAtEnd ||= request.type === 'AppendEntries' && request.commit === leadership.ownEntry;
  }
}
