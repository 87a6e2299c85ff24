/** For `show --emit script`: chooses the statement at which the script's database proxy pauses request A. */
import type { Outcome, OwnedStep } from '../../../../properties/backends/atomic/outcome.ts';
import type { Readable } from './reads.ts';
import { shapeOf } from './parts/values.mjs';

/** The proxy holds the nth statement that begins with this text, or its result. */
export type ScriptHold = { readonly nth: number } & (
  | { readonly before: string }
  | { readonly after: string }
);

/** A reader must be able to recognise the statement. */
const LENGTH_LEAST = 100;

/**
 * The step that the trial has held. If no proxy can see that, it is the next statement of A.
 * Null: there is none.
 */
export function holdOf(
  { hit, hitUntilUs, steps }: Outcome,
  databaseOf: (host: number) => Readable | undefined,
): { readonly hold: ScriptHold; readonly database: Readable } | null {
  if (hit === null) return null;
  const isOfA = ({ owner, takenUs }: OwnedStep): boolean =>
    owner === hit.owner || (owner !== 'stray' && takenUs < hit.takenUs);
  const own = steps.filter((step) => isOfA(step) && databaseOf(step.server) !== undefined);
  const held =
    own.find((step) => step.request === hit.request) ?? own.find(({ takenUs }) => takenUs >= hitUntilUs);
  const database = held && databaseOf(held.server);
  if (held === undefined || database === undefined) return null;
  const textOf = ({ text, facts }: OwnedStep): string => shapeOf(database.facts.statementOf(text, facts));
  const earlier = own
    .filter(({ server, takenUs }) => server === held.server && takenUs < held.takenUs)
    .map(textOf);
  const text = beginningOf(textOf(held), earlier);
  const nth = 1 + earlier.filter((one) => one.startsWith(text)).length;
  return { hold: held.request === hit.request ? { after: text, nth } : { before: text, nth }, database };
}

/** Long enough to tell it from the other statements, which a cache may save next time. */
function beginningOf(text: string, others: readonly string[]): string {
  let { length } = text.slice(0, LENGTH_LEAST);
  const isShared = (): boolean => others.some((one) => one !== text && one.startsWith(text.slice(0, length)));
  while (length < text.length && isShared()) length += 1;
  return text.slice(0, length);
}
