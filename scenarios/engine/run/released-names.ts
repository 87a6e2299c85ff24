/**
 * Translates the older names of a run's options. Users may still pass them. Besides, the scenario and the
 * command line may come from different releases, and then one of them knows only the older names.
 */
import type { ClientProcess } from '../author/scenario.ts';
import type { RunOptions } from './run-contract.ts';
import type { Run } from './system-runtime.ts';
import type { VerifyOptions } from './verify-run.ts';

/** Both names of the option `withTimeline`. */
export const timelineOptions: readonly string[] = ['withTimeline', 'tellStory'];

export function wantsTimeline(options: RunOptions): boolean {
  return (options.withTimeline ?? options.tellStory) !== false;
}

export function wantsHistoryCheck(options: RunOptions): boolean {
  return (options.checkHistory ?? options.judgeHistory) !== false;
}

export function timelineListenerOf(options: RunOptions): RunOptions['onTimelineRecord'] {
  return options.onTimelineRecord ?? options.onStoryRecord;
}

/** Adds the older names to the options, for a runtime that may be of an earlier release. */
export function withReleasedOptions(run: Run): Run {
  const { withTimeline, checkHistory, onTimelineRecord } = run.options;
  const options = {
    ...run.options,
    ...(withTimeline !== undefined && { tellStory: withTimeline }),
    ...(checkHistory !== undefined && { judgeHistory: checkHistory }),
    ...(onTimelineRecord !== undefined && { onStoryRecord: onTimelineRecord }),
  };
  return { ...run, options };
}

/** The hash of the run that was checked, which a verification must arrive at, too. */
export function checkedHashOf(options: VerifyOptions): string | null {
  return options.judged;
}

export function checkedHashField(hash: string | null): Pick<VerifyOptions, 'judged'> {
  return { judged: hash };
}

/** The name of a random stream decides its numbers, so this one cannot change. */
export const SEARCH_STREAM = 'judge/search';

/** Whether all findings of this plan would only be effects of a wrong setting. */
export function isUnchecked(plan: { readonly world: object; readonly isUnjudged?: true }): boolean {
  return plan.isUnjudged === true;
}

export const uncheckedField = { isUnjudged: true } as const;

type FinalCheck = NonNullable<ClientProcess['judge']>;

/** The method with which a client makes the checks at the end of a run. */
export function finalCheckOf(client: ClientProcess): FinalCheck | undefined {
  return client.judge?.bind(client);
}

export function finalCheckField(finalCheck: FinalCheck): { judge: FinalCheck } {
  return { judge: finalCheck };
}
