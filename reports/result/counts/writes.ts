/**
 * The sections of the counters that say which routes work. Their counts mean nothing.
 * - `writes`: `works ROUTE`, `refused ROUTE`, `login ROUTE` for a sign-up or login that works, and
 *   `logout ROUTE` for a write that only ends or renews a session.
 * - `refused-reads`: the other routes that were refused.
 */
import { counted } from '../../words/figures.ts';
import type { Counters } from './counters.ts';

/** The routes that were refused while the system was learnt. No seed needs to call them again. */
export function refusedRoutes(counters: Counters = {}): ReadonlySet<string> {
  return new Set([...writesThat('refused', counters), ...Object.keys(counters['refused-reads'] ?? {})]);
}

export function workingWrites(counters: Counters = {}): readonly string[] {
  return [
    ...writesThat('works', counters),
    ...writesThat('login', counters),
    ...writesThat('logout', counters),
  ];
}

/** Null if a write works, or none was tried. */
export function whyNothingWritten(counters: Counters = {}): string | null {
  const refused = writesThat('refused', counters);
  const hasWorkedLater = refused.some((route) => (counters['calls']?.[`ok ${route}`] ?? 0) > 0);
  if (refused.length === 0 || hasWorkedLater || writesThat('works', counters).length > 0) return null;
  const ofSessions =
    writesThat('logout', counters).length > 0 ? 'sign-up, login and logout' : 'sign-up and login';
  const besides = workingWrites(counters).length > 0 ? `, apart from ${ofSessions}` : '';
  return refused.length === 1
    ? `its only write does not work${besides}`
    : `none of its ${counted(refused.length, 'write')} works${besides}`;
}

function writesThat(state: 'works' | 'refused' | 'login' | 'logout', counters: Counters): readonly string[] {
  return Object.keys(counters['writes'] ?? {}).flatMap((key) =>
    key.startsWith(`${state} `) ? [key.slice(state.length + 1)] : [],
  );
}
