/**
 * Reads the connections of Go's `net/rpc` (https://pkg.go.dev/net/rpc). Each request has a number and the
 * name of its method. Responses come in any order, and repeat that number.
 */
import { isRecord, jsonIn } from '../../../core/text/plain-data.ts';
import { Backlog } from './backlog.ts';
import { latin1Of } from './bytes.ts';
import { GobDecoder } from './gob.ts';
import { eachWay, withoutExchange, type GuessedReader, type Payload } from './payload.ts';

const LINE_FEED = 10;
const utf8 = new TextDecoder();

interface RpcHeader {
  readonly ServiceMethod: string;
  readonly Seq: number;
  readonly Error?: string;
}

/** A stream of gob. With `net/rpc`, each message is a header and a body. Otherwise it is one value. */
export class GobStreams implements GuessedReader {
  readonly #ways = eachWay(() => ({ backlog: new Backlog(), gob: new GobDecoder() }));
  readonly #query: string;

  /** @param query follows the name of the method in each route */
  constructor(query: string) {
    this.#query = query;
  }

  read(isClient: boolean, write: Uint8Array): Payload[] | null {
    const { backlog, gob } = this.#ways(isClient);
    const found: Payload[] = [];
    backlog.add(write);
    for (;;) {
      const first = gob.next(backlog.bytes);
      if (typeof first === 'string') return first === 'invalid' ? null : found;
      const header = first.value;
      if (!isRpcHeader(header)) {
        const { data, end } = backlog.take(first.end);
        found.push({ ...withoutExchange('TCP', data, end), value: first.value });
        continue;
      }
      const body = gob.next(backlog.bytes, first.end);
      if (typeof body === 'string') return body === 'invalid' ? null : found;
      found.push({
        ...backlog.take(body.end),
        transport: 'net/rpc',
        route: header.ServiceMethod + this.#query,
        exchange: header.Seq,
        isResponse: !isClient,
        value: (header.Error ?? '') === '' ? body.value : null,
      });
    }
  }
}

function isRpcHeader(value: unknown): value is RpcHeader {
  return isRecord(value) && typeof value['ServiceMethod'] === 'string' && typeof value['Seq'] === 'number';
}

export function isStartOfJsonRpc(data: Uint8Array): boolean {
  return /^\{"method":"[^"]+\.\w+","params":\[/.test(latin1Of(data.subarray(0, 200)));
}

/**
 * `net/rpc/jsonrpc` sends one object in each line. Its ids begin at 0 on each connection, and many programs
 * open one for each call, so an id alone would pair a reply with the wrong request.
 */
export class JsonRpcStreams implements GuessedReader {
  readonly #backlogs = eachWay(() => new Backlog());
  /** By id: the methods of the requests that have no response yet. */
  readonly #methods = new Map<number, string>();
  readonly #query: string;

  constructor(query: string) {
    this.#query = query;
  }

  read(isClient: boolean, write: Uint8Array): Payload[] | null {
    const backlog = this.#backlogs(isClient);
    const found: Payload[] = [];
    backlog.add(write);
    while (backlog.bytes.includes(LINE_FEED)) {
      const line = backlog.take(backlog.bytes.indexOf(LINE_FEED) + 1);
      const json = jsonIn(utf8.decode(line.data));
      const { id, method, params, result = null } = isRecord(json) ? json : ({} as Record<string, unknown>);
      if (typeof id !== 'number') return null;
      if (isClient) this.#methods.set(id, String(method));
      const route = (this.#methods.get(id) ?? '') + this.#query;
      if (!isClient) this.#methods.delete(id);
      const value = Array.isArray(params) ? (params[0] as unknown) : result;
      found.push({ ...line, transport: 'net/rpc', route, exchange: id, isResponse: !isClient, value });
    }
    return found;
  }
}
