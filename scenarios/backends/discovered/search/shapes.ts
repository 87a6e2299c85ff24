/** Looks up and merges *shapes*, the simplified JSON Schemas that describe the fields of a request. */
import { isWithin, keyOf } from '../play/recipe.ts';
import type { Place, Shape } from '../watch/observed.ts';

const DEPTH_MAX = 7;
const ITEMS_MAX = 20;

export function shapeAt(root: Shape | undefined, at: Place): Shape | undefined {
  return at.reduce<Shape | undefined>((shape, name) => {
    if (shape?.type === 'array' || shape?.items !== undefined)
      return /^\d+$/.test(name) ? (shape.items ?? {}) : undefined;
    return Object.hasOwn(shape?.properties ?? {}, name) ? shape?.properties?.[name] : undefined;
  }, root);
}

/** The shape of a whole request that has this shape at a place. */
export function around(at: Place, shape: Shape): Shape {
  return at.reduceRight<Shape>(
    (inner, name) =>
      /^\d+$/.test(name)
        ? { type: 'array', items: inner }
        : { type: 'object', properties: { [name]: inner }, required: [name] },
    shape,
  );
}

/** Where they disagree, the second one counts. */
export function joined(one: Shape | undefined, other: Shape | undefined): Shape {
  if (one === undefined || other === undefined) return one ?? other ?? {};
  const names = Object.keys({ ...one.properties, ...other.properties });
  const all = (lists: readonly (readonly string[] | undefined)[]): string[] => [
    ...new Set(lists.flatMap((list) => list ?? [])),
  ];
  const required = all([one.required, other.required]);
  const patterns = all([one.patterns, other.patterns]);
  return {
    ...one,
    ...other,
    ...(names.length > 0 && {
      properties: Object.fromEntries(
        names.map((name) => [name, joined(shapeAt(one, [name]), shapeAt(other, [name]))]),
      ),
    }),
    ...(required.length > 0 && { required }),
    ...(patterns.length > 0 && { patterns }),
    ...((one.items ?? other.items) && { items: joined(one.items, other.items) }),
  };
}

/**
 * The places of the single values that a valid value at this place has.
 * @param withOptional also those of its own optional fields
 */
export function placesIn(shape: Shape, at: Place, withOptional = false): readonly Place[] {
  if (at.length > DEPTH_MAX || shape.enum !== undefined) return [at];
  if (shape.type === 'array' || shape.items !== undefined) {
    const length = Math.min(Math.max(1, shape.minItems ?? 1), ITEMS_MAX);
    return Array.from({ length }, (_, i) =>
      placesIn(shape.items ?? {}, [...at, String(i)], withOptional),
    ).flat();
  }
  const { properties = {}, required = [] } = shape;
  const names = withOptional ? [...new Set([...Object.keys(properties), ...required])] : required;
  const inner = names.flatMap((name) => placesIn(shapeAt(shape, [name]) ?? {}, [...at, name]));
  // A body may be a single value.
  const isPart = at.length < 2 && (shape.type ?? 'object') === 'object';
  return inner.length > 0 || isPart ? inner : [at];
}

export function isRequired(at: Place, root: Shape): boolean {
  return at[0] === 'path' || placesIn(root, []).some((one) => keyOf(one) === keyOf(at));
}

export function overlaps(one: Place, other: Place): boolean {
  return isWithin(one, other) || isWithin(other, one);
}
