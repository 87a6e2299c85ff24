/**
 * Finds a vote or an acknowledgement that leaves although its sender has written since the request came, and
 * has completed no fsync. The writes may be those of a log file that does not matter, so this only says where
 * to cut the power in a second run.
 */
import type { DiskWrites, RaftMessage } from '../../../core/observe-messages.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { isAnother, type NearMiss } from './near-miss.ts';

export class UnsyncedReplies {
  readonly misses: NearMiss[] = [];
  readonly #nameOf: (host: number) => string;
  readonly #replicas = new Set<number>();
  /** By request: when it was first sent to any replica. */
  readonly #sentAtUs = new Map<string, number>();
  /** By receiver and request: its disk when it first read that. Null once it has agreed. */
  readonly #disks = new Map<string, DiskWrites | null>();

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  got({ from, message, disk }: ObservationOf<'raftGot'>, { node }: Envelope): void {
    const request = requestIn(from, message);
    if (request !== null && disk !== undefined && !this.#disks.has(`${node} ${request}`))
      this.#disks.set(`${node} ${request}`, disk);
  }

  sent({ to, message, shows, disk }: ObservationOf<'raftSent'>, { node, at, seq }: Envelope): void {
    this.#replicas.add(node).add(to);
    const own = requestIn(node, message);
    if (own !== null) this.#sentAtUs.getOrInsertComputed(own, () => at);
    const request = agreedIn(to, message);
    const before = request === null ? null : (this.#disks.get(`${node} ${request}`) ?? null);
    if (request === null || before === null || disk === undefined) return;
    this.#disks.set(`${node} ${request}`, null);
    const isUnsynced = disk.writtenBytes > before.writtenBytes && disk.syncedBytes === before.syncedBytes;
    // A reply that shows nothing new is for entries that the replica has had before.
    if (!isUnsynced || shows.length === 0 || !isAnother(this.misses, at)) return;
    const others = [...this.#replicas].filter((host) => host !== node && host !== to);
    const what =
      message.type === 'AppendReply'
        ? `acknowledged entry ${message.upTo!}`
        : `voted in term ${message.term}`;
    this.misses.push({
      kind: 'unsynced-write',
      atUs: at,
      seq,
      sinceUs: this.#sentAtUs.get(request) ?? at,
      replica: node,
      side: [to, ...others.slice(0, (this.#replicas.size >>> 1) - 1)],
      message: `${this.#nameOf(node)} ${what}, but no fsync had covered what it had written since the request.`,
      about: {},
      evidence: [],
      isCertain: false,
    });
  }
}

/** Names a request for a vote, or for the entries up to an index. Its repetitions have the same name. */
function requestIn(sender: number, message: RaftMessage): string | null {
  if (message.type === 'RequestVote') return message.isPreVote ? null : `${sender} ${message.term}`;
  const last = message.type === 'AppendEntries' ? message.entries.at(-1) : undefined;
  return last === undefined ? null : `${sender} ${message.term} ${last.index}`;
}

/** The name of the request to which a reply agrees. */
function agreedIn(receiver: number, message: RaftMessage): string | null {
  if (message.type === 'VoteReply')
    return message.isGranted && !message.isPreVote ? `${receiver} ${message.term}` : null;
  const upTo = message.type === 'AppendReply' && message.isSuccess ? message.upTo : null;
  return upTo === null ? null : `${receiver} ${message.term} ${upTo}`;
}
