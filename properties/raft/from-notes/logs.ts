/**
 * The logs of programs, as far as their notes show them. A log may begin anywhere, and may have holes.
 *
 * Logs match if each index and term has one command, and one term before it (paper, section 5.3). That needs
 * no whole log, so a restart or a snapshot does not end the check.
 */
import type { EntryFacts } from '../../../core/observe-notes.ts';
import type { CheckedCount } from '../../property.ts';
import { entryKey, SparseLog } from '../sparse-log.ts';
import type { Noted, NoteHandlers } from '../../from-notes/notes.ts';
import type { DifferenceOf } from './same-command.ts';

type Append = Noted<'raft.appended' | 'raft.recovered'>;

export interface NotedEntry extends Readonly<EntryFacts> {
  readonly note: Append;
  /** The entry at the index before it in the same log, as far as the notes show. */
  readonly before: NotedEntry | undefined;
}

/** An entry of the log that came first, and the one at the same index of the other log. */
type Pair = readonly [NotedEntry, NotedEntry];

/**
 * Gets two entries of one index and term, whose logs differ up to there.
 * @param mayBeSnapshot no note so far could show whether a snapshot has replaced the entry before
 */
type OnMismatch = (shared: Pair, mayBeSnapshot: boolean) => void;

interface Log {
  readonly entries: SparseLog<NotedEntry>;
  readonly applied: Set<number>;
}

/** The logs of one Raft group. */
class Logs {
  /** By process: a restart begins with an unknown log. */
  readonly #logs = new Map<string, Log>();
  /** By index and term: the first entry with a command, and the first with a certain entry before it. */
  readonly #commands = new Map<string, NotedEntry>();
  readonly #neighbours = new Map<string, NotedEntry>();
  #highestApplied = -1;
  readonly #differenceOf: DifferenceOf;
  readonly #onMismatch: OnMismatch;

  constructor(differenceOf: DifferenceOf, onMismatch: OnMismatch) {
    this.#differenceOf = differenceOf;
    this.#onMismatch = onMismatch;
  }

  append(note: Append): void {
    const log = this.#logOf(note);
    // A log may have changed unseen between two messages.
    if (note.name === 'raft.recovered' || note.shownBy !== undefined) log.entries.clear();
    for (const facts of note.entries) {
      const { index, term, command, exact } = facts;
      if (log.entries.conflictsWith(facts)) log.entries.truncate(index);
      const entry = { index, term, command, exact, note, before: log.entries.get(index - 1) };
      log.entries.set(index, entry);
      this.#compareCommand(entry);
      this.#compareNeighbour(entry, log);
    }
  }

  truncate(note: Noted, from: number): void {
    this.#logOf(note).entries.truncate(from);
  }

  apply(note: Noted<'raft.applied'>): void {
    const log = this.#logOf(note);
    log.applied.add(note.index);
    this.#highestApplied = Math.max(this.#highestApplied, note.index);
    const next = log.entries.get(note.index + 1);
    if (next !== undefined) this.#compareNeighbour(next, log);
  }

  #logOf(note: Noted): Log {
    return this.#logs.getOrInsertComputed(note.process, () => ({
      entries: new SparseLog(),
      applied: new Set(),
    }));
  }

  #compareCommand(entry: NotedEntry): void {
    if (entry.command === null) return;
    const first = this.#commands.getOrInsertComputed(entryKey(entry), () => entry);
    if (this.#differenceOf(first, entry) !== null) this.#onMismatch([first, entry], false);
  }

  #compareNeighbour(entry: NotedEntry, log: Log): void {
    const { before } = entry;
    if (before === undefined) return;
    // A snapshot may have replaced an entry without a note. It covers only what others have applied, and
    // this process would not apply that itself.
    const isCovered = before.index <= this.#highestApplied && !log.applied.has(before.index);
    if (isCovered && before.note !== entry.note && before.term !== entry.term) return;
    const first = this.#neighbours.getOrInsertComputed(entryKey(entry), () => entry);
    if (first.before?.term !== before.term)
      this.#onMismatch([first, entry], this.#highestApplied < 0 && entry.note.shownBy === undefined);
  }
}

export function followLogs(
  checked: CheckedCount,
  differenceOf: DifferenceOf,
  onMismatch: OnMismatch,
): NoteHandlers {
  const groups = new Map<string | null, Logs>();
  const logsOf = (group: string | null): Logs =>
    groups.getOrInsertComputed(group, () => new Logs(differenceOf, onMismatch));
  const append = (note: Append): void => {
    checked.count += note.entries.filter(
      ({ command }) => command !== null || note.shownBy !== undefined,
    ).length;
    logsOf(note.group).append(note);
  };
  return {
    'raft.appended': append,
    'raft.recovered': append,
    'raft.truncated': (note) => logsOf(note.group).truncate(note, note.from),
    'raft.applied': (note) => logsOf(note.group).apply(note),
  };
}

/** Goes back from the shared entry for as long as the two logs differ. */
export function firstDifference(shared: Pair): Pair {
  let [one, other] = shared;
  while (one.before !== undefined && other.before !== undefined && one.before.term !== other.before.term) {
    one = one.before;
    other = other.before;
  }
  return [one, other];
}
