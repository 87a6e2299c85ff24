/**
 * The messages of operators, and those by which replicas check each other. They are rare, so they travel as
 * JSON. Only replicas of level 3 know them (core/level.ts); older ones hang up.
 */
import { ByteWriter, crc32c, getU32 } from '../../bytes.ts';
import type { SlowCall } from '../calls/time-limit.ts';
import type { ReplicaStatus } from '../running-replica.ts';

export type AdminMessage =
  /** Asks for the digest of the state after this entry. */
  | { readonly type: 'compare'; readonly index: number }
  /** `null`: the replica has not applied that entry yet, or too long ago. */
  | { readonly type: 'digest'; readonly index: number; readonly digest: number | null }
  /** The replica that asked is not among these committed members (`listOfMembers`). */
  | { readonly type: 'notMember'; readonly members: readonly number[] }
  /** Only for replicas of level 6. */
  | SlowCall
  | { readonly type: 'status' }
  | { readonly type: 'report'; readonly status: ReplicaStatus }
  /** Makes the replica demand the user's secret. A trial only asks whether it has the same one. */
  | { readonly type: 'ownerOnly'; readonly proof: string; readonly isTrial: boolean }
  | { readonly type: 'sameSecret' | 'otherSecret' }
  /** Asks for the next chunk of a backup. The first question on a connection starts one. */
  | { readonly type: 'backup' }
  /** An empty chunk ends the backup. */
  | { readonly type: 'chunk'; readonly bytes: Uint8Array }
  | { readonly type: 'noBackup'; readonly code: 'NOT_OPERATOR' | 'NO_QUORUM' };

/** What the proof in `ownerOnly` is made of (network/secret.ts). */
export const ownerOnlyClaim = ['ownerOnly'] as const;

const kinds = { json: 210, chunk: 211 } as const;
/** Length and checksum. */
const headerBytes = 8;

export function encodeAdmin(message: AdminMessage): Uint8Array {
  const isChunk = message.type === 'chunk';
  const body = isChunk ? message.bytes : Buffer.from(JSON.stringify(message));
  const writer = new ByteWriter(headerBytes + 1 + body.length);
  writer.u32(4 + 1 + body.length);
  writer.u32(0);
  writer.u8(isChunk ? kinds.chunk : kinds.json);
  writer.raw(body);
  writer.patchU32(4, writer.sum(headerBytes));
  return writer.finish();
}

export function isAdminFrame(frame: Uint8Array): boolean {
  return frame[headerBytes] === kinds.json || frame[headerBytes] === kinds.chunk;
}

/** @returns null if the frame is damaged, or no such message */
export function decodeAdmin(frame: Uint8Array): AdminMessage | null {
  if (!isAdminFrame(frame) || (getU32(frame, 4) | 0) !== crc32c(frame, headerBytes)) return null;
  const bytes = frame.subarray(headerBytes + 1);
  if (frame[headerBytes] === kinds.chunk) return { type: 'chunk', bytes };
  try {
    const message = JSON.parse(new TextDecoder().decode(bytes)) as AdminMessage;
    return isWellFormed(message) ? message : null;
  } catch {
    return null;
  }
}

function isWellFormed(message: AdminMessage): boolean {
  const { isSafeInteger } = Number;
  switch (message.type) {
    case 'compare':
      return isSafeInteger(message.index);
    case 'digest':
      return isSafeInteger(message.index) && (message.digest === null || isSafeInteger(message.digest));
    case 'notMember':
      return message.members.every(isSafeInteger);
    case 'slowCall':
      return typeof message.call === 'string' && isSafeInteger(message.forMs);
    case 'report':
      return isSafeInteger(message.status.applied) && Array.isArray(message.status.alarms);
    case 'ownerOnly':
      return typeof message.proof === 'string';
    case 'sameSecret':
    case 'otherSecret':
    case 'status':
    case 'backup':
    case 'noBackup':
      return true;
    default:
      return false;
  }
}
