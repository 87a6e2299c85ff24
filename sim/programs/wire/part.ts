import { formatPayload } from './format.ts';

/** A part of what one end of a connection writes. */
export interface Part {
  /** As in the observation `dataSent`. */
  readonly form: 'head' | 'body' | 'message' | 'ping' | 'bytes';
  /** Positions from the beginning of the latest write. `from` is negative if an earlier write began it. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** A body or a message keeps its bytes only if its `Content` asks for that. */
  readonly data?: Uint8Array;
  /** A message of a WebSocket that keeps its bytes also says whether they were sent as binary data. */
  readonly isBinary?: boolean;
  /** The headers of a head that tell something about the program. */
  readonly headers?: string;
  /** The part completes an HTTP message. */
  readonly isLast?: boolean;
}

/** Decides what a part keeps of a body or a message. */
export type Content = (data: Uint8Array, isBinary?: boolean) => Pick<Part, 'text' | 'data' | 'isBinary'>;

export const asText: Content = (data) => ({ text: formatPayload(data) });
