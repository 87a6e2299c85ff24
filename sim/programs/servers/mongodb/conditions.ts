/** Finds the filters in the text of a command (words.ts), and the values that they ask for. */
import { isDoc } from './values/value.ts';
import type { Condition } from '../definition.ts';

/** Numbers stay text, so that none is rounded. */
type Parsed = string | null | readonly Parsed[] | ReadonlyMap<string, Parsed>;

const CALL = /^([^(]+)\.(\w+)\((.*)$/s;
/** The last text or number has no end if the command was cut. */
const TOKEN = /[\s,:]*("(?:[^"\\]|\\.)*"|[[\]{}]|[\w.+-]+(?=[,\]})]))/gy;
const HAS_FILTER = /^(find|update|replace|delete|count|distinct)/;
const REGEX = /^\/(.*)\/[imsxu]*$/s;

export function conditionsOf(text: string): readonly Condition[] {
  const [, table, method = '', rest = ''] = CALL.exec(text) ?? [];
  if (table === undefined) return [];
  const args = listOf([...rest.matchAll(TOKEN)].map(([, token]) => token!).reverse());
  if (method === 'aggregate') return inPipeline(table, args[0]);
  if (method === 'bulkWrite')
    return itemsOf(args[0]).flatMap((one) => inFilter(table, '', fieldOf(one, 'q')));
  return HAS_FILTER.test(method) ? inFilter(table, '', args.find(isDoc)) : [];
}

function inPipeline(table: string, pipeline: Parsed | undefined): Condition[] {
  return itemsOf(pipeline).flatMap((stage) => {
    const lookup = fieldOf(stage, '$lookup');
    const from = fieldOf(lookup, 'from');
    const facets = fieldOf(stage, '$facet');
    if (typeof from === 'string') return inPipeline(from, fieldOf(lookup, 'pipeline'));
    if (isDoc(facets)) return [...facets.values()].flatMap((one) => inPipeline(table, one));
    return inFilter(table, '', fieldOf(stage, '$match'));
  });
}

/** @param column the path so far */
function inFilter(table: string, column: string, filter: Parsed | undefined): Condition[] {
  if (typeof filter === 'string') {
    const pattern = REGEX.exec(filter)?.[1];
    const value = pattern === undefined ? filter : plainTextOf(pattern);
    return value === null || column === '' ? [] : [{ table, column, value }];
  }
  if (!isDoc(filter)) return itemsOf(filter).flatMap((one) => inFilter(table, column, one));
  return [...filter].flatMap(([name, inner]) => {
    if (!name.startsWith('$')) return inFilter(table, column === '' ? name : `${column}.${name}`, inner);
    if (name === '$regex' && typeof inner === 'string')
      return inFilter(table, column, REGEX.test(inner) ? inner : `/${inner}/`);
    return /^\$(eq|in|all|or|and|elemMatch)$/.test(name) ? inFilter(table, column, inner) : [];
  });
}

/** Programs often put a text into a pattern as it is, so a dot counts as a dot. */
function plainTextOf(pattern: string): string | null {
  const inner = pattern.replace(/^\^?(\.\*)?|(?<!\\)(\.\*)?\$?$/g, '');
  const isPlain = /^([^\\^$*+?()[\]{}|]|\\[\W_])+$/.test(inner);
  return isPlain ? inner.replace(/\\(.)/gs, '$1') : null;
}

/** Takes values up to a closing bracket. @param tokens the next one is the last */
function listOf(tokens: string[]): readonly Parsed[] {
  const items: Parsed[] = [];
  for (let token = tokens.pop(); token !== undefined && !/^[\]}]/.test(token); token = tokens.pop()) {
    if (token === '[') items.push(listOf(tokens));
    else if (token === '{') items.push(docOf(listOf(tokens)));
    else if (token.startsWith('"') || token === 'null') items.push(JSON.parse(token) as string | null);
    else items.push(token);
  }
  return items;
}

function docOf(namesAndValues: readonly Parsed[]): Parsed {
  const doc = new Map<string, Parsed>();
  for (let at = 1; at < namesAndValues.length; at += 2)
    doc.set(namesAndValues[at - 1] as string, namesAndValues[at]!);
  return doc;
}

function fieldOf(doc: Parsed | undefined, name: string): Parsed | undefined {
  return isDoc(doc) ? doc.get(name) : undefined;
}

function itemsOf(value: Parsed | undefined): readonly Parsed[] {
  return Array.isArray(value) ? (value as readonly Parsed[]) : [];
}
