/** Says which top-level fields a command reads, and which it only assigns. */
import type { FieldAccess } from '../../../../core/observe-requests.ts';
import { isTrue } from './language/fields.ts';
import { isArray, isDoc, type Doc, type Value } from './values/value.ts';

const ASSIGNS = /^\$(inc|set|setOnInsert|unset|currentDate|min|max)$/;

/** @param statements of an update or a delete. @returns undefined if it may read whole documents */
export function fieldAccessOf(
  name: string,
  command: Doc,
  statements: readonly Doc[],
): FieldAccess | undefined {
  const projection = command.get('projection') ?? command.get('fields');
  const isProjected =
    isDoc(projection) &&
    [...projection].some(
      ([path, shown]) => (path !== '_id' || projection.size === 1) && !isDoc(shown) && isTrue(shown),
    );
  if (!isProjected && !['insert', 'update', 'delete', 'count'].includes(name)) return undefined;
  const updates = name === 'findAndModify' ? [command.get('update')] : statements.map((one) => one.get('u'));
  const operators = updates.flatMap((update) => (isDoc(update) ? [...update] : []));
  const isPlain = updates.every(isDoc) && operators.every(([operator]) => ASSIGNS.test(operator));
  const parts = [
    projection,
    ...['filter', 'query', 'sort'].map((part) => command.get(part)),
    ...statements.map((one) => one.get('q')),
    ...updates.filter(isArray),
  ];
  const assigned = operators.flatMap(([, values]) => (isDoc(values) ? [...values.keys()] : []));
  return { read: parts.flatMap(fieldsIn), written: isPlain ? assigned.map(topOf) : [] };
}

/** The names of its fields at any depth, and those that it refers to, as in `'$total'`. */
function fieldsIn(value: Value | undefined): readonly string[] {
  if (isDoc(value)) return [...value].flatMap(([path, inner]) => [topOf(path), ...fieldsIn(inner)]);
  if (isArray(value)) return value.flatMap(fieldsIn);
  return typeof value === 'string' && value.startsWith('$') ? [topOf(value.slice(1))] : [];
}

function topOf(path: string): string {
  return path.replace(/\..*/s, '');
}
