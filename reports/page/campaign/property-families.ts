/** Groups the properties of a matrix under the headings that the properties name. */

/**
 * Headings in the order of their columns. Others stand behind these, and what is about the run itself stands
 * last.
 */
const firstFamilies = ['raft', 'locks', 'barriers', 'values', 'histories'];
const lastFamily = 'run';
const ownFamily = 'own';

/** The properties by family, each in the order in which scenarios list them. */
export function inFamilies(
  properties: readonly string[],
  families: ReadonlyMap<string, string>,
): readonly { readonly name: string; readonly properties: readonly string[] }[] {
  const byFamily = new Map<string, string[]>(firstFamilies.map((name) => [name, []]));
  const last: string[] = [];
  for (const property of properties) {
    const family = families.get(property) ?? ownFamily;
    if (family === lastFamily) last.push(property);
    else byFamily.set(family, [...(byFamily.get(family) ?? []), property]);
  }
  return [...byFamily, [lastFamily, last] as const]
    .map(([name, own]) => ({ name, properties: own }))
    .filter((family) => family.properties.length > 0);
}
