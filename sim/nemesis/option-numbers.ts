/**
 * Checks the numbers in options, because scenario files are loaded without a type check. A value that can
 * mean nothing, such as `lossPpm: '5%'`, is refused. One that has an effect, but hardly the intended one,
 * gets a warning and stays as it is, so that the seeds of existing scenarios keep their runs.
 */
import { shown } from '../../core/text/bad-option.ts';
import { warnOnce } from '../platform/warn-once.ts';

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
  /** The warning for a number in quotes, if it needs a special one. `false` refuses such a value. */
  readonly text?: string | false;
}

export type NumberRules<O> = { readonly [K in keyof O]?: NumberRule };

type Verdict = 'refused' | { readonly doubt: string | undefined };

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
    const value: unknown = given?.[name];
    if (value === undefined) continue;
    const isDrawn = rule.isRange === true && typeof value !== 'number';
    const verdict = isDrawn ? verdictOnRange(value, rule) : verdictOnNumber(value, rule);
    const stated = `${prefix}${name} of ${what} is ${shown(value)}.`;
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
  if (rule.text === false) return 'refused';
  const special = typeof value === 'string' ? rule.text : undefined;
  return { doubt: special ?? `That is not a number. Write ${number} if you mean that.` };
}

/** Whatever is not a number is drawn from between its first two elements, even a text. */
function verdictOnRange(range: unknown, rule: NumberRule): Verdict {
  const isText = typeof range === 'string' && !Number.isNaN(numberIn(range));
  if (!Array.isArray(range) && !isText) return 'refused';
  const [first, second] = range as Iterable<unknown>;
  const min = numberIn(first);
  const max = numberIn(second);
  if (!Number.isFinite(min)) return 'refused';
  const [low, high] = [Math.min(min, max), Math.max(min, max)];
  const ofHigh = verdictOnNumber(high, rule);
  if (ofHigh === 'refused') return 'refused';
  if (typeof first === 'string') {
    // The draw is appended to the text. A negative one makes it '5-3', which is no number.
    if (rule.text === false || min < 0 || min > max + 1) return 'refused';
    return { doubt: 'A text is not read as the number that it spells. Leave out the quotes.' };
  }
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
