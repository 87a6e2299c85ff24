/**
 * Finds out whether a violation comes from SQL transactions that overlap, by running the seed
 * again. SERIALIZABLE names the statement. But the database then refuses harmless transactions, too, for
 * example two that count up. So the seed also runs with these transactions one after the other: the violation
 * must be gone.
 */
import type { Finding } from '../../../properties/finding.ts';
import { requestsOf, type Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { isolationAdvice, overlappingIn } from '../../../reports/programs/overlapping.ts';
import type { Timeline } from '../../../reports/timeline/step.ts';
import { undoLatePatches } from '../../../sim/programs/index.ts';
import { withOverrides, type ServerOverrides } from '../../../sim/programs/servers/index.ts';

/** Runs the seed again. Requests must have the same ids as in the recorded run. */
export interface Again {
  /** Up to the violation, or until this is true. */
  readonly runUntil: (isOver: () => boolean) => void;
  /** Runs to the end. @returns the messages of all violations, also of doubtful ones */
  readonly check: () => readonly string[];
}

/** Returns advice for the user; null if transactions are not the cause, or that is not certain. */
export function isolationOf(
  record: RunRecord,
  timeline: Timeline,
  finding: Finding,
  again: Again,
): string | null {
  // Other transactions stay as they are. If one of them were refused first, the run would go another way.
  const begunBy = new Set(overlappingIn(record, timeline).map(({ requests }) => requests[0]!));
  if (begunBy.size === 0) return null;
  const refused = firstRefused(record, begunBy, again);
  return refused !== null && isGoneOneByOne(begunBy, finding, again)
    ? isolationAdvice(record, refused)
    : null;
}

/** The first request that the database refuses only if these transactions are SERIALIZABLE. */
function firstRefused(record: RunRecord, begunBy: ReadonlySet<string>, { runUntil }: Again): Request | null {
  const accepted = new Map(
    requestsOf(record).flatMap((one) => (one.answerFacts?.error === undefined ? [[one.id, one]] : [])),
  );
  let refused: Request | null = null;
  const onRefused = (id: string): void => void (refused ??= accepted.get(id) ?? null);
  runWith({ serializable: { begunBy, onRefused } }, () => runUntil(() => refused !== null));
  return refused;
}

function isGoneOneByOne(begunBy: ReadonlySet<string>, { message }: Finding, { check }: Again): boolean {
  const left = runWith({ oneByOne: begunBy }, check);
  if (left.length === 0 || left.includes(message)) return left.length === 0;
  // Other transactions may have made the same mistake.
  return runWith({ oneByOne: 'all' }, check).length === 0;
}

function runWith<T>(overrides: ServerOverrides, run: () => T): T {
  undoLatePatches();
  return withOverrides(overrides, run);
}
