/** Keeps the values of a program's environment variables from the search: they may be keys and passwords. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Guest } from '../../../../../sim/programs/index.ts';
import type { Operand } from '../observed.ts';

/** A value of this length is also found inside of a text: `Bearer ${key}`. */
const LONG = 8;

/** @param words those in quotes in the program's code. `DB_USER=admin` must not hide the role `admin` */
export function variableTest(
  guests: readonly Guest[],
  words: ReadonlySet<string>,
): (value: Operand) => boolean {
  const isCommon = (value: string): boolean => words.has(value) || /^(\d|true|false)$/.test(value);
  const values = new Set(guests.flatMap(valuesOf).filter((value) => !isCommon(value)));
  const long = [...values].filter(({ length }) => length >= LONG);
  return (value) =>
    values.has(String(value)) || (typeof value === 'string' && long.some((one) => value.includes(one)));
}

/** A default such as `process.env.KEY || 'open'` is a value of its variable. */
export function quotedWordsIn(code: string): readonly string[] {
  return [...code.matchAll(/(['"])(?<!(?:\|\||\?\?)\s*.)([a-z]{2,12})\1/gi)].map(([, , word = '']) => word);
}

function valuesOf({ globals, program }: Guest): string[] {
  const { env } = globals['process'] as { readonly env: unknown };
  // A read would count as one of the program.
  const properties = Object.values(Object.getOwnPropertyDescriptors(isObject(env) ? env : {}));
  const values = [...Object.values(program.env), ...properties.map(({ value }) => value)];
  // A list of keys is split before it is compared.
  return values
    .filter((value) => typeof value === 'string')
    .flatMap((value) => [value, ...value.split(',').map((one) => one.trim())])
    .filter((value) => value !== '');
}
