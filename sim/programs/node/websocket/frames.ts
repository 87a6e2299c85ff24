/** Frames of the WebSocket protocol (RFC 6455, section 5), as a client writes and reads them. */
export const opcodes = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;

export interface Frame {
  readonly opcode: number;
  readonly isLast: boolean;
  readonly isCompressed: boolean;
  readonly payload: Buffer;
}

/** The server has broken the protocol. `code` is the status that it is told. */
export class ProtocolError extends Error {
  readonly code: number;
  constructor(message: string, code = 1002) {
    super(message);
    this.code = code;
  }
}

const CONTROL_MAX = 125;
const HEADER_MAX = 10;

/** @param mask four random bytes */
export function frameOf(opcode: number, payload: Uint8Array, mask: Uint8Array): Buffer {
  const { length } = payload;
  const lengthBytes = length <= CONTROL_MAX ? 0 : length <= 0xffff ? 2 : 8;
  const start = 2 + lengthBytes + mask.length;
  const frame = Buffer.alloc(start + length);
  frame[0] = 0x80 | opcode;
  frame[1] = 0x80 | (lengthBytes === 0 ? length : lengthBytes === 2 ? 126 : 127);
  if (lengthBytes === 2) frame.writeUInt16BE(length, 2);
  if (lengthBytes === 8) frame.writeBigUInt64BE(BigInt(length), 2);
  frame.set(mask, start - mask.length);
  for (let i = 0; i < length; i += 1) frame[start + i] = payload[i]! ^ mask[i & 3]!;
  return frame;
}

export class FrameReader {
  #chunks: Buffer[] = [];
  #length = 0;

  push(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
  }

  /** @returns null until a whole frame has arrived. @throws ProtocolError */
  next(): Frame | null {
    if (this.#length < 2) return null;
    const header = this.#front(Math.min(this.#length, HEADER_MAX));
    const [first, second] = [header[0]!, header[1]!];
    checkHeader(first, second);
    const start = second === 127 ? 10 : second === 126 ? 4 : 2;
    if (this.#length < start) return null;
    const length =
      start === 10 ? Number(header.readBigUInt64BE(2)) : start === 4 ? header.readUInt16BE(2) : second;
    if (length >= 2 ** 31) throw new ProtocolError('Received payload length > 2^31 bytes.', 1009);
    const end = start + length;
    if (this.#length < end) return null;
    const bytes = this.#front(end);
    this.#chunks[0] = bytes.subarray(end);
    this.#length -= end;
    const payload = bytes.subarray(start, end);
    return {
      opcode: first & 0x0f,
      isLast: (first & 0x80) !== 0,
      isCompressed: (first & 0x40) !== 0,
      payload,
    };
  }

  /**
   * The first chunk, with at least so many bytes. Chunks are joined only then, so a long frame is copied
   * once.
   */
  #front(length: number): Buffer {
    if (this.#chunks[0]!.length < length) this.#chunks = [Buffer.concat(this.#chunks)];
    return this.#chunks[0]!;
  }
}

function checkHeader(first: number, second: number): void {
  const opcode = first & 0x0f;
  if (!Object.values<number>(opcodes).includes(opcode)) throw new ProtocolError('Invalid opcode received');
  if (second >= 0x80) throw new ProtocolError('Frame cannot be masked');
  if ((first & 0x30) !== 0) throw new ProtocolError('RSV1, RSV2, RSV3 must be clear');
  if (opcode < opcodes.close) return;
  if (first < 0x80) throw new ProtocolError('Invalid frame type was fragmented.');
  if (second > CONTROL_MAX) throw new ProtocolError('Control frame either too large or fragmented');
}
