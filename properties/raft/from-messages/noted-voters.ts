/** Keeps what the notes of a replica say about its log when it votes for a log that seems older. */
import type { Handlers, Watch, WatchContext } from '../../property.ts';
import type { Entry } from '../near-misses/could-win.ts';
import { KnownLog } from '../near-misses/known-log.ts';

export class NotedVoters implements Watch {
  /** By the number of the vote's message: the last entry of the voter. It is missing if no notes show it. */
  readonly lastEntries = new Map<number, Entry>();
  /** By host and boot, because a restart may lose entries. */
  readonly #logs = new Map<string, KnownLog>();
  readonly on: Handlers = {
    recorded: ({ protocol: note }, { node, boot }) => {
      // Notes and messages may name a group differently, so only the log of a single group is followed.
      if (note === undefined || !('group' in note) || note.group !== null) return;
      const log = this.#logs.getOrInsertComputed(`${node} ${boot}`, () => new KnownLog());
      if (note.name === 'raft.recovered') log.replace(note.entries, true);
      if (note.name === 'raft.truncated') log.truncate(note.from);
      if (note.name === 'raft.appended') for (const entry of note.entries) log.append(entry);
    },
    raftSent: ({ number, breach }, { node, boot }) => {
      if (breach?.rule !== 'older-log') return;
      const last = this.#logs.get(`${node} ${boot}`)?.last;
      if (last != null) this.lastEntries.set(number, last);
    },
  };

  static of(context: WatchContext): NotedVoters {
    return context.shared('raft-noted-voters', () => new NotedVoters());
  }
}
