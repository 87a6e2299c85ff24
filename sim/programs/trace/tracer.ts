/** The program of a built-in server reports its work through a tracer, in a recorded run. */
import type { DescribedRequest, NamedProtocol } from '../wire/protocol.ts';
import { plainAnswer } from '../wire/protocol.ts';
import type { Guest } from '../program/guest.ts';
import type { Conversation } from './conversation.ts';
import { openPromises } from './made.ts';
import type { Note } from './notes.ts';
import { guessOrigin } from './origins.ts';
import { noteRequest } from './requests.ts';
import type { DataUse } from './tracing.ts';
import { bootOf, isTraced, note, noteUse } from './tracing.ts';
import { trailOf } from './trail.ts';

type Result = Pick<Note<'statementRan'>, 'done' | 'rows'>;

/** @template Request as in `Protocol` */
export interface Tracer<Request = unknown> {
  /**
   * @param left the number of bytes that have arrived since the beginning of the request
   * @returns the request's id
   */
  take(socket: object, request: Request, left: number): string;
  /** The request has read or changed a key. Call it before the answer. */
  use(request: string, use: DataUse): void;
  /** The request's statement has run on this connection. @param touched as in `statementRan` */
  ran(request: string, session: string, result: Result, inTransaction: boolean, touched?: number): void;
  /** The request's statement gives way to others. @param row as in `statementPaused` */
  pauses(request: string, row?: number): void;
  /** The request's statement waits for locks that the clients on these sockets hold. */
  waits(request: string, sockets: readonly object[]): void;
  /** A key was removed, `agoUs` after its time had ended. */
  expired(key: string, value: string, agoUs: number): void;
  /** @param ahead the number of bytes that the socket has yet to get until the end of the answer */
  answer(socket: object, request: string, text: string, ahead: number): void;
  /** As `answer`, for a message that the client has not asked for. @param by the request that caused it */
  push(socket: object, by: string | null, text: string, ahead: number): void;
}

interface OpenRequest {
  readonly parsed: unknown;
  /** Null unless its transaction belongs to its connection. */
  readonly conversation: Conversation | null;
}

/** Null if the run is not recorded. */
export function makeTracer(guest: Guest, { name, protocol }: NamedProtocol): Tracer | null {
  if (!isTraced(guest)) return null;
  /** The requests that have no answer yet, by id. */
  const open = new Map<string, OpenRequest>();
  return {
    take(socket, parsed, left) {
      const described = protocol.describe(parsed);
      const request = take(guest, socket, name, described, left);
      const isOnConnection = described.facts.hasConnectionTransactions === true;
      open.set(request, { parsed, conversation: isOnConnection ? trailOf(socket)!.conversation : null });
      return request;
    },
    use: (request, use) => noteUse(guest, request, use),
    ran(request, session, { done, rows }, inTransaction, touched) {
      const { parsed, conversation } = open.get(request)!;
      if (conversation !== null) conversation.isInTransaction = inTransaction;
      const facts = protocol.describeResult!(parsed, done, touched);
      const counted = touched !== undefined && { touched };
      note(guest, { kind: 'statementRan', request, session, done, rows, inTransaction, facts, ...counted });
    },
    pauses: (request, row) =>
      note(guest, { kind: 'statementPaused', request, ...(row !== undefined && { row }) }),
    waits(request, sockets) {
      const holders = sockets.map((socket) => trailOf(socket)!.conversation!.name);
      note(guest, { kind: 'statementWaited', request, holders });
    },
    expired: (key, value, agoUs) => note(guest, { kind: 'dataExpired', key, value, agoUs }),
    answer(socket, request, text, ahead) {
      const trail = trailOf(socket)!;
      const taken = open.get(request);
      open.delete(request);
      const facts = (taken && protocol.describeAnswer?.(taken.parsed, text)) ?? plainAnswer(text);
      if (!trail.isRecorded) return note(guest, { kind: 'requestAnswered', request, text, facts });
      const to = trail.written + ahead;
      note(guest, { kind: 'requestAnswered', request, text, facts, to });
      const { causes } = trail.conversation!;
      // A subscription to several channels has several answers.
      if (causes.has(request)) trail.own.coming.push({ to, answers: request, cause: causes.get(request)! });
      causes.delete(request);
    },
    push(socket, by, text, ahead) {
      const trail = trailOf(socket)!;
      const origin = { cause: by ?? bootOf(guest), place: '', within: '' };
      if (trail.isRecorded) trail.sends({ form: 'push', text }, trail.written + ahead, origin);
    },
  };
}

function take(guest: Guest, socket: object, name: string, described: DescribedRequest, left: number): string {
  const content = { protocol: name as Note<'requestTaken'>['protocol'], values: [], ...described };
  const trail = trailOf(socket)!;
  const conversation = trail.conversation!;
  conversation.isWithDatabase = true;
  const at = trail.read - left;
  const mark = trail.peers.markAt(at);
  const writer = mark?.writer;
  if (!trail.isRecorded || writer == null) return noteRequest(guest, trail, mark, content);
  const request = noteRequest(guest, trail, mark, { ...content, connection: conversation.name, at });
  const { promise, ...origin } = guessOrigin(writer, conversation.usesPromises);
  // The request that runs a prepared statement has the same promise.
  if (promise !== undefined && content.isPreparation !== true) openPromises(writer.guest).delete(promise);
  conversation.causes.set(request, origin.cause);
  const stack = promise?.stack;
  note(guest, { kind: 'requestTraced', request, ...origin, ...(stack !== undefined && { stack }) });
  return request;
}
