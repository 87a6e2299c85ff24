/** Ids of stream entries: two unsigned 64-bit integers. */
import type { RedisError } from '../errors.ts';
import { errors } from '../errors.ts';
import type { Integer } from '../numbers.ts';
import { plain } from '../numbers.ts';

export interface StreamId {
  readonly ms: Integer;
  readonly seq: Integer;
}

const MAX = 2n ** 64n - 1n;
export const firstId: StreamId = { ms: 0, seq: 0 };
export const lastId: StreamId = { ms: MAX, seq: MAX };

export function compareIds(a: StreamId, b: StreamId): number {
  if (a.ms !== b.ms) return a.ms < b.ms ? -1 : 1;
  return a.seq === b.seq ? 0 : a.seq < b.seq ? -1 : 1;
}

export function textOfId({ ms, seq }: StreamId): string {
  return `${ms}-${seq}`;
}

function plus(value: Integer, step: 1 | -1): Integer {
  if (typeof value === 'number' && Number.isSafeInteger(value + step)) return value + step;
  return plain(BigInt(value) + BigInt(step));
}

/** Null after the last id of all. */
export function after({ ms, seq }: StreamId): StreamId | null {
  if (seq !== MAX) return { ms, seq: plus(seq, 1) };
  return ms === MAX ? null : { ms: plus(ms, 1), seq: 0 };
}

/** Null before the first id of all. */
export function before({ ms, seq }: StreamId): StreamId | null {
  if (seq !== 0) return { ms, seq: plus(seq, -1) };
  return ms === 0 ? null : { ms: plus(ms, -1), seq: MAX };
}

/** @param seq the sequence number if the text has only milliseconds */
export function readId(text: string, seq: Integer, otherwise: RedisError = errors.badStreamId): StreamId {
  const [, ms, own] = /^(\d{1,20})(?:-(\d{1,20}))?$/.exec(text) ?? [];
  if (ms === undefined) throw otherwise;
  return { ms: part(ms, otherwise), seq: own === undefined ? seq : part(own, otherwise) };
}

function part(text: string, otherwise: RedisError): Integer {
  const value = Number(text);
  if (Number.isSafeInteger(value)) return value;
  if (BigInt(text) > MAX) throw otherwise;
  return BigInt(text);
}
