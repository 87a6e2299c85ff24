/** Parses whole numbers of options strictly: a value that is not understood is an error, never a default. */
import { exact } from '../../../reports/words/figures.ts';
import { InputError } from './input-error.ts';

/** @returns null unless the text is a safe integer in decimal digits, without a sign */
export function parseDigits(text: string): number | null {
  return /^\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : null;
}

/**
 * Parses a number from 1 to `max`.
 * @throws InputError with the code
 */
export function wholeNumber(
  text: string,
  option: string,
  code: string,
  max: number,
  example: string,
): number {
  const value = parseDigits(text);
  if (value !== null && value >= 1 && value <= max) return value;
  throw new InputError(code, `${option} takes a whole number from 1 to ${exact(max)}; got "${text}".`, [
    `try: ${example}`,
  ]);
}
