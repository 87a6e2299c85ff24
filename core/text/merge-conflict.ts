/** Finds the markers that git leaves in a file that it could not merge. A setting can make them longer. */

const START = /^<{7,}(\s|$)/;
const END = /^>{7,}(\s|$)/;
/** The style diff3 puts the common ancestor between these two. */
const MIDDLE = /^(\|{7,}|={7,})(\s|$)/;

/** The line at which the first conflict begins, from 1. Null: there is none. */
export function conflictLine(text: string): number | null {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => START.test(line));
  return start >= 0 && lines.slice(start).some((line) => END.test(line)) ? start + 1 : null;
}

/** Also finds a marker that was left over. Only for files in which such a line means nothing else. */
export function conflictMarkerLine(text: string): number | null {
  const at = text.split('\n').findIndex((line) => [START, MIDDLE, END].some((marker) => marker.test(line)));
  return at < 0 ? null : at + 1;
}
