/** What the decoders make of a body or a message. */
import { jsonIn } from '../../../core/text/plain-data.ts';

/** All that stands outside of a message, and may name its group. */
export interface Address {
  readonly path?: string;
  readonly query?: string;
  /** Of Socket.IO. */
  readonly namespace?: string;
  /** The text before its JSON, as in `orders|{"term":1}`. */
  readonly prefix?: string;
}

export interface Decoded {
  /** Undefined unless all of it was understood. */
  readonly json?: unknown;
  /** Why it was not, as a clause that is the same for all such messages. A text like `OK` has none. */
  readonly failure?: string;
  readonly bytes: Uint8Array;
  /** The write from which it was cut, if the rest of that is too long for framing. */
  readonly within?: Uint8Array;
  /** It was MessagePack. */
  readonly isPacked?: true;
  /** The bytes before its MessagePack that are no length, as in `1 7`. They may name its type. */
  readonly tag?: string;
  readonly address?: Address;
  /** Its call of gRPC is a stream in both directions, so a response need not answer the latest request. */
  readonly isStreamed?: true;
  /** The binary data of a packet of Socket.IO. It is also within `json`. */
  readonly attachments?: readonly Uint8Array[];
}

/** Undefined if the text is not JSON. */
export function parsed(text: string): unknown {
  // An exception costs more than all else that is done with a message.
  if (!/^\s*([[{"]|true|false)/.test(text)) return undefined;
  return jsonIn(text);
}
