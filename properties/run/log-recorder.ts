/**
 * Records the changes of the servers' logs in few rows, so that a run of millions of entries fits into
 * memory.
 */
import type { EntryFacts, RaftNote } from '../../core/observe-notes.ts';
import type { Observation } from '../../core/observe.ts';
import { logChanges, type LogColumns } from './run-record.ts';

type LogChange = (typeof logChanges)[number];

/** Builds `LogColumns` from observations. Ignores custom observations that only share a name. */
export class LogRecorder {
  readonly #columns = {
    step: [] as number[],
    group: [] as number[],
    change: [] as number[],
    index: [] as number[],
    term: [] as number[],
  };

  /** The last index of the log, by host and group. */
  readonly #lasts: (Map<number, number> | undefined)[] = [];

  /** The rows so far. This object grows. */
  get columns(): LogColumns {
    return this.#columns;
  }

  observe(step: number, host: number, group: number, observation: Observation): void {
    const { kind, index, term, from } = observation as Record<string, unknown>;
    if (kind === 'entryAppended' && isCount(index) && isCount(term)) {
      // Otherwise this row would be merged with the previous one, which describes entries after the last one,
      // not overwritten ones.
      if (index <= this.#lastOf(host, group)) this.#add('truncated', step, group, index, 0);
      this.#add('appended', step, group, index, term);
      this.#setLast(host, group, index);
    } else if (kind === 'logTruncated' && isCount(from)) {
      this.#add('truncated', step, group, from, 0);
      this.#setLast(host, group, Math.min(this.#lastOf(host, group), from - 1));
    } else if ((kind === 'committed' || kind === 'applied') && isCount(index))
      this.#add(kind, step, group, index, isCount(term) ? term : 0);
    else if (kind === 'snapshotRestored' && isCount(index)) {
      const ofTerm = isCount(term) ? term : 0;
      if (from === 'leader') {
        this.#add('restored', step, group, index, ofTerm);
        this.#setLast(host, group, index);
      } else {
        // At start, the log was read before the snapshot, and stays. Its base may be far lower. Everything in
        // a snapshot is committed.
        this.#add('applied', step, group, index, ofTerm);
        this.#add('committed', step, group, index, ofTerm);
      }
    } else if (kind === 'recovered') this.#recovered(observation, step, host, group);
  }

  /** Records a note of a program as the observations that our core would make. */
  note(step: number, host: number, group: number, note: RaftNote): void {
    const observe = (observation: Observation): void => this.observe(step, host, group, observation);
    if (note.name === 'raft.truncated') observe({ kind: 'logTruncated', from: note.from });
    if (note.name === 'raft.applied') observe({ kind: 'committed', index: note.index, term: note.term });
    if (note.name === 'raft.recovered') observe({ kind: 'recovered', base: 0, baseTerm: 0, terms: [] });
    for (const { index, term } of 'entries' in note ? note.entries : []) {
      if (index > this.#lastOf(host, group) + 1)
        observe({ kind: 'snapshotRestored', index: index - 1, from: 'leader' });
      observe({ kind: 'entryAppended', index, term });
    }
  }

  /** As `note`, for one that a message stands for. A message may show entries again that the log has. */
  heard(step: number, host: number, group: number, note: RaftNote): void {
    const isNew = ({ index }: EntryFacts): boolean => index > this.#lastOf(host, group);
    this.note(step, host, group, 'entries' in note ? { ...note, entries: note.entries.filter(isNew) } : note);
  }

  #recovered(observation: Observation, step: number, host: number, group: number): void {
    const { base, baseTerm, terms } = observation as Record<string, unknown>;
    if (!isCount(base) || !isCount(baseTerm) || !Array.isArray(terms)) return;
    this.#add('restored', step, group, base, baseTerm);
    this.#setLast(host, group, base + terms.length);
    terms.forEach((term: unknown, i) => {
      if (isCount(term)) this.#add('appended', step, group, base + 1 + i, term);
    });
  }

  #lastOf(host: number, group: number): number {
    return this.#lasts[host]?.get(group) ?? 0;
  }

  #setLast(host: number, group: number, index: number): void {
    (this.#lasts[host] ??= new Map<number, number>()).set(group, index);
  }

  #add(change: LogChange, step: number, group: number, index: number, term: number): void {
    const columns = this.#columns;
    const code = logChanges.indexOf(change);
    const row = columns.step.length - 1;
    // Merges the change into the previous row if it continues there.
    if (columns.step[row] === step && columns.group[row] === group && columns.change[row] === code) {
      const sameTerm = columns.term[row] === term && columns.index[row] === index - 1;
      if (change === 'appended' ? sameTerm : change === 'applied' || change === 'committed') {
        columns.index[row] = index;
        columns.term[row] = term;
        return;
      }
    }
    columns.step.push(step);
    columns.group.push(group);
    columns.change.push(code);
    columns.index.push(index);
    columns.term.push(term);
  }
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0;
}
