/** Finds the requests with which a caller can go on after a failure, such as a login after a sign-up. */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import type { Request } from '../plan/trial.ts';
import { fieldsOf, withFields, type Fields, type Value } from './fields.ts';
import type { Operation, Survey } from './operations.ts';

/**
 * The requests of other routes that read and write data of this one. They take all their arguments from the
 * failed request, because its caller has got no response.
 */
export function followUpsOf(
  request: Request,
  operation: Operation,
  { operations }: Survey,
): readonly Request[] {
  const own = fieldsOf(request);
  const isRelated = (other: Operation): boolean =>
    other !== operation &&
    [other.usual, other.lookups].every((areas) => common(areas, operation.usual).length > 0);
  return operations.filter(isRelated).flatMap(({ instances }) => {
    const example = instances.find(({ hasSucceeded }) => hasSucceeded);
    if (example === undefined) return [];
    const values = new Map<string, Value>();
    for (const [field, value] of example.fields) {
      const given = own.get(field) ?? valueInPlaceOf(value, own, operation);
      const isConstant = instances.length > 1 && instances.every(({ fields }) => fields.get(field) === value);
      if (given !== undefined) values.set(field, given);
      else if (!isConstant) return [];
    }
    return values.size === 0 ? [] : withFields(example.request, values);
  });
}

/** A login may call `username` what the sign-up calls `email`. Their values in the walk show that. */
function valueInPlaceOf(value: Value, own: Fields, { instances }: Operation): Value | undefined {
  const [field] = instances.flatMap(({ fields }) => [...fields]).find(([, sent]) => sent === value) ?? [];
  return field === undefined ? undefined : own.get(field);
}
