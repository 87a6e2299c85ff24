/** A reply and its digest, which covers the client, the answer and the place. */
import type { Answer } from './answer.ts';
import type { RequestCommand } from './commands.ts';
import type { Reply } from './contract.ts';
import { mixInteger } from './digest.ts';
import type { Operation } from './operations.ts';
import { mixPlain, mixVersioned } from './plain-data.ts';
import type { Thrown } from './user/execute.ts';

function mixClient(session: number, number: number): number {
  return mixInteger(mixInteger(0x7265706c, session), number);
}

export function replyDigest(session: number, number: number, value: unknown, place: number): number {
  return mixInteger(mixValue(mixClient(session, number), value), place);
}

/** The text of an error may come from Node, and replicas with different versions of Node must agree. */
function mixValue(hash: number, value: unknown): number {
  return mixPlain(hash, (value as Partial<Thrown> | null)?.error === 'THREW' ? 'THREW' : value);
}

export function replyOf(
  session: number,
  number: number,
  value: unknown,
  place: number,
  waits: boolean,
): Reply {
  return { number, value, place, digest: replyDigest(session, number, value, place), waits };
}

/** The reply to an executed request. Equal to that of `replyOf`, but faster. */
export function replyTo({ session, number, op }: RequestCommand, answer: Answer, place: number): Reply {
  const { value, waits } = answer;
  const digest = mixInteger(mixAnswer(mixClient(session, number), op, value), place);
  return { number, value, place, digest, waits };
}

/** Mixes an answer like `mixPlain`. The fields of the most frequent answers are known. */
function mixAnswer(hash: number, { f }: Operation, answer: unknown): number {
  if (f !== 'get' && f !== 'put') return mixValue(hash, answer);
  const { value, version } = answer as { readonly value?: unknown; readonly version?: number };
  // A refusal has no version.
  return version === undefined ? mixPlain(hash, answer) : mixVersioned(hash, value, version);
}
