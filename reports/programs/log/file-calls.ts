/** The system calls of a lock on files. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { formatObservation } from '../../words/observation-words.ts';
import type { Entry } from './entry.ts';
import { notedIn, whenAndWho, whyAndWhere } from './noted.ts';

/** These add or remove a name. `open` may, too, but mostly it begins a read. */
const CHANGING = /^(mkdir|rmdir|rm|unlink|rename|link|symlink|copyfile)$/;

export function fileCallEntries(record: RunRecord): readonly Entry[] {
  return notedIn(record, 'fileCalled').map((note) => ({
    kind: 'detail',
    ...whenAndWho(record, note),
    ...whyAndWhere(note),
    text: formatObservation(note, record),
    fileCall: { changes: note.error === '' && CHANGING.test(note.call) },
  }));
}
