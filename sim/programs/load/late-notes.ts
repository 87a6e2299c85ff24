/**
 * Finds out whether the programs can make a note that comes after its event. A run cannot show that, because
 * a process may die before it makes the first such note. A wrong yes only makes the checkers more careful.
 */
import tokens from 'js-tokens';
import { unrecorded } from '../../platform/real-reads.ts';
import { readSourceText } from '../../platform/source-map.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { usedFiles } from './run-files.ts';

/** Each matches the member, its call on an alias, a computed member, and a destructuring. */
const USES = {
  'lock.released':
    /\block \. released\b|(?<!barrier )\. released \(|\block \[|\breleased\b[^{}]*\} = (\w+ \. )?lock\b/,
  'barrier.arrived':
    /\bbarrier \. arrived\b|\. arrived \(|\bbarrier \[|\barrived\b[^{}]*\} = (\w+ \. )?barrier\b/,
};
/** A bundle has a copy of `stormglass/notes`, in which each note hands its own function to the hook. */
const DEFINITION = /["'](?:lock|barrier)\.\w+["'] , \[[^)]*\)/g;

/** By file. */
const notesInFiles = new Map<string, readonly string[]>();

/** Whether a file that the programs of this run have loaded uses the note. */
export function canNote(note: keyof typeof USES): boolean {
  return usedFiles().some((file) => {
    const notes = notesInFiles.get(file) ?? lateNotesIn(file);
    notesInFiles.set(file, notes);
    return notes.includes(note);
  });
}

function lateNotesIn(file: string): readonly string[] {
  if (isOwnCode(file) || !/\.[cm]?[jt]sx?$|\/[^./]+$/.test(file)) return [];
  const text = unrecorded(() => readSourceText(file)) ?? '';
  if (file.includes('/node_modules/') && !text.includes('stormglass')) return [];
  const code = [...tokens(text)]
    .flatMap(({ type, value }) => (/Comment|WhiteSpace|LineTerminator/.test(type) ? [] : value))
    .join(' ')
    .replaceAll(DEFINITION, '');
  return Object.entries(USES).flatMap(([note, use]) => (use.test(code) ? note : []));
}
