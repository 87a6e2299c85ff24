/**
 * Reads the streams of etcd's transport (`server/etcdserver/api/rafthttp` in
 * https://github.com/etcd-io/etcd). Each replica asks each peer for two responses of HTTP that never end, and
 * the peer writes its messages there.
 */
import { Backlog } from './backlog.ts';
import { etcdEntryIn, etcdMessageIn, type EtcdMessage } from './etcd-message.ts';
import { withoutExchange, type Payload } from './payload.ts';

/** In the stream `msgappv2`, a byte before each message says which form it has. */
const KEEP_ALIVE = 0;
const ONLY_ENTRIES = 1;
const NUMBER_BYTES = 8;

/** A message and its length. The value is null for a keep-alive, and undefined if it cannot be decoded. */
type Cut = { readonly value: unknown; readonly length: number } | 'incomplete';

/** Null unless the route is that of such a stream. */
export function etcdStreamAt(route: string): EtcdStream | null {
  const name = /\/raft\/stream\/(message|msgappv2|msgapp)\/[\da-f]+$/.exec(route)?.[1];
  return name === undefined ? null : new EtcdStream(name !== 'message');
}

export class EtcdStream {
  readonly #backlog = new Backlog();
  readonly #isOfAppends: boolean;
  /** The last message. One that has only entries goes on where that has ended. */
  #previous: EtcdMessage | null = null;

  constructor(isOfAppends: boolean) {
    this.#isOfAppends = isOfAppends;
  }

  /** @param to where this piece of the body ends in the latest write */
  read(piece: Uint8Array, to: number): Payload[] {
    const backlog = this.#backlog;
    const found: Payload[] = [];
    backlog.add(piece);
    for (let cut = this.#next(backlog.bytes); cut !== 'incomplete'; cut = this.#next(backlog.bytes)) {
      const { data, end } = backlog.take(cut.length);
      // The piece lacks the lines with the sizes of its chunks, so this may be a few bytes after the true
      // end.
      found.push({ ...withoutExchange('HTTP', data, to - piece.length + end), value: cut.value });
    }
    return found;
  }

  #next(bytes: Uint8Array): Cut {
    if (!this.#isOfAppends) return this.#whole(bytes, 0);
    if (bytes[0] === KEEP_ALIVE) return { value: null, length: 1 };
    return bytes[0] === ONLY_ENTRIES ? this.#onlyEntries(bytes) : this.#whole(bytes, 1);
  }

  #whole(bytes: Uint8Array, from: number): Cut {
    const part = afterLength(bytes, from);
    if (part === null) return 'incomplete';
    const message = etcdMessageIn(part.data);
    this.#previous = message;
    // A heartbeat from nobody only keeps the connection alive.
    return { value: message?.from === 0 ? null : (message ?? undefined), length: part.end };
  }

  /** The number of entries, each entry after its length, and the commit index. */
  #onlyEntries(bytes: Uint8Array): Cut {
    const count = numberAt(bytes, 1);
    if (count === null) return 'incomplete';
    const entries: (object | null)[] = [];
    let at = 1 + NUMBER_BYTES;
    while (entries.length < count) {
      const part = afterLength(bytes, at);
      if (part === null) return 'incomplete';
      entries.push(etcdEntryIn(part.data));
      at = part.end;
    }
    const commit = numberAt(bytes, at);
    if (commit === null) return 'incomplete';
    const length = at + NUMBER_BYTES;
    const previous = this.#previous;
    this.#previous = null;
    if (previous === null || entries.includes(null)) return { value: undefined, length };
    const index = previous.index + previous.entries.length;
    const value = { ...previous, logTerm: previous.term, index, entries, commit };
    this.#previous = value;
    return { value, length };
  }
}

/** The bytes that follow their length, which begins at `from`. Null if some are missing. */
export function afterLength(bytes: Uint8Array, from: number): { data: Uint8Array; end: number } | null {
  const end = from + NUMBER_BYTES + (numberAt(bytes, from) ?? Infinity);
  return end > bytes.length ? null : { data: bytes.subarray(from + NUMBER_BYTES, end), end };
}

function numberAt(bytes: Uint8Array, at: number): number | null {
  if (at + NUMBER_BYTES > bytes.length) return null;
  return Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(at));
}
