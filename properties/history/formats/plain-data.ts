/** Plain data: values that survive a round trip through JSON. Values of operations must be plain. */
import { isPlain } from '../../../core/text/realms.ts';
import { HistoryError } from './history-error.ts';

/** The greatest depth. The reader allows a little more, for the event around the value. */
const depthMax = 60;

/**
 * @throws HistoryError NOT_WRITABLE for values that JSON would change: undefined inside, NaN, a function, a
 *   Date, an integer beyond 2^53, or excessive depth
 */
export function checkPlain(value: unknown, depth = 0): void {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return;
  if (typeof value === 'number') {
    if (Number.isFinite(value) && (!Number.isInteger(value) || Number.isSafeInteger(value))) return;
  } else if (typeof value === 'object' && depth < depthMax) {
    if (Array.isArray(value)) return value.forEach((inner) => checkPlain(inner, depth + 1));
    if (isPlain(value)) {
      for (const inner of Object.values(value)) if (inner !== undefined) checkPlain(inner, depth + 1);
      return;
    }
  }
  const text =
    typeof value === 'object' ? `an object (${Object.prototype.toString.call(value)})` : String(value);
  throw new HistoryError(
    'NOT_WRITABLE',
    null,
    `${text} cannot be written: values are JSON, at most ${depthMax} deep, with whole numbers within 2^53`,
    'turn it into a text first',
  );
}
