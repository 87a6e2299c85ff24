/** The loop that all tests of `atomicCalls()` share: it runs their trials in a budget, and notes failures. */
import { requestsIn, type Subject, type Trial } from '../plan/trial.ts';
import type { Settings } from '../plan/options.ts';
import type { Asking, Checked, TrialChecker, Progress, Search, Suspect, TrialKind } from './kind.ts';

/** A heavier suspect takes the place of an earlier one of the same mistake only if that weighs no more. */
const SMALL_WEIGHT_MAX = 2;

/** It goes on after a suspect, because a small difference may hide a large one. */
export function* searchSubject<T extends Trial>(
  kind: TrialKind<T>,
  subject: Subject<T['case']>,
  checker: TrialChecker,
  progress: Progress<T>,
): Asking<Trial, void> {
  const { name, depth } = subject;
  const search: Search<T> = { subject, checker, progress, seen: new Set() };
  for (const given of subject.cases) {
    const listed = progress.left.has(given) ? yield* kind.trialsOf(given, search) : null;
    if (listed === null) continue;
    const trials = checker.leftOut.take('trials', name, listed, kind.cost);
    let undecided = 0;
    for (const trial of trials) {
      const checked = yield* kind.check?.(trial, search) ?? checkByVerdict(kind, trial, checker);
      undecided += Number(checked === 'undecided');
      progress.hasVerdict ||= checked !== 'undecided';
      if (typeof checked === 'string') continue;
      if (checker.settings.exceptsFinding(kind.nameOf(checked.trial.case), checked.data)) {
        checker.leftOut.add({
          subject: name,
          reason: `except accepts its finding in ${checked.data.join(', ')}`,
        });
        continue;
      }
      progress.suspects.push(checked);
      // Each trial takes a world of its own here.
      if (checker.isRestoring || !checked.isHarmful || isSmall(checked)) continue;
      return checker.leftOut.add({
        subject: name,
        reason:
          'its result depends on the memory of a program, so its test ended at the first suspected race',
      });
    }
    if (undecided > 0 && depth === 'all')
      checker.leftOut.add({ subject: name, reason: 'some of its trials had no verdict' });
    if (kind.retries !== true || undecided === 0 || undecided < trials.length) progress.left.delete(given);
    if (depth !== 'all' && progress.hasVerdict) break;
  }
  if (depth !== 'all') progress.left.clear();
}

export function* checkByVerdict<T extends Trial>(
  kind: TrialKind<T>,
  trial: T,
  checker: TrialChecker,
): Asking<T, Checked<T>> {
  const verdict = yield* kind.verdict(trial, yield trial, checker);
  if (verdict.state !== 'found') return verdict.state;
  const { state: _, described, ...harm } = verdict;
  return { ...harm, trial, data: described.violation.mistake.data };
}

/**
 * Whether a suspect shows more than an earlier one. A mistake keeps its first finding, unless that is small.
 */
export function outweighs(suspect: Suspect, earlier: Suspect): boolean {
  return (
    (suspect.weight ?? 0) > (earlier.weight ?? 0) && (isSmall(earlier) || suspect.mistake !== earlier.mistake)
  );
}

function isSmall({ weight = Infinity }: Suspect): boolean {
  return weight <= SMALL_WEIGHT_MAX;
}

export function isAccepted<T extends Trial>(
  kind: TrialKind<T>,
  given: T['case'],
  settings: Settings,
): boolean {
  return (
    kind.isAccepted?.(given, settings) ??
    settings.exceptsSubject(kind.nameOf(given), requestsIn(given.parties))
  );
}

/**
 * The fresh runs of one verdict have different numbers, and so other clocks and ids. Repros depend on them.
 */
export function runNumberOf<T extends Trial>(kind: TrialKind<T>, { schedule, repeat }: T): number {
  const VARIANTS = 3;
  return kind.variantOf(schedule) + VARIANTS * repeat;
}
