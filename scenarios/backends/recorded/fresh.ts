/** Finds recorded values that the client chose, such as a new user's name, and must vary in each replay. */
import { group, min, rollup } from 'd3-array';
import { isIdempotencyHeader } from '../../../core/text/shapes.ts';
import type { Words } from '../../../sim/random/distributions.ts';
import { isPassword } from '../../engine/secrets/secrecy.ts';
import { keyPrefix, looksRandom } from '../../engine/secrets/signs.ts';
import { fieldsOf, type Field } from '../../programs/services/journeys/fields.ts';
import { fieldKey } from '../../programs/services/journeys/journey.ts';
import type { Exchange } from './har.ts';
import { creates, hasSucceeded, isLogin, methodOf, operationName, writes } from './operations.ts';

export interface Chosen {
  readonly value: string;
  /** The position of the request that chose it. */
  readonly step: number;
  /** A guess, which the dry run corrects: a name may also mean something built into the application. */
  readonly seemsUnique: boolean;
  /** Its field is called `name`, `slug` or the like. */
  readonly isName: boolean;
  readonly isInPath: boolean;
  /**
   * The application had shown it before, as it may show a country whose name a client then gives to a zone.
   */
  readonly wasShown?: true;
}

const address = /^[^\s@]+@[^\s@]+\.\w+$/;
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const date = /^\d{4}-\d\d-\d\d/;
const shortText = /^(?=.*[a-z])[^${}\n]{3,100}$/i;
/** A key, or a number such as that of a phone or an invoice. */
const opaque = /^([\w+/=.-]{101,500}|[+\d][\d -]{3,30})$/;
const uniqueName =
  /^(x-)?(user_?name|login|handle|nick(name)?|name|title|slug|code|sku|key|_?id|identifier|alias|domain|url.?key|idempotency.?key|\w*request.?(id|key)|(event|delivery|external).?id)$/i;
const longerName = /(?<!(class|type|field|table|method|event)_?)(name|slug|code|key)$/i;

const DIGITS = '0123456789';
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** A field counts as a setting only if at least this many requests have it. */
const SETTING_LEAST = 8;

/**
 * The keys of the fields that the client sends from the start, in most requests, and with one value. Tests
 * may call both their application and their user `test`.
 */
export function settingsOf(sent: readonly (readonly Field[])[]): ReadonlySet<string> {
  const uses = sent.flatMap((fields, step) => fields.map((field) => ({ ...field, step })));
  const firstUses = rollup(
    uses,
    ([first]) => first!.step,
    ({ value }) => value,
  );
  const settings = [...group(uses, fieldKey)].filter(
    ([, [first, ...later]]) =>
      later.length + 1 >= Math.max(SETTING_LEAST, sent.length / 2) &&
      first!.step === firstUses.get(first!.value) &&
      shortText.test(first!.value) &&
      !uniqueName.test(first!.names.at(-1) ?? '') &&
      later.every(({ value }) => value === first!.value && !address.test(value)),
  );
  return new Set(settings.map(([key]) => key));
}

/**
 * For each request, the chosen values that it has. A value is chosen by the first write that has it.
 * @param sent the fields of each request, without settings and links
 */
export function chosenValues(
  exchanges: readonly Exchange[],
  sent: readonly (readonly Field[])[],
): readonly (readonly Chosen[])[] {
  const uses = group(sent.flat(), ({ value }) => value);
  const chosen = new Map<string, Chosen>();
  const seen = new Set<string>();
  return exchanges.map((exchange, step) => {
    const isFree = ({ value }: Field): boolean => {
      const earlier = chosen.get(value);
      const chooser =
        earlier === undefined || earlier.wasShown === true ? undefined : exchanges[earlier.step];
      return chooser === undefined ? !seen.has(value) : createsAgain(chooser, exchange);
    };
    const possible = mayChoose(exchange, sent[step]!);
    const own = possible.filter(isFree);
    for (const { value, names } of possible)
      if (seen.has(value) && !chosen.has(value) && uniqueName.test(names.at(-1) ?? ''))
        chosen.set(value, { value, step, seemsUnique: false, isName: true, isInPath: false, wasShown: true });
    const unique = likelyUnique(own, (value) => uses.get(value)!.length > 1);
    for (const value of new Set(own.map((field) => field.value))) {
      const isInPath = uses.get(value)!.some(({ place }) => place === 'path');
      const isName = own.some((one) => one.value === value && uniqueName.test(one.names.at(-1) ?? ''));
      chosen.set(value, { value, step, seemsUnique: unique.has(value), isName, isInPath });
    }
    for (const value of knownAfter(exchange, sent[step]!)) seen.add(value);
    const values = sent[step]!.flatMap(({ place, value }) =>
      place === 'path' ? [value, `/${value}`, ...value.split(/[^\w-]+/)] : value,
    );
    return [...new Set(values)].flatMap((value) => chosen.get(value) ?? []);
  });
}

/** Tests empty their database, and then create the same user again. But two teams may invite one user. */
function createsAgain(earlier: Exchange, later: Exchange): boolean {
  const parentsOf = ({ request }: Exchange): string =>
    fieldsOf(request)
      .filter(
        ({ place, names }) => place === 'path' || (place === 'body' && /.(Id|_id)$/.test(names.at(-1) ?? '')),
      )
      .map(({ value }) => value)
      .join();
  return (
    creates(later) &&
    operationName(earlier) === operationName(later) &&
    parentsOf(earlier) === parentsOf(later)
  );
}

function likelyUnique(own: readonly Field[], isUsedAgain: (value: string) => boolean): ReadonlySet<string> {
  const named = own.filter(({ place, names, value }) => {
    const name = place === 'path' ? '' : (names.at(-1) ?? '');
    if (place === 'header') return true;
    if (!shortText.test(value)) return false;
    return uniqueName.test(name) || (longerName.test(name) && isUsedAgain(value));
  });
  // Names further inside mostly pick something that exists, such as a rule and its arguments.
  const depth = min(named, ({ place, names }) => (place === 'body' ? names.length : null)) ?? 1;
  const outer = named.filter(({ names, value }) => names.length <= depth || uuid.test(value));
  return new Set([...outer, ...own.filter(({ value }) => address.test(value))].map(({ value }) => value));
}

/** A form may first ask whether a name is free, so what a read has sent stays new. */
function knownAfter(exchange: Exchange, sent: readonly Field[]): readonly string[] {
  if (!hasSucceeded(exchange)) return [];
  const own = new Set(sent.map(({ value }) => value));
  const given = fieldsOf(exchange.response).map(({ value }) => value);
  return writes(exchange) || isLogin(exchange)
    ? [...own, ...given]
    : given.filter((value) => !own.has(value));
}

function mayChoose(exchange: Exchange, sent: readonly Field[]): readonly Field[] {
  const method = methodOf(exchange);
  if (!writes(exchange) || !hasSucceeded(exchange) || isLogin(exchange) || method === 'DELETE') return [];
  const lastSegment = exchange.request.target.split('?')[0]!.split('/').at(-1);
  const hasPlace = ({ place, names, value }: Field): boolean => {
    if (place === 'path') return method === 'PUT' && value === lastSegment;
    return place === 'header'
      ? uniqueName.test(names[0]!) || isIdempotencyHeader(names[0]!)
      : place !== 'cookie' && !/^(operationName|_method)$/.test(names[0] ?? '');
  };
  const hasForm = ({ value }: Field): boolean =>
    shortText.test(value) || (opaque.test(value) && !date.test(value));
  return sent.filter((field) => hasPlace(field) && hasForm(field) && !isPassword(field));
}

/**
 * It keeps the form of the recorded value.
 * @param all those of its journey, which may choose one value twice. @param call differs in each call
 */
export function freshValue(
  { value, step, isInPath }: Chosen,
  all: readonly Chosen[],
  call: string,
  random: Words,
): string {
  const id = call + 'z'.repeat(all.filter((one) => one.value === value && one.step < step).length);
  if (opaque.test(value) || (looksRandom(value) && !address.test(value))) return ofSameForm(value, random);
  // Some names may have only letters. But in a path, the checks know an id by its digit.
  const mark = isInPath || /\d/.test(value) ? id : id.replace(/\d/g, (digit) => 'abdefghijk'[Number(digit)]!);
  return value.replace(/(?=[@.]|$)/, /[a-z]/.test(value) ? mark : mark.toUpperCase());
}

/** A random value with the length, the punctuation and the kinds of characters of this one. */
export function ofSameForm(value: string, random: Words): string {
  const pick = (characters: string): string => characters[random.below(characters.length)]!;
  if (uuid.test(value))
    return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => pick(DIGITS + 'abcdef'));
  // Programs check a prefix such as `whsec_`, or the country of a phone number.
  const kept = keyPrefix.exec(value) ?? /^(\w+:\/\/|\+\d\d|[a-z]{2,8}_(?=[a-zA-Z\d]{14}))/.exec(value);
  const prefix = kept?.[0] ?? '';
  const letters = /^[\da-f]{16,}$/i.test(value.slice(prefix.length)) ? 'abcdef' : LETTERS;
  const rest = value.slice(prefix.length).replace(/[^-_.:/@+= ]/gu, (character, at: number) => {
    if (/\d/.test(character)) return pick(at === 0 ? DIGITS.slice(1) : DIGITS);
    if (/[A-Z]/.test(character)) return pick(letters).toUpperCase();
    return /[!-~]/.test(character) && !/[a-z]/.test(character) ? '!' : pick(letters);
  });
  return prefix + (prefix + rest === value ? Array.from(rest, () => pick(LETTERS)).join('') : rest);
}
