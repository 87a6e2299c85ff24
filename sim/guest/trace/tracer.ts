/** What the program of a built-in server reports of its work in a recorded run. */
import type { Result } from '../../servers/postgres/wire.ts';
import type { Guest } from '../program/guest.ts';
import type { Conversation } from './conversation.ts';
import { openPromises } from './made.ts';
import { guessOrigin } from './origins.ts';
import type { Asked } from './requests.ts';
import { noteRequest } from './requests.ts';
import type { DataUse } from './tracing.ts';
import { bootOf, isTraced, markAsBuiltIn, note, noteUse } from './tracing.ts';
import { trailOf } from './trail.ts';

export interface Tracer {
  /**
   * @param left the number of bytes that have arrived since the beginning of the request
   * @returns the request's id
   */
  take(socket: object, asked: Asked, left: number): string;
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

/** Null if the run is not recorded. */
export function makeTracer(guest: Guest): Tracer | null {
  if (!isTraced(guest)) return null;
  markAsBuiltIn(guest);
  /** Of the SQL statements that have not run yet. */
  const conversations = new Map<string, Conversation>();
  return {
    take(socket, asked, left) {
      const request = take(guest, socket, asked, left);
      if (asked.protocol === 'postgres') conversations.set(request, trailOf(socket)!.conversation!);
      return request;
    },
    use: (request, use) => noteUse(guest, request, use),
    ran(request, session, { done, rows }, inTransaction, touched) {
      const conversation = conversations.get(request);
      conversations.delete(request);
      if (conversation !== undefined) conversation.isInTransaction = inTransaction;
      const counted = touched !== undefined && { touched };
      note(guest, { kind: 'statementRan', request, session, done, rows, inTransaction, ...counted });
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
      if (!trail.isTold) return note(guest, { kind: 'requestAnswered', request, text });
      const to = trail.written + ahead;
      note(guest, { kind: 'requestAnswered', request, text, to });
      const { causes } = trail.conversation!;
      // A subscription to several channels has several answers.
      if (causes.has(request)) trail.own.coming.push({ to, answers: request, cause: causes.get(request)! });
      causes.delete(request);
    },
    push(socket, by, text, ahead) {
      const trail = trailOf(socket)!;
      const origin = { cause: by ?? bootOf(guest), place: '', within: '' };
      if (trail.isTold) trail.sends({ form: 'push', text }, trail.written + ahead, origin);
    },
  };
}

function take(guest: Guest, socket: object, asked: Asked, left: number): string {
  const trail = trailOf(socket)!;
  const conversation = trail.conversation!;
  conversation.isWithDatabase = true;
  const at = trail.read - left;
  const mark = trail.peers.markAt(at);
  const writer = mark?.writer;
  if (!trail.isTold || writer == null) return noteRequest(guest, trail, mark, asked);
  const request = noteRequest(guest, trail, mark, { ...asked, connection: conversation.name, at });
  const { promise, ...origin } = guessOrigin(writer, conversation.usesPromises);
  // The request that runs a prepared statement has the same promise.
  if (promise !== undefined && asked.isPreparation !== true) openPromises(writer.guest).delete(promise);
  conversation.causes.set(request, origin.cause);
  note(guest, { kind: 'requestTraced', request, ...origin });
  return request;
}
