/**
 * The writes of `discovered()` that do not work. The section `discovered-requests` of the counters has each
 * as the JSON of a `StoredRefusal`.
 *
 * If later seeds have searched longer, the sections `discovered-later…` have the newer state.
 */
import { jsonIn } from '../../core/text/plain-data.ts';
import type { Counters } from '../result/counts/counters.ts';
import { workingWrites } from '../result/counts/writes.ts';

export interface StoredRefusal {
  readonly route: string;
  readonly cause: string;
  /** The status and the text of the response. */
  readonly message: string;
  /** The line that has refused the request. Empty: unknown. */
  readonly line: string;
  /** The most important route has 0. */
  readonly rank: number;
  readonly request?: string | undefined;
  /** `as a logged-in user, after POST /carts` */
  readonly circumstances?: string | undefined;
  /** The route waits for a row of this table, or for a response of `blocker`. */
  readonly needs?: string | undefined;
  /** The route that would make what this one waits for, and does not work itself. */
  readonly blocker?: string | undefined;
}

export function refusalKey(refusal: StoredRefusal): string {
  return JSON.stringify(refusal);
}

/** The name of the newest version of a section of `discovered()`. */
export function newestOf(
  section: 'discovered' | 'discovered-help' | 'discovered-requests',
  counters: Counters,
): string {
  return counters['discovered-later'] === undefined
    ? section
    : section.replace('discovered', 'discovered-later');
}

/** The most important comes first. */
export function refusalsIn(counters: Counters = {}): readonly StoredRefusal[] {
  const all = Object.keys(counters[newestOf('discovered-requests', counters)] ?? {}).flatMap(fromJson);
  const working = workingWrites(counters);
  return all.filter(({ route }) => !working.includes(route)).sort((a, b) => a.rank - b.rank);
}

function fromJson(key: string): readonly StoredRefusal[] {
  // The key is no JSON if the mask of a secret has replaced a quote.
  const refusal = jsonIn(key) as StoredRefusal | undefined;
  return refusal === undefined ? [] : [refusal];
}
