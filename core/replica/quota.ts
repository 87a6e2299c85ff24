/**
 * The quota on the bytes of all keys and values. The leader refuses a write before it logs it, and the
 * machine knows no quota. So replicas with other quotas, or of older releases, apply the log alike.
 */
import type { CoreErrorCode } from '../errors.ts';
import type { ProposedCommand } from '../raft/replication.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';

/** A write stores at most this much more than its entry has: its actor a second time, and some numbers. */
const beyondBodyMax = 384;

export class Quota {
  readonly #parts: Parts;
  readonly #bytes: (() => number) | undefined;

  constructor(parts: Parts, { quotaBytes, defaultQuota }: ReplicaOptions) {
    this.#parts = parts;
    this.#bytes = quotaBytes === undefined ? defaultQuota : () => quotaBytes;
  }

  /**
   * Clients give up after QUOTA_EXCEEDED. If the verdict depends on entries that are not applied yet, they
   * get UNCOMMITTED_FULL, and ask again.
   */
  refusalOf(proposal: ProposedCommand): CoreErrorCode | null {
    if (this.#bytes === undefined) return null;
    const { raft, applier } = this.#parts;
    const { machine } = applier;
    const room = this.#bytes() - (machine.storedBytes?.() ?? 0);
    const certainRoom = room - this.#pendingBytes();
    if (proposal.body.length + beyondBodyMax <= certainRoom) return null;
    const growth = machine.growthBy?.(proposal.command) ?? 0;
    if (growth <= Math.max(0, certainRoom)) return null;
    const isUpToDate = raft.termAt(applier.applied) === raft.term;
    return growth > room && isUpToDate && !this.#isPending(proposal) ? 'QUOTA_EXCEEDED' : 'UNCOMMITTED_FULL';
  }

  /** The most that the entries can add that are not applied yet. */
  #pendingBytes(): number {
    const { raft, applier } = this.#parts;
    let bytes = 0;
    for (let index = raft.lastIndex; index > applier.applied; index -= 1)
      bytes += raft.bodyBytesAt(index) + beyondBodyMax;
    return bytes;
  }

  /** Whether an earlier attempt may be among those entries. All attempts have the same bytes. */
  #isPending({ sum }: ProposedCommand): boolean {
    const { raft, applier } = this.#parts;
    for (let index = raft.lastIndex; index > applier.applied; index -= 1)
      if (raft.entryAt(index).sum === sum) return true;
    return false;
  }
}
