/**
 * Computes the servers' logs at any moment from the table of their changes. It is indexed once, because a
 * page asks at each key press.
 */
import { countWhile } from '../../core/text/count-while.ts';
import { logChanges, type LogColumns, type RunRecord } from './run-record.ts';

const [appended, truncated, committed, , restored] = logChanges.keys();

/** Changes of logs, with the host of each. All columns have the same length. */
type Changes = Pick<LogColumns, 'group' | 'change' | 'index' | 'term'> & { readonly host: readonly number[] };

/** Entries of one term, from an index on. */
interface Segment {
  readonly from: number;
  readonly term: number;
}

export interface ServerLog {
  readonly host: number;
  readonly group: number;
  /** The snapshot covers everything up to this index. */
  readonly base: number;
  readonly baseTerm: number;
  readonly last: number;
  /** The last index that it knows to be committed. */
  readonly commit: number;
  readonly segments: readonly Segment[];
}

/** The term of an entry; null: the log does not have it. */
export function termAt({ base, baseTerm, last, segments }: ServerLog, index: number): number | null {
  if (index === base && index > 0 && baseTerm > 0) return baseTerm;
  if (index <= base || index > last) return null;
  return segments.findLast((one) => one.from <= index)?.term ?? null;
}

/** The number of rows between two stored states. */
const rowsPerPoint = 256;

type Logs = ReadonlyMap<string, ServerLog>;

export class LogStates {
  /** The moment of each change is the position of an event, or a step. The moments ascend. */
  readonly #moments: readonly number[];
  readonly #table: Changes;
  /** The state before row `i * rowsPerPoint`. */
  readonly #points: Logs[] = [];

  constructor(moments: readonly number[], table: Changes) {
    this.#moments = moments;
    this.#table = table;
    const logs = new Map<string, ServerLog>();
    for (let row = 0; row < moments.length; row += 1) {
      if (row % rowsPerPoint === 0) this.#points.push(new Map(logs));
      apply(logs, table, row);
    }
    if (this.#points.length === 0) this.#points.push(new Map());
  }

  /** The logs after everything up to a moment, by `HOST GROUP`. */
  at(moment: number): Logs {
    const low = countWhile(this.#moments.length, (row) => this.#moments[row]! <= moment);
    const point = Math.min(this.#points.length - 1, Math.floor(low / rowsPerPoint));
    const logs = new Map(this.#points[point]!);
    for (let row = point * rowsPerPoint; row < low; row += 1) apply(logs, this.#table, row);
    return logs;
  }
}

/** The logs of a recorded run, by step. */
export function logStatesOf({ log, steps }: RunRecord): LogStates {
  return new LogStates(log.step, { ...log, host: log.step.map((step) => steps.host[step]!) });
}

function apply(logs: Map<string, ServerLog>, table: Changes, row: number): void {
  const host = table.host[row]!;
  const group = table.group[row]!;
  const index = table.index[row]!;
  const term = table.term[row]!;
  const key = `${host} ${group}`;
  const log: ServerLog = logs.get(key) ?? {
    host,
    group,
    base: 0,
    baseTerm: 0,
    last: 0,
    commit: 0,
    segments: [],
  };
  switch (table.change[row]) {
    case appended: {
      const from = log.last + 1;
      // An entry at or below the last index replaces the entries from there on.
      const rest = index <= log.last ? cutTo(log.segments, index) : log.segments;
      const start = Math.min(from, index);
      const segments = rest.at(-1)?.term === term ? rest : [...rest, { from: start, term }];
      logs.set(key, { ...log, last: index, segments });
      break;
    }
    case truncated:
      logs.set(key, { ...log, last: Math.max(log.base, index - 1), segments: cutTo(log.segments, index) });
      break;
    case committed:
      logs.set(key, { ...log, commit: Math.max(log.commit, index) });
      break;
    case restored:
      logs.set(key, { host, group, base: index, baseTerm: term, last: index, commit: index, segments: [] });
  }
}

/** The segments without the entries from an index on. */
function cutTo(segments: readonly Segment[], index: number): readonly Segment[] {
  return segments.filter((one) => one.from < index);
}
