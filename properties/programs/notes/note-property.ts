/** The properties over notes all pick notes by name, and count what they have checked. */
import { nearest } from '../../../core/text/nearest.ts';
import { missingNote } from '../../../core/text/note-words.ts';
import { CHECKED_SECTION } from '../../data/checked.ts';
import type { Violation } from '../../finding.ts';
import { addAt } from '../../map-entries.ts';
import type { Handler, Property, Watch, WatchContext } from '../../property.ts';
import { badProperty } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import type { FieldNames, Named, Note } from './note.ts';
import { idIn, keyIn, noKey, noteOf } from './note.ts';
import type { NoteNames } from './options.ts';

export interface NoteSpec {
  readonly id: string;
  readonly sentence: string;
  /** The things that the property counts as checked, in the plural: `accepted jobs`. */
  readonly checks: string;
  /** The property checks nothing without these notes. One name of each list is enough. */
  readonly needs: readonly NoteNames[];
  readonly settleMs?: number | undefined;
  readonly mayNeverRun?: boolean | undefined;
  watch(run: NoteRun): Partial<Watch> | void;
}

export function noteProperty(spec: NoteSpec): Property {
  const { id, sentence, settleMs } = spec;
  if (typeof id !== 'string' || !/^[a-z0-9]+(-[a-z0-9]+)*$/i.test(id))
    throw badProperty(id, 'an id is made of letters, digits and "-"', "Write one such as 'orders-paid'.");
  return {
    id,
    sentence,
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    ...(settleMs !== undefined && { settleMs }),
    ...(spec.mayNeverRun === true && { mayNeverRun: true }),
    watch(context) {
      const run = new NoteRun(spec, context);
      const { on, ...rest } = spec.watch(run) ?? {};
      const nameOf = hostNamer(context);
      const recorded: Handler<'recorded'> = (o, e) => {
        if (o.protocol === undefined) run.hear(noteOf(o, e, nameOf(e.node)));
      };
      return { ...rest, on: { ...on, recorded } };
    },
  };
}

/** One property in one run. */
export class NoteRun {
  readonly context: WatchContext;
  readonly #counter: string;
  /** The listeners, by the name of the note. Those under null hear all notes. */
  readonly #listeners = new Map<string | null, ((note: Note) => void)[]>();
  readonly #heard = new Set<string>();
  /** After a note that it could not read, a violation would prove nothing. */
  #isInDoubt = false;

  constructor({ id, checks, needs }: NoteSpec, context: WatchContext) {
    this.context = context;
    // reports/result/unchecked.ts reads these keys.
    this.#counter = `${id} ${checks}`;
    context.count(CHECKED_SECTION, this.#counter, 0);
    for (const names of needs) context.count('needed-notes', `${id} ${[names].flat().join('|')}`, 0);
  }

  on(names: NoteNames | null, listener: (note: Note) => void): void {
    for (const name of [names].flat()) addAt(this.#listeners, name, listener);
  }

  hear(note: Note): void {
    this.#heard.add(note.name);
    for (const name of [note.name, null])
      for (const listener of this.#listeners.get(name) ?? []) listener(note);
  }

  /** The property has checked something. Without that, no report says that it held. */
  tried(): void {
    this.context.count(CHECKED_SECTION, this.#counter);
  }

  fail(violation: Violation): void {
    if (!this.#isInDoubt) this.context.fail(violation);
  }

  /* Each of these leaves the verdict open if the note lacks the field, and returns null. */

  idOf(note: Note, by: FieldNames | undefined): Named | null {
    const wanted =
      by === undefined ? 'a field job or id, or the one that the option by names' : fieldWords(by);
    return idIn(note.fields, by) ?? this.cannotRead(note, wanted);
  }

  keyOf(note: Note, per: FieldNames | undefined): Named | null {
    return keyIn(note.fields, per) ?? this.cannotRead(note, fieldWords(per ?? 'key'));
  }

  numberOf(note: Note, field: string): number | null {
    const value: unknown = note.fields[field];
    const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
    return Number.isFinite(number)
      ? (number as number)
      : this.cannotRead(note, `a number in the field ${field}`);
  }

  cannotRead({ host, evidence }: Note, wanted: string): null {
    if (!this.#isInDoubt) this.context.undecided(`${host} ${evidence.text}. That note needs ${wanted}.`);
    this.#isInDoubt = true;
    return null;
  }

  /* Details of a violation, for mistakes in the notes themselves. */

  mayBeMisspelt(given: NoteNames): boolean {
    const [names, heard] = [[given].flat(), [...this.#heard]];
    return (
      !names.some((name) => this.#heard.has(name)) && names.some((name) => nearest(name, heard).length > 0)
    );
  }

  whyNo(names: NoteNames): string {
    return missingNote([names].flat(), [...this.#heard]);
  }

  adviceOn(key: Named): readonly string[] {
    return key === noKey
      ? ['These notes have no field key, so they all count together. The option per names another field.']
      : [];
  }
}

function fieldWords(names: FieldNames): string {
  return `a value in ${[names].flat().join(' and ')}`;
}
