import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { seconds } from '../../words.ts';
import type { FieldNames, Named, Note } from './note.ts';
import { authorOf } from './note.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, quoted, SETTLE_MS } from './options.ts';

/** Jobs count as still being done if one was done within this last share of `settleMs`. */
const RECENT_SHARE = 1 / 4;

/** Options of `allDone()`. */
export interface AllDoneOptions extends NoteOptions {
  /** The note that promises a job (default `accepted`). */
  readonly accepted?: NoteNames;
  /** The note that keeps the promise (default `done`). Any of several will do: `['done', 'cancelled']`. */
  readonly done?: NoteNames;
  /** The field that names the job (default: `job`, else `id`, else the only field). */
  readonly by?: FieldNames;
  /** How long jobs may take after the faults and the calls are over, in virtual ms (default 180,000). */
  readonly settleMs?: number;
}

const OTHERS_MAX = 8;
/** A service may accept jobs for ever. Those that come this long after the faults and calls do not count. */
const LAST_JOBS_US = 10_000_000;

/**
 * Every accepted job is done: for each `record('accepted', { job })` there is a `record('done', { job })`,
 * earlier or later, from any program. After the faults, the run goes on until the system has settled.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function allDone(options: AllDoneOptions = {}): Property {
  checkOptions('all-done', options, {
    id: 'text',
    accepted: 'texts',
    done: 'texts',
    by: 'texts',
    settleMs: 'ms',
  });
  const { accepted = 'accepted', done = 'done', by, settleMs = SETTLE_MS } = options;
  return noteProperty({
    id: idOf('all-done', options, options.done ?? options.accepted),
    sentence: `Every job that is recorded as ${quoted(accepted)} is also recorded as ${quoted(done)}.`,
    checks: 'accepted jobs',
    needs: [accepted],
    settleMs,
    watch(run) {
      const open = new Map<string, { readonly job: Named; readonly note: Note }>();
      const finished = new Set<string>();
      const promised = new Set<string>();
      let [restsUs, progressUs] = [0, 0];
      const isDue = ({ note }: { readonly note: Note }): boolean =>
        note.evidence.at <= restsUs + LAST_JOBS_US;
      run.on(accepted, (note) => {
        const job = run.idOf(note, by);
        if (job === null || promised.has(job.value)) return;
        run.tried();
        promised.add(job.value);
        if (!finished.has(job.value)) open.set(job.value, { job, note });
      });
      run.on(done, (note) => {
        const job = run.idOf(note, by);
        if (job === null) return;
        finished.add(job.value);
        const waiting = open.get(job.value);
        if (waiting !== undefined && isDue(waiting)) progressUs = note.evidence.at;
        open.delete(job.value);
      });
      return {
        on: {
          healed: (_, { at }) => void (restsUs = at),
          completed: (_, { at }) => void (restsUs = at),
        },
        waits: () => [...open.values()].some(isDue),
        end({ at }) {
          const [first, ...others] = [...open.values()].filter(isDue);
          if (first === undefined) return;
          if (at - progressUs < RECENT_SHARE * settleMs * 1_000) {
            const left = `${others.length + 1} of ${promised.size} jobs were left at the end of the run`;
            return run.context.undecided(`${left}, and jobs were still being done. Raise settleMs.`);
          }
          const { job, note } = first;
          const more = others.slice(0, OTHERS_MAX).map((one) => one.job.words);
          run.fail({
            rule: 'never-done',
            message: `${authorOf(note)} recorded '${note.name}' for ${job.words} at ${seconds(note.evidence.at)}. No program recorded ${quoted(done)} for it, although the run went on until ${seconds(at)}.`,
            expected: side(`${promised.size} done`, 'So many were accepted.'),
            observed: side(
              `${promised.size - others.length - 1} done`,
              'So many of them were done in the end.',
            ),
            about: job.about,
            evidence: [note.evidence],
            lastsToEnd: true,
            details: [
              ...(more.length === 0
                ? []
                : [`Never done either: ${more.join('; ')}${others.length > more.length ? ' …' : '.'}`]),
              `If jobs may take longer, raise settleMs above ${settleMs}.`,
              ...(finished.size === 0 ? [run.whyNo(done)] : []),
            ],
          });
        },
      };
    },
  });
}
