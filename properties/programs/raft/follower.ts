/** What the messages between one follower and the leader of one term show about that follower. */
import type { MessageOf, TrafficSoFar } from '../../../core/observe-messages.ts';
import { FollowerLog } from './follower-log.ts';
import { endOf, type OfLeader, type Passage } from './passage.ts';
import { Transfer } from './transfer.ts';

export class Follower {
  readonly log = new FollowerLog();
  readonly transfer = new Transfer();
  /** When it last made progress, or else when it first answered after the healing. */
  progressUs = Infinity;
  /** The number of its answers since then. */
  answers = 0;
  answeredUs = -Infinity;

  /** The steps that it has taken since the healing. Each new one is progress, and a loop has none. */
  readonly #steps = new Set<string>();
  /** The last index of the latest request that it has read, and of the furthest one. */
  #latestEnd = -Infinity;
  #furthestEnd = -Infinity;
  #owesAnswer = false;
  #repliesSoFar = 0;

  healed(): void {
    this.#steps.clear();
    this.progressUs = Infinity;
    this.answers = 0;
  }

  restarted(): void {
    this.log.restarted();
    this.healed();
  }

  /** Such a message may be a part of a snapshot, so it counts as progress. */
  gotUnreadable(atUs: number): void {
    this.log.mayHaveMore = true;
    this.#progresses(atUs);
  }

  applied(index: number, atUs: number): void {
    this.#takes(`applied ${index}`, atUs);
  }

  /** @param lastIndex how far the leader's log is known to reach */
  read(request: OfLeader, lastIndex: number, atUs: number, traffic: TrafficSoFar | undefined): void {
    const replies = traffic?.replies ?? 0;
    this.log.read(request, atUs);
    if (request.type === 'AppendEntries') this.#readEntries(request, lastIndex, atUs);
    else {
      // The reply to a snapshot often has nothing but a term, so any message to the leader counts as one.
      if (this.#owesAnswer && replies > this.#repliesSoFar) this.#answers(atUs);
      this.#takes(`snapshot ${request.lastIndex} ${request.part}`, atUs);
    }
    this.#repliesSoFar = replies;
    this.#owesAnswer = true;
  }

  /** A message to its leader. A request for a vote in place of a reply is an answer, too. */
  sent({ message, sentUs }: Passage, term: number): void {
    if (message.type === 'RequestVote' && this.#owesAnswer) this.#answers(sentUs);
    if (message.type !== 'AppendReply' || message.term < term) return;
    this.#answers(sentUs);
    this.log.replied(message, sentUs);
    if (message.isSuccess) this.#takes(`acknowledged ${message.upTo ?? this.#latestEnd}`, sentUs);
  }

  #readEntries(request: MessageOf<'AppendEntries'>, lastIndex: number, atUs: number): void {
    const { prevIndex, entries, commit } = request;
    // A commit index that rises beyond its log does not bring it any further.
    if (commit !== null && commit <= this.log.accepted) this.#takes(`commit ${commit}`, atUs);
    const end = endOf(request);
    if (end === -Infinity) return;
    // A leader may search the log in any order, with heartbeats in between, so each new place counts. All
    // places before the log count as one, and so do all places behind it.
    const place = Math.max(-1, Math.min(prevIndex ?? end - entries.length, lastIndex + 1));
    this.#takes(`probe ${place}`, atUs);
    // A leader may try a smaller batch at the same place. A batch that only grows with new writes is no new
    // try.
    if (entries.length > 0 && end < this.#furthestEnd) this.#takes(`batch ${place} ${end}`, atUs);
    this.#latestEnd = end;
    this.#furthestEnd = Math.max(this.#furthestEnd, end);
  }

  #answers(atUs: number): void {
    this.#owesAnswer = false;
    this.progressUs = Math.min(this.progressUs, atUs);
    this.answeredUs = atUs;
    this.answers += 1;
  }

  #takes(step: string, atUs: number): void {
    if (!this.#steps.has(step)) this.#progresses(atUs);
    this.#steps.add(step);
  }

  #progresses(atUs: number): void {
    this.progressUs = atUs;
    this.answers = 0;
  }
}
