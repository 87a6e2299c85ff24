/** Builds and merges *shapes*, the simplified JSON Schemas to which all validators' schemas are converted. */
import { types } from 'node:util';
import type { Json } from '../../../../../core/observe-requests.ts';
import { escapeRegExp } from '../../../../../core/text/plain-text.ts';
import type { Format, Shape } from '../observed.ts';

/** A schema may contain itself. */
export const DEPTH_MAX = 12;

export interface Field {
  readonly name: string;
  readonly shape: Shape;
  readonly isRequired: boolean;
}

/** A shape that fits all. Where they disagree, the later one counts. */
export function merged(...shapes: readonly Shape[]): Shape {
  return shapes.reduce((a, b) => {
    const properties = { ...a.properties };
    for (const [name, shape] of Object.entries(b.properties ?? {}))
      properties[name] = Object.hasOwn(properties, name) ? merged(properties[name]!, shape) : shape;
    return {
      ...a,
      ...b,
      ...(a.type === 'integer' && b.type === 'number' && { type: a.type }),
      ...(a.properties && { properties }),
      ...(a.items && b.items && { items: merged(a.items, b.items) }),
      ...(a.required && b.required && { required: [...new Set([...a.required, ...b.required])] }),
      ...(a.patterns && b.patterns && { patterns: [...new Set([...a.patterns, ...b.patterns])] }),
    };
  }, {});
}

export function objectOf(fields: readonly Field[]): Shape {
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map(({ name, shape }) => [name, shape])),
    required: fields.filter(({ isRequired }) => isRequired).map(({ name }) => name),
  };
}

/** The shape of an object that has this shape deep inside. `*` and numbers stand for the items of a list. */
export function nested([name, ...rest]: readonly string[], shape: Shape, isRequired: boolean): Shape {
  if (name === undefined) return shape;
  const inner = nested(rest, shape, isRequired);
  if (/^(\*|\d+)$/.test(name)) return { type: 'array', items: inner };
  // A list without items passes all rules for its items.
  return objectOf([{ name, shape: inner, isRequired: isRequired && !rest.includes('*') }]);
}

/** `lines[2].price` */
export function stepsOf(path: string): string[] {
  return path.split(/[.[\]"']+/).filter((step) => step !== '');
}

/** A lower bound: of a number, of the length of a text, or of a list. Other values than numbers give none. */
export function atLeast(type: Shape['type'], bound: unknown, isExclusive = false): Shape {
  if (typeof bound !== 'number' || !isUsable(bound)) return {};
  const least = isExclusive ? Math.floor(bound) + 1 : bound;
  if (type === 'array') return { minItems: least };
  return type === 'string' ? { minLength: least } : { minimum: least };
}

export function atMost(type: Shape['type'], bound: unknown, isExclusive = false): Shape {
  if (typeof bound !== 'number' || !isUsable(bound) || type === 'array') return {};
  const most = isExclusive ? Math.ceil(bound) - 1 : bound;
  return type === 'string' ? { maxLength: most } : { maximum: most };
}

export function between(type: Shape['type'], least: unknown, most: unknown): Shape {
  return { ...atLeast(type, least), ...atMost(type, most) };
}

export function inStepsOf(step: unknown): Shape {
  return typeof step === 'number' && step > 0 ? { multipleOf: step } : {};
}

function isUsable(bound: number): boolean {
  return Math.abs(bound) < Number.MAX_SAFE_INTEGER;
}

function isScalar(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
}

export function oneOf(values: Iterable<unknown>): Shape {
  const choices: Json[] = [...values].filter(isScalar);
  return choices.length === 0 ? {} : { enum: choices };
}

/** An enum of TypeScript also maps each number back to its name. */
export function oneOfEnum(table: object): Shape {
  if (Array.isArray(table)) return oneOf(table);
  const entries = Object.entries(table) as [string, unknown][];
  const numbers = new Set(entries.flatMap(([, value]) => (typeof value === 'number' ? String(value) : [])));
  return oneOf(entries.flatMap(([key, value]) => (numbers.has(key) ? [] : [value])));
}

export function exampleOf(value: unknown): Shape {
  return isScalar(value) ? { example: value } : {};
}

export function matching(pattern: unknown): Shape {
  if (types.isRegExp(pattern)) return { patterns: [pattern.source] };
  return typeof pattern === 'string' ? { patterns: [pattern] } : {};
}

export function containing(text: unknown, before = '', after = ''): Shape {
  if (typeof text !== 'string') return {};
  return matching(before + escapeRegExp(text) + after);
}

/** By what validators and JSON Schema call them, in lower case and without `is`. */
const formats: { readonly [format in Format]: readonly string[] } = {
  email: ['email'],
  password: ['password', 'strongpassword'],
  url: ['url', 'uri'],
  uuid: ['uuid', 'guid'],
  objectId: ['objectid', 'mongoid'],
  cuid: ['cuid', 'cuid2'],
  date: ['date'],
  'date-time': ['date-time', 'datetime', 'isodate', 'iso8601', 'rfc3339', 'datestring'],
  time: ['time', 'militarytime'],
  phone: ['e164', 'phone', 'phonenumber', 'mobilephone'],
  digits: ['numeric', 'numberstring'],
  letters: ['alpha', 'alphanum', 'alphanumeric', 'token'],
  color: ['hexcolor'],
  file: ['binary', 'file'],
};

export function formatNamed(name: unknown): Shape {
  const plain = String(name)
    .replace(/^is(?=[A-Z])/, '')
    .toLowerCase();
  const format = (Object.keys(formats) as Format[]).find((one) => formats[one].includes(plain));
  return format === undefined ? {} : { type: 'string', format };
}

export const DATE: Shape = { type: 'string', format: 'date-time' };
