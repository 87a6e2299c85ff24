/** Decodes one direction of a WebSocket: frames (RFC 6455), and their compression (RFC 7692). */
import { constants, inflateRawSync } from 'node:zlib';
import { joined } from './bytes.ts';
import { formatPayload } from './format.ts';
import { asText, type Content, type Part } from './part.ts';

const BINARY = 2;
const CLOSE = 8;
const PING = 9;
/** A compressed message may refer to this much of the earlier ones. */
const WINDOW = 32_768;
/** The end of a compressed block, which senders leave out. */
const BLOCK_END = Uint8Array.of(0, 0, 255, 255);

interface Frame {
  /** The flags and the opcode. */
  readonly first: number;
  readonly payload: Uint8Array;
  readonly length: number;
}

export class WebSocketMessages {
  #rest: Uint8Array = new Uint8Array();
  #fragments: Frame[] = [];
  #window: Uint8Array = new Uint8Array();
  readonly #content: Content;

  constructor(content: Content = asText) {
    this.#content = content;
  }

  read(data: Uint8Array): Part[] {
    const parts: Part[] = [];
    this.#rest = joined([this.#rest, data]);
    for (let frame = frameIn(this.#rest); frame !== null; frame = frameIn(this.#rest)) {
      this.#rest = this.#rest.subarray(frame.length);
      const to = data.length - this.#rest.length;
      const message = this.#messageAfter(frame);
      if (message !== null) parts.push(Object.assign(message, { from: to - frame.length, to }));
    }
    return parts;
  }

  /** Null: more fragments follow. */
  #messageAfter(frame: Frame): Omit<Part, 'from' | 'to'> | null {
    const { first, payload } = frame;
    const opcode = first & 0x0f;
    if (opcode > CLOSE) return { form: 'ping', text: opcode === PING ? 'ping' : 'pong' };
    if (opcode === CLOSE) {
      const code = payload.length < 2 ? '' : String(256 * payload[0]! + payload[1]!);
      return { form: 'message', text: `close ${code} ${formatPayload(payload.subarray(2))}`.trim() };
    }
    this.#fragments.push(frame);
    if ((first & 0x80) === 0) return null;
    const fragments = this.#fragments.splice(0);
    const whole = joined(fragments.map((one) => one.payload));
    const [opening = frame] = fragments;
    const data = (opening.first & 0x40) === 0 ? whole : this.#inflated(whole);
    return { form: 'message', ...this.#content(data, (opening.first & 0x0f) === BINARY) };
  }

  #inflated(data: Uint8Array): Uint8Array {
    try {
      const plain = inflateRawSync(joined([data, BLOCK_END]), {
        finishFlush: constants.Z_SYNC_FLUSH,
        ...(this.#window.length > 0 && { dictionary: this.#window }),
      });
      this.#window = joined([this.#window, plain]).subarray(-WINDOW);
      return plain;
    } catch {
      return data;
    }
  }
}

/** Null until all of it is there. */
function frameIn(data: Uint8Array): Frame | null {
  if (data.length < 2) return null;
  const short = data[1]! & 0x7f;
  const maskAt = short === 127 ? 10 : short === 126 ? 4 : 2;
  const start = maskAt + (data[1]! >= 0x80 ? 4 : 0);
  const size = maskAt === 2 ? short : data.subarray(2, maskAt).reduce((sum, byte) => 256 * sum + byte, 0);
  if (data.length < start + size) return null;
  const sent = data.subarray(start, start + size);
  const payload = start === maskAt ? sent : sent.map((byte, i) => byte ^ data[maskAt + (i & 3)]!);
  return { first: data[0]!, payload, length: start + size };
}
