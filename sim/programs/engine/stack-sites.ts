/** Call sites and promises as V8 knows them, for recorded runs. No function of a program is called. */
import { internals } from './internals.ts';

type Site = NodeJS.CallSite;
type Overrides = WeakMap<object, (error: unknown, sites: readonly Site[]) => unknown>;

const { captureStackTrace } = Error;
const asTheyAre = (_: unknown, sites: readonly Site[]): unknown => sites;
let overrides: Overrides | undefined;

/** The stack of an error: its sites, or its text if somebody has read it before. This read is its first. */
export function stackOf(error: object): readonly Site[] | string {
  overrides ??= (internals().require('internal/errors') as { overrideStackTrace: Overrides })
    .overrideStackTrace;
  overrides.set(error, asTheyAre);
  const { stack } = error as { readonly stack?: unknown };
  overrides.delete(error);
  return Array.isArray(stack) ? (stack as readonly Site[]) : typeof stack === 'string' ? stack : '';
}

/** @param above this function and those that it has called are left out */
export function currentSites(limit: number, above: (...args: never[]) => unknown): readonly Site[] {
  overrides ??= (internals().require('internal/errors') as { overrideStackTrace: Overrides })
    .overrideStackTrace;
  const { stackTraceLimit } = Error;
  const holder: { readonly stack?: unknown } = {};
  // Some versions of V8 format at once.
  overrides.set(holder, asTheyAre);
  Error.stackTraceLimit = limit;
  captureStackTrace(holder, above);
  Error.stackTraceLimit = stackTraceLimit;
  const { stack } = holder;
  return Array.isArray(stack) ? (stack as readonly Site[]) : [];
}

const REJECTED = 2;
let detailsOf: ((promise: Promise<unknown>) => readonly [state: number, value?: unknown]) | undefined;

/** Undefined unless it was rejected. */
export function reasonOf(promise: Promise<unknown>): unknown {
  detailsOf ??= internals().internalBinding('util')['getPromiseDetails'] as NonNullable<typeof detailsOf>;
  const [state, value] = detailsOf(promise);
  return state === REJECTED ? value : undefined;
}
