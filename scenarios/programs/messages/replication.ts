/** Works out the logs of replicas from the AppendEntries and the replies that they send. */
import type { EntryFacts, RaftNote } from '../../../core/observe-notes.ts';
import { isSameCommand } from '../../../properties/raft/from-notes/same-command.ts';
import { entryKey, SparseLog } from '../../../properties/raft/sparse-log.ts';
import { noProof, type Heard, type Proof } from './heard.ts';
import type { Numbering } from './numbering.ts';

/** The part of its log that a leader has shown in one term. A leader never changes an entry. */
interface Shown {
  readonly entries: Map<number, EntryFacts>;
  /** The indexes among them that it has not called committed yet. */
  readonly uncommitted: Set<number>;
}

class Replica {
  /** By index: the last entry that it has acknowledged or sent. It may have been replaced since. */
  readonly log = new SparseLog<EntryFacts & { readonly shownBy: number }>();
  /** The index and term of each entry that it has ever sent, or that was ever sent to it. */
  readonly offered = new Set<string>();
  /** Up to this index, it may have got entries in a way that Stormglass cannot read. */
  unreadUpTo = -1;
  highestTerm = 0;
}

export class Replication {
  readonly #numbering: Numbering;
  readonly #replicas = new Map<number, Replica>();
  /** By host, start and term. */
  readonly #leaders = new Map<string, Shown>();
  /** A leader has shown two commands for one entry, so these may have parts that change on their way. */
  #commandsChange = false;

  constructor(numbering: Numbering) {
    this.#numbering = numbering;
  }

  /** A snapshot or an unknown message is on its way to the host. */
  mayGetEntries(host: number, upTo: number): void {
    const replica = this.#replica(host);
    replica.unreadUpTo = Math.max(replica.unreadUpTo, upTo);
  }

  appends(request: Heard<'AppendEntries'>): Proof {
    const { from, boot, to, message } = request;
    const { term, group, commit } = message;
    const sender = this.#replica(from);
    for (const entry of message.entries)
      for (const replica of [sender, this.#replica(to)]) replica.offered.add(entryKey(entry));
    // A retry of an earlier term shows a log that its sender may no longer have.
    if (term < sender.highestTerm) return noProof;
    sender.highestTerm = term;
    const shown = this.#leaders.getOrInsertComputed(`${from} ${boot} ${term}`, (): Shown => ({
      entries: new Map(),
      uncommitted: new Set(),
    }));
    const entries = [...entryBefore(request), ...this.#entriesOf(request)];
    const hasChanged = entries.some((entry) => hasOtherCommand(shown.entries.get(entry.index), entry));
    this.#commandsChange ||= hasChanged;
    const fresh = entries.filter((entry) => tellsMore(entry, shown.entries.get(entry.index)));
    for (const entry of fresh) {
      if (shown.entries.get(entry.index)?.term !== entry.term) shown.uncommitted.add(entry.index);
      shown.entries.set(entry.index, entry);
    }
    const shows = fresh.length > 0 ? this.#hasLogged(request, entries) : [];
    const committed = commit === null ? -1 : this.#numbering.lastCommitted(commit);
    for (const index of [...shown.uncommitted].filter((one) => one <= committed).sort((a, b) => a - b)) {
      shown.uncommitted.delete(index);
      shows.push({ name: 'raft.applied', group, index, term: shown.entries.get(index)!.term, command: null });
    }
    return { shows, doubt: hasChanged ? 'commands' : null };
  }

  /**
   * Some correct Rafts accept a heartbeat without looking at their log, so only a request with entries
   * counts.
   */
  acknowledges(reply: Heard<'AppendReply'>, request: Heard<'AppendEntries'>): Proof {
    const follower = this.#replica(reply.from);
    const entries = this.#entriesOf(request);
    if (entries.length === 0 || request.message.term < follower.highestTerm) return noProof;
    follower.highestTerm = request.message.term;
    const [before] = entryBefore(request);
    const own = before && follower.log.get(before.index);
    if (before === undefined || own === undefined || mayHave(follower, before)) {
      const isNews = entries.some((entry) => follower.log.get(entry.index)?.term !== entry.term);
      return { shows: isNews ? this.#hasLogged(reply, [...entryBefore(request), ...entries]) : [] };
    }
    const { index, term, shownBy } = own;
    const words = `its entry ${index} is of term ${term}, and the request needs one of term ${before.term}, so it had to refuse`;
    return {
      shows: this.#hasLogged(reply, [{ index, term, command: null }, ...entries]),
      breach: { rule: 'no-check', words, entries: [0, entries.at(-1)!.index], because: [shownBy] },
    };
  }

  /** The last entry that the request certainly has, or that it follows. */
  lastEntryOf(request: Heard<'AppendEntries'>): EntryFacts | undefined {
    return this.#entriesOf(request).at(-1) ?? entryBefore(request)[0];
  }

  hasEntries(request: Heard<'AppendEntries'>): boolean {
    return this.#entriesOf(request).length > 0;
  }

  /** The term of an entry of the request's sender; undefined: it has not shown that entry. */
  termAt({ from, boot, message }: Heard<'AppendEntries'>, index: number): number | undefined {
    return this.#leaders.get(`${from} ${boot} ${message.term}`)?.entries.get(index)?.term;
  }

  #entriesOf({ message: { entries } }: Heard<'AppendEntries'>): readonly EntryFacts[] {
    if (this.#numbering.mayBeDummy(entries)) return [];
    return this.#commandsChange
      ? entries.map(({ index, term }) => ({ index, term, command: null }))
      : entries;
  }

  /** @param entries neighbours in the sender's log */
  #hasLogged({ from, number, message: { group } }: Heard, entries: readonly EntryFacts[]): RaftNote[] {
    const { log } = this.#replica(from);
    const replaced = entries.find((entry) => log.conflictsWith(entry))?.index;
    if (replaced !== undefined) log.truncate(replaced);
    for (const entry of entries)
      if (!log.has(entry.index)) log.set(entry.index, { shownBy: number, ...entry });
    const appended = { name: 'raft.appended', group, entries } as const;
    return replaced === undefined
      ? [appended]
      : [{ name: 'raft.truncated', group, from: replaced }, appended];
  }

  #replica(host: number): Replica {
    return this.#replicas.getOrInsertComputed(host, () => new Replica());
  }
}

/** A term of 0 or less stands for the place before the first entry. */
function entryBefore({ message: { prevIndex, prevTerm } }: Heard<'AppendEntries'>): EntryFacts[] {
  const isEntry = prevIndex !== null && prevIndex >= 0 && prevTerm !== null && prevTerm > 0;
  return isEntry ? [{ index: prevIndex, term: prevTerm, command: null }] : [];
}

function mayHave({ log, offered, unreadUpTo }: Replica, entry: EntryFacts): boolean {
  return (
    log.get(entry.index)?.term === entry.term || offered.has(entryKey(entry)) || entry.index <= unreadUpTo
  );
}

function tellsMore(entry: EntryFacts, known: EntryFacts | undefined): boolean {
  return (
    known?.term !== entry.term ||
    (entry.command !== null && (known.command === null || !isSameCommand(known, entry)))
  );
}

function hasOtherCommand(known: EntryFacts | undefined, entry: EntryFacts): boolean {
  return known?.term === entry.term && known.command !== null && tellsMore(entry, known);
}
