import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { seconds } from '../../words.ts';
import type { FieldNames, Note } from './note.ts';
import { authorOf } from './note.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, LATE_WORK_MS, quoted } from './options.ts';

/** Options of `atMostOnce()`. */
export interface AtMostOnceOptions extends NoteOptions {
  /** The note that must not come twice (default `done`). Of several, only one may come. */
  readonly done?: NoteNames;
  /** The field that names the job (default: `job`, else `id`, else the only field). */
  readonly by?: FieldNames;
  /** How long the run goes on after the faults and the calls, in virtual ms (default 70,000). */
  readonly settleMs?: number;
}

/**
 * No job is done twice: all programs together call `record('done', { job })` at most once for each job.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function atMostOnce(options: AtMostOnceOptions = {}): Property {
  checkOptions('at-most-once', options, { id: 'text', done: 'texts', by: 'texts', settleMs: 'ms' });
  const { done = 'done', by, settleMs = LATE_WORK_MS } = options;
  return noteProperty({
    id: idOf('at-most-once', options, options.done),
    sentence: `No job is recorded as ${quoted(done)} twice.`,
    checks: 'done jobs',
    needs: [done],
    settleMs,
    watch(run) {
      const firsts = new Map<string, Note>();
      run.on(done, (note) => {
        const job = run.idOf(note, by);
        if (job === null) return;
        run.tried();
        const first = firsts.get(job.value);
        if (first === undefined) return void firsts.set(job.value, note);
        run.fail({
          rule: 'twice',
          message: `${authorOf(note)} recorded '${note.name}' for ${job.words}, but ${authorOf(first)} had recorded '${first.name}' for it at ${seconds(first.evidence.at)}.`,
          expected: side('once', `A job has at most one note ${quoted(done)}.`),
          observed: side('twice', `At ${seconds(first.evidence.at)} and at ${seconds(note.evidence.at)}.`),
          about: job.about,
          evidence: [first.evidence, note.evidence],
        });
      });
      return { waits: () => true };
    },
  });
}
