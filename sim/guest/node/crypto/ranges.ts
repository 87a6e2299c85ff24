/** Ranges of random numbers. */
import { internals } from '../../engine/internals.ts';

/** The end of a range from 0 that Node can draw from: six bytes. */
const RANGE_MAX = 2 ** 48 - 1;

/** Checks a range as Node does. */
export function checkRange(min: unknown, max: unknown, isFromZero: boolean): void {
  const { codes } = internals().require('internal/errors') as {
    readonly codes: { readonly [code: string]: new (...args: unknown[]) => Error };
  };
  const { ERR_INVALID_ARG_TYPE: WrongType, ERR_OUT_OF_RANGE: OutOfRange } = codes;
  for (const [name, value] of Object.entries({ min, max }))
    if (!Number.isSafeInteger(value)) throw new WrongType!(name, 'a safe integer', value);
  const [from, to] = [min as number, max as number];
  if (to <= from) throw new OutOfRange!('max', `greater than the value of "min" (${from})`, to);
  if (to - from > RANGE_MAX)
    throw new OutOfRange!(`max${isFromZero ? '' : ' - min'}`, `<= ${RANGE_MAX}`, to - from);
}
