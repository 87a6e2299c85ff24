/**
 * Snapshots of this replica: when to take one, how a received one replaces the state, and how far the log on
 * disk may be shortened afterwards. One snapshot is saved at a time.
 */
import { limits as operatorLimits } from '../errors.ts';
import { isKnown, listOfMembers } from '../raft/members.ts';
import type { Snapshot } from '../raft/messages.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';

/** A snapshot that is being made durable. */
interface Saving {
  readonly snapshot: Snapshot;
  /** `rewrite`: it is the newest one again, because its file had rotted. */
  readonly purpose: 'take' | 'install' | 'rewrite';
  /** Digest of the state in it, if it was taken here. */
  readonly digest: number;
  /** The file, before its rename. */
  readonly file: string;
}

/** A snapshot from the leader. It is saved, then the log on disk is replaced, then the machine's state. */
interface Received {
  readonly snapshot: Snapshot;
  state: 'waiting' | 'saving' | 'saved' | 'rebasing';
  file: string;
}

export class Snapshots {
  readonly #parts: Parts;
  readonly #every: number;
  /** Entries kept in the log before a snapshot. */
  readonly #kept: number;
  /** With so many uncompacted entries a snapshot is taken before its interval. */
  readonly #nearlyFull: number;
  /** Index of the newest snapshot, durable or not. */
  #last: number;
  #saving: Saving | null = null;
  #received: Received | null = null;
  /** The log on disk should start after this index; 0: no change. */
  #compactTo = 0;

  constructor(parts: Parts, options: ReplicaOptions) {
    this.#parts = parts;
    const { uncompactedEntries, reservedEntries } = parts.limits;
    this.#every = options.snapshotEveryEntries ?? operatorLimits.snapshotEveryEntries;
    this.#nearlyFull = ((uncompactedEntries - reservedEntries) * 3) >>> 2;
    const kept = options.entriesKeptBehindSnapshot ?? operatorLimits.entriesKeptBehindSnapshot;
    this.#kept = Math.min(kept, this.#nearlyFull >>> 1);
    this.#last = parts.applier.applied;
  }

  /** Called after entries were applied. */
  takeIfDue(): void {
    if (!this.#isDue() || this.#saving !== null || this.#received !== null) return;
    const { raft, applier } = this.#parts;
    const { applied, machine } = applier;
    this.#last = applied;
    const digest = machine.digest();
    const members = this.#parts.rules.membersInSnapshot(raft.membersAt(applied), raft.members);
    const [term, voters] = [raft.termAt(applied), listOfMembers(members)];
    this.#save({ index: applied, term, voters, machine: machine.snapshot() }, 'take', digest);
  }

  /**
   * A snapshot is due after a number of entries, and also before the log is full. Otherwise a log smaller
   * than the interval would refuse commands for ever.
   */
  #isDue(): boolean {
    const { raft, applier } = this.#parts;
    const since = applier.applied - this.#last;
    const isNearlyFull = raft.lastIndex - raft.base >= this.#nearlyFull;
    if (since < this.#every && !(isNearlyFull && since >= Math.max(1, this.#nearlyFull >>> 3))) return false;
    // A new member does not know the others before it has the entry that made it one. A snapshot must name
    // them.
    return isKnown(raft.membersAt(applier.applied));
  }

  #save(snapshot: Snapshot, purpose: Saving['purpose'], digest = 0): string {
    const file = this.#parts.wal.saveSnapshot(snapshot);
    this.#saving = { snapshot, purpose, digest, file };
    return file;
  }

  /** Whether `attend` or `replaceLog` may have anything to do. */
  get haveWork(): boolean {
    return this.#received !== null || this.#compactTo > 0 || this.#parts.raft.snapshotsWait;
  }

  /**
   * Starts what Raft asks for: checking the snapshot that is sent to a follower, and saving a received one.
   */
  attend(): void {
    const { raft } = this.#parts;
    if (raft.takeSnapshotBegun()) this.#check(raft.snapshot!);
    const request = raft.takeInstallRequest();
    if (request !== null) this.#received = { snapshot: request, state: 'waiting', file: '' };
    const received = this.#received;
    if (received?.state !== 'waiting' || this.#saving !== null) return;
    received.state = 'saving';
    received.file = this.#save(received.snapshot, 'install');
  }

  /**
   * Checks the snapshot's file when a follower needs the snapshot, which is sent from memory. A restart would
   * need the file, because the log before it is gone. If it has rotted, it is written again.
   */
  #check(snapshot: Snapshot): void {
    if (this.#saving !== null || this.#received !== null || this.#parts.wal.snapshotIsWhole()) return;
    const message = `the snapshot at ${snapshot.index} was durable and is damaged; it is written anew.`;
    this.#parts.ports.emit({ kind: 'damageFound', code: 'SNAPSHOT_CORRUPT', message });
    this.#save(snapshot, 'rewrite');
  }

  /** The snapshot that was being saved is durable. */
  saved(now: number): void {
    const { snapshot, purpose, digest, file } = this.#saving!;
    const { index, term } = snapshot;
    const { ports, raft } = this.#parts;
    this.#saving = null;
    if (purpose === 'install') this.#received!.state = 'saved';
    else if (purpose === 'rewrite') ports.emit({ kind: 'snapshotRewritten', index, term, file });
    else {
      raft.step(now, { kind: 'snapshotTaken', snapshot });
      // A follower that is being sent a snapshot needs the entries after it next. If they were compacted
      // under load, it would get one snapshot after another.
      const full = raft.lastIndex - raft.base >= this.#nearlyFull;
      const keptFrom = index - this.#kept;
      this.#compactTo = full ? keptFrom : Math.min(keptFrom, raft.snapshotOnItsWay);
      ports.emit({ kind: 'snapshotTaken', index, term, digest, file });
    }
  }

  /** Starts to replace the log on disk, if a snapshot allows it. @returns whether it did */
  replaceLog(): boolean {
    const { raft, wal } = this.#parts;
    const received = this.#received;
    if (received === null) return this.#compactTo > 0 && this.#compact(this.#compactTo);
    if (received.state !== 'saved') return false;
    received.state = 'rebasing';
    const { index, term } = received.snapshot;
    wal.rebase(index, term, raft.term, raft.votedFor, []);
    return true;
  }

  #compact(base: number): boolean {
    const { raft, wal } = this.#parts;
    // While the snapshot is written again, the log is the only complete copy.
    if (this.#saving?.purpose === 'rewrite' || !raft.canRebaseTo(base)) return false;
    this.#compactTo = 0;
    wal.rebase(base, raft.termAt(base), raft.term, raft.votedFor, raft.entriesForRebase(base));
    return true;
  }

  /** The log on disk starts after `base` now. */
  logReplaced(now: number, base: number): void {
    const { raft, applier, replies } = this.#parts;
    const received = this.#received;
    // A snapshot may arrive while the log is being shortened after an earlier one.
    if (received?.state !== 'rebasing') return raft.step(now, { kind: 'compacted', base });
    this.#received = null;
    this.#compactTo = 0;
    this.#last = received.snapshot.index;
    replies.clear();
    applier.restore(received.snapshot, 'leader', received.file);
    raft.step(now, { kind: 'snapshotInstalled' });
  }
}
