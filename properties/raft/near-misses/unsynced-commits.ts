/**
 * Finds a leader that counts its own copy of an entry before an fsync has covered it. That is its own
 * acknowledgement, which no message shows. The notes say when it appends and applies the entry, and the
 * messages say who else has it. Like an unsynced reply, this only says where to cut the power.
 */
import type { DiskWrites } from '../../../core/observe-messages.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Noted } from '../../from-notes/notes.ts';
import { isAnother, type NearMiss } from './near-miss.ts';

/** One term of one leader. */
class Leadership {
  /** By index: when it appended the entry, and how much was synced at its last message before that. */
  readonly appended = new Map<number, { readonly atUs: number; readonly syncedBytes: number }>();
  /** By follower: the highest index that it may have acknowledged. */
  readonly acknowledged = new Map<number, number>();
}

export class UnsyncedCommits {
  readonly misses: NearMiss[] = [];
  readonly #nameOf: (host: number) => string;
  readonly #leaderships = new Map<number, Leadership>();
  /** By host: its disk when it last read a message, and the event of that. */
  readonly #disks = new Map<number, { readonly disk: DiskWrites; readonly seq: number }>();

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  got({ from, message, disk }: ObservationOf<'raftGot'>, { node, seq }: Envelope): void {
    if (disk !== undefined) this.#disks.set(node, { disk, seq });
    // It now follows another leader, whose entries it applies without counting.
    if (message.type === 'AppendEntries') this.#leaderships.delete(node);
    const acknowledged = this.#leaderships.get(node)?.acknowledged;
    if (message.type === 'AppendReply' && message.isSuccess)
      acknowledged?.set(from, Math.max(acknowledged.get(from) ?? -1, message.upTo ?? Infinity));
  }

  hear(note: Noted, seq: number): void {
    if (note.shownBy !== undefined) return;
    if (note.name === 'raft.leads') this.#leaderships.set(note.node, new Leadership());
    const leadership = this.#leaderships.get(note.node);
    const last = this.#disks.get(note.node);
    if (leadership === undefined || last === undefined) return;
    const { syncedBytes } = last.disk;
    if (note.name === 'raft.appended')
      for (const { index } of note.entries)
        leadership.appended.getOrInsertComputed(index, () => ({ atUs: note.at, syncedBytes }));
    // In a later event, an fsync may have completed.
    if (note.name === 'raft.applied' && last.seq === seq) this.#check(note, seq, leadership, last.disk);
  }

  #check(
    { node, index, at }: Noted<'raft.applied'>,
    seq: number,
    leadership: Leadership,
    disk: DiskWrites,
  ): void {
    const entry = leadership.appended.get(index);
    const isUnsynced = entry?.syncedBytes === disk.syncedBytes && disk.writtenBytes > disk.syncedBytes;
    if (!isUnsynced || !isAnother(this.misses, at)) return;
    const holders = [...leadership.acknowledged].filter(([, upTo]) => upTo >= index).map(([host]) => host);
    if (holders.length === 0 || 2 * holders.length >= this.#disks.size) return;
    this.misses.push({
      kind: 'unsynced-write',
      atUs: at,
      seq,
      sinceUs: entry.atUs,
      replica: node,
      side: holders,
      message: `${this.#nameOf(node)} counted itself for entry ${index}, but no fsync had covered that entry.`,
      about: {},
      evidence: [],
      isCertain: false,
    });
  }
}
