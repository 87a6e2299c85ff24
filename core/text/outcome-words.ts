/** What a call of a user's state machine has done, for reports. */
import { ellipsized } from './cut-apart.ts';
import { jsonMax } from './machine-words.ts';

const writesMax = 6;

export function atPlace(place: string | undefined): string {
  return place === undefined ? '' : ` at ${place}`;
}

interface Outcome {
  readonly result?: string;
  readonly threw?: string;
  readonly writes: readonly { readonly key: string; readonly value?: string }[];
}

/** The rest of a sentence about a call: `set a = 90, set b = 110, returned 90`. */
export function outcomeWords({ result, threw, writes }: Outcome): string {
  if (threw !== undefined) return `threw ${ellipsized(threw, jsonMax)}`;
  const shown = writes
    .slice(0, writesMax)
    .map(({ key, value }) =>
      value === undefined ? `deleted ${key}` : `set ${key} = ${ellipsized(value, jsonMax)}`,
    );
  const more = writes.length > writesMax ? [`changed ${writes.length - writesMax} more keys`] : [];
  const returned = result === undefined ? [] : [`returned ${ellipsized(result, jsonMax)}`];
  return [...(writes.length === 0 ? ['changed nothing'] : shown), ...more, ...returned].join(', ');
}
