/**
 * A *step* is a request or a file operation of the lock library under test. Its key, such as
 * `releasing DEL lock:*`, is the same in every run and for every caller. So a checker can look up the source
 * line of a step, and findings of different runs can be matched.
 */
import type { RequestFacts } from '../../../core/observe-requests.ts';

/** A caller that has not entered is `asking`. `releasing` goes on after its call has returned. */
export type CallPhase = 'asking' | 'inside' | 'releasing';

/** @param label what `requestLabel` or `fileLabel` returns */
export function stepKey(phase: CallPhase, label: string): string {
  // With `severalNames`, the harness calls its locks a, b and c, and one line deals with all of them.
  return `${phase} ${label.replaceAll(/\b[abc]\b/g, '*')}`;
}

export function isOfRelease(step: string): boolean {
  return step.startsWith(stepKey('releasing', ''));
}

/**
 * A renewal that is held up, or sent again, may arrive when the work has ended. It is still that step.
 * @param learnt the keys of the steps that runs without faults have made
 */
export function learntStepKey(phase: CallPhase, label: string, learnt: readonly string[]): string {
  const own = stepKey(phase, label);
  const renewal = stepKey('inside', label);
  return phase === 'releasing' && !learnt.includes(own) && learnt.includes(renewal) ? renewal : own;
}

/** `SET lock:*`. Drivers send the text of a script once, and later only its digest. */
export function requestLabel({ shape, scriptHash }: RequestFacts): string {
  return scriptHash === undefined ? shape : `script ${scriptHash.slice(0, 12)}`;
}

/** `unlink /tmp/orders.#`, because numbers and ids in a path differ from call to call. */
export function fileLabel(call: string, path: string): string {
  return `${call} ${path.replaceAll(/[\w-]*\d[\w-]*/g, '#')}`.trim();
}
