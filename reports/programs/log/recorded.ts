/** Describes what programs have said of themselves, with `record()` and `sometimes()`. */
import { syncNotes } from '../../../properties/programs/data/sync-notes.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { formatObservation } from '../../words/observation-words.ts';
import type { Entry } from './entry.ts';
import { notedIn, whenAndWho, whyAndWhere } from './noted.ts';

export function recordedEntries(record: RunRecord): readonly Entry[] {
  const reached = notedIn(record, 'sometimes').filter(({ isReached }) => isReached);
  return [...notedIn(record, 'recorded'), ...reached].map((note) => ({
    kind: 'note',
    ...whenAndWho(record, note),
    ...(note.origin !== undefined && whyAndWhere(note.origin)),
    text: formatObservation(note, record),
    ...(note.kind === 'recorded' && {
      // The steps of calls show the edits of a sync engine, and its own findings have another timeline.
      ...(Object.values<string>(syncNotes).includes(note.name) && { isRoutine: true }),
      note: { name: note.name, values: valuesOf(note.fields), protocol: note.protocol },
    }),
  }));
}

function valuesOf(fields: object): readonly string[] {
  return Object.entries(fields).map(([name, value]) => `${name} ${JSON.stringify(value)}`);
}
