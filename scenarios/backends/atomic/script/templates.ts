/** For `show --emit script`: puts placeholders into a recorded request, for ids, names and secrets. */
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import { isTime } from '../../../../properties/backends/atomic/tokens.ts';
import { keyPrefix } from '../../../engine/secrets/signs.ts';
import type { AccountValue, AccountValues } from './account-values.ts';
import type { Exchange } from './exchanges.ts';
import { giversOf, type Given } from './givers.ts';
import type { FoundValue, Texts } from './request-values.ts';
import { escaped, textsOfRequest, valuesOfRequest, wordsIn } from './request-values.ts';
import type { Secrets } from './secrets.ts';
import { freeName, nameOfVariable, type Variable } from './variables.ts';

/** A value that the script takes from a response. */
export interface LiveValue extends Pick<Given, 'giver' | 'place'> {
  readonly name: string;
}

export interface Template extends Texts {
  readonly source: Exchange;
  readonly live: readonly LiveValue[];
  readonly variables: readonly Variable[];
  readonly hasNames: boolean;
  /** The names of the fields that keep a value which may be secret. */
  readonly unsure?: readonly string[];
}

/** The parts of a new name, around its placeholder. */
interface NewName {
  readonly type: 'name';
  readonly before: string;
  readonly part: 'new' | 'secret';
  readonly after: string;
}

export type Choice =
  | { readonly type: 'constant' }
  | { readonly type: 'live'; readonly given: Given }
  | { readonly type: 'account'; readonly variable: Variable }
  | NewName;

/** The text that stands in place of a value. */
interface Filled {
  readonly place: FoundValue;
  readonly text: string;
  readonly live?: LiveValue;
  readonly variable?: Variable;
}

/** One value of a request, wherever it stands under one label. */
export interface Slot {
  readonly key: string;
  readonly places: readonly FoundValue[];
  /** The most likely first. None of them is a name that no earlier request has. */
  readonly choices: readonly Choice[];
  /** The new name that it could be. Null: it is none. */
  readonly renamed: Choice | null;
  readonly isNumber: boolean;
}

export const CONSTANT: Choice = { type: 'constant' };

const NAME =
  /name|mail|slug|sku|code|key|title|handle|alias|url|phone|id$|ref|number|coupon|user|login|account/i;
/** The digits of `{{new}}`. */
const NEW_LENGTH = 7;
const ACCOUNT = /mail|user(name)?$|identifier|login/i;
const OWN_HEADER = /user(?!-agent)|tenant|account|customer|actor|request-id/;

/** What the templates of one script share. */
export class Templates {
  /** The requests that may give values. */
  readonly #earlier: Exchange[] = [];
  /** By the old value. The key of a number also has its label. */
  readonly #names = new Map<string, Choice>();
  /** By the keys of slots. */
  readonly #chosen = new Map<string, Choice>();
  readonly #live: LiveValue[] = [];
  readonly #variables = new Map<string, Variable>();
  readonly #secrets: Secrets;
  readonly #accounts: AccountValues | undefined;

  constructor(secrets: Secrets, accounts?: AccountValues) {
    this.#secrets = secrets;
    this.#accounts = accounts;
  }

  slotsOf({ request }: Exchange): readonly Slot[] {
    const texts = textsOfRequest(request.http);
    const [path = ''] = request.http.target.split('?');
    const values = valuesOfRequest(texts);
    const isKnown = (one: FoundValue): boolean =>
      this.#choicesOf(one, values, path).some((choice) => choice !== CONSTANT);
    const all = values.flatMap((whole) => {
      const words = isKnown(whole) || (this.#isSecret(whole) && !isQuery(whole)) ? [] : wordsIn(whole, texts);
      const inner = words.filter((word) => words.length > 1 && (word.kind === 'field' || isKnown(word)));
      return inner.length > 0 ? inner : [whole];
    });
    return [...Map.groupBy(all, keyOf)].map(([key, places], i): Slot => {
      const [first] = places as [FoundValue];
      const choices = this.#choicesOf(first, all, path);
      const isNew = choices.every((one) => one === CONSTANT) && (isNumber(first) || !this.#chosen.has(key));
      const renamed = isNew ? this.#renamedOf(first, request.route, this.#names.size + i + 1) : null;
      return { key, places, choices, renamed, isNumber: isNumber(first) };
    });
  }

  /** @param choices one for each slot */
  templateOf(source: Exchange, slots: readonly Slot[], choices: readonly Choice[]): Template {
    const own = textsOfRequest(source.request.http);
    const chosen = slots
      .flatMap(({ places }, i) => places.map((place) => ({ place, choice: choices[i] ?? CONSTANT })))
      .sort((a, b) => a.place.from - b.place.from);
    const logsIn = chosen.some(({ place, choice }) => choice === CONSTANT && this.#secrets.isPassword(place));
    const filled = chosen.flatMap(({ place, choice }): Filled[] => {
      if (choice.type === 'name') {
        // The same value under two labels is one name.
        const first = chosen.find(
          (one) => one.choice.type === 'name' && nameKey(one.place) === nameKey(place),
        );
        return [{ place, text: nameText((first?.choice ?? choice) as NewName, place) }];
      }
      if (choice.type === 'live') {
        const live = this.#liveValueOf(choice.given, place);
        return [
          { place, live, text: placeholderOf(live.name, /^[\w-]+$/.test(place.value) ? '' : place.escape) },
        ];
      }
      if (choice.type === 'account') {
        const { variable } = choice;
        return [{ place, variable, text: placeholderOf(variable.name, place.escape) }];
      }
      if (!this.#isSecret(place) && !(logsIn && place.kind === 'field' && ACCOUNT.test(place.label)))
        return [];
      const variable = this.#variableOf(place, source);
      return [{ place, variable, text: placeholderOf(variable.name, place.escape) }];
    });
    return {
      ...own,
      source,
      texts: own.texts.map((text, i) =>
        withPlaceholders(
          text,
          filled.filter(({ place }) => place.text === i),
        ),
      ),
      live: [...new Set(filled.flatMap(({ live }) => live ?? []))],
      variables: [...new Set(filled.flatMap(({ variable }) => variable ?? []))],
      hasNames: choices.some(({ type }) => type === 'name'),
      unsure: chosen.flatMap(({ place, choice }) =>
        (choice === CONSTANT || choice.type === 'name') && this.#secrets.secrecyOf(place) === 'unsure'
          ? place.label
          : [],
      ),
    };
  }

  /** Later requests prefer the same choices. @param gives whether they may use its response */
  settle(source: Exchange, slots: readonly Slot[], choices: readonly Choice[], gives: boolean): void {
    for (const [i, { key, places }] of slots.entries()) {
      const choice = choices[i] ?? CONSTANT;
      const [first] = places as [FoundValue];
      if (choice.type === 'name') this.#names.getOrInsertComputed(nameKey(first), () => choice);
      // The same password in a later request may be that of another user.
      if (choice.type !== 'account') this.#chosen.set(key, choice);
    }
    if (gives) this.#earlier.push(source);
  }

  #isSecret(found: FoundValue): boolean {
    return this.#secrets.secrecyOf(found) === 'secret';
  }

  /** Nothing of a secret stays in its new value. */
  #renamedOf(found: FoundValue, route: string, number: number): Choice | null {
    if (this.#secrets.isPassword(found)) return { type: 'name', before: '', part: 'secret', after: '' };
    const renamed = renamedOf(found, route, number);
    if (renamed === null || isNumber(found) || !this.#isSecret(found)) return renamed;
    const [prefix = ''] = keyPrefix.exec(found.value) ?? [];
    // A UUID stays valid, with the version 4 and the variant 8 or a.
    const form = found.value.replace(/[a-z]/gi, 'a').replace(/\d/g, (digit) => (digit < '8' ? '4' : '8'));
    const end = String(number);
    return {
      type: 'name',
      before: prefix,
      part: 'new',
      after: form.slice(prefix.length + NEW_LENGTH, -end.length) + end,
    };
  }

  /** @param all the values of its request */
  #choicesOf(found: FoundValue, all: readonly FoundValue[], path: string): readonly Choice[] {
    const name = this.#names.get(nameKey(found));
    const isFixed = found.kind === 'header' && /^(content-type|accept)/.test(found.label);
    if (isFixed) return [CONSTANT];
    const asked = this.#accounts?.of(found, all, path) ?? [];
    const ofAccounts = (wanted: AccountValue['how']): readonly Choice[] =>
      asked.flatMap(({ how, variable }) => (how === wanted ? [{ type: 'account', variable } as const] : []));
    if (ofAccounts('sent').length > 0) return ofAccounts('sent');
    if (name !== undefined)
      return this.#chosen.get(keyOf(found)) === CONSTANT ? [CONSTANT, name] : [name, CONSTANT];
    const givers = giversOf(found, path, this.#earlier);
    const liveOf = (isLikely: boolean): readonly Choice[] =>
      givers.flatMap((given) => (given.isLikely === isLikely ? [{ type: 'live', given } as const] : []));
    const earlier = this.#chosen.get(keyOf(found));
    return [
      ...new Set([
        ...(earlier === undefined || earlier.type === 'name' ? [] : [earlier]),
        ...liveOf(true),
        ...ofAccounts('likely'),
        CONSTANT,
        ...liveOf(false),
        ...ofAccounts('unlikely'),
      ]),
    ];
  }

  #liveValueOf({ giver, place }: Given, { label }: FoundValue): LiveValue {
    const known = this.#live.find((one) => one.giver === giver && String(one.place) === String(place));
    if (known !== undefined) return known;
    const word = typeof place === 'string' ? (place.split('/').at(-1) ?? '') : label;
    const taken = ['new', 'secret', ...this.#live.map(({ name }) => name)];
    const value = { giver, place, name: freeName(word.replace(/\W|^RACE_|^[\d_]+/g, '') || 'id', taken, '') };
    this.#live.push(value);
    return value;
  }

  #variableOf({ value, label, kind }: FoundValue, { request }: Exchange): Variable {
    return this.#variables.getOrInsertComputed(value, () => {
      const taken = [...this.#variables.values()].map(({ name }) => name);
      const name = freeName(nameOfVariable(label), taken, '_');
      const what = kind === 'header' || kind === 'cookie' ? kind : 'field';
      return { name, value, about: `the ${what} ${label} of ${request.route}` };
    });
  }
}

/** The request as it was recorded. */
export function literalOf(source: Exchange): Template {
  const own = textsOfRequest(source.request.http);
  return { ...own, texts: own.texts.map(asText), source, live: [], variables: [], hasNames: false };
}

export function asText(text: string): string {
  return text.replaceAll('{{', '{{}}');
}

/** @param filled in their order in the text */
function withPlaceholders(text: string, filled: readonly Filled[]): string {
  const pieces = filled.map(
    (one, i) => asText(text.slice(filled[i - 1]?.place.to ?? 0, one.place.from)) + one.text,
  );
  return pieces.join('') + asText(text.slice(filled.at(-1)?.place.to ?? 0));
}

function placeholderOf(name: string, escape: FoundValue['escape']): string {
  return escape === '' ? `{{${name}}}` : `{{${name}|${escape}}}`;
}

function nameText({ before, part, after }: NewName, { escape }: FoundValue): string {
  return `${asText(escaped(before, escape))}{{${part}}}${asText(escaped(after, escape))}`;
}

function keyOf({ label, value }: FoundValue): string {
  return `${label} ${value}`;
}

function nameKey(found: FoundValue): string {
  return isNumber(found) ? keyOf(found) : found.value;
}

/** Each argument of a query of GraphQL is a value of its own. */
function isQuery({ value }: FoundValue): boolean {
  return /\w\(.*\w:\s*"/s.test(value);
}

function isNumber({ value }: FoundValue): boolean {
  return /^\d{1,9}$/.test(value);
}

/** A new name keeps the form of the old one. @param number differs for each name of a script */
function renamedOf(found: FoundValue, route: string, number: number): Choice | null {
  const { value, label, kind } = found;
  const named = (before: string, after: string): Choice => ({ type: 'name', before, part: 'new', after });
  if (kind === 'word' || kind === 'cookie' || isTime(value) || value.length > 200) return null;
  if (
    kind === 'header' &&
    !OWN_HEADER.test(label) &&
    !isIdempotencyHeader(label) &&
    label !== 'authorization'
  )
    return null;
  if (kind === 'path' && route.split(/[ /]/).includes(value) && !NAME.test(label)) return null;
  if (isNumber(found)) return named(String(number), '');
  if (/^[\da-f-]{16,}$/i.test(value)) return named('', value.slice(NEW_LENGTH));
  if (kind === 'field' && !NAME.test(label) && !/[a-z].*\d|\d.*[a-z]|@/i.test(value)) return null;
  const end = value.includes('@') ? value.indexOf('@') : value.length;
  return named(value.slice(0, end), value.slice(end));
}
