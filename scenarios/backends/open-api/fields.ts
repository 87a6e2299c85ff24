/** Decides which fields of an OpenAPI object schema a generated request sends. */
import { listOf, type ApiDocument, type Part } from './document.ts';

type Field = readonly [name: string, schema: unknown];

const FIELDS_MAX = 100;

/** @param sendsOptional is asked once for each optional field */
export function fieldsToSend(document: ApiDocument, schema: Part, sendsOptional: () => boolean): Field[] {
  const required = listOf(schema['required']).map(String);
  const described = document.follow(schema['properties']);
  const undescribed = [...new Set(required)].filter((name) => !(name in described));
  const has = (inner: unknown, keyword: string): boolean =>
    [inner, ...listOf(document.follow(inner)['allOf'])].some((one) => document.follow(one)[keyword] === true);
  const all = [...Object.entries(described), ...undescribed.map((name): Field => [name, {}])].filter(
    ([, inner]) => !has(inner, 'readOnly'),
  );
  const isRequired = ([name, inner]: Field): boolean => required.includes(name) || has(inner, 'required');
  const drawn = all.filter((field) => isRequired(field) || sendsOptional());

  const { minProperties = 0, maxProperties = Infinity } = schema as { [name: string]: number | undefined };
  const least = Math.min(minProperties, FIELDS_MAX) || 0;
  const madeUp = Array.from({ length: least }, (_, i): Field => [`key${i}`, schema['additionalProperties']]);
  const enough = [...new Set([...drawn, ...all, ...madeUp])].slice(0, Math.max(least, drawn.length));
  const optional = enough.filter((field) => !isRequired(field));
  const surplus = optional.slice(0, Math.max(0, enough.length - maxProperties));
  const sent = enough.filter((field) => !surplus.includes(field));

  const dependent = document.follow(schema['dependentRequired']);
  const needed = sent.flatMap(([name]) => listOf(dependent[name]));
  return [...new Set([...sent, ...all.filter(([name]) => needed.includes(name))])];
}
