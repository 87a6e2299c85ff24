/** For `show --emit script`: guesses which earlier response supplied a value of a request, such as an id. */
import type { Json } from '../../../../core/observe-requests.ts';
import { opened } from '../../../../properties/backends/atomic/items.ts';
import { isTime, looksGenerated } from '../../../../properties/backends/atomic/tokens.ts';
import { singular } from '../../../programs/services/clients/response-values.ts';
import { isSafe } from '../requests/operations.ts';
import type { Exchange } from './exchanges.ts';
import type { FoundValue } from './request-values.ts';
import { valuesAt, type Place } from './parts/values.mjs';

export interface Given {
  readonly giver: Exchange;
  readonly place: Place;
  /** False: only the number is the same. It may as well be a constant. */
  readonly isLikely: boolean;
}

interface Leaf {
  readonly value: string;
  readonly place: Place;
  readonly keys: readonly string[];
}

const SERIAL = /^\d{1,9}$/;
const SERIAL_KEY = /(^|[^a-z])(id|pk|number)$|[a-z](Id|ID|Number)$/;
const NAME_KEY = /(id|slug|code|token|key|number|handle|ref|reference)$/i;
const QUANTITY = /amount|qty|quantity|count$|price|page|limit|offset|status|total|version|size/i;
const LABEL_MAX = 30;
const leaves = new WeakMap<Exchange, readonly Leaf[]>();

/**
 * The most likely first.
 * @param path of the request that has the value
 */
export function giversOf(found: FoundValue, path: string, earlier: readonly Exchange[]): readonly Given[] {
  if (SERIAL.test(found.value)) return giversOfSerial(found, path, earlier);
  const { value, kind } = found;
  if (isTime(value)) return [];
  const isDistinct = looksGenerated(value) || kind === 'cookie';
  for (const giver of earlier) {
    // A response only repeats what a client has chosen.
    if (JSON.stringify(giver.request.http).includes(value) && isDistinct) return [];
    const leaf = leavesOf(giver).find(
      (one) => one.value === value && (isDistinct || NAME_KEY.test(one.keys.at(-1) ?? '')),
    );
    const place = leaf?.place ?? (isDistinct ? placeInText(giver, value) : undefined);
    if (place !== undefined) return isChosenIn(giver, value) ? [] : [{ giver, place, isLikely: true }];
  }
  return [];
}

function isChosenIn({ request: { http } }: Exchange, value: string): boolean {
  return http.body.includes(`"${value}"`) || http.target.split(/[/?&=]/).includes(value);
}

/** Each table counts from 1, so only names tell its ids from those of another. */
function giversOfSerial(found: FoundValue, path: string, earlier: readonly Exchange[]): readonly Given[] {
  const { value, label, kind } = found;
  if (QUANTITY.test(label) && !SERIAL_KEY.test(label)) return [];
  const wanted = thingsIn([...path.split('/'), label]).at(-1);
  const ranked = earlier.toReversed().flatMap((giver) =>
    leavesOf(giver).flatMap(({ value: own, place, keys }) => {
      if (own !== value || !SERIAL_KEY.test(keys.at(-1) ?? '')) return [];
      const things = thingsIn([...giver.request.route.split(/[ /]/), ...keys]);
      const fit = things.at(-1) === wanted ? 2 : Number(things.some((one) => one === wanted));
      const isLikely = fit > 0 || kind === 'path';
      return [
        { giver, place, isLikely, rank: -100 * fit + 10 * Number(isSafe(giver.request)) + keys.length },
      ];
    }),
  );
  return ranked.sort((a, b) => a.rank - b.rank).slice(0, 3);
}

/** `orders`, `order_id` and `orderIds` all name an order. */
function thingsIn(words: readonly string[]): readonly string[] {
  return words
    .map((word) => singular(word.replace(/(^|_|-)(ids?|pk)$|Ids?$|IDs?$/, '')))
    .filter((word) => !/^(\d*|data|result|item|body|post|put|get)$/.test(word) || words.includes(`${word}s`));
}

function leavesOf(exchange: Exchange): readonly Leaf[] {
  return leaves.getOrInsertComputed(exchange, () => {
    const { body, text } = exchange.response;
    const [, before, id] = /^location: .*(\/[^/\n]+\/)([^/\n?]+)$/m.exec(text) ?? [];
    const json = opened(body);
    return [
      ...(typeof json === 'object' ? leavesIn(json, []) : []),
      ...(/^[\w.-]+$/.test(body) ? [{ value: body, place: ['\n\n', '\n'] as const, keys: ['id'] }] : []),
      ...(before !== undefined && id !== undefined
        ? [{ value: id, place: [before, '\n'] as const, keys: [before, 'id'] }]
        : []),
    ];
  });
}

function leavesIn(value: Json, keys: readonly string[]): readonly Leaf[] {
  if (typeof value !== 'object') return [{ value: String(value), place: keys.join('/'), keys }];
  return Object.entries(value ?? {}).flatMap(([key, inner]) =>
    /[/*]/.test(key) ? [] : leavesIn(inner, [...keys, key]),
  );
}

/** For a cookie, another header, or a page. */
function placeInText({ response }: Exchange, value: string): Place | undefined {
  const { text } = response;
  const at = text.indexOf(value);
  if (at < 0) return undefined;
  // A word with digits may be another one next time.
  const before = text.slice(Math.max(0, at - LABEL_MAX), at).replace(/^.*(\n|\d\w*)/s, '');
  const place = [before, text[at + value.length] ?? '\n'] as const;
  return before !== '' && valuesAt(response, place)[0] === value ? place : undefined;
}
