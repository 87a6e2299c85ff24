/** The operators of expressions share these types and helpers. */
import { integerOf } from '../../values/numbers.ts';
import { typeOf } from '../../values/types.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail } from '../fields.ts';
import type { Context } from '../types.ts';

/** The variables of `$let`, `$map` and their kind. */
export type Locals = ReadonlyMap<string, Maybe>;
export type Expression = (root: Doc, locals?: Locals) => Maybe;

/** One use of an operator. */
export interface Site {
  readonly name: string;
  readonly context: Context;
  /** @param variables those that it may use besides the outer ones */
  compile(operand: Maybe, variables?: readonly string[]): Expression;
}

export type Operator = (operand: Value, site: Site) => Expression;
export type Operators = Readonly<Record<string, Operator>>;
export type Arity = number | readonly [least: number, most: number];

export const anyNumber: Arity = [0, Infinity];

export function compileList(operand: Value, site: Site, arity: Arity): Expression[] {
  const operands = isArray(operand) ? operand : [operand];
  const [least, most] = typeof arity === 'number' ? [arity, arity] : arity;
  if (operands.length < least || operands.length > most) {
    const wanted = least === most ? `exactly ${least}` : `at least ${least} arguments, and at most ${most}`;
    fail(
      least === most ? 16_020 : 28_667,
      `Expression ${site.name} takes ${wanted} arguments. ${operands.length} were passed in.`,
    );
  }
  return operands.map((one) => site.compile(one));
}

/** An operator with a list of arguments. */
export function listed(arity: Arity, run: (values: Maybe[], site: Site) => Maybe): Operator {
  return (operand, site) => {
    const list = compileList(operand, site, arity);
    return (root, locals) =>
      run(
        list.map((one) => one(root, locals)),
        site,
      );
  };
}

/** As `listed`, but an argument that is null or missing makes the result null. */
export function strict(arity: Arity, run: (values: Value[], site: Site) => Maybe): Operator {
  return listed(arity, (values, site) =>
    values.some((value) => value == null) ? null : run(values as Value[], site),
  );
}

/** @param names of the arguments; optional ones end with `?` */
export function argumentsOf(operand: Value, name: string, names: string): Doc {
  if (!isDoc(operand)) fail('FailedToParse', `${name} only supports an object as its argument`);
  const known = names.split(' ');
  for (const given of operand.keys())
    if (!known.includes(given) && !known.includes(`${given}?`))
      fail('FailedToParse', `Unrecognized parameter to ${name}: ${given}`);
  const absent = known.find((wanted) => !wanted.endsWith('?') && !operand.has(wanted));
  if (absent) fail('FailedToParse', `Missing '${absent}' parameter to ${name}`);
  return operand;
}

/** An operator with named arguments. It gets those that the client has given, also if they are missing. */
export function named(names: string, run: (values: Record<string, Maybe>, site: Site) => Maybe): Operator {
  return (operand, site) => {
    const given = [...argumentsOf(operand, site.name, names)].map(
      ([name, value]) => [name, site.compile(value)] as const,
    );
    return (root, locals) =>
      run(Object.fromEntries(given.map(([name, one]) => [name, one(root, locals)])), site);
  };
}

export function mistyped(value: Maybe, wanted: string, { name }: Pick<Site, 'name'>, code: number): never {
  return fail(code, `${name} requires ${wanted}, found: ${typeOf(value)}`);
}

export function asArray(value: Maybe, site: Site, code: number): readonly Value[] {
  return isArray(value) ? value : mistyped(value, 'an array', site, code);
}

export function asText(value: Maybe, site: Site, code: number): string {
  return typeof value === 'string' ? value : mistyped(value, 'a string', site, code);
}

export function asInteger(value: Maybe, site: Site, code: number): number {
  return integerOf(value) ?? mistyped(value, 'an integral value', site, code);
}
