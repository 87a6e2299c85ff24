/** Parses whole numbers of options strictly: a value that is not understood is an error, never a default. */
import { exact } from '../../../reports/words/figures.ts';
import { InputError } from './input-error.ts';

/**
 * A whole number in decimal digits.
 * @throws InputError with the code
 */
export function wholeNumber(
  text: string,
  option: string,
  code: string,
  max: number,
  example: string,
): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(value) && value >= 1 && value <= max) return value;
  throw new InputError(code, `${option} takes a whole number from 1 to ${exact(max)}; got "${text}".`, [
    `try: ${example}`,
  ]);
}
