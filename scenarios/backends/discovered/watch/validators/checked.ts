/** Records the schema and the rejected fields of a validator's call, if it checks a part of the request. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Place, Shape, Validation } from '../observed.ts';
import { settled } from '../patch.ts';
import type { Notes } from '../request/notes.ts';
import { childOf, type Part, partNames } from '../request/sent.ts';
import { entriesOf } from '../values.ts';
import { type Field, objectOf } from './shapes.ts';

export type Steps = readonly unknown[];

export interface Check {
  readonly value: unknown;
  shape(): Shape;
  /** @returns the failed places inside the value, and what the validator has made of the value */
  outcome(error: unknown, result: unknown): { readonly failed: readonly Steps[]; readonly made?: unknown };
}

/** @param notes undefined: no request is under way */
export function checked(notes: Notes | undefined, call: () => unknown, check: Check): unknown {
  if (notes === undefined || notes.isValidating) return call();
  // Some validators change the value.
  const part = notes.quietly(() => notes.sent.checkedAs(check.value));
  if (part === undefined) return call();
  const added = notes.quietly(() => addedTo(notes, check.value, part)) ?? [];
  notes.isValidating = true;
  try {
    return settled(call, (error, result) =>
      notes.quietly(() => {
        const { failed, made } = check.outcome(error, result);
        if (part.place.length > 0 && added.length === 0) notes.sent.know(made, part);
        const own = failed.filter(([name]) => !added.includes(name as string));
        notes.validated(validationOf(part.place, without(check.shape(), added), own));
      }),
    );
  } finally {
    notes.isValidating = false;
  }
}

/** The fields that the program has given to a copy: the id of the user, or those of a stored row. */
function addedTo({ sent }: Notes, value: unknown, part: Part): string[] {
  if (!isObject(value) || part.place.length === 0 || sent.exactly(value) !== undefined) return [];
  return entriesOf(value, Infinity).flatMap(([name, own]) =>
    own !== undefined && childOf(part, name).value === undefined ? name : [],
  );
}

function without(shape: Shape, names: readonly string[]): Shape {
  if (names.length === 0) return shape;
  return objectOf(fieldsOf(shape).filter(({ name }) => !names.includes(name)));
}

function fieldsOf({ properties = {}, required = [] }: Shape): Field[] {
  return Object.entries(properties).map(([name, shape]) => ({
    name,
    shape,
    isRequired: required.includes(name),
  }));
}

export function validationOf(at: Place, shape: Shape, failed: readonly Steps[]): Validation {
  const places = failed.map((steps) => {
    const place = [...at, ...steps.map((step) => String(step).replace(/^(\d+|\*)$/, '0'))];
    return at.length > 0 || place.length === 0 ? place : [partName(place[0]!), ...place.slice(1)];
  });
  const distinct = [...new Map(places.map((place) => [place.join('\n'), place])).values()];
  return { at, shape: at.length > 0 ? shape : withPartNames(shape), failed: distinct };
}

function partName(property: string): string {
  return partNames.get(property) ?? property;
}

function withPartNames(shape: Shape): Shape {
  return objectOf(fieldsOf(shape).map((field) => ({ ...field, name: partName(field.name) })));
}
