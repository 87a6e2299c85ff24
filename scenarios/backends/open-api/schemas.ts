/** Makes one schema from a schema with `allOf`, `oneOf` or `anyOf`. */
import { isRecord } from '../../../core/text/plain-data.ts';
import { listOf, type ApiDocument, type Part } from './document.ts';

const DEPTH_MAX = 8;

/**
 * The schema with all of `allOf`, and one of its alternatives.
 * @param choose draws one of them
 */
export function flattened(
  document: ApiDocument,
  root: unknown,
  choose: (alternatives: readonly unknown[]) => unknown,
): Part {
  // Each part counts once. Otherwise a few levels of `allOf` take exponential time.
  const seen = new Set<Part>();
  const merged = (given: unknown, depth: number): Part => {
    const target = document.targetOf(given);
    if (seen.has(target)) return {};
    seen.add(target);
    const { allOf, oneOf, anyOf, ...own } = document.follow(given);
    if (depth > DEPTH_MAX) return own;
    const alternatives = listOf(oneOf ?? anyOf).filter((one) => !isRecord(one) || one['type'] !== 'null');
    const chosen = alternatives.length > 0 ? [choose(alternatives)] : [];
    const others = [...listOf(allOf), ...chosen].map((one) => merged(one, depth + 1));
    return [...others, ...discriminating(own, chosen[0])].reduce((all, one) => combined(one, all), own);
  };
  return merged(root, 0);
}

/** The field that names the chosen alternative: by its key in `mapping`, or by the name of its schema. */
function discriminating({ discriminator }: Part, chosen: unknown): Part[] {
  const reference = isRecord(chosen) ? chosen['$ref'] : undefined;
  if (!isRecord(discriminator) || typeof reference !== 'string') return [];
  const name = reference.split('/').at(-1)!;
  const [key = name] =
    Object.entries(discriminator['mapping'] ?? {}).find(([, to]) => to === reference || to === name) ?? [];
  const field = String(discriminator['propertyName']);
  return [{ required: [field], properties: { [field]: { enum: [key] } } }];
}

/** Where both have a keyword, the second one counts. A field of both must fit both. */
function combined(first: Part, second: Part): Part {
  const all = { ...first, ...second };
  if (!isRecord(all['properties']) && !Array.isArray(all['required'])) return all;
  const fieldsOf = ({ properties }: Part): Part => (isRecord(properties) ? properties : {});
  const earlier = fieldsOf(first);
  const later = fieldsOf(second);
  const shared = Object.keys(later)
    .filter((name) => Object.hasOwn(earlier, name))
    .map((name) => [name, { allOf: [later[name], earlier[name]] }] as const);
  return {
    ...all,
    properties: { ...earlier, ...later, ...Object.fromEntries(shared) },
    required: [...listOf(first['required']), ...listOf(second['required'])],
  };
}
