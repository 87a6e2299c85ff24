/** Classifies the answers of replicas. */

/** The named refusal in an answer of the machine, if any. */
export function errorOf(value: unknown): string | null {
  if (typeof value !== 'object' || value === null) return null;
  const { error } = value as { readonly error?: unknown };
  return typeof error === 'string' ? error : null;
}

/** Whether an answer only says that the request waits. */
export function isWaiting(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { queued, token, waiting } = value as { queued?: unknown; token?: unknown; waiting?: unknown };
  return (queued === true && token === undefined) || waiting === true;
}

export function isTransferred(target: number, value: unknown): boolean {
  return (value as { readonly leader?: unknown }).leader === target || errorOf(value) === 'BAD_TARGET';
}

/** Whether the request renewed its session. The machine answers these two before it renews. */
export function renewsSession(error: string | null): boolean {
  return error !== 'SESSION_WINDOW_FULL' && error !== 'BAD_COMMAND';
}

/** Whether another replica should be asked. */
export function isElsewhere(code: string): boolean {
  return code === 'NOT_LEADER' || code === 'NOT_MEMBER' || code === 'WRONG_GROUP';
}

/** Whether the leader had no room, and may accept the same command a moment later. */
export function isWantOfRoom(code: string): boolean {
  return code === 'UNCOMMITTED_FULL' || code === 'TOO_MANY_PROPOSALS' || code === 'LOG_FULL';
}

/** Whether a member of the group may not know a command of this level (core/level.ts). */
export function isOfOlderMember(code: string): boolean {
  return code === 'MEMBER_TOO_OLD' || code === 'MEMBER_NOT_MET';
}

/** Whether it is no use to repeat the request. */
export function isFinal(code: string): boolean {
  return (
    code === 'ENTRY_TOO_LARGE' ||
    code === 'QUOTA_EXCEEDED' ||
    code === 'NOT_OPERATOR' ||
    code === 'MEMBER_TOO_OLD' ||
    code === 'OTHER_MACHINE' ||
    code === 'MEMBER_LACKS_MACHINE'
  );
}

/** Whether this replica can never answer the read, although another one may. */
export function isBeyondReplica(code: string): boolean {
  return code === 'WATCH_BEHIND' || code === 'MEMBER_TOO_OLD';
}

/** Older releases do not send their commit index, so their members must be taken on trust. */
export function isOutOfDate({ commitIndex }: { readonly commitIndex?: number }, asOf = 0): boolean {
  return commitIndex !== undefined && commitIndex < asOf;
}
