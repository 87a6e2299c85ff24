/** The section `errors` of the counters: why the calls of a function failed, if none of them succeeded. */
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { shownCall } from '../../../core/text/call-names.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { Counters, Counts } from './counters.ts';

/** Errors may contain ids, so a long campaign would collect a new one in each run. */
const KEPT_MAX = 20;
const NAME_MAX = 120;
const ERROR_MAX = 300;

export function errorKey(name: string, error: string): string {
  return `${name}\n${error}`;
}

function parse(key: string): { readonly name: string; readonly error: string } {
  const [name = '', error = ''] = key.split(/\n(.*)/s);
  return { name, error };
}

/** A word with a digit counts as an id, unless it is a status of HTTP. */
function withoutIds(error: string): string {
  return error.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) && !/^[45]\d\d$/.test(word) ? '#' : word));
}

/**
 * Counts errors that differ only in their ids as the first of them, and keeps the first kinds of each
 * function.
 * @param counts sorted, so the order of seeds does not show
 */
export function withFewErrors(counts: Counts): Counts {
  const byFunction = new Map<string, Map<string, [key: string, times: number]>>();
  for (const [key, times] of Object.entries(counts)) {
    const { name, error } = parse(key);
    const kinds = byFunction.get(name) ?? new Map<string, [string, number]>();
    byFunction.set(name, kinds);
    const kind = withoutIds(error);
    const [first, earlier] = kinds.get(kind) ?? [key, 0];
    kinds.set(kind, [first, earlier + times]);
  }
  const kept = [...byFunction.values()].flatMap((kinds) =>
    [...kinds.keys()]
      .sort()
      .slice(0, KEPT_MAX)
      .map((kind) => kinds.get(kind)!),
  );
  return Object.fromEntries(kept.sort(([a], [b]) => byCodeUnit(a, b)));
}

/** @param name a function; default: any */
export function usualError(
  counters: Counters | undefined,
  name?: string,
): { readonly name: string; readonly error: string } | undefined {
  const [usual] = Object.entries(counters?.['errors'] ?? {})
    .map(([key, times]) => ({ ...parse(key), times }))
    .filter((one) => name === undefined || one.name === name)
    .sort((a, b) => b.times - a.times);
  return usual && { name: usual.name, error: oneLine(usual.error, ERROR_MAX).replace(/\.$/, '') };
}

/** `order() failed with error: permission denied` */
export function whyCallsFailed(counters: Counters | undefined): string | undefined {
  const usual = usualError(counters);
  return usual && `${shownCall(oneLine(usual.name, NAME_MAX))} failed with ${usual.error}`;
}
