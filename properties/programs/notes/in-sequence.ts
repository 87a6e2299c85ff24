import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import type { FieldNames, Note } from './note.ts';
import { authorOf, ofKey } from './note.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, quoted } from './options.ts';

/** Options of `inSequence()`. */
export interface InSequenceOptions extends NoteOptions {
  /** The note of a receiver (default `received`). */
  readonly received?: NoteNames;
  /** The field that names the stream (default: `key`, else `group`, else `lock`; else there is one). */
  readonly per?: FieldNames;
  /** The field with the number of the message (default `n`). */
  readonly n?: string;
  /** Whether a message may come again, as with delivery at least once (default false). */
  readonly repeats?: boolean;
}

/**
 * Each process gets the messages of each stream without a gap, and once: in `record('received', { key, n })`,
 * n is one more than the last time. A stream may begin with any number.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function inSequence(options: InSequenceOptions = {}): Property {
  const known = { id: 'text', received: 'texts', per: 'texts', n: 'text', repeats: 'boolean' } as const;
  checkOptions('in-sequence', options, known);
  const { received = 'received', per, n: field = 'n', repeats = false } = options;
  return noteProperty({
    id: idOf('in-sequence', options, options.received),
    sentence: `In each stream, the message numbers that are recorded as ${quoted(received)} have no gap${repeats ? '' : ' and no repeat'}.`,
    checks: 'messages after the first one of their stream',
    needs: [received],
    watch(run) {
      const streams = new Map<string, { readonly first: number; readonly notes: Note[] }>();
      run.on(received, (note) => {
        const [key, n] = [run.keyOf(note, per), run.numberOf(note, field)];
        if (key === null || n === null) return;
        const name = `${note.process} ${key.value}`;
        const stream = streams.get(name);
        if (stream === undefined) return void streams.set(name, { first: n, notes: [note] });
        run.tried();
        const next = stream.first + stream.notes.length;
        if (n === next) return void stream.notes.push(note);
        if (n < next && repeats) return;
        const earlier = stream.notes[n - stream.first];
        const got = `${authorOf(note)} recorded '${note.name}' for number ${n}${ofKey(key)}`;
        const missing = n === next + 1 ? `Number ${next} is` : `The numbers ${next} to ${n - 1} are`;
        const found =
          earlier !== undefined
            ? { rule: 'twice', message: `${got} a second time.` }
            : n > next
              ? { rule: 'gap', message: `${got} right after number ${next - 1}. ${missing} missing.` }
              : { rule: 'out-of-order', message: `${got} after number ${next - 1}.` };
        run.fail({
          ...found,
          expected: side(String(next), `The last one was ${next - 1}.`),
          observed: side(String(n), `${authorOf(note)} recorded it.`),
          about: { [field]: Math.min(n, next) },
          evidence: [(earlier ?? stream.notes.at(-1)!).evidence, note.evidence],
          details: run.adviceOn(key),
        });
      });
    },
  });
}
