/** Counts of a run by section and key. */
import { keyOfProperty, propertyAndRest } from './data/heard.ts';
import { CHECKED_SECTION } from './data/checked.ts';
import type { Handlers, CheckedCount } from './property.ts';

/** See `WatchContext.count`. */
export type Count = (section: string, key: string, by?: number) => void;

/** Counts in one run, and checks nothing. */
export interface Counter {
  readonly on: Handlers;
  /** Called after every run, also after a violation. */
  end?(nowUs: number, isViolated: boolean): void;
}

export class RunCounters {
  readonly #sections = new Map<string, Map<string, number>>();
  readonly #checked: (CheckedCount & { readonly property: string; readonly things: string })[] = [];

  /** @throws RangeError if a result document could not store the number */
  readonly count: Count = (section, key, by = 1) => {
    if (!Number.isSafeInteger(by) || by < 0)
      throw new RangeError(`count() adds a whole number from 0 on; got ${by} for "${key}" of "${section}"`);
    const counts = this.#sections.getOrInsertComputed(section, () => new Map<string, number>());
    counts.set(key, (counts.get(key) ?? 0) + by);
  };

  /** A plain number, because some properties add to it for most observations. */
  checks(property: string, things: string): CheckedCount {
    const checked = { property, things, count: 0 };
    this.#checked.push(checked);
    return checked;
  }

  /** Whether a property has started a count of what it checks. */
  hasCountOf(property: string): boolean {
    if (this.#checked.at(-1)?.property === property) return true;
    return [...this.of(CHECKED_SECTION).keys()].some((key) => propertyAndRest(key)[0] === property);
  }

  of(section: string): ReadonlyMap<string, number> {
    return this.#sections.get(section) ?? new Map();
  }

  /** Undefined: nothing was counted. */
  taken(): { [section: string]: { [key: string]: number } } | undefined {
    for (const checked of this.#checked) {
      // reports/result/unchecked.ts reads these keys.
      this.count(CHECKED_SECTION, keyOfProperty(checked.property, checked.things), checked.count);
      checked.count = 0;
    }
    if (this.#sections.size === 0) return undefined;
    return Object.fromEntries(
      [...this.#sections].map(([name, counts]) => [name, Object.fromEntries(counts)]),
    );
  }
}
