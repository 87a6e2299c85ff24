import type { Property } from '../../property.ts';
import { Beginnings, type Beginning } from './beginnings.ts';
import type { FieldNames, Named, Note } from './note.ts';
import { authorOf, idIn, keyIn, ofKey } from './note.ts';
import type { NoteRun } from './note-property.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, LATE_WORK_MS, quoted } from './options.ts';

/** Options of `inOrder()`. */
export interface InOrderOptions extends NoteOptions {
  /** The note that must come in order (default `done`). */
  readonly done?: NoteNames;
  /** The field of the key (default: `key`, else `group`, else `lock`; else all jobs have one key). */
  readonly per?: FieldNames;
  /** The field with the job's number within its key (default `n`, if the note has it). */
  readonly n?: string;
  /** For jobs without a number: the note whose order counts (default `accepted`). */
  readonly accepted?: NoteNames;
  /** For jobs without a number: the field that names the job (default: `job`, else `id`). */
  readonly by?: FieldNames;
  /** How long the run goes on after the faults and the calls, in virtual ms (default 70,000). */
  readonly settleMs?: number;
}

/**
 * The jobs of each key are done in order: that of their numbers, with `record('done', { key, n })`. Without
 * numbers, it is the order of `record('accepted', { key, job })`; jobs that were handed in at the same time
 * have none. If a job is done again, only the first time counts.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function inOrder(options: InOrderOptions = {}): Property {
  const known = {
    id: 'text',
    done: 'texts',
    per: 'texts',
    n: 'text',
    accepted: 'texts',
    by: 'texts',
    settleMs: 'ms',
  } as const;
  checkOptions('in-order', options, known);
  const { done = 'done', accepted = 'accepted', n, settleMs = LATE_WORK_MS } = options;
  const hasNumber = ({ fields }: Note): boolean => n !== undefined || Object.hasOwn(fields, 'n');
  const property = noteProperty({
    id: idOf('in-order', options, options.done),
    sentence: `The jobs of each key are recorded as ${quoted(done)} in the right order.`,
    checks: `done jobs with a number n, or with a note ${quoted(accepted)}`,
    needs: [done],
    settleMs,
    watch(run) {
      const byNumber = checkByNumber(run, options);
      const byAcceptance = new AcceptedOrder(run, options);
      run.on(accepted, (note) => byAcceptance.accepted(note));
      run.on(done, (note) => (hasNumber(note) ? byNumber(note) : byAcceptance.done(note)));
      return { waits: () => true };
    },
  });
  return { ...property, hears: n === undefined ? ['calls'] : [] };
}

function checkByNumber(run: NoteRun, { per, n: field = 'n' }: InOrderOptions): (note: Note) => void {
  const highest = new Map<string, { readonly n: number; readonly note: Note }>();
  const seen = new Set<string>();
  return (note) => {
    const [key, n] = [run.keyOf(note, per), run.numberOf(note, field)];
    if (key === null || n === null || seen.has(`${key.value}\n${n}`)) return;
    run.tried();
    seen.add(`${key.value}\n${n}`);
    const ahead = highest.get(key.value);
    if (ahead === undefined || ahead.n < n) return void highest.set(key.value, { n, note });
    run.fail({
      rule: 'out-of-order',
      message: `${authorOf(note)} recorded '${note.name}' for number ${n}${ofKey(key)}, after ${authorOf(ahead.note)} had recorded it for number ${ahead.n}.`,
      about: { ...key.about, [field]: n },
      evidence: [ahead.note.evidence, note.evidence],
      details: run.adviceOn(key),
    });
  };
}

interface Job extends Beginning {
  readonly name: Named;
  readonly key: Named;
  readonly accepted: Note;
}

/** One job is before another if it was accepted before anybody began to hand in the other. */
class AcceptedOrder {
  readonly #run: NoteRun;
  readonly #options: InOrderOptions;
  readonly #beginnings: Beginnings;
  readonly #jobs = new Map<string, Job>();
  readonly #done = new Map<string, Note>();
  /** Each key maps to the job that began last among its finished ones. */
  readonly #latest = new Map<string, Job>();

  constructor(run: NoteRun, options: InOrderOptions) {
    this.#run = run;
    this.#options = options;
    this.#beginnings = Beginnings.of(run.context);
  }

  accepted(note: Note): void {
    const { by, per } = this.#options;
    const [name, key] = [idIn(note.fields, by), keyIn(note.fields, per)];
    if (name === null || key === null || this.#jobs.has(name.value)) return;
    const job = { name, key, accepted: note, ...this.#beginnings.ofJob(name.value, note) };
    this.#jobs.set(name.value, job);
    if (this.#done.has(name.value)) this.#countAsDone(job);
  }

  done(note: Note): void {
    const name = this.#run.idOf(note, this.#options.by);
    if (name === null || this.#done.has(name.value)) return;
    this.#done.set(name.value, note);
    const job = this.#jobs.get(name.value);
    if (job === undefined) return;
    const ahead = this.#latest.get(job.key.value);
    this.#countAsDone(job);
    if (ahead === undefined || ahead.beganUs <= job.accepted.evidence.at) return;
    const doneAhead = this.#done.get(ahead.name.value)!;
    const violation = {
      rule: 'out-of-order',
      message: `${authorOf(note)} recorded '${note.name}' for ${name.words}${ofKey(job.key)}, after ${authorOf(doneAhead)} had recorded it for ${ahead.name.words}, which was handed in later.`,
      about: name.about,
      evidence: [job.accepted, ahead.accepted, doneAhead, note].map(({ evidence }) => evidence),
      details: this.#run.adviceOn(job.key),
    };
    if (ahead.earliestUs > job.accepted.evidence.at) return this.#run.fail(violation);
    const message = `Not proved: ${violation.message} But ${ahead.name.words} may come from an earlier call that got no response.`;
    const line = "make the job's id a field of the call's argument";
    this.#run.context.suspect({ ...violation, message }, { toRule: line, toSilence: line });
  }

  #countAsDone(job: Job): void {
    this.#run.tried();
    const latest = this.#latest.get(job.key.value);
    if (latest === undefined || latest.beganUs < job.beganUs) this.#latest.set(job.key.value, job);
  }
}
