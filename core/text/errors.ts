/** Reads what a thrown value says. It may be anything, and may come from another realm. */
import { isError } from './realms.ts';

const CAUSES_MAX = 4;

export interface NamedValues {
  readonly [name: string]: string | number;
}

/**
 * The values in the field `about` of an error: `Object.assign(new Error('order 7 was charged twice'), {
 * about: { order: 7 } })`.
 */
export function valuesOf(error: unknown): NamedValues | undefined {
  const { about } = (error ?? {}) as { readonly about?: unknown };
  if (typeof about !== 'object' || about === null) return undefined;
  const named = Object.entries(about).filter(
    (one): one is [string, string | number] => typeof one[1] === 'string' || typeof one[1] === 'number',
  );
  return named.length === 0 ? undefined : Object.fromEntries(named);
}

/** An error with its cause, because `fetch failed` alone says little. */
export function formatError(error: unknown): { readonly name: string; readonly message: string } {
  if (!isError(error)) return { name: 'a value that is not an error', message: String(error) };
  const causes = withCauses(error).slice(1).map(String);
  const because = causes.length === 0 ? '' : `, because of ${causes.join(', because of ')}`;
  return { name: error.name, message: error.message + because };
}

/** An error, its cause, the cause of that, and so on. */
export function withCauses(error: unknown): readonly unknown[] {
  const all: unknown[] = [];
  for (let one = error; one !== undefined && all.length <= CAUSES_MAX; one = causeOf(one)) all.push(one);
  return all;
}

function causeOf(error: unknown): unknown {
  if (!isError(error)) return undefined;
  const { errors } = error as Partial<AggregateError>;
  return Array.isArray(errors) && errors.length > 0 ? errors[0] : error.cause;
}
