/** What the transport of a message says about it. */
import type { SentPayload } from '../../../sim/programs/index.ts';
import type { Address } from './decoded.ts';
import { groupInQuery } from './paper-form.ts';
import { isOfEngineIo, withoutEngineParameters } from './socket-io.ts';

export interface Routing {
  /** The path of its own request, which may name its type. Empty if it has no request of its own. */
  readonly called: string;
  /** A request and its response have the same one. */
  readonly exchange: string | null;
  readonly group: string | null;
  readonly address: Address;
}

/** @param isStreamed whether its call is a stream in both directions */
export function routingOf({ payload, connection }: SentPayload, isStreamed = false): Routing {
  const { route, exchange, place } = payload;
  const [path = '', query = ''] = route.split('?');
  if (isStreamed) {
    // The pipeline of hashicorp/raft answers each request, in their order. Other streams promise no such
    // thing.
    const inOrder = path.endsWith('/AppendEntriesPipeline') ? `${connection} ${exchange} ${place}` : null;
    return { called: path, exchange: inOrder, group: null, address: { query } };
  }
  // The requests of polling only stand in for a WebSocket, which carries messages of all types both ways.
  if (exchange !== null && !isOfEngineIo(query))
    return {
      called: path,
      exchange: `${connection} ${exchange}`,
      group: groupInQuery(query),
      address: { query },
    };
  const address = { path, query: isOfEngineIo(query) ? withoutEngineParameters(query) : query };
  return { called: '', exchange: null, group: null, address };
}
