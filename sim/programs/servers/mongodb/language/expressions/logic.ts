/** Comparisons and choices. */
import { compare } from '../../values/order.ts';
import { int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail, isTrue } from '../fields.ts';
import type { Operator, Operators } from './operator.ts';
import { anyNumber, argumentsOf, compileList, listed } from './operator.ts';

function comparison(accepts: (order: number) => boolean): Operator {
  return listed(2, ([a, b], { context }) => accepts(compare(a, b, context.collator)));
}

export const logic: Operators = {
  $literal: (operand) => () => operand,
  $eq: comparison((order) => order === 0),
  $ne: comparison((order) => order !== 0),
  $gt: comparison((order) => order > 0),
  $gte: comparison((order) => order >= 0),
  $lt: comparison((order) => order < 0),
  $lte: comparison((order) => order <= 0),
  $cmp: listed(2, ([a, b], { context }) => int(compare(a, b, context.collator))),
  $not: listed(1, ([value]) => !isTrue(value)),
  $and(operand, site) {
    const list = compileList(operand, site, anyNumber);
    return (root, locals) => list.every((one) => isTrue(one(root, locals)));
  },
  $or(operand, site) {
    const list = compileList(operand, site, anyNumber);
    return (root, locals) => list.some((one) => isTrue(one(root, locals)));
  },
  $cond(operand, site) {
    const spec = isDoc(operand) && argumentsOf(operand, site.name, 'if then else');
    const list = spec ? ['if', 'then', 'else'].map((name) => spec.get(name)!) : operand;
    const [test, yes, no] = compileList(list, site, 3);
    return (root, locals) => (isTrue(test!(root, locals)) ? yes! : no!)(root, locals);
  },
  $ifNull(operand, site) {
    const list = compileList(operand, site, anyNumber);
    if (list.length < 2) fail(1_257_300, `$ifNull needs at least two arguments, had: ${list.length}`);
    return (root, locals) => list.reduce<Maybe>((found, one) => found ?? one(root, locals), null);
  },
  $switch(operand, site) {
    const spec = argumentsOf(operand, site.name, 'branches default?');
    const list = spec.get('branches');
    if (!isArray(list) || list.length === 0) fail(40_068, '$switch requires at least one branch.');
    const branches = list
      .map((branch) => argumentsOf(branch, site.name, 'case then'))
      .map((branch) => ({
        test: site.compile(branch.get('case')),
        result: site.compile(branch.get('then')),
      }));
    const otherwise = spec.has('default') ? site.compile(spec.get('default')) : undefined;
    return (root, locals) => {
      const chosen =
        branches.find(({ test }) => isTrue(test(root, locals)))?.result ??
        otherwise ??
        fail(40_066, '$switch could not find a matching branch for an input, and no default was specified.');
      return chosen(root, locals);
    };
  },
};
