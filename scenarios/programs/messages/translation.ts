/** Asks the user's function `message` what a message means, and shows a message to that user. */
import { formatError } from '../../../core/text/errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { formatPayload } from '../../../sim/wire/format.ts';
import type { Payload } from '../../../sim/wire/payloads.ts';
import { parsed, type Decoded } from './decoded.ts';
import { bytesAsText } from './fields.ts';

/** A body or a message that one replica sends to another. */
export interface ReplicaMessage {
  /** The decoded JSON, MessagePack or gRPC message, or `undefined` if it has another encoding. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- as the result of JSON.parse
  readonly json: any;
  /** Its raw bytes, without the framing of HTTP, WebSocket and gRPC. */
  readonly bytes: Uint8Array;
  /** The path of its request or its WebSocket, or its channel in a broker. */
  readonly path: string;
  /** Whether it is the response to a request. */
  readonly isResponse: boolean;
  /** The query after that path, without `?`. */
  readonly query?: string;
  /** Its namespace in Socket.IO. */
  readonly namespace?: string;
  /** The name of the host that sent it. */
  readonly from: string;
  /** The name of the host that it was sent to. */
  readonly to: string;
}

/**
 * Returns the message with the names of the Raft paper, such as `{ term, candidateId, lastLogIndex,
 * lastLogTerm }`, or a list of such messages. Null: it is no message of Raft. Undefined: read it as it is.
 */
export type ReadMessage = (message: ReplicaMessage) => object | null | undefined;

/** How a message travels, with the names of its two hosts. */
export interface Passage {
  readonly payload: Payload;
  readonly from: string;
  readonly to: string;
}

const SAMPLE_MAX = 400;
const TEXT_MAX = 48;

/**
 * Undefined: it is to be read as it is.
 * @throws CannotRun if the function throws
 */
export function translated(
  translate: ReadMessage,
  passage: Passage,
  decoded: Decoded,
): unknown[] | undefined {
  const { payload, from, to } = passage;
  const [path = '', query = ''] = payload.route.split('?');
  const about = {
    path,
    query,
    namespace: decoded.address?.namespace ?? '',
    isResponse: payload.isResponse,
    from,
    to,
  };
  const ask = ({ json, bytes }: Decoded): object | null | undefined => {
    try {
      return json === undefined && bytes.length === 0 ? undefined : translate({ ...about, json, bytes });
    } catch (error) {
      const { name, message } = formatError(error);
      throw new CannotRun(
        'BAD_MESSAGE',
        `the function "message" of raftScenario() threw ${name}: ${message}. It got a message ${formatSample(passage, { json, bytes })}.`,
        'Let it return undefined for a message that it does not know.',
      );
    }
  };
  const whole = ask(decoded);
  if (whole != null) return [whole].flat();
  // A function that decodes `bytes` finds a message of Socket.IO in its attachment.
  const attached = (decoded.attachments ?? []).flatMap(
    (bytes) => ask({ bytes, json: parsed(Buffer.from(bytes).toString()) }) ?? [],
  );
  if (attached.length > 0 || whole === null) return attached;
  return decoded.isPacked === true ? fromBytesAlone(() => ask({ bytes: decoded.bytes })) : undefined;
}

/**
 * A function for Stormglass 0.8 decodes MessagePack itself, and may do so only if it gets no `json`. A newer
 * one relies on `json`, so it may throw here.
 */
function fromBytesAlone(ask: () => object | null | undefined): unknown[] | undefined {
  try {
    const message = ask();
    return message == null ? undefined : [message].flat();
  } catch {
    return undefined;
  }
}

/** `from raft-1 to raft-2 over HTTP /vote: {"term":1}` */
export function formatSample({ payload, from, to }: Passage, { json, bytes }: Decoded): string {
  const way = `${payload.transport} ${payload.route}`.trim();
  const content = json === undefined ? formatPayload(bytes) : JSON.stringify(json, shortened);
  return `from ${from} to ${to} over ${way}${payload.isResponse ? ' (response)' : ''}: ${content.slice(0, SAMPLE_MAX)}`;
}

/** A sample is there for the names of its fields, so long values must not push those out of it. */
function shortened(_name: string, given: unknown): unknown {
  const value = bytesAsText(given);
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.slice(0, 2);
  return typeof value === 'string' && value.length > TEXT_MAX && parsed(value) === undefined
    ? `${value.slice(0, TEXT_MAX)}…`
    : value;
}
