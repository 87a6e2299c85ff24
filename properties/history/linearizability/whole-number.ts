import { badOption } from '../../../core/text/bad-option.ts';

/** @throws RangeError if the value is not an integer of at least 1 */
export function wholeNumber(name: string, value: number): number {
  if (Number.isSafeInteger(value) && value >= 1) return value;
  throw badOption(`${name} must be a whole number of at least 1; got ${String(value)}.`);
}
