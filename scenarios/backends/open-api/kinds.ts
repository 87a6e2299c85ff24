/** Names the type of an OpenAPI field, so that fields with the same type and other names can share values. */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { Limits } from '../../programs/services/clients/same-values.ts';
import { listOf, type ApiDocument, type Part } from './document.ts';

/** Many unrelated texts have such a format. */
const COMMON_FORMAT = /^(date|time|date-time|password|binary|byte|int\d+|float|double)$/;

/** @returns undefined if the schema has no name, and says too little to tell it from others */
export function kindOf(document: ApiDocument, given: unknown): string | undefined {
  if (!isRecord(given)) return undefined;
  // Generators wrap a reference to give it a description, or to allow null.
  const parts = [given, ...listOf(given['allOf'] ?? given['oneOf'] ?? given['anyOf'])].filter(isRecord);
  const reference = parts.map((one) => one['$ref']).find((one) => typeof one === 'string');
  if (reference !== undefined) return reference.split('/').at(-1);
  const { type, format, pattern, minLength, maxLength, enum: choices } = document.follow(given);
  if (Array.isArray(choices)) return choices.slice(0, 3).join('|');
  if (typeof pattern === 'string') return pattern;
  if (typeof format === 'string') return COMMON_FORMAT.test(format) ? undefined : format;
  const hasLengths = typeof minLength === 'number' && typeof maxLength === 'number';
  return hasLengths ? `${String(type)} ${minLength}-${maxLength}` : undefined;
}

/** @param schema without references. @returns undefined if it allows any value of its type */
export function limitsOf(schema: Part): Limits | undefined {
  const names = ['enum', 'pattern', 'format', 'minLength', 'maxLength', 'minimum', 'maximum'];
  const own = { ...schema, ...('const' in schema && { enum: [schema['const']] }) } as Part;
  const given = names.flatMap((name) => (own[name] === undefined ? [] : [[name, own[name]] as const]));
  return given.length === 0 ? undefined : Object.fromEntries(given);
}
