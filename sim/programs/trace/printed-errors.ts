/** In traced runs, notes the errors among what programs print. */
import { stripVTControlCharacters } from 'node:util';
import type { Guest } from '../program/guest.ts';
import { framesInText } from './errors.ts';
import { currentStack, ownLinesIn, placeIn, withinIn } from './lines.ts';
import { currentRequest, isBuiltIn, isTraced, note } from './tracing.ts';

const TEXT_MAX = 200;
/** The head of a stack, as Node prints it. */
const THROWN = /\b(?:[A-Z]\w*)?(?:Error|Exception)(?: \[\w+\])?: (?!null\b|undefined\b|false\b)\S.*/;
/** The level with which loggers begin a line, perhaps after a time and a name. */
const LOGGED = /\b(?:ERROR|FATAL)\b.*|(?<=^(?:[^\s{]+ ){0,2})\[?error\]?: \S.*/;
/** pino and bunyan give their levels as numbers. */
const JSON_LEVEL = /"level":(?:50|60|"error"|"fatal")/;

/** @param printed all that one call has printed, so that an error comes with its stack */
export function notePrintedError(guest: Guest, printed: string): void {
  if (!isTraced(guest) || isBuiltIn(guest) || guest.hasEnded) return;
  const text = errorIn(printed);
  if (text === null) return;
  const thrown = framesInText(guest, printed.replaceAll('\\n', '\n'));
  const { frames } = currentStack(guest, notePrintedError);
  note(guest, {
    kind: 'errorPrinted',
    text: text.slice(0, TEXT_MAX),
    cause: currentRequest(guest),
    place: placeIn(thrown) || placeIn(frames),
    within: withinIn(thrown),
    thrownAt: ownLinesIn(thrown).slice(0, 2),
  });
}

/** @forTests @returns the message of the error; null: the text reports none */
export function errorIn(printed: string): string | null {
  const text = stripVTControlCharacters(printed).trim();
  if (text.startsWith('{"')) return JSON_LEVEL.test(text) ? messageOfEntry(text) : null;
  return (THROWN.exec(text) ?? LOGGED.exec(text))?.[0] ?? null;
}

function messageOfEntry(json: string): string {
  const messages = [...json.matchAll(/"(?:msg|message)":"((?:[^"\\]|\\.)+)"/g)].map(([, one]) => one!);
  return [...new Set(messages)].join(': ') || json;
}
