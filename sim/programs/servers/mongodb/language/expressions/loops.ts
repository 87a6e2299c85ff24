/** The operators that bind variables. */
import { Unsupported } from '../../errors.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail, isTrue } from '../fields.ts';
import type { Operators, Site } from './operator.ts';
import { argumentsOf, asArray, asInteger, asText } from './operator.ts';

/** @throws MongoError unless a variable may have this name */
export function variableName(name: string): string {
  if (!/^[a-z\P{ASCII}][\w\P{ASCII}]*$/u.test(name))
    fail('FailedToParse', `'${name}' is not a valid name for a user variable`);
  return name;
}

function loopOf(operand: Value, site: Site, names: string): { spec: Doc; name: string } {
  const spec = argumentsOf(operand, site.name, `input as? arrayIndexAs? ${names}`);
  if (spec.has('arrayIndexAs')) throw new Unsupported(`arrayIndexAs of ${site.name}`);
  return { spec, name: variableName(asText(spec.get('as') ?? 'this', site, 9)) };
}

export const loops: Operators = {
  $let(operand, site) {
    const spec = argumentsOf(operand, site.name, 'vars in');
    const given = spec.get('vars');
    if (!isDoc(given)) fail(10_065, 'invalid parameter: expected an object (vars)');
    const variables = [...given].map(([name, value]) => [variableName(name), site.compile(value)] as const);
    const body = site.compile(spec.get('in'), [...given.keys()]);
    return (root, locals) => {
      const inner = new Map(locals);
      for (const [name, variable] of variables) inner.set(name, variable(root, locals));
      return body(root, inner);
    };
  },
  $map(operand, site) {
    const { spec, name } = loopOf(operand, site, 'in');
    const [input, body] = [site.compile(spec.get('input')), site.compile(spec.get('in'), [name])];
    return (root, locals) => {
      const array = input(root, locals);
      if (array == null) return null;
      const inner = new Map(locals);
      return asArray(array, site, 16_883).map((element) => body(root, inner.set(name, element)) ?? null);
    };
  },
  $filter(operand, site) {
    const { spec, name } = loopOf(operand, site, 'cond limit?');
    const [input, limit] = [site.compile(spec.get('input')), site.compile(spec.get('limit'))];
    const test = site.compile(spec.get('cond'), [name]);
    return (root, locals) => {
      const [array, most] = [input(root, locals), limit(root, locals)];
      if (array == null) return null;
      const count = most == null ? Infinity : asInteger(most, site, 327_391);
      if (count < 1) fail(327_392, `$filter: limit must be greater than 0: ${count}`);
      const inner = new Map(locals);
      return asArray(array, site, 28_651)
        .filter((element) => isTrue(test(root, inner.set(name, element))))
        .slice(0, count);
    };
  },
  $reduce(operand, site) {
    const { spec, name } = loopOf(operand, site, 'initialValue in');
    const [input, initial] = [site.compile(spec.get('input')), site.compile(spec.get('initialValue'))];
    const body = site.compile(spec.get('in'), [name, 'value']);
    return (root, locals) => {
      const array = input(root, locals);
      if (array == null) return null;
      const inner = new Map(locals);
      return asArray(array, site, 40_080).reduce<Maybe>(
        (value, element) => body(root, inner.set('value', value).set(name, element)),
        initial(root, locals),
      );
    };
  },
};
