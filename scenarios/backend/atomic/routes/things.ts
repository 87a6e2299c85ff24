/** Finds a thing in a response, and the fields by which later requests can name it. */
import { isObject } from '../../../../properties/atomic/items.ts';
import type { Json } from '../../../../core/observe-requests.ts';
import { singular, WRAPPER } from '../../services/known-values.ts';
import type { Reference } from '../world/references.ts';
import type { Success } from './attempts.ts';
import { fieldIn, NAMES } from './paths.ts';
import type { Path } from './paths.ts';

/** A value that names a thing. */
export interface Name {
  /** Its field, as `singular` writes it. */
  readonly field: string;
  /** As it stands in a planned call. */
  readonly planned: unknown;
  readonly isNumber: boolean;
}

/**
 * @param call the place of the call in the walk
 * @param isAbout whether the response as a whole describes such a thing, or lists such things
 */
export function namesInResponse(data: Json, thing: string, call: number, isAbout: boolean): readonly Name[] {
  const queue = [{ value: data, at: [] as string[], isAbout }];
  for (const { value, at, isAbout } of queue) {
    if (typeof value !== 'object' || value === null) continue;
    const reference = (field: string): Reference => ({ $from: call, at: [...at, field] });
    const names = isAbout ? namesAmong(value, thing, reference) : [];
    if (names.some(({ field }) => NAMES.includes(field))) return names;
    for (const [name, inner] of Object.entries(value))
      queue.push({
        value: inner,
        at: [...at, name],
        isAbout: singular(name) === thing || (isAbout && (Array.isArray(value) || WRAPPER.test(name))),
      });
  }
  return [];
}

/** The texts and numbers among the fields of an object. */
function namesAmong(
  value: Json,
  thing: string,
  plannedOf: (field: string, value: Json) => unknown,
): readonly Name[] {
  return Object.entries(isObject(value) ? value : {}).flatMap(([name, one]) =>
    typeof one === 'number' || (typeof one === 'string' && one !== '')
      ? [{ field: fieldIn(name, thing), planned: plannedOf(name, one), isNumber: typeof one === 'number' }]
      : [],
  );
}

/** A PUT names its thing in its path. A link between two things has the name of the second one. */
export function namesOfMade(
  { thing, method, parameters }: Path,
  { call, data, index }: Success,
): readonly Name[] {
  const only = (planned: unknown): Name => ({ field: 'id', planned, isNumber: false });
  if (method === 'PUT') return [only(call.path![parameters.at(-1)!.name])];
  const body = (call.body ?? {}) as Json;
  const names = [
    ...namesInResponse(data, thing, index, true),
    ...namesAmong(body, thing, (_, value) => value),
  ];
  if (names.some(({ field }) => NAMES.includes(field))) return names;
  return Object.values(body!)
    .filter((one: Json) => isObject(one) && '$from' in one)
    .map(only);
}

/**
 * The values to try, the likeliest first.
 * @param wanted the fields that go first
 * @param isNumber the type that the request needs; null: any
 */
export function bestNames(
  names: readonly Name[],
  wanted: readonly string[],
  isNumber: boolean | null,
): readonly unknown[] {
  const found = [...new Set([...wanted, ...NAMES])].flatMap(
    (field) => names.find((one) => one.field === field) ?? [],
  );
  const fitting = found.filter((one) => one.isNumber === isNumber);
  return [...fitting, ...found.filter((one) => !fitting.includes(one))].map(({ planned }) => planned);
}
