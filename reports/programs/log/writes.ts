/**
 * Puts writes in their order with fsyncs. A program's use of a file becomes a request only when it closes the
 * file. That is after its fsync, and a log is never closed.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { formatObservation } from '../../words/observation-words.ts';
import type { Draft } from './line.ts';
import { notedIn, whenAndWho, whyAndWhere, type Moment } from './noted.ts';

type Write = ObservationOf<'fileWritten'> & Moment;

/** @param entries those of requests */
export function withWrites(record: RunRecord, entries: readonly Draft[]): readonly Draft[] {
  const entryOf = (write: Write): Draft => ({
    kind: 'data',
    ...whenAndWho(record, write),
    ...whyAndWhere(write),
    text: formatObservation(write, record),
    files: [write.path],
  });
  const open = new Set(notedIn(record, 'fileWritten'));
  const closed = writesByClose(record, [...open]);
  const placed = entries.flatMap((entry): readonly Draft[] => {
    const { request } = entry;
    if (request?.facts.kind !== 'file' || request.facts.effect === 'reads') return [entry];
    const { writes = [], isSynced = false } = closed.get(request.observed) ?? {};
    for (const write of writes) open.delete(write);
    const last = writes.at(-1);
    if (!isSynced || last === undefined) return [{ ...entry, files: request.used.map(({ key }) => key) }];
    const own = entryOf(last);
    const text = request.facts.name === 'write' && writes.length === 1 ? entry.text : own.text;
    return [...writes.slice(0, -1).map(entryOf), { ...entry, ...own, kind: entry.kind, text }];
  });
  return [...placed, ...[...open].map(entryOf)];
}

interface Writes {
  readonly writes: Write[];
  /** The host has finished an fsync since the first of them. */
  isSynced: boolean;
}

/** @returns by the position of the note that ends a use of a file: the writes of that use */
function writesByClose(
  { observations, steps }: RunRecord,
  all: readonly Write[],
): ReadonlyMap<number, Writes> {
  const writeAt = new Map(all.map((write) => [write.observed, write]));
  const closed = new Map<number, Writes>();
  const byHost = new Map<number | undefined, Map<number, Writes>>();
  for (const [observed, { step, observation }] of observations.entries()) {
    const open = byHost.get(steps.host[step]) ?? new Map<number, Writes>();
    byHost.set(steps.host[step], open);
    const write = writeAt.get(observed);
    if (write !== undefined) {
      const use = open.get(write.use) ?? { writes: [], isSynced: false };
      use.writes.push(write);
      open.set(write.use, use);
    }
    if (observation.kind === 'fileSynced') for (const use of open.values()) use.isSynced = true;
    if (observation.kind === 'crashed') open.clear();
    if (observation.kind !== 'dataUsed') continue;
    const { use = 0 } = observation as ObservationOf<'dataUsed'>;
    const ended = open.get(use);
    if (ended !== undefined) closed.set(observed, ended);
    open.delete(use);
  }
  return closed;
}
