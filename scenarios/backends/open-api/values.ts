/**
 * Generates random values for the OpenAPI schemas of one request. Real documents omit rules that their
 * services check, so requests differ in style: with or without optional fields, and with or without examples.
 */
import type { Words } from '../../../sim/random/distributions.ts';
import type { CallContext } from '../../programs/services/clients/calls.ts';
import type { Known } from '../../programs/services/clients/known-values.ts';
import { keysOf } from '../../programs/services/clients/known-values.ts';
import { singular } from '../../programs/services/clients/response-values.ts';
import { isReceiver, type Limits } from '../../programs/services/clients/same-values.ts';
import { FILE } from '../../programs/services/clients/uploads.ts';
import type { ApiDocument, Part } from './document.ts';
import { listOf } from './document.ts';
import { fieldsToSend } from './fields.ts';
import { kindOf, limitsOf } from './kinds.ts';
import { flattened } from './schemas.ts';
import { drawText } from './texts.ts';

/** Schemas may contain themselves. Below these depths, optional fields and then all fields are left out. */
export const OPTIONAL_DEPTH_MAX = 3;
export const DEPTH_MAX = 8;
const ITEMS_MAX = 100;
/** For each item of a list whose items must differ. */
const TRIES_MAX = 20;
/** The most values in one request. */
const VALUES_MAX = 5_000;

/** Only the service can make these. */
const GIVEN =
  /(^|[_-])(ids?|uuid|guid|slug|token|hash|cursor)$|[a-z](Ids?|IDs?|Uuid|Slug|Token|Hash|Cursor)$/;
/** Such fields name what an earlier call has made, as in a login, and so compete with that call. */
const REUSED = /e-?mail$|user_?name$|^login$|password$/i;
/** In `roles: { connect: [{ id }] }`, the id is that of a role. */
const LINKS = /^(connect|disconnect|set|add|remove|data|where)$/;

export type DrawContext = Pick<CallContext, 'random' | 'unique'>;

/** Where a value stands. */
export interface Spot {
  readonly name: string;
  /** The thing that it belongs to: `user` for the `id` of `/users/{id}`. */
  readonly owner: string;
  readonly depth: number;
  /** Makes the texts in the items of a list differ. */
  readonly suffix?: string;
  readonly isItem?: true;
}

export class Values {
  /** @see HttpCall.kinds */
  readonly kinds = new Map<string, string>();
  /** @see HttpCall.limits */
  readonly limits = new Map<string, Limits>();
  readonly #document: ApiDocument;
  readonly #random: Words;
  readonly #id: string;
  /** Two shares, each 0, 1 or 2 halves: of the optional fields to send, and of the examples to take. */
  readonly #optional: number;
  readonly #examples: number;
  readonly #reuses: boolean;
  #left = VALUES_MAX;

  constructor(document: ApiDocument, { random, unique }: DrawContext) {
    this.#document = document;
    this.#random = random;
    this.#id = unique();
    this.#optional = this.#one([0, 0, 1, 2]);
    this.#examples = random.below(3);
    this.#reuses = random.below(2) === 0;
  }

  sendsOptional(): boolean {
    return this.#random.below(2) < this.#optional;
  }

  /** A value that earlier answers should give. The drawn one stands in while there is none. */
  known(schema: Part, spot: Spot): Known {
    const otherwise = this.#fresh(this.#merged(schema), spot);
    return { $known: keysOf(spot.name, spot.owner), pick: this.#random.below(1_000), otherwise };
  }

  any(given: unknown, spot: Spot): unknown {
    const schema = this.#merged(given);
    const type = typeOf(schema);
    const isSingle = !['object', 'array', 'boolean'].includes(type);
    const kind = isSingle ? kindOf(this.#document, given) : undefined;
    if (kind !== undefined) this.kinds.set(spot.name, kind);
    const limits = isSingle ? limitsOf(schema) : undefined;
    if (limits !== undefined) this.limits.set(spot.name, { ...this.limits.get(spot.name), ...limits });
    const isOpen = isSingle && !('enum' in schema);
    // `roles: [4]` lists ids. A list of plain texts may hold names as well.
    const mayBeId = type === 'integer' || schema['format'] === 'uuid' || this.#reuses;
    if (isOpen && spot.isItem === true && mayBeId && !GIVEN.test(spot.name))
      return { ...this.known(schema, spot), $known: [`${singular(spot.name)}id`] };
    const isKnown = GIVEN.test(spot.name) || (this.#reuses && REUSED.test(spot.name));
    return isOpen && isKnown ? this.known(schema, spot) : this.#fresh(schema, spot);
  }

  #fresh(schema: Part, spot: Spot): unknown {
    this.#left -= 1;
    if (this.#left < 0) return null;
    if ('const' in schema) return schema['const'];
    const choices = listOf(schema['enum']).filter((one) => one !== null);
    if (choices.length > 0) return this.#one(choices);
    const example = schema['example'] ?? listOf(schema['examples'])[0] ?? schema['default'];
    if (example !== undefined && this.#takesExample(spot)) return JSON.parse(JSON.stringify(example));
    const type = typeOf(schema);
    if (type === 'object') return this.#object(schema, spot);
    if (type === 'array') return this.#array(schema, spot);
    if (type === 'boolean') return this.#random.below(2) === 0;
    if (type === 'integer' || type === 'number') return this.#number(schema);
    if (type === 'file' || isFile(schema)) return FILE;
    const names = this.#random.below(3) === 0 ? [spot.name, spot.owner] : [spot.name];
    // `from` and `to` must differ.
    const side = isReceiver(spot.name) ? 'b' : '';
    return drawText(schema, names, this.#id + (spot.suffix ?? '') + side, this.#random);
  }

  /** Addresses must mostly be new, or each sign-up but the first would fail. */
  #takesExample({ name }: Spot): boolean {
    return this.#random.below(/mail/i.test(name) ? 8 : 2) < this.#examples;
  }

  #object(schema: Part, { name, owner, depth, suffix = '' }: Spot): unknown {
    if (depth > DEPTH_MAX) return {};
    const fields = fieldsToSend(
      this.#document,
      schema,
      () => depth <= OPTIONAL_DEPTH_MAX && this.sendsOptional(),
    );
    return Object.fromEntries(
      fields.map(([field, inner]) => [
        field,
        this.any(inner, {
          name: field,
          owner: name === '' || LINKS.test(name) ? owner : name,
          depth: depth + 1,
          suffix,
        }),
      ]),
    );
  }

  #array(schema: Part, spot: Spot): unknown {
    if (spot.depth > DEPTH_MAX) return [];
    const inner: Spot = { ...spot, depth: spot.depth + 1, isItem: true };
    const tuple = listOf(schema['prefixItems'] ?? schema['items']);
    if (tuple.length > 0) return tuple.map((one) => this.any(one, inner));
    const least = Math.max(numberIn(schema, 'minItems') ?? 0, 1);
    const length = Math.min(least, numberIn(schema, 'maxItems') ?? ITEMS_MAX, ITEMS_MAX);
    if (schema['uniqueItems'] !== true) return Array.from({ length }, () => this.any(schema['items'], inner));
    const items = new Map<string, unknown>();
    for (let i = 0; items.size < length && i < length * TRIES_MAX; i += 1) {
      const item = this.any(schema['items'], {
        ...(length > 1 ? { ...spot, depth: inner.depth } : inner),
        suffix: `${spot.suffix ?? ''}x${i}`,
      });
      items.set(JSON.stringify(item), item);
    }
    return [...items.values()];
  }

  /** A small multiple of its step, from 1 on if the schema allows. */
  #number(schema: Part): number {
    const step = numberIn(schema, 'multipleOf') || 1;
    const bound = (name: string, exclusive: string): { at?: number | undefined; isOpen: boolean } => ({
      at: numberIn(schema, exclusive) ?? numberIn(schema, name),
      isOpen: schema[exclusive] !== undefined && schema[exclusive] !== false,
    });
    const { at: low = -Infinity, isOpen: isLowOpen } = bound('minimum', 'exclusiveMinimum');
    const { at: high = Infinity, isOpen: isHighOpen } = bound('maximum', 'exclusiveMaximum');
    const first = isLowOpen ? Math.floor(low / step) + 1 : Math.ceil(low / step);
    const last = isHighOpen ? Math.ceil(high / step) - 1 : Math.floor(high / step);
    if (first > last) return (low + high) / 2;
    const from = Math.max(first, Math.min(1, last));
    return (from + this.#random.below(Math.min(10, last - from + 1))) * step;
  }

  #merged(given: unknown): Part {
    return flattened(this.#document, given, (alternatives) => this.#one(alternatives));
  }

  #one<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)]!;
  }
}

/** OpenAPI 3.0 and 3.1 have different words for it. */
export function isFile({ format, contentMediaType, contentEncoding }: Part): boolean {
  if (format === 'binary') return true;
  const isRaw = typeof contentMediaType === 'string' && contentEncoding === undefined;
  return isRaw && !/^text\/(plain|html|markdown)|json|xml/.test(contentMediaType);
}

export function typeOf(schema: Part): string {
  const [type] = [schema['type']].flat().filter((one) => typeof one === 'string' && one !== 'null');
  if (type !== undefined) return String(type).toLowerCase();
  if (['properties', 'additionalProperties', 'minProperties'].some((name) => name in schema)) return 'object';
  if (Array.isArray(schema['required'])) return 'object';
  return 'items' in schema ? 'array' : 'string';
}

function numberIn(schema: Part, name: string): number | undefined {
  const value = schema[name];
  return typeof value === 'number' ? value : undefined;
}
