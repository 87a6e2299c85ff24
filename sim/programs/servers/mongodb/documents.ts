/** The newest documents of each collection, for people who look into a run. */
import type { Store } from './storage/store.ts';
import { toJson } from './values/text.ts';

const DOCS_MAX = 10;
/** … and of a collection that was asked for by name. */
const WANTED_DOCS_MAX = 1_000;

export function documentsIn({ collections }: Store, isWanted?: (name: string) => boolean): readonly string[] {
  const most = isWanted === undefined ? DOCS_MAX : WANTED_DOCS_MAX;
  return [...collections.keys()].sort().flatMap((name) => {
    if (isWanted !== undefined && ![name, name.slice(name.indexOf('.') + 1)].some(isWanted)) return [];
    const docs = [...collections.get(name)!.docs].map(([, doc]) => doc);
    if (docs.length === 0 && isWanted !== undefined) return [`${name}: no documents`];
    const more = docs.length > most ? [`${name}: … and ${docs.length - most} older documents`] : [];
    return [
      ...docs
        .slice(-most)
        .reverse()
        .map((doc) => `${name}: ${toJson(doc)}`),
      ...more,
    ];
  });
}
