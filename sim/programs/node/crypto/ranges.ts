/** Ranges of random numbers. */
import { codedError } from '../../engine/node-errors.ts';

/** The end of a range from 0 that Node can draw from: six bytes. */
const RANGE_MAX = 2 ** 48 - 1;

/** Checks a range as Node does. */
export function checkRange(min: unknown, max: unknown, isFromZero: boolean): void {
  for (const [name, value] of Object.entries({ min, max }))
    if (!Number.isSafeInteger(value)) throw codedError('ERR_INVALID_ARG_TYPE', name, 'a safe integer', value);
  const [from, to] = [min as number, max as number];
  if (to <= from)
    throw codedError('ERR_OUT_OF_RANGE', 'max', `greater than the value of "min" (${from})`, to);
  if (to - from > RANGE_MAX)
    throw codedError('ERR_OUT_OF_RANGE', `max${isFromZero ? '' : ' - min'}`, `<= ${RANGE_MAX}`, to - from);
}
