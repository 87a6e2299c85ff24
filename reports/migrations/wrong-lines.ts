/** Up to 0.6.0, some TypeScript ran on a later line than its own. The repros of that time name such lines. */
import { changedAt, type Fields } from './json-paths.ts';

/** Whether some text in it has a place such as `shop.ts:14`. */
export function namesTypeScript(data: unknown): boolean {
  return /\.[mc]?tsx?:\d/.test(JSON.stringify(data ?? null));
}

/** Marks the timers that a plan names by such a line, so that a run looks for them above it, too. */
export function withInexactLines(plan: unknown): unknown {
  const marked = (fields: Fields, places: unknown): Fields =>
    namesTypeScript(places) ? { ...fields, hasInexactLines: true } : fields;
  return changedAt(
    changedAt(plan, ['trials', 'trial', 'case'], (given) => marked(given, given['heldTimers'])),
    ['clients', 'afterwards', 'baseline', 'background'],
    (work) => (work['kind'] === 'timer' ? marked(work, work['place']) : work),
  );
}
