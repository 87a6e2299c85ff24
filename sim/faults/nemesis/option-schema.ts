/**
 * A schema states each option of a function once: its type, its comment, its default and the values that it
 * takes. Both the TypeScript type and the checks come from it. The checks are needed because scenario files
 * are loaded without a type check, so `everyMS` would be ignored, and the default used in its place.
 *
 * ```ts
 * const pausesOptions = { leader: withDefault(0, fraction), only: optional<Only>() };
 * export interface PausesOptions extends OptionsOf<typeof pausesOptions> {}
 * ```
 */
import { nearest } from '../../../core/text/nearest.ts';
import { wrongNumber, type NumberRule, type NumberRules } from './option-numbers.ts';

/** Throws the function's own error if it refuses the value. It is not called for `undefined`. */
export type ValueCheck<T> = (value: T, name: string) => void;

export interface Option<T, IsRequired extends boolean = false> {
  readonly isRequired: IsRequired;
  readonly rule: NumberRule | ValueCheck<never> | undefined;
  /** The default. Even where there is none, this field carries the type. */
  readonly usual?: T;
}

export interface OptionWithDefault<T> extends Option<T> {
  readonly usual: T;
}

type Rule<T> = NumberRule | ValueCheck<Exclude<NoInfer<T>, undefined>>;

export function optional<T>(rule?: Rule<T>): Option<T> {
  return { isRequired: false, rule };
}

/** The function itself refuses a call without this option, because it can give the better example. */
export function required<T>(rule?: Rule<T>): Option<T, true> {
  return { isRequired: true, rule };
}

export function withDefault<T>(usual: T, rule?: Rule<T>): OptionWithDefault<T> {
  return { isRequired: false, rule, usual };
}

export type Schema = { readonly [name: string]: Option<unknown, boolean> };

/** A schema with exactly the names of `O`. */
export type SchemaOf<O> = { readonly [K in keyof O & string]-?: Option<unknown, boolean> };

type ValueOf<O> = O extends Option<infer T, boolean> ? T : never;

/** What a user may write. */
export type OptionsOf<S extends Schema> = {
  readonly [K in keyof S as S[K]['isRequired'] extends true ? K : never]: ValueOf<S[K]>;
} & {
  readonly [K in keyof S as S[K]['isRequired'] extends true ? never : K]?: ValueOf<S[K]>;
};

/** The options after their defaults have been filled in. */
export type Settled<S extends Schema> = {
  readonly [K in keyof S]: S[K] extends { readonly usual: infer T } | Option<infer T, true>
    ? T
    : ValueOf<S[K]> | undefined;
};

interface Mistake {
  readonly message: string;
  readonly next: string;
}

/**
 * Describes the first unknown name in `given`, with the correction; null if all names are known.
 * @param what the function or option that has these names, for the message: `partitions()`
 */
export function wrongName(what: string, given: unknown, known: readonly string[]): Mistake | null {
  const all = known.join(', ');
  if (typeof given !== 'object' || given === null) {
    return {
      message: `${what} takes an object; got ${JSON.stringify(given)}.`,
      next: `Write { … } with any of ${all}.`,
    };
  }
  const wrong = Object.keys(given).find((name) => !known.includes(name));
  if (wrong === undefined) return null;
  const [near] = nearest(wrong, known, 1);
  return {
    message: `${what} has no "${wrong}".`,
    next: near === undefined ? `Write one of ${all}.` : `Write ${near}.`,
  };
}

/** `given` with the defaults of the options that it lacks, in the order of the schema. */
export function settled<S extends Schema>(given: OptionsOf<NoInfer<S>>, schema: S): Settled<S> {
  const values = Object.entries(schema).map(([name, { usual }]) => [
    name,
    (given as Record<string, unknown>)[name] ?? usual,
  ]);
  return Object.fromEntries(values) as Settled<S>;
}

/** The options of `schema` that another function takes, too. */
export function pick<S extends Schema, K extends keyof S>(schema: S, names: readonly K[]): Pick<S, K> {
  return Object.fromEntries(names.map((name) => [name, schema[name]])) as Pick<S, K>;
}

export function numberRulesOf<O>(schema: Schema): NumberRules<O> {
  const rules = Object.entries(schema).flatMap(([name, { rule }]) =>
    typeof rule === 'object' ? [[name, rule]] : [],
  );
  return Object.fromEntries(rules) as NumberRules<O>;
}

/**
 * Describes the first number in `given` that can mean nothing; null if there is none.
 * @param prefix the path of nested options, for the message: `kinds.`
 * @throws what the check of an option throws
 */
export function wrongValue(what: string, given: object, schema: Schema, prefix = ''): Mistake | null {
  for (const [name, value] of Object.entries(given)) {
    const rule = schema[name]?.rule;
    if (typeof rule === 'function' && value !== undefined) rule(value as never, name);
  }
  return wrongNumber(what, given, numberRulesOf(schema), prefix);
}
