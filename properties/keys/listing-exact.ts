/** A listing is a linearizable read of many keys: it shows them all as they were at one index of the log. */
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { ChangeBook, entryEvidence, type KeyEntry } from '../watches/change-book.ts';

type Listed = { readonly key: string; readonly value: unknown; readonly version: number };

/** The last change of each key with the prefix, up to a log index. */
function lastChanges(book: ChangeBook, prefix: string, index: number): ReadonlyMap<string, KeyEntry> {
  const last = new Map<string, KeyEntry>();
  for (const entry of book.entries.slice(0, book.firstAfter(index))) {
    if (entry.o.kind === 'keyChanged' && entry.o.key.startsWith(prefix))
      last.set(entry.o.key, entry as KeyEntry);
  }
  return last;
}

const isSame = (a: Listed | undefined, b: Listed | undefined): boolean =>
  a?.key === b?.key && a?.value === b?.value && a?.version === b?.version;

/** A text gets quotes where it would look like the number of the other entry. */
function textOf(listed: Listed | undefined, other: Listed | undefined): string {
  if (listed === undefined) return 'no more keys';
  const { key, value, version } = listed;
  const looksAlike = typeof other?.value === 'number' && value === String(other.value);
  return `${key} = ${looksAlike ? JSON.stringify(value) : String(value)} @${version}`;
}

/** Checks the answers to `list`. */
export const listingExact: Property = {
  id: 'listing-exact',
  sentence:
    'A listing returns the keys with the requested prefix in sorted order, exactly as they were at one moment during the call.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'listings');
    const book = ChangeBook.of(context);
    const nameOf = hostNamer(context);
    const asked = new Map<
      number,
      { readonly prefix: string; readonly after: string | undefined; readonly notBefore: number }
    >();
    return {
      on: {
        invoked({ id, op }) {
          const { f, prefix, after } = op as { f?: unknown; prefix: string; after?: string };
          if (f === 'list') asked.set(id, { prefix, after, notBefore: book.applied });
        },
        completed(o, e) {
          const listing = asked.get(o.id);
          asked.delete(o.id);
          if (listing === undefined || o.outcome !== 'ok') return;
          checked.count += 1;
          const { prefix, after, notBefore } = listing;
          // A stale listing is checked against the state that it had to include.
          const index = Math.max(o.place, notBefore);
          const last = lastChanges(book, prefix, index);
          const present = [...last.values()]
            .filter((one) => one.o.value !== null && (after === undefined || one.o.key > after))
            .map(({ o: { key, value, index: version } }) => ({ key, value, version }))
            .sort((a, b) => (a.key < b.key ? -1 : 1));
          const { entries, more } = o.value as { entries: readonly Listed[]; more: boolean };
          // A page that is not the last one has at least one key, or its reader could not go on.
          const length = more ? Math.max(entries.length, 1) : Math.max(entries.length, present.length);
          const at = Array.from({ length }, (_, i) => i).find((i) => !isSame(entries[i], present[i]));
          if (at === undefined) return;
          const [expected, observed] = [textOf(present[at], entries[at]), textOf(entries[at], present[at])];
          const { key } = present[at] ?? entries[at]!;
          const change = last.get(key);
          context.fail({
            rule: o.place < notBefore ? 'stale' : 'wrong-keys',
            message: `${nameOf(e.node)} listed "${prefix}" and got ${observed} in place ${at + 1}, but at entry ${index} the group had ${expected} there.`,
            about: { key, entry: index },
            expected: side(expected, `The keys were so at entry ${index}.`, change?.o.index),
            observed: side(observed, `The listing says so in place ${at + 1}.`, o.place),
            evidence: [
              ...(change === undefined ? [] : [entryEvidence(change)]),
              evidence(o, e, `got a listing of "${prefix}"`),
            ],
          });
        },
      },
    };
  },
};
