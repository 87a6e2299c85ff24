/** The operators on documents. */
import { sizeOf } from '../../values/codec.ts';
import type { Doc, Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import type { Maybe } from '../fields.ts';
import { fail, isOperator, withField } from '../fields.ts';
import type { Operators, Site } from './operator.ts';
import { asArray, asText, mistyped, named, strict } from './operator.ts';

function asDoc(value: Maybe, site: Site, code: number): Doc {
  return isDoc(value) ? value : mistyped(value, 'a document', site, code);
}

function fieldOf(pair: Value, site: Site): [string, Value] {
  const [name, value, ...more] = isDoc(pair) ? [pair.get('k'), pair.get('v')] : asArray(pair, site, 40_398);
  if (value === undefined || more.length > 0 || (isDoc(pair) && pair.size > 2))
    fail(isArray(pair) ? 40_397 : 40_392, '$arrayToObject requires pairs of a key and a value');
  return [asText(name, site, isArray(pair) ? 40_395 : 40_394), value];
}

const getField = named('field input', ({ field, input }, site) => {
  const name = asText(field, site, 3_041_704);
  return isDoc(input) ? input.get(name) : input === null ? null : undefined;
});

function setField({ field, input, value }: Record<string, Maybe>, site: Site): Value {
  return input == null
    ? null
    : withField(asDoc(input, site, 4_161_105), [asText(field, site, 4_161_107)], value);
}

export const objects: Operators = {
  $objectToArray: strict(1, ([doc], site) => [...asDoc(doc, site, 40_390)].map(([k, v]) => docOf({ k, v }))),
  $arrayToObject: strict(
    1,
    ([pairs], site) => new Map(asArray(pairs, site, 40_386).map((pair) => fieldOf(pair, site))),
  ),
  $getField: (operand, site) =>
    getField(
      isDoc(operand) && !isOperator(operand) ? operand : docOf({ field: operand, input: '$$CURRENT' }),
      site,
    ),
  $setField: named('field input value', setField),
  $unsetField: named('field input', setField),
  $bsonSize: strict(1, ([doc], site) => int(sizeOf(asDoc(doc, site, 31_393)))),
};
