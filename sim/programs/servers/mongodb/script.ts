/** How a script for real servers names commands, and reads collections. */
import type { Json } from '../../../store.ts';
import type { ScriptFacts } from '../definition.ts';

/** The commands behind the methods of the shell. Others have the name of their method. */
const COMMANDS: readonly (readonly [method: RegExp, command: string])[] = [
  [/^findOneAnd/, 'findAndModify'],
  [/^find/, 'find'],
  [/^insert/, 'insert'],
  [/^(update|replace|bulkWrite)/, 'update'],
  [/^delete/, 'delete'],
];

export const script: ScriptFacts = {
  urlOf: (place = '') => `mongodb://127.0.0.1:27017/${place.split('.', 1).join('')}`,

  statementOf(_, { name }) {
    const dot = name.lastIndexOf('.');
    const method = name.slice(dot + 1);
    const command = COMMANDS.find(([pattern]) => pattern.test(method))?.[1] ?? method;
    return `${command} ${name.slice(0, Math.max(0, dot))};`;
  },

  fieldsOf: (document) => new Map(textsIn(document, [])),

  queryOf(place, field) {
    const own = `$${field ?? 'v'}`;
    const input = { $cond: [{ $isArray: own }, { $size: own }, own] };
    const asText = {
      $project: { _id: 0, v: { $convert: { input, to: 'string', onError: '', onNull: '' } } },
    };
    // `$count` gives nothing for an empty collection.
    const counted = [{ $facet: { all: [{ $count: 'n' }] } }, { $project: { v: { $sum: '$all.n' } } }];
    return {
      aggregate: place.slice(place.indexOf('.') + 1),
      pipeline: [...(field === null ? counted : []), asText],
    };
  },
};

/** The query gives the length of a list. */
function textsIn(value: Json, path: readonly string[]): (readonly [field: string, text: string])[] {
  if (typeof value !== 'object' || value === null) return [[path.join('.'), String(value ?? '')]];
  if (Array.isArray(value)) return [[path.join('.'), String(value.length)]];
  return Object.entries(value).flatMap(([name, inner]) => textsIn(inner, [...path, name]));
}
