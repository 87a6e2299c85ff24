/**
 * The quota on the bytes of all keys and values. The leader refuses a write before it logs it, and the
 * machine knows no quota. So replicas with other quotas, or of older releases, apply the log alike.
 */
import type { CoreErrorCode } from '../errors.ts';
import type { DecodedCommand, RequestCommand } from '../machine/commands.ts';
import type { Growth } from '../machine/contract.ts';
import type { ProposedCommand } from '../raft/replication.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';

/** A write stores at most this much more than its entry has: its actor a second time, and some numbers. */
const beyondBodyMax = 384;

export class Quota {
  readonly #parts: Parts;
  readonly #bytes: (() => number) | undefined;
  /**
   * By index, what the entries add that were accepted near the quota in `#term`. Any other entry that is not
   * applied yet counts with its whole size.
   */
  readonly #accepted = new Map<number, Growth>();
  #term = 0;

  constructor(parts: Parts, { quotaBytes, defaultQuota }: ReplicaOptions) {
    this.#parts = parts;
    this.#bytes = quotaBytes === undefined ? defaultQuota : () => quotaBytes;
  }

  /**
   * Makes room for a command that is about to be appended. Clients give up after QUOTA_EXCEEDED. If the
   * verdict depends on entries that are not applied yet, they get UNCOMMITTED_FULL, and ask again.
   * @returns why the command must be refused; null if it must be appended now
   */
  reserve(proposal: ProposedCommand): CoreErrorCode | null {
    if (this.#bytes === undefined) return null;
    const { raft, applier, sizes } = this.#parts;
    const { machine } = applier;
    const room = this.#bytes() - (machine.storedBytes?.() ?? 0);
    const entries = raft.lastIndex - applier.applied + 1;
    if (entries * (sizes.entryBytes + beyondBodyMax) <= room) return null;

    this.#forgetApplied();
    const alone = machine.growthBy?.(proposal.command) ?? { bytes: 0 };
    const bytes = this.#isRaced(alone) ? proposal.body.length + beyondBodyMax : Math.max(0, alone.bytes);
    if (bytes === 0 || bytes <= room - this.#pendingBytes()) {
      this.#accepted.set(raft.lastIndex + 1, { ...alone, bytes });
      return null;
    }
    const isUpToDate = raft.termAt(applier.applied) === raft.term;
    const isCertain = alone.bytes > Math.max(0, room) && isUpToDate && !this.#isPending(proposal);
    return isCertain ? 'QUOTA_EXCEEDED' : 'UNCOMMITTED_FULL';
  }

  #forgetApplied(): void {
    const { raft, applier } = this.#parts;
    // Another leader may have replaced the entries of an earlier term.
    if (this.#term !== raft.term) this.#accepted.clear();
    this.#term = raft.term;
    for (const index of this.#accepted.keys()) {
      if (index > applier.applied) break;
      this.#accepted.delete(index);
    }
  }

  /** Two writes that each seem to replace the same value end up side by side. */
  #isRaced({ keepsConcurrent }: Growth): boolean {
    if (keepsConcurrent === undefined) return false;
    return [...this.#accepted.values()].some((one) => one.keepsConcurrent === keepsConcurrent);
  }

  /**
   * What the entries add that are not applied yet. A write that refills a key whose delete was in flight adds
   * more, so the data may exceed the quota by the writes that were in flight.
   */
  #pendingBytes(): number {
    const { raft, applier } = this.#parts;
    let bytes = 0;
    for (let index = raft.lastIndex; index > applier.applied; index -= 1)
      bytes += this.#accepted.get(index)?.bytes ?? this.#mostBytesOf(index);
    return bytes;
  }

  /** A short command of a user's machine may write much, and small keys outgrow their entry. */
  #mostBytesOf(index: number): number {
    const { raft, sizes } = this.#parts;
    const f = requestIn(raft.entryAt(index).command)?.op.f;
    const isOfUser = f === 'command' || f === 'outcome';
    return isOfUser ? sizes.commandWriteBytes : raft.bodyBytesAt(index) + beyondBodyMax;
  }

  /** Whether an earlier attempt may be among those entries. */
  #isPending({ command }: ProposedCommand): boolean {
    const { raft, applier } = this.#parts;
    const own = requestIn(command);
    for (let index = raft.lastIndex; index > applier.applied; index -= 1) {
      const earlier = requestIn(raft.entryAt(index).command);
      if (earlier !== null && earlier.session === own?.session && earlier.number === own.number) return true;
    }
    return false;
  }
}

function requestIn(command: unknown): RequestCommand | null {
  return (command as DecodedCommand | null)?.kind === 'request' ? (command as RequestCommand) : null;
}
