/** The section `errors` of the counters: why the calls of a function failed, if none of them succeeded. */
import { shownCall } from '../../core/text/call-names.ts';
import { oneLine } from '../words/visible-text.ts';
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

/** Keeps the first errors of each function. @param counts sorted, so the order of seeds does not show */
export function withFewErrors(counts: Counts): Counts {
  const seen = new Map<string, number>();
  const isKept = ([key]: readonly [string, number]): boolean => {
    const { name } = parse(key);
    seen.set(name, (seen.get(name) ?? 0) + 1);
    return seen.get(name)! <= KEPT_MAX;
  };
  return Object.fromEntries(Object.entries(counts).filter(isKept));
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
