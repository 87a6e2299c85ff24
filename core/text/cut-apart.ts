/** Shortens texts, and keeps apart those that a reader has to compare. */

/**
 * Cuts each text to `max` characters. Where two differ only later, both also keep that place, and lose what
 * comes before it. So a text with several such places is longer.
 */
export function cutApart(texts: readonly string[], max: number): readonly string[] {
  const half = Math.floor(max / 2);
  return texts.map((text) => {
    const others = texts.filter((other) => other !== text);
    const places = others.map((other) => commonLength(text, other)).sort((a, b) => a - b);
    const isCut = texts.some(({ length }) => length > max);
    const late = isCut ? places.filter((place) => place >= max - 1) : [];
    const [first] = late;
    if (first === undefined) return ellipsized(text, max);
    // Texts that part at their first character need no sign of it.
    const early = places.filter((place) => place > 0 && place < first - half);
    const starts = [...early, ...late].map((place) => Math.max(0, place - half));
    return excerpt(text, starts, max - 2);
  });
}

/** @param starts ascending */
function excerpt(text: string, starts: readonly number[], length: number): string {
  let shown = '';
  let end = 0;
  for (const start of starts) {
    shown += `${start > end ? '…' : ''}${text.slice(Math.max(start, end), start + length)}`;
    end = start + length;
  }
  return text.length > end + 1 ? `${shown}…` : shown + text.slice(end);
}

function commonLength(one: string, other: string): number {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same += 1;
  return same;
}

/** Shortens a text to `max` characters, the last of which is then an ellipsis. */
export function ellipsized(text: string, max: number): string {
  return text.length <= max ? text : `${text.slice(0, max - 1)}…`;
}
