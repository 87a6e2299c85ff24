/** `$jsonSchema`: draft 4 of JSON Schema, with the types of BSON. */
import { Unsupported } from '../../errors.ts';
import type { Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import { entryOf, fail } from '../fields.ts';
import { ofContainers } from './containers.ts';
import type { Keyword, Keywords, Schema } from './keyword.ts';
import { breachOf, mistyped } from './keyword.ts';
import { ofAnyValue, ofScalars } from './values.ts';

const leftOut = ['$ref', '$schema', 'default', 'definitions', 'format', 'id'];

/** @param allows whether a value may fit that many of the schemas */
function combining(allows: (fitting: number, all: number) => boolean): Keyword {
  return (operand, site) => {
    if (!isArray(operand)) mistyped(site, 'an array');
    if (operand.length === 0)
      fail('BadValue', `$jsonSchema keyword '${site.name}' must be a non-empty array`);
    const schemas = operand.map((one) => site.compile(one));
    return (value) => {
      const breaches = schemas.map((schema, i) => breachOf(schema, value, { index: int(i) }));
      const fitting = breaches.flatMap(({ length }, i) => (length === 0 ? int(i) : []));
      if (allows(fitting.length, schemas.length)) return null;
      return site.name === 'oneOf' && fitting.length > 1
        ? { reason: 'more than one subschema matched', matchingSchemaIndexes: fitting }
        : { schemasNotSatisfied: breaches.flat().map(docOf) };
    };
  };
}

const note: Keyword = (operand, site) =>
  typeof operand === 'string' ? () => null : mistyped(site, 'a string');

/** In the order in which the real server lists the broken rules. */
const keywords: Keywords = {
  ...ofContainers,
  ...ofScalars,
  allOf: combining((fitting, all) => fitting === all),
  anyOf: combining((fitting) => fitting > 0),
  oneOf: combining((fitting) => fitting === 1),
  not(operand, site) {
    const schema = site.compile(operand);
    return (value) => (schema.check(value).length === 0 ? { reason: 'child expression matched' } : null);
  },
  ...ofAnyValue,
  title: note,
  description: note,
};

export function compileSchema(spec: Value): Schema {
  if (!isDoc(spec)) fail('TypeMismatch', '$jsonSchema and each schema in it must be an object');
  const unknown = [...spec.keys()].find((name) => entryOf(keywords, name) === undefined);
  if (unknown?.startsWith('encrypt')) throw new Unsupported(`the keyword ${unknown} of $jsonSchema`);
  if (unknown !== undefined)
    fail(
      'FailedToParse',
      leftOut.includes(unknown)
        ? `$jsonSchema keyword '${unknown}' is not currently supported`
        : `Unknown $jsonSchema keyword: ${unknown}`,
    );
  const rules = Object.entries(keywords)
    .filter(([name]) => spec.has(name))
    .map(([name, keyword]) => {
      const operand = spec.get(name)!;
      const site = { name, siblings: spec, specifiedAs: new Map([[name, operand]]), compile: compileSchema };
      return [name, keyword(operand, site)] as const;
    });
  return {
    notes: { title: spec.get('title'), description: spec.get('description') },
    check: (value) =>
      rules.flatMap(([operatorName, rule]) => {
        const breach = rule(value);
        return breach === null ? [] : docOf({ operatorName, ...breach });
      }),
  };
}
