/**
 * The comment at the top of an EDN history that this package wrote. It contains what events cannot say: the
 * model, whether values are `[key value]`, and the initial value of each object. In version 1, every failed
 * cas had compared nothing. Later versions mark such a cas with an error.
 */
import { parseWithAllDigits } from '../exact-numbers.ts';
import { HistoryError, quoted } from '../history-error.ts';
import type { FirstValue } from '../history-event.ts';

export interface EdnHeader {
  readonly version: number;
  readonly model: string | null;
  readonly keyed: boolean | null;
  readonly initial: FirstValue | null;
}

const pattern = /^stormglass history ([12])(?:; model ([\w.-]+))?(?:; keyed (yes|no))?(?:; initial (.*))?$/;

/** @param comment without its semicolons @returns `null` if it is no header */
export function readEdnHeader(comment: string): EdnHeader | null {
  const found = pattern.exec(comment);
  if (found === null) return null;
  const [, version, model, keyed, initial] = found;
  return {
    version: Number(version),
    model: model ?? null,
    keyed: keyed === undefined ? null : keyed === 'yes',
    initial: initial === undefined ? null : { value: parsed(initial) },
  };
}

function parsed(text: string): unknown {
  try {
    return parseWithAllDigits(text);
  } catch {
    throw new HistoryError(
      'BAD_EDN',
      null,
      `the initial value in the header is not JSON: ${quoted(text)}`,
      'correct its first line',
    );
  }
}

/** The header with its semicolon. */
export function ednHeader({ model, keyed, initial }: Omit<EdnHeader, 'version'>): string {
  return [
    '; stormglass history 2',
    ...(model === null ? [] : [`model ${model}`]),
    ...(keyed === null ? [] : [`keyed ${keyed ? 'yes' : 'no'}`]),
    ...(initial === null ? [] : [`initial ${JSON.stringify(initial.value)}`]),
  ].join('; ');
}
