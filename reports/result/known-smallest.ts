/**
 * Fills `smallest` and `smallest.explanation` in a result, where Stormglass knows them without a search.
 * Programs that read results rely on both fields. Reports for people do without them, because they would only
 * repeat the finding.
 */
import type { Explanation } from '../timeline/explanation.ts';
import type { Counters } from './counts/counters.ts';
import { isRaftOfProgram } from './counts/raft-messages.ts';
import type { ExplainedViolation, ViolationKind } from './tally.ts';
import { treatmentOf } from '../layer.ts';
import { hasKnownCause, breachOf } from '../../properties/finding.ts';

type Runs = Pick<ViolationKind, 'example' | 'smallest'>;

/** The smallest run as a result stores it. If there is no smaller one, it is the run that was found. */
export function storedSmallest(
  { example, smallest }: Runs,
  counters?: Counters,
): ExplainedViolation | undefined {
  const isOfRaft = breachOf(example.finding) !== undefined || isRaftOfProgram(counters);
  const isScripted = treatmentOf(example.finding).isSmallest === true;
  const run = smallest ?? (isOfRaft || isScripted ? asItsOwnSmallest(example, isScripted) : undefined);
  if (run === undefined || !isOfRaft) return run;
  return { ...run, explanation: run.explanation ?? knownExplanation(run) };
}

/** Undoes `storedSmallest`, so that a report reads the same when it is made from a result. */
export function withoutKnownSmallest({ example, smallest: stored }: Runs): Runs {
  if (stored?.shrunkFrom === undefined) return { example };
  const { explanation, ...unexplained } = stored;
  const isKnown = explanation?.runs === 0 && explanation.condition === knownExplanation(stored).condition;
  const smallest: ExplainedViolation = isKnown ? unexplained : stored;
  const { before, after } = stored.shrunkFrom;
  const isExample =
    smallest.explanation === undefined &&
    smallest.repro === example.repro &&
    smallest.finding.seq === example.finding.seq &&
    JSON.stringify(before) === JSON.stringify(after);
  return isExample ? { example: { ...example, size: after } } : { example, smallest };
}

/** @param isSmallest as in `Treatment` */
function asItsOwnSmallest(example: ExplainedViolation, isSmallest: boolean): ExplainedViolation | undefined {
  const { seed, repro, size } = example;
  return size && { ...example, shrunkFrom: { seed, repro, before: size, after: size, isSmallest } };
}

function knownExplanation({ finding }: ExplainedViolation): Explanation {
  const withoutRuns = { also: [], waits: [], runs: 0 };
  if (!hasKnownCause(finding)) {
    const condition = 'No experiments were made on this run, so its cause is not known.';
    return { ...withoutRuns, outcome: 'open', condition, isComplete: false };
  }
  const { message, headline = message } = finding;
  return { ...withoutRuns, outcome: 'condition', condition: message, cause: headline, isComplete: true };
}
