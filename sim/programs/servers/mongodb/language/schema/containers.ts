/** The keywords about the fields of documents and the items of arrays. */
import type { Doc, Value } from '../../values/value.ts';
import { docOf, int, isArray, isDoc } from '../../values/value.ts';
import { fieldAt } from '../fields.ts';
import { regexOf } from '../regex.ts';
import type { Breach, Keyword, Keywords, Schema, Site } from './keyword.ts';
import { asNames, breachOf, identityOf, limitOf, mistyped } from './keyword.ts';

type Rule = ReturnType<Keyword>;

function ofDocs(check: (doc: Doc) => Breach | null): Rule {
  return (value) => (isDoc(value) ? check(value) : null);
}

function ofArrays(check: (items: readonly Value[]) => Breach | null): Rule {
  return (value) => (isArray(value) ? check(value) : null);
}

function listedAs(name: string, breaches: readonly Breach[]): Breach | null {
  return breaches.length === 0 ? null : { [name]: breaches.map(docOf) };
}

function entriesOf(operand: Value, site: Site): [string, Value][] {
  return isDoc(operand) ? [...operand] : mistyped(site, 'an object');
}

function missingIn(doc: Doc, names: readonly string[]): string[] {
  return names.filter((name) => fieldAt(doc, name.split('.')) === undefined);
}

/** Null stands for `false`, which allows nothing. */
function schemaOrFlag(operand: Value, site: Site): Schema | null {
  return operand === false ? null : site.compile(operand === true ? new Map() : operand);
}

function firstBadItem(schema: Schema, items: readonly Value[], from: number, reason: string): Breach | null {
  const at = items.findIndex((item, i) => i >= from && schema.check(item).length > 0);
  return at < 0 ? null : { ...schema.notes, reason, itemIndex: int(at), details: schema.check(items[at]!) };
}

const propertyCount: Keyword = (operand, site) => {
  const [fits, { specifiedAs }] = [limitOf(operand, site), site];
  const reason = 'specified number of properties was not satisfied';
  return ofDocs(({ size }) => (fits(size) ? null : { specifiedAs, reason, numberOfProperties: int(size) }));
};

const itemCount: Keyword = (operand, site) => {
  const [fits, { specifiedAs }] = [limitOf(operand, site), site];
  const reason = 'array did not match specified length';
  return ofArrays((items) =>
    fits(items.length)
      ? null
      : { specifiedAs, reason, consideredValue: items, numberOfItems: int(items.length) },
  );
};

export const ofContainers: Keywords = {
  properties(operand, site) {
    const schemas = entriesOf(operand, site).map(([name, one]) => [name, site.compile(one)] as const);
    return ofDocs((doc) =>
      listedAs(
        'propertiesNotSatisfied',
        schemas.flatMap(([propertyName, schema]) =>
          breachOf(schema, fieldAt(doc, propertyName.split('.')), { propertyName }),
        ),
      ),
    );
  },
  additionalProperties(operand, site) {
    const [schema, { specifiedAs, siblings }] = [schemaOrFlag(operand, site), site];
    const namesIn = (keyword: string): string[] =>
      entriesOf(siblings.get(keyword) ?? new Map(), site).map(([name]) => name);
    const [known, patterns] = [
      namesIn('properties'),
      namesIn('patternProperties').map((one) => regexOf(one, '')),
    ];
    const reason = 'at least one additional property did not match the subschema';
    return ofDocs((doc) => {
      const more = [...doc.keys()].filter(
        (name) => !known.includes(name) && !patterns.some((one) => one.test(name)),
      );
      if (schema === null) return more.length === 0 ? null : { specifiedAs, additionalProperties: more };
      return (
        more.flatMap((name) => breachOf(schema, doc.get(name), { reason, failingProperty: name }))[0] ?? null
      );
    });
  },
  patternProperties(operand, site) {
    const checks = entriesOf(operand, site).map(([regexMatched, given]) => {
      const [regex, schema] = [regexOf(regexMatched, ''), site.compile(given)];
      return (doc: Doc): Breach[] =>
        [...doc]
          .filter(([name]) => regex.test(name))
          .flatMap(([propertyName, value]) => breachOf(schema, value, { propertyName, regexMatched }))
          .slice(0, 1);
    });
    return ofDocs((doc) =>
      listedAs(
        'details',
        checks.flatMap((check) => check(doc)),
      ),
    );
  },
  required(operand, site) {
    const [names, { specifiedAs }] = [asNames(operand, site).sort(), site];
    return ofDocs((doc) => {
      const missingProperties = missingIn(doc, names);
      return missingProperties.length === 0 ? null : { specifiedAs, missingProperties };
    });
  },
  minProperties: propertyCount,
  maxProperties: propertyCount,
  dependencies(operand, site) {
    const checks = entriesOf(operand, site).map(([conditionalProperty, given]) => {
      const [names, schema] = isArray(given) ? [asNames(given, site), null] : [[], site.compile(given)];
      return (doc: Doc): Breach[] => {
        if (!doc.has(conditionalProperty)) return [];
        if (schema !== null) return breachOf(schema, doc, { conditionalProperty });
        const missingProperties = missingIn(doc, names);
        return missingProperties.length === 0 ? [] : [{ conditionalProperty, missingProperties }];
      };
    });
    return ofDocs((doc) =>
      listedAs(
        'failingDependencies',
        checks.flatMap((check) => check(doc)),
      ),
    );
  },
  minItems: itemCount,
  maxItems: itemCount,
  uniqueItems(operand, site) {
    if (typeof operand !== 'boolean') mistyped(site, 'a boolean');
    const [reason, { specifiedAs }] = ['found a duplicate item', site];
    return ofArrays((items) => {
      const seen = new Set<string>();
      const duplicatedValue = operand
        ? items.find((item) => seen.size === seen.add(identityOf(item)).size)
        : undefined;
      return duplicatedValue === undefined
        ? null
        : { specifiedAs, reason, consideredValue: items, duplicatedValue };
    });
  },
  items(operand, site) {
    if (!isArray(operand)) {
      const schema = site.compile(operand);
      return ofArrays((items) =>
        firstBadItem(schema, items, 0, 'At least one item did not match the sub-schema'),
      );
    }
    const schemas = operand.map((one) => site.compile(one));
    return ofArrays((items) =>
      listedAs(
        'details',
        schemas.flatMap((schema, i) => breachOf(schema, items[i], { itemIndex: int(i) })),
      ),
    );
  },
  additionalItems(operand, site) {
    const [schema, listed, { specifiedAs }] = [schemaOrFlag(operand, site), site.siblings.get('items'), site];
    return ofArrays((items) => {
      if (!isArray(listed) || items.length <= listed.length) return null;
      return schema === null
        ? { specifiedAs, reason: 'found additional items', additionalItems: items.slice(listed.length) }
        : firstBadItem(
            schema,
            items,
            listed.length,
            'At least one additional item did not match the sub-schema',
          );
    });
  },
};
