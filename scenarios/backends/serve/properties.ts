/** What the notes of the clients, and the logs of the replicas, must show. */
import { evidence } from '../../../properties/finding.ts';
import type { Note } from '../../../properties/programs/notes/note.ts';
import { noteProperty } from '../../../properties/programs/notes/note-property.ts';
import type { NoteRun } from '../../../properties/programs/notes/note-property.ts';
import type { Property } from '../../../properties/property.ts';
import { hostNamer } from '../../../properties/words.ts';

const numberIn = ({ fields }: Note, field: string): number => Number(fields[field]);

function fail(run: NoteRun, rule: string, message: string, ...notes: readonly Note[]): void {
  run.fail({ rule, message, evidence: notes.map((note) => note.evidence) });
}

/** Notes: `acquired { token }`, and `fenced { token, version }` for each guarded write that was accepted. */
export const fencesInOrder = noteProperty({
  id: 'fences-in-order',
  sentence:
    'Each holder of a lock gets a higher fencing token than the one before, and no write takes effect after a write with a higher token.',
  checks: 'guarded writes',
  needs: ['acquired', 'fenced'],
  watch(run) {
    let holder: Note | null = null;
    const writes: Note[] = [];
    run.on('acquired', (note) => {
      const [token, last] = [numberIn(note, 'token'), holder && numberIn(holder, 'token')];
      if (last !== null && token <= last)
        fail(run, 'token-not-greater', `${note.host} got token ${token} after token ${last}.`, holder!, note);
      holder = note;
    });
    run.on('fenced', (note) => {
      run.tried();
      const lead = (other: Note, field: string): number => numberIn(note, field) - numberIn(other, field);
      const other = writes.find((one) => lead(one, 'token') * lead(one, 'version') < 0);
      if (other !== undefined)
        fail(run, 'stale-write', 'A guarded write took effect after one with a greater token.', other, note);
      writes.push(note);
    });
  },
});

/**
 * Notes: `written { index, key, value }` for each acknowledged write, and `watched { after, index, key,
 * value }` for each change that a watch reports. `after` is the index that the watch had before. One entry
 * changes at most one of the watched keys.
 */
export const watchesWithoutGaps = noteProperty({
  id: 'watches-without-gaps',
  sentence: 'A watch reports each change once, in order, and with the value that was written.',
  checks: 'changes',
  needs: ['written', 'watched'],
  watch(run) {
    const changes = new Map<number, Note>();
    /** The report that has passed over each index. */
    const skips = new Map<number, Note>();
    const checkGap = (index: number): void => {
      const [change, skip] = [changes.get(index), skips.get(index)];
      if (change !== undefined && skip !== undefined)
        fail(run, 'gap', `The watch of ${skip.host} missed the change at index ${index}.`, change, skip);
    };
    run.on(['written', 'watched'], (note) => {
      const index = numberIn(note, 'index');
      const known = changes.get(index) ?? note;
      if (['key', 'value'].some((field) => known.fields[field] !== note.fields[field]))
        fail(run, 'other-change', `Clients saw two different changes at index ${index}.`, known, note);
      changes.set(index, known);
      checkGap(index);
    });
    run.on('watched', (note) => {
      run.tried();
      const [after, index] = [numberIn(note, 'after'), numberIn(note, 'index')];
      if (index <= after)
        fail(run, 'out-of-order', `The watch of ${note.host} reported index ${index} after ${after}.`, note);
      for (let skipped = after + 1; skipped < index; skipped += 1) {
        skips.set(skipped, note);
        checkGap(skipped);
      }
    });
  },
});

/** Notes: `failed { value }` for each write that "did not happen", and `watched`. Values are unique. */
export const failedWritesUnseen = noteProperty({
  id: 'failed-writes-unseen',
  sentence: 'No watch reports a write whose client was told that it did not happen.',
  checks: 'changes',
  needs: ['watched'],
  watch(run) {
    const firstNotes = new Map<unknown, Note>();
    run.on(['failed', 'watched'], (note) => {
      run.tried();
      const first = firstNotes.get(note.fields['value']) ?? note;
      firstNotes.set(note.fields['value'], first);
      if (first.name !== note.name)
        fail(run, 'seen', 'A watch reported a write that had failed.', first, note);
    });
  },
});

/** Notes: `written` and `watched`. Values are unique; a deletion has none. */
export const writesAtMostOnce = noteProperty({
  id: 'writes-at-most-once',
  sentence: 'A write takes effect at most once, however often it is sent.',
  checks: 'changes',
  needs: ['written', 'watched'],
  watch(run) {
    const firstNotes = new Map<unknown, Note>();
    run.on(['written', 'watched'], (note) => {
      const { value } = note.fields;
      if (value === null) return;
      run.tried();
      const first = firstNotes.get(value) ?? note;
      firstNotes.set(value, first);
      const [one, other] = [numberIn(first, 'index'), numberIn(note, 'index')];
      if (one !== other)
        fail(run, 'twice', `One write took effect at index ${one} and at index ${other}.`, first, note);
    });
  },
});

/** No fault of the scenario damages synced data, swaps a folder, or changes the bytes of a connection. */
const alarm =
  /\b(THREW|INTERNAL|STATE_DIFFERS|FOLDER_(?!UNUSABLE)\w+|\w*CORRUPT\w*)\b|is not the known one|no message of the protocol|does not speak this protocol|sent a frame/;

/** A restart, a new connection or a repair would hide these mistakes from the clients. */
export const noFalseAlarms: Property = {
  id: 'no-false-alarms',
  sentence: 'No replica logs an internal error, damaged data, a wrong data directory or an invalid message.',
  assumes: [],
  mayNeverRun: true,
  needs: 'nothing',
  acrossGroups: true,
  watch: (context) => ({
    on: {
      printed(o, e) {
        if (!alarm.test(o.text)) return;
        const logged = `logged: ${o.text.replace(/^\S+Z \w+ +/, '')}`;
        const message = `${hostNamer(context)(e.node)} ${logged}`;
        context.fail({ rule: 'alarm', message, evidence: [evidence(o, e, logged)] });
      },
    },
  }),
};
