/**
 * Withdraws an acquire that the client has given up. The request may wait in a queue, hold the lock, or still
 * be on its way. Nobody would release such a lock, and it would block others for a whole lease.
 *
 * 1. The client cancels the request. If that succeeds, the request is never granted, even if it arrives
 *    later.
 * 2. Otherwise the request has its final answer. The client repeats it, and the session answers from memory.
 * 3. If that answer is a grant, the client releases the lock once.
 *
 * The number of the request stays unacknowledged until step 1 or 2 has settled it, or the session would
 * forget the answer. No step has a time limit: the withdrawal ends with an answer, or with the session, which
 * frees its locks.
 */
import type { RequestCommand } from '../machine/commands.ts';
import type { Operation } from '../machine/operations.ts';

/** An acquire that was given up, and may have entered a log. */
export interface GivenUp {
  readonly command: RequestCommand;
  readonly firstSentUs: number;
}

/** Whether the answer to the cancel says that the request will never be granted. */
export function isCancelled(answer: unknown): boolean {
  return (answer as { readonly cancelled?: unknown } | null)?.cancelled === true;
}

/** The release that undoes an acquire with this answer; `null` if it granted nothing. */
export function releaseAfter(op: Operation, answer: unknown): Operation | null {
  const token = (answer as { readonly token?: number } | null)?.token;
  if (op.f !== 'acquire' || token === undefined) return null;
  return { f: 'release', lock: op.lock, holder: op.holder, token };
}
