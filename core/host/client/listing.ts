/** Lists keys, in as many steps as their size needs. */
import type { KeyEntry, Page } from '../../machine/queries.ts';
import { shown } from '../../text/bad-option.ts';
import { requireType } from './call-options.ts';
import type { ClientDriver } from './client-driver.ts';
import { badArgument, requireDone } from './operation-error.ts';

/** Which part of a listing to return. */
export interface ListOptions {
  /** Returns only keys that sort after this one, such as the last key of the previous page. */
  readonly after?: string | undefined;
  /** Returns at most so many keys: a whole number from 0 (default: all). */
  readonly limit?: number | undefined;
}

/** The keys with a prefix. */
export interface Listing {
  /** The entries are sorted by the UTF-16 code units of their keys. */
  readonly entries: readonly KeyEntry[];
  /** The log index that the listing shows. A watch with this as `after` reports all later changes. */
  readonly index: number;
}

export async function listKeys(driver: ClientDriver, prefix: string, options: ListOptions): Promise<Listing> {
  requireType('The options of list', options, 'object');
  const { after, limit = Infinity } = options;
  if (limit !== Infinity && !(Number.isSafeInteger(limit) && limit >= 0))
    throw badArgument(`list: limit must be a whole number from 0; got ${shown(limit)}.`);
  if (after !== undefined && typeof after !== 'string')
    throw badArgument(`list: after must be a key, which is a string; got ${shown(after)}.`);
  const entries: KeyEntry[] = [];
  let index: number | undefined;
  for (;;) {
    const last = entries.at(-1)?.key ?? after;
    const range = { prefix, ...(last !== undefined && { after: last }) };
    const left = limit - entries.length;
    const { outcome, value, place } = await driver.execute(
      left === Infinity ? { f: 'list', ...range } : { f: 'page', ...range, limit: left },
    );
    requireDone('list', outcome, value, driver.links.problem);
    const page = value as Page;
    index ??= place;
    entries.push(...page.entries.slice(0, left));
    if (!page.more || entries.length === limit) return { entries, index };
  }
}
