/**
 * Compares requests that run one after another, with a fix and without it. A fix changes such a run only by
 * an error or by a write that it prevents. So values need no comparison, and random ones do no harm.
 */
import type { Step } from '../../../../properties/backends/atomic/steps.ts';

/** What one request has done. */
export interface Effects {
  /** `POST /members in the baseline` */
  readonly what: string;
  readonly status: string;
  /** The steps that a database has refused. */
  readonly errors: readonly { readonly name: string; readonly error: string }[];
  /** The shapes of its writes that have changed something. */
  readonly writes: readonly string[];
}

export function effectsOf(what: string, status: string, steps: readonly Step[]): Effects {
  return {
    what,
    status,
    errors: steps.flatMap(({ name, error, to }) =>
      error === undefined || to !== 'database' ? [] : [{ name, error }],
    ),
    writes: steps.flatMap(({ facts, writes, hasResult }) =>
      writes.length > 0 && hasResult && facts.kind === 'statement' ? [facts.shape] : [],
    ),
  };
}

/** The first difference, as a clause. Null: there is none. */
export function firstDifference(before: readonly Effects[], after: readonly Effects[]): string | null {
  for (const [i, usual] of before.entries()) {
    const difference = differenceOf(usual, after[i]);
    if (difference !== null) return `${usual.what} ${difference}`;
  }
  return null;
}

function differenceOf(before: Effects, after: Effects | undefined): string | null {
  if (after?.what !== before.what) return 'is no longer sent';
  if (after.status !== before.status) return `gets ${after.status} in place of ${before.status}`;
  const refused = after.errors.find(({ name }) => !before.errors.some((earlier) => earlier.name === name));
  if (refused !== undefined) return `meets an error: ${refused.error}`;
  const countIn = ({ writes }: Effects, shape: string): number =>
    writes.filter((written) => written === shape).length;
  const lost = before.writes.find((shape) => countIn(after, shape) < countIn(before, shape));
  return lost === undefined ? null : `loses a write: ${lost}`;
}
