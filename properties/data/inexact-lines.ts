/** A plan may say that its lines of TypeScript are inexact: each is the true line, or a later one. */

const LINE = /(?<=\.[mc]?tsx?:)\d+/g;

/** Whether the text with inexact lines may stand for the exact one, as `shop.ts:22` may for `shop.ts:9`. */
export function mayStandFor(inexact: string, exact: string): boolean {
  const lines = inexact.match(LINE) ?? [];
  return (
    exact.replace(LINE, '') === inexact.replace(LINE, '') &&
    (exact.match(LINE) ?? []).every((line, i) => Number(line) <= Number(lines[i]))
  );
}
