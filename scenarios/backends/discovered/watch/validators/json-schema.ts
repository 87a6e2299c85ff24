/** Converts a JSON Schema to a `Shape`, the subset from which `discovered()` generates valid values. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Shape } from '../observed.ts';
import { type Fields } from '../values.ts';
import {
  atLeast,
  atMost,
  between,
  DEPTH_MAX,
  exampleOf,
  formatNamed,
  inStepsOf,
  matching,
  merged,
  objectOf,
  oneOf,
} from './shapes.ts';

/** Finds a schema by its `$id`. */
export type Lookup = (id: string) => unknown;

const types = ['string', 'number', 'integer', 'boolean', 'array', 'object'] as const;

export function shapeOfJsonSchema(schema: unknown, lookup: Lookup, root = schema, depth = 0): Shape {
  if (!isObject(schema) || depth > DEPTH_MAX) return {};
  const inner = (one: unknown): Shape => shapeOfJsonSchema(one, lookup, root, depth + 1);
  const { $ref, allOf, anyOf, oneOf: either, items, pattern, format, examples } = schema;
  const type = listOf(schema['type']).find((one) => types.includes(one as never)) as Shape['type'];
  const choices = listOf(anyOf ?? either).map(inner);
  const isEnum = choices.length > 0 && choices.every((one) => one.enum !== undefined);
  return merged(
    typeof $ref === 'string' ? referenced($ref, lookup, root, depth) : {},
    ...listOf(allOf).map(inner),
    choices.find((one) => Object.keys(one).length > 0) ?? {},
    // So TypeBox spells an enum.
    isEnum ? oneOf(choices.flatMap((one) => one.enum)) : {},
    formatNamed(format),
    type === undefined ? {} : { type },
    oneOf(listOf(schema['enum'] ?? schema['const'])),
    matching(pattern),
    boundsOf(schema),
    items === undefined ? {} : { items: inner(listOf(items)[0]) },
    fieldsOf(schema, inner),
    exampleOf(schema['example'] ?? listOf(examples)[0] ?? schema['default']),
  );
}

function listOf(value: unknown): readonly unknown[] {
  return value === undefined ? [] : [value].flat();
}

function referenced(reference: string, lookup: Lookup, root: unknown, depth: number): Shape {
  const [id = '', pointer = ''] = reference.split('#');
  const document = id === '' ? root : lookup(id);
  const target = pointer
    .split('/')
    .slice(1)
    .reduce((outer, step) => (isObject(outer) ? outer[decodeURIComponent(step)] : undefined), document);
  return shapeOfJsonSchema(target, lookup, document, depth + 2);
}

export function boundsOf(schema: Fields): Shape {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  return {
    ...between('string', schema['minLength'], schema['maxLength']),
    ...atLeast('array', schema['minItems']),
    ...atLeast('number', minimum, exclusiveMinimum === true),
    ...atLeast('number', exclusiveMinimum, true),
    ...atMost('number', maximum, exclusiveMaximum === true),
    ...atMost('number', exclusiveMaximum, true),
    ...inStepsOf(schema['multipleOf']),
  };
}

function fieldsOf({ properties, required }: Fields, inner: (schema: unknown) => Shape): Shape {
  const known = isObject(properties) ? properties : {};
  const needed = listOf(required).filter((name) => typeof name === 'string');
  const names = [...new Set([...Object.keys(known), ...needed])];
  if (names.length === 0) return {};
  return objectOf(
    names.map((name) => ({ name, shape: inner(known[name]), isRequired: needed.includes(name) })),
  );
}
