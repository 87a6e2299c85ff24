/**
 * Decodes what the frames of a server mean: messages, which may be in fragments and compressed (RFC 7692),
 * and the status of a close.
 */
import { isUtf8 } from 'node:buffer';
import { constants, inflateRawSync } from 'node:zlib';
import { opcodes, ProtocolError, type Frame } from './frames.ts';

export interface Status {
  readonly code: number;
  readonly reason: string;
}

/** The code of a close frame that has none. */
export const NO_STATUS = 1005;
const WINDOW_BYTES = 32_768;
/** The sender leaves out this end of each compressed message. */
const flushed = Buffer.from([0, 0, 0xff, 0xff]);

export class Messages {
  readonly #mayBeCompressed: boolean;
  #fragments: Frame[] = [];
  /** The end of the earlier compressed messages, to which the next one may refer. */
  #window = Buffer.alloc(0);

  constructor(mayBeCompressed: boolean) {
    this.#mayBeCompressed = mayBeCompressed;
  }

  /** Takes a frame of data. @returns the message that it completes, or null. @throws ProtocolError */
  take(frame: Frame): string | Buffer | null {
    const isFirst = this.#fragments.length === 0;
    if (frame.isCompressed && !(isFirst && this.#mayBeCompressed))
      throw new ProtocolError('Expected RSV1 to be clear.');
    if (isFirst === (frame.opcode === opcodes.continuation))
      throw new ProtocolError(isFirst ? 'Unexpected continuation frame' : 'Expected continuation frame');
    this.#fragments.push(frame);
    if (!frame.isLast) return null;
    const { opcode, isCompressed } = this.#fragments[0]!;
    const joined = Buffer.concat(this.#fragments.splice(0).map(({ payload }) => payload));
    const bytes = isCompressed ? this.#inflate(joined) : joined;
    return opcode === opcodes.text ? textOf(bytes, 'Received invalid UTF-8 in text frame.') : bytes;
  }

  #inflate(compressed: Buffer): Buffer {
    const options = { finishFlush: constants.Z_SYNC_FLUSH, dictionary: this.#window };
    try {
      const bytes = inflateRawSync(Buffer.concat([compressed, flushed]), options);
      this.#window = Buffer.concat([this.#window, bytes]).subarray(-WINDOW_BYTES);
      return bytes;
    } catch (error) {
      throw new ProtocolError((error as Error).message, 1007);
    }
  }
}

/** Reads the payload of a close frame. @throws ProtocolError */
export function statusOf(payload: Buffer): Status {
  if (payload.length === 0) return { code: NO_STATUS, reason: '' };
  if (payload.length === 1) throw new ProtocolError('Received close frame with a 1-byte body.');
  const code = payload.readUInt16BE();
  const isKnown = (code >= 1000 && code <= 1003) || (code >= 1007 && code <= 1014);
  if (!isKnown && (code < 3000 || code > 4999)) throw new ProtocolError('Invalid status code');
  return { code, reason: textOf(payload.subarray(2), 'Invalid UTF-8') };
}

export function payloadOf({ code, reason }: Status): Buffer {
  if (code === NO_STATUS) return Buffer.alloc(0);
  return Buffer.concat([Buffer.from([code >> 8, code & 0xff]), Buffer.from(reason)]);
}

function textOf(bytes: Buffer, problem: string): string {
  if (!isUtf8(bytes)) throw new ProtocolError(problem, 1007);
  return bytes.toString();
}
