import { isError, isPromise } from '../../../core/text/realms.ts';
import type { Property } from '../../property.ts';
import { badProperty } from '../../property.ts';
import type { Note } from './note.ts';
import { idIn } from './note.ts';
import type { NoteRun } from './note-property.ts';
import { noteProperty } from './note-property.ts';
import { checkOptions, SETTLE_MS } from './options.ts';

/** Reports a violation, and never returns. The timeline shows the notes that it cites. */
export type FailNotes = (message: string, ...cited: readonly Note[]) => never;

/** A property of your own over notes. A function finds a violation by calling `fail`, or by an assertion. */
export interface NotesCheck {
  /** The rule, as a sentence. */
  readonly sentence?: string;
  /** Called with each note. `all` has the notes of the run so far, this one last. */
  each?(note: Note, all: readonly Note[], fail: FailNotes): unknown;
  /** Called when the system has settled, unless the run has no notes. */
  end?(all: readonly Note[], fail: FailNotes): unknown;
  /** How long `end` may fail after the faults and the calls are over, in virtual ms (default 180,000). */
  readonly settleMs?: number;
  /** Set it if correct programs make no note at all. By default, such a campaign has not passed. */
  readonly mayNeverRun?: boolean;
}

class Failure extends Error {
  readonly cited: readonly Note[];

  constructor(message: string, cited: readonly Note[]) {
    super(message);
    this.cited = cited;
  }
}

const fail: FailNotes = (message, ...cited) => {
  throw new Failure(message, cited);
};

/**
 * Defines a property over the notes of `record()`. The run goes on after the faults while `end` would fail,
 * up to `settleMs`. So `end` may be called several times.
 *
 * ```ts
 * checkNotes('no-debt', { each: ({ name, fields }) => assert(name !== 'paid' || fields.left >= 0) })
 * ```
 *
 * @param id letters, digits and `-`: the name in reports and repro files
 * @throws Error with code `BAD_SCENARIO` if it has neither `each` nor `end`. A run throws one if a function
 *   returns a promise, or throws a `TypeError` or a `ReferenceError`
 */
export function checkNotes(id: string, check: NotesCheck): Property {
  checkOptions(id, check, {
    sentence: 'text',
    each: 'function',
    end: 'function',
    settleMs: 'ms',
    mayNeverRun: 'boolean',
  });
  const { sentence = id, each, end, settleMs = end && SETTLE_MS } = check;
  if (each === undefined && end === undefined)
    throw badProperty(id, 'it checks nothing', 'Give it a function each(note, all, fail) or end(all, fail).');
  return noteProperty({
    id,
    sentence,
    checks: 'notes',
    needs: [],
    settleMs,
    mayNeverRun: check.mayNeverRun,
    watch(run) {
      const all: Note[] = [];
      /** A mistake of the check must not reach the program whose note is being checked. */
      let mistake: Error | null = null;
      const failureOf = (name: string, call: () => unknown): Failure | null => {
        const found = mistake === null ? outcomeOf(id, name, call) : null;
        if (found === null || found instanceof Failure) return found;
        mistake = found;
        return null;
      };
      const atEnd = (): Failure | null =>
        all.length === 0 ? null : failureOf('end', () => end?.(all, fail));
      let asked = { notes: 0, fails: false };
      run.on(null, (note) => {
        run.tried();
        all.push(note);
        report(
          run,
          'each',
          failureOf('each', () => each?.(note, all, fail)),
          [note],
        );
      });
      return {
        waits() {
          if (asked.notes !== all.length) asked = { notes: all.length, fails: atEnd() !== null };
          return asked.fails;
        },
        end() {
          report(run, 'end', atEnd(), []);
          if (mistake !== null) throw mistake;
        },
      };
    },
  });
}

/** A `Failure` is a violation. Any other error is a mistake in the check. */
function outcomeOf(id: string, name: string, call: () => unknown): Error | null {
  try {
    const result = call();
    if (!isPromise(result))
      return typeof result === 'string' && result !== '' ? new Failure(result, []) : null;
    result.catch(() => undefined);
    return badProperty(id, `${name} returned a promise`, 'Write it without async and await.');
  } catch (error) {
    if (error instanceof Failure) return error;
    if (!isError(error)) return new Failure(String(error), []);
    if (!/^(Type|Reference)Error$/.test(error.name)) return new Failure(error.message, []);
    return badProperty(id, `${name} threw ${error.name}: ${error.message}`, 'Correct the function.');
  }
}

function report(run: NoteRun, rule: string, failure: Failure | null, current: readonly Note[]): void {
  if (failure === null) return;
  const cited = [...new Set([...failure.cited, ...current])];
  const about = cited.length === 0 ? undefined : idIn(cited[0]!.fields)?.about;
  const [message = '', ...details] = failure.message.split('\n').filter((line) => line.trim() !== '');
  run.fail({
    rule,
    message,
    details,
    evidence: cited.map(({ evidence }) => evidence),
    ...(about && { about }),
    ...(rule === 'end' && { lastsToEnd: true }),
  });
}
