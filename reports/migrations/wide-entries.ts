/**
 * Up to 0.8.0, all mistakes in one column of a report card were one finding. Such an entry of the known
 * findings still covers them all, and `accept` splits it into one entry for each cause.
 */

interface StoredEntry {
  readonly scenario: string;
  readonly fingerprints: readonly string[];
}

/** A mistake that a campaign has found on a card. */
interface NamedCause<Cause> extends StoredEntry {
  readonly cause: Cause;
  readonly matches: readonly string[];
}

export interface WideEntry<Entry, Cause> {
  readonly entry: Entry;
  /** Two or more. */
  readonly causes: readonly [Cause, ...Cause[]];
}

export function wideEntriesOf<Entry extends StoredEntry, Cause>(
  entries: readonly Entry[],
  found: readonly NamedCause<Cause>[],
): readonly WideEntry<Entry, Cause>[] {
  return entries.flatMap((entry) => {
    const isNamed = (names: readonly string[]): boolean =>
      names.some((one) => entry.fingerprints.includes(one));
    const isOfToday = found.some(({ fingerprints }) => isNamed(fingerprints));
    const [first, ...others] = found
      .filter(({ scenario, matches }) => scenario === entry.scenario && isNamed(matches))
      .map(({ cause }) => cause);
    return isOfToday || first === undefined || others.length === 0
      ? []
      : [{ entry, causes: [first, ...others] }];
  });
}
