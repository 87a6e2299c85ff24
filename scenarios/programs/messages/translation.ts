/** Asks the user's function `message` what a message means, and shows a message to that user. */
import { formatError } from '../../../core/text/errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { formatPayload } from '../../../sim/programs/wire/format.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import { parsed, type Decoded } from './decoded.ts';
import { bytesAsText } from './fields.ts';

/** A body or a message that one replica sends to another. */
export interface ReplicaMessage {
  /** The decoded JSON, MessagePack or gRPC message, or `undefined` if it has another encoding. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- as the result of JSON.parse
  readonly json: any;
  /** Its raw bytes, without the framing of HTTP, WebSocket and gRPC. Over raw TCP, all bytes of a write. */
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

/** The messages that the function has returned. Empty: it hides the message. Undefined: read it as it is. */
export type Translation = unknown[] | undefined;

/** @throws CannotRun if the function throws */
export function translated(translate: ReadMessage, passage: Passage, decoded: Decoded): Translation {
  const about = aboutOf(passage, decoded);
  const ask = ({ json, bytes }: Decoded): object | null | undefined => {
    try {
      return json === undefined && bytes.length === 0 ? undefined : translate({ ...about, json, bytes });
    } catch (error) {
      throw new CannotRun(
        'BAD_MESSAGE',
        `the function "message" of raftScenario() threw ${errorWords(error)}. It got a message ${formatSample(passage, { json, bytes })}.`,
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
  // A function may decode the bytes itself only if it gets no `json`.
  const isFromBytes = decoded.isPacked === true || decoded.address?.prefix !== undefined;
  return isFromBytes ? fromBytesAlone(translate, passage, decoded.bytes) : undefined;
}

export interface Answer {
  readonly given: Translation;
  /** What the function has thrown, as `TypeError: …`. */
  readonly thrown?: string;
  /** An answer without a look at `bytes` says nothing about them. */
  readonly readsBytes: boolean;
}

/** Asks about a form of a message that the function may not expect, so it may throw. */
export function offer(translate: ReadMessage, passage: Passage, decoded: Decoded): Answer {
  let readsBytes = false;
  try {
    const returned = translate({
      ...aboutOf(passage, decoded),
      json: decoded.json,
      get bytes() {
        readsBytes = true;
        return decoded.bytes;
      },
    });
    return { given: returned === undefined ? undefined : [returned ?? []].flat(), readsBytes };
  } catch (error) {
    return { given: undefined, thrown: errorWords(error), readsBytes };
  }
}

/** The messages that the function finds in these bytes if it gets no `json`. Undefined if there are none. */
export function fromBytesAlone(translate: ReadMessage, passage: Passage, bytes: Uint8Array): Translation {
  const { given, readsBytes } = offer(translate, passage, { bytes });
  return readsBytes && hasMessages(given) ? given : undefined;
}

function errorWords(error: unknown): string {
  const { name, message } = formatError(error);
  return `${name}: ${message}`;
}

export function hasMessages(given: Translation): boolean {
  return given !== undefined && given.length > 0;
}

function aboutOf(
  { payload, from, to }: Passage,
  { address }: Decoded,
): Omit<ReplicaMessage, 'json' | 'bytes'> {
  const [path = '', query = ''] = payload.route.split('?');
  return { path, query, namespace: address?.namespace ?? '', isResponse: payload.isResponse, from, to };
}

/** `from raft-1 to raft-2 over HTTP /vote: {"term":1}` */
export function formatSample({ payload, from, to }: Passage, { json, bytes, within }: Decoded): string {
  const way = `${payload.transport} ${payload.route}`.trim();
  const content = json === undefined ? formatPayload(bytes) : JSON.stringify(json, shortened);
  const around = within === undefined ? '' : `, within ${formatPayload(within).slice(0, SAMPLE_MAX)}`;
  return `from ${from} to ${to} over ${way}${payload.isResponse ? ' (response)' : ''}: ${content.slice(0, SAMPLE_MAX)}${around}`;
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
