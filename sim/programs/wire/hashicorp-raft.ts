/**
 * Reads the TCP transport of hashicorp/raft (`net_transport.go` in https://github.com/hashicorp/raft). A
 * request is a byte for its type and a map of MessagePack. A response is the text of an error and a map.
 * Responses come in the order of their requests.
 */
import { Decoder } from '@msgpack/msgpack';
import { isRecord } from '../../../core/text/plain-data.ts';
import { Backlog } from './backlog.ts';
import { latin1Of } from './bytes.ts';
import { endOfPacked } from './message-pack-end.ts';
import { eachWay, type GuessedReader, type Payload } from './payload.ts';

/** By the first byte of a request: its name, and the fields that it has in every release. */
const requests: readonly (readonly [name: string, ...fields: string[]])[] = [
  ['AppendEntries', 'Term', 'PrevLogEntry', 'PrevLogTerm', 'Entries', 'LeaderCommitIndex'],
  ['RequestVote', 'Term', 'Candidate', 'LastLogIndex', 'LastLogTerm'],
  ['InstallSnapshot', 'Term', 'LastLogIndex', 'LastLogTerm', 'Size'],
  ['TimeoutNow', 'ProtocolVersion'],
  ['RequestPreVote', 'Term', 'ProtocolVersion', 'LastLogIndex', 'LastLogTerm'],
];

/**
 * Depending on the release, a request begins with the field that is declared first, or that is sorted first.
 */
const start =
  /^[\x00-\x04][\x81-\x8f][\xa2-\xb2](Addr|Candidate|Configuration|Entries|ID|LastLogIndex|ProtocolVersion|Term)/;

export function isStartOfHashicorpRaft(data: Uint8Array): boolean {
  return start.test(latin1Of(data.subarray(0, 20)));
}

export class HashicorpStreams implements GuessedReader {
  readonly #ways = eachWay(() => ({ backlog: new Backlog(), count: 0 }));
  /** Go's encoder follows the first specification of MessagePack, in which bytes look like texts. */
  readonly #decoder = new Decoder({ rawStrings: true });
  /** The names of the requests that have no response yet. */
  readonly #unanswered: string[] = [];
  /** The content of a snapshot follows its request, without any framing. */
  #snapshotBytesLeft = 0;
  readonly #query: string;

  /** @param query follows the name of the request in each route */
  constructor(query: string) {
    this.#query = query;
  }

  read(isClient: boolean, write: Uint8Array): Payload[] | null {
    const way = this.#ways(isClient);
    const { backlog } = way;
    const found: Payload[] = [];
    backlog.add(write);
    for (;;) {
      if (isClient) this.#snapshotBytesLeft -= backlog.take(this.#snapshotBytesLeft).data.length;
      // The type of a request is also a number of MessagePack, so both directions send pairs of values.
      const length = endOfPacked(backlog.bytes, 0, 2);
      if (length === null) return found;
      const { data, end } = backlog.take(length);
      const [head, body] = this.#valuesIn(data);
      const message = isClient ? this.#request(head, body) : this.#response(head, body);
      if (message === null) return null;
      const { name, value } = message;
      const route = name + this.#query;
      found.push({ data, end, transport: 'TCP', route, exchange: way.count, isResponse: !isClient, value });
      way.count += 1;
    }
  }

  #request(type: unknown, value: unknown): { name: string; value: unknown } | null {
    const [name, ...fields] = (typeof type === 'number' ? requests[type] : undefined) ?? [];
    if (name === undefined || !isRecord(value) || !fields.every((field) => field in value)) return null;
    this.#unanswered.push(name);
    if (name === 'InstallSnapshot') this.#snapshotBytesLeft = Math.max(0, Number(value['Size']) || 0);
    return { name, value: name === 'TimeoutNow' ? null : value };
  }

  /** The caller ignores the map if there is an error. */
  #response(error: unknown, value: unknown): { name: string; value: unknown } | null {
    const name = this.#unanswered.shift();
    if (name === undefined || !(error instanceof Uint8Array)) return null;
    return { name, value: error.length > 0 || name === 'TimeoutNow' ? null : value };
  }

  #valuesIn(data: Uint8Array): unknown[] {
    try {
      return [...this.#decoder.decodeMulti(data)];
    } catch {
      return [];
    }
  }
}
