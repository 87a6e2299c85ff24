/**
 * The entries and snapshots that a leader has sent one follower. If one of them or its reply is lost, a
 * correct leader may send only heartbeats until a timer of its own fires. That timer has nothing to do with
 * the election timeout: a minute is usual for a snapshot.
 */
import type { MessageOf } from '../../../core/observe-messages.ts';
import { endOf, isOfLeader, type OfLeader, type Passage } from './passage.ts';

/** The longest such timer that counts as correct. */
export const RETRY_MAX_US = 120_000_000;
/** A leader that has sent the same thing so often without progress is in a loop, and waits for no timer. */
const TRIES_MAX = 10;

interface Try {
  readonly request: OfLeader;
  readonly passage: Passage;
  reply: Passage | null;
}

export class Transfer {
  /** By content: the latest try, until the leader has read its reply. A pipeline has several at once. */
  readonly #open = new Map<string, Try>();
  /** By content: when the latest tries were sent. */
  readonly #triesUs = new Map<string, readonly number[]>();
  #latestTriesUs: readonly number[] = [];

  /** Takes each message between the two. */
  add(passage: Passage): void {
    const { message, sentUs } = passage;
    if (message.type === 'AppendReply') return this.#replied(message, passage);
    if (!isOfLeader(message) || (message.type === 'AppendEntries' && message.entries.length === 0)) return;
    const content = contentOf(message);
    this.#open.set(content, { request: message, passage, reply: null });
    this.#latestTriesUs = [...(this.#triesUs.get(content) ?? []), sentUs].slice(-TRIES_MAX);
    this.#triesUs.set(content, this.#latestTriesUs);
  }

  /** @param progressUs when the follower last made progress */
  mayAwaitRetry(progressUs: number, nowUs: number): boolean {
    if (this.#latestTriesUs.filter((atUs) => atUs >= progressUs).length >= TRIES_MAX) return false;
    return [...this.#open.values()].some(
      ({ passage, reply }) => nowUs - passage.sentUs <= RETRY_MAX_US && (reply?.readUs ?? Infinity) > nowUs,
    );
  }

  #replied(message: MessageOf<'AppendReply'>, reply: Passage): void {
    for (const [content, one] of this.#open) {
      if (one.reply !== null && one.reply.readUs <= reply.sentUs) this.#open.delete(content);
      else if (settles(message, one)) one.reply ??= reply;
    }
  }
}

function contentOf(request: OfLeader): string {
  if (request.type === 'InstallSnapshot') return `snapshot ${request.lastIndex} ${request.part}`;
  // A leader whose next index has run below zero sends the same entries under ever lower numbers.
  return `entries from ${Math.max(0, request.entries[0]?.index ?? 0)}`;
}

/**
 * Whether this reply tells the leader what came of a try. The reply to a heartbeat may overtake the real one.
 */
function settles({ isSuccess, upTo }: MessageOf<'AppendReply'>, { request, passage }: Try): boolean {
  // The reply to a snapshot is often not recognised, so it may always be lost.
  if (request.type === 'InstallSnapshot') return false;
  if (isSuccess && upTo !== null) return upTo >= endOf(request);
  return passage.readUs < Infinity && (upTo === null || upTo === endOf(request));
}
