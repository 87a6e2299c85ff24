/**
 * Whether a violation is gone after a change of the code, or only hidden: the same faults and operations were
 * run with other seeds.
 */
import { counted, exact } from '../words/figures.ts';

interface Count {
  readonly runs: number;
  readonly violated: number;
}

export interface OtherSeedsFacts {
  readonly property: string;
  /** Null if nothing was counted when the repro was made. */
  readonly before: Count | null;
  readonly now: Count;
  /** The plan has changed, and not the code. */
  readonly isEdited?: boolean;
}

/** One or two sentences, after the one that says that the recorded run holds. */
export function formatOtherSeeds({ property, before, now, isEdited = false }: OtherSeedsFacts): string {
  if (now.runs === 0) return 'No other random choices were tried.';
  const runs = `${counted(now.runs, 'run')} with other random choices`;
  const earlier =
    before === null ? '' : `; before the change, ${exact(before.violated)} of ${exact(before.runs)} did`;
  if (now.violated > 0) {
    const verb = now.violated === 1 ? 'violates' : 'violate';
    const verdict = isEdited ? 'The rule can still be broken' : 'The violation is hidden, not fixed';
    return `${verdict}: ${exact(now.violated)} of ${runs} still ${verb} ${property}${earlier}.`;
  }
  const none = `None of ${runs} violates ${property}${earlier}.`;
  return before?.violated === 0
    ? `${none} So they do not show whether ${isEdited ? 'the change matters' : 'it is fixed'}.`
    : none;
}
