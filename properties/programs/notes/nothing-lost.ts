import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { seconds } from '../../words.ts';
import { Beginnings } from './beginnings.ts';
import type { FieldNames, Named, Note } from './note.ts';
import { authorOf, idIn, keyIn, noKey, idText } from './note.ts';
import { noteProperty } from './note-property.ts';
import type { NoteNames, NoteOptions } from './options.ts';
import { checkOptions, idOf, quoted } from './options.ts';

/** Options of `nothingLost()`. */
export interface NothingLostOptions extends NoteOptions {
  /** The note after a write was acknowledged (default `stored`). */
  readonly stored?: NoteNames;
  /** The note with a list of all that is there (default `listed`). It has ids, or objects with an id. */
  readonly listed?: NoteNames;
  /** The note before something is deleted on purpose (default `removing`). */
  readonly removing?: NoteNames;
  /** The field that names the thing (default: `job`, else `id`, else the only field). */
  readonly by?: FieldNames;
  /** A list with this field has only the things of that key (default: `key`, else `group`, else `lock`). */
  readonly per?: FieldNames;
  /** Whether a power cut of any host may lose what was stored before it (default false). */
  readonly exceptPowerCuts?: boolean;
}

interface Thing {
  readonly name: Named;
  readonly key: Named;
  readonly note: Note;
}

/** A write that is acknowledged this soon after a power cut may have been made before it. */
const ANSWER_US = 1_000_000;

/**
 * Every acknowledged write is kept: after `record('stored', { id })`, each `record('listed', { ids })` has
 * that id. The list of a service must have what was stored before the service last exited or crashed.
 * That of a client must have what was stored before its call began.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function nothingLost(options: NothingLostOptions = {}): Property {
  const notes = { stored: 'texts', listed: 'texts', removing: 'texts' } as const;
  checkOptions('nothing-lost', options, {
    id: 'text',
    ...notes,
    by: 'texts',
    per: 'texts',
    exceptPowerCuts: 'boolean',
  });
  const { stored = 'stored', listed = 'listed', removing = 'removing', by, per } = options;
  return noteProperty({
    id: idOf('nothing-lost', options, options.stored),
    sentence: `An item that is recorded as ${quoted(stored)} appears in every later list that is recorded as ${quoted(listed)}.`,
    checks: 'lists from a start or a call after a write',
    needs: [stored, listed],
    watch(run) {
      const beginnings = Beginnings.of(run.context);
      const things = new Map<string, Thing>();
      /** The acknowledgement of a write may come after its deletion has begun. */
      const removed = new Set<string>();
      let powerCutUs = -Infinity;
      run.on(stored, (note) => {
        const [name, key] = [run.idOf(note, by), run.keyOf(note, per)];
        if (name === null || key === null || things.has(`${key.value}\n${name.value}`)) return;
        things.set(`${key.value}\n${name.value}`, { name, key, note });
      });
      run.on(removing, (note) => void removed.add(run.idOf(note, by)?.value ?? ''));
      run.on(listed, (list) => {
        const [has, key] = [idsIn(list, by), keyIn(list.fields, per) ?? noKey];
        if (has === null) return void run.cannotRead(list, 'one list, of ids or of objects with an id');
        const beganUs = beginnings.ofRead(list);
        const fromUs = options.exceptPowerCuts === true ? powerCutUs + ANSWER_US : -Infinity;
        const due = [...things.values()].filter(
          (one) =>
            one.note.evidence.at > fromUs &&
            one.note.evidence.at < beganUs &&
            !removed.has(one.name.value) &&
            (key === noKey || key.value === one.key.value),
        );
        if (due.length > 0) run.tried();
        const lost = due.filter(({ name }) => !has.has(name.value));
        if (lost.length === 0) return;
        // A loss that no power cut explains says more.
        const { name, note } = lost.find((one) => one.note.evidence.at > powerCutUs) ?? lost[0]!;
        const isAfterCut = note.evidence.at <= powerCutUs;
        run.fail({
          rule: isAfterCut ? 'lost-after-power-cut' : 'lost',
          message: `${authorOf(note)} recorded '${note.name}' for ${name.words} at ${seconds(note.evidence.at)}, but the list of ${authorOf(list)} at ${seconds(list.evidence.at)} lacks it.`,
          expected: side(`${due.length} kept`, 'So many were stored before that list was read.'),
          observed: side(`${due.length - lost.length} kept`, 'The list has so many of them.'),
          about: name.about,
          evidence: [note.evidence, list.evidence],
          details: isAfterCut
            ? [
                'A host lost power in between. If that may lose data, write nothingLost({ exceptPowerCuts: true }).',
              ]
            : [],
        });
      });
      return {
        on: {
          // A host that is down already does not crash, but loses its page cache.
          faultStarted: ({ fault }, { at }) => {
            if (fault.includes('power-cut')) powerCutUs = at;
          },
          crashed: ({ power }, { at }) => {
            if (power) powerCutUs = at;
          },
        },
      };
    },
  });
}

/** Null: the note has no list, or several, or an object in it has no id. */
function idsIn({ fields }: Note, by: FieldNames | undefined): ReadonlySet<string> | null {
  const lists = Object.values(fields).filter((value): value is unknown[] => Array.isArray(value));
  if (lists.length !== 1) return null;
  const ids = lists[0]!.map((item) =>
    typeof item === 'object' && item !== null ? idIn(item, by)?.value : idText(item),
  );
  return ids.every((id) => id !== undefined) ? new Set(ids) : null;
}
