/**
 * Checks the numbers in options, because scenario files are loaded without a type check. A value that can
 * mean nothing, such as `lossPpm: '5%'`, is refused. One that has an effect, but hardly the intended one,
 * gets a warning and stays as it is, so that the seeds of existing scenarios keep their runs. A number in a
 * string, as from `process.env`, is that number.
 */
import { shown } from '../../../core/text/bad-option.ts';
import { warnOnce } from '../../platform/warn-once.ts';

/** What an option takes. `number-rules.ts` has the common rules. */
export interface NumberRule {
  /** Completes the sentence "It takes …". */
  readonly takes: string;
  readonly example: number;
  /** Whether a run can work with this number, which is never NaN. */
  accepts(value: number): boolean;
  /** Why an accepted number is probably a slip, in full sentences. */
  doubt?(value: number): string | undefined;
  /** The option also takes a range [min, max]. */
  readonly isRange?: true;
  /** Refuses what only arithmetic turns into a number, such as `null` and `true`. */
  readonly isStrict?: true;
}

export type NumberRules<O> = { readonly [K in keyof O]?: NumberRule };

type Verdict = 'refused' | { readonly doubt: string | undefined };

/** Turns `'3'` into 3, also in a range. Left as a string, it would be appended to: `'3' + 1` is `'31'`. */
export function unquoted<T>(value: T): T {
  if (Array.isArray(value)) return value.map(unquoted) as T;
  return typeof value === 'string' && !Number.isNaN(numberIn(value)) ? (Number(value) as T) : value;
}

/**
 * Describes the first value that can mean nothing, with the correction; null if there is none. It prints a
 * warning for each likely slip.
 * @param what the function that has these options, for the message: `lossyLinks()`
 * @param prefix the path of nested options: `network.`
 */
export function wrongNumber<O>(
  what: string,
  given: O | undefined,
  rules: NumberRules<NoInfer<O>>,
  prefix = '',
): { readonly message: string; readonly next: string } | null {
  for (const [name, rule] of Object.entries(rules) as [keyof O & string, NumberRule][]) {
    const written: unknown = given?.[name];
    const value = unquoted(written);
    if (value === undefined) continue;
    const isDrawn = rule.isRange === true && typeof value !== 'number';
    const verdict = isDrawn ? verdictOnRange(value, rule) : verdictOnNumber(value, rule);
    const stated = `${prefix}${name} of ${what} is ${shown(written)}.`;
    if (verdict === 'refused') {
      const orRange = rule.isRange === true ? ', or a range [min, max] of such numbers' : '';
      return {
        message: `${stated} It takes ${rule.takes}${orRange}.`,
        next: `Write ${name}: ${rule.example}.`,
      };
    }
    if (verdict.doubt !== undefined) warnOnce(`${stated} ${verdict.doubt}`);
  }
  return null;
}

function verdictOnNumber(value: unknown, rule: NumberRule): Verdict {
  const number = numberIn(value);
  if (Number.isNaN(number) || !rule.accepts(number)) return 'refused';
  if (typeof value === 'number') return { doubt: rule.doubt?.(value) };
  return rule.isStrict === true
    ? 'refused'
    : { doubt: `That is not a number. Write ${number} if you mean that.` };
}

/** A list is drawn from between its first two elements. */
function verdictOnRange(range: unknown, rule: NumberRule): Verdict {
  if (!Array.isArray(range)) return 'refused';
  const [first, second] = range as readonly unknown[];
  const min = numberIn(first);
  const max = numberIn(second);
  if (!Number.isFinite(min)) return 'refused';
  const [low, high] = [Math.min(min, max), Math.max(min, max)];
  const ofHigh = verdictOnNumber(high, rule);
  if (ofHigh === 'refused') return 'refused';
  const ofLow = verdictOnNumber(low, rule);
  if (ofLow === 'refused') {
    // The draws from the valid part of the range still have their effect.
    const isOnlyTooLow = Number.isInteger(low) || (low < 0 && low > -Infinity);
    const hasEffect = high > 0 && isOnlyTooLow;
    return hasEffect ? { doubt: `It takes ${rule.takes}, so raise the ${low}.` } : 'refused';
  }
  if (range.length > 2 || min > max || first !== min || second !== max)
    return { doubt: 'A range is two numbers, with the smaller one first.' };
  return { doubt: ofHigh.doubt ?? ofLow.doubt };
}

/** What arithmetic makes of a value. An empty text or list states no number. */
function numberIn(value: unknown): number {
  if (typeof value === 'string' || Array.isArray(value))
    return String(value).trim() === '' ? NaN : Number(value);
  return value === null || typeof value === 'number' || typeof value === 'boolean' ? Number(value) : NaN;
}
