/**
 * Shows the items of one run without their noise. Times become `<time>`. A generated id gets a name from the
 * places in which it stands, so two runs get the same names if only their ids differ (colour refinement, as
 * for blank nodes in RDF).
 */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { Json } from '../../../core/observe-requests.ts';
import { addAt } from '../../map-entries.ts';
import { type Field, type Item, opened, textsIn } from './items.ts';
import { type Token, isTime, looksGenerated, tokensOf } from './tokens.ts';

/** Decides which tokens of a run mean nothing. */
export interface Noise {
  isGenerated(token: Token): boolean;
  /** Small numbers that a counter has given out. They look like other data, so each field names its own. */
  readonly issued: ReadonlySet<number>;
  /** Fields with short random values, such as one-time codes, by `fieldName`. */
  readonly randomFields: ReadonlySet<string>;
  /** By `fieldName`: its numbers, booleans and nulls in any run. A text that looks like one gets quotes. */
  readonly literals: ReadonlyMap<string, ReadonlySet<string>>;
}

type ShowId = (id: string) => string;

/** Ids are distinguished by the rows that are at most this many references away. */
const ROUNDS = 3;
const anyId: ShowId = () => '<id>';

export function fieldName({ area }: Item, { path }: Field): string {
  return `${area} ${path}`;
}

/** The tokens of a run's items. */
export class Vocabulary {
  readonly #ids: readonly string[];
  readonly #cache = new Map<string, readonly Token[]>();
  readonly texts: ReadonlySet<string>;

  constructor(items: readonly Item[]) {
    const texts = items.flatMap(({ name, change }) => [
      name,
      ...textsIn(change.key),
      ...textsIn(change.after),
    ]);
    this.#ids = [...new Set(texts.filter((text) => /^[\w-]+$/.test(text) && looksGenerated(text)))];
    this.texts = new Set(texts.flatMap((text) => this.tokensOf(text).map((token) => token.text)));
  }

  tokensOf(text: string): readonly Token[] {
    return this.#cache.getOrInsertComputed(text, () => tokensOf(text, this.#ids));
  }
}

export class View {
  readonly #vocabulary: Vocabulary;
  readonly #noise: Noise;

  constructor(vocabulary: Vocabulary, noise: Noise) {
    this.#vocabulary = vocabulary;
    this.#noise = noise;
  }

  /** The fields of an item, without those in which one time has only replaced another. */
  fieldsOf(item: Item): readonly Field[] {
    return item.fields.filter((field) => {
      const { before, after } = field;
      const isTouch = before != null && after != null && isTime(String(before)) && isTime(String(after));
      return !isTouch || this.valueOf(item, field) !== '<time>';
    });
  }

  /** False: nothing but times has changed in it. */
  tells(item: Item): boolean {
    return item.action !== 'changed' || this.fieldsOf(item).length > 0;
  }

  valueOf(item: Item, field: Field, showId = anyId): string {
    const name = fieldName(item, field);
    if (field.after === undefined) return '(none)';
    if (this.#noise.randomFields.has(name) && field.after !== null) return '<random>';
    const isAmount = item.action === 'changed' && /^-?[\d.]+$/.test(String(field.after));
    return this.render(field.after, isAmount ? null : name, showId, this.#noise.literals.get(name));
  }

  /** `orders 7`, `cart:<id>`, `POST /charges` */
  titleOf({ kind, area, name, key }: Item, showId = anyId): string {
    const title = kind === 'record' ? name : this.render(name, area, showId);
    if (key === undefined) return title;
    const values = isRecord(key) ? Object.values(key) : [key];
    return `${title} ${values.map((part) => this.render(part, area, showId)).join('/')}`;
  }

  lineOf(item: Item, showId = anyId): string {
    const fields = this.fieldsOf(item).map(
      (field) => `${this.render(field.path, item.area, showId)}=${this.valueOf(item, field, showId)}`,
    );
    return `${item.area} ${this.titleOf(item, showId)} ${item.action} ${fields.sort().join(' ')}`;
  }

  idsIn(item: Item): ReadonlySet<string> {
    const ids = new Set<string>();
    this.lineOf(item, (id) => {
      ids.add(id);
      return '';
    });
    return ids;
  }

  /** The same text for two runs whose items differ only in noise. */
  canonical(items: readonly Item[]): string {
    const telling = items.filter((item) => this.tells(item));
    const holders = new Map<string, Item[]>();
    for (const item of telling) for (const id of this.idsIn(item)) addAt(holders, id, item);
    let names = new Map<string, string>();
    const showId: ShowId = (id) => `<${names.get(id) ?? ''}>`;
    for (let round = 0; round < ROUNDS; round += 1) {
      const seenFrom = (id: string, item: Item): string =>
        this.lineOf(item, (other) => (other === id ? '<self>' : showId(other)));
      names = new Map(
        [...holders].map(([id, own]) => [
          id,
          digestOf(
            own
              .map((item) => seenFrom(id, item))
              .sort()
              .join('\n'),
          ),
        ]),
      );
    }
    return telling
      .map((item) => this.lineOf(item, showId))
      .sort()
      .join('\n');
  }

  /**
   * The order within a list does not count: two requests may append to two lists in different orders.
   * @param field names the numbers that a counter has given out; null: it has none
   * @param literals as in `Noise`
   */
  render(given: Json, field: string | null, showId = anyId, literals?: ReadonlySet<string>): string {
    const value = opened(given);
    const inner = (part: Json): string => this.render(part, field, showId, literals);
    if (Array.isArray(value)) return `[${value.map(inner).sort().join(', ')}]`;
    if (isRecord(value))
      return `{${Object.entries(value)
        .map(([name, part]) => `${inner(name)}: ${inner(part)}`)
        .sort()
        .join(', ')}}`;
    const { isGenerated, issued } = this.#noise;
    const named = (digits: string): string =>
      issued.has(Number(digits)) ? showId(`${field} ${digits}`) : digits;
    const shown = (token: Token): string => {
      if (token.type === 'gap') return token.text;
      if (isGenerated(token)) return token.type === 'time' ? '<time>' : showId(token.text);
      return field === null || issued.size === 0 || token.type === 'time'
        ? token.text
        : token.text.replace(/\d+/g, named);
    };
    const text = this.#vocabulary.tokensOf(String(value)).map(shown).join('');
    return typeof value === 'string' && literals?.has(text) === true ? `"${text}"` : text;
  }
}

/** FNV-1a. Equal digests of unequal texts could only hide a difference. */
function digestOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}
