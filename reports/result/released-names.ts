/**
 * Results are handed to users and stored as they are, so their fields keep the names of the first release:
 * `story` for the timeline, `suspicions` for warnings, `reach` for coverage goals and `judged` for checked.
 * All other source reads such a field with a function `…Of`, and writes it by spreading a `…Field`.
 */
import type { Timeline } from '../timeline/step.ts';

export type TimelineKey = 'story';

/** A run or a violation, with its timeline if that was made. */
export interface WithTimeline<Steps = Timeline> {
  readonly story?: Steps | undefined;
}

export function timelineOf<Run extends WithTimeline<unknown>>(run: Run): Run['story'] {
  return run.story;
}

export function timelineField<Steps extends readonly unknown[] | undefined>(
  timeline: Steps,
): { readonly story: Steps } {
  return { story: timeline };
}

export function withoutTimeline<Run extends WithTimeline<unknown>>({
  story: _,
  ...rest
}: Run): Omit<Run, 'story'> {
  return rest;
}

/** The result of a seed, or the sums of a scenario. */
interface WithWarnings<One = unknown> {
  readonly suspicions?: readonly One[] | undefined;
}

/** Undefined if there are none. */
export function warningsOf<Result extends WithWarnings>(result: Result): Result['suspicions'] {
  return result.suspicions;
}

export function warningsField<Warnings extends readonly unknown[] | undefined>(
  warnings: Warnings,
): { readonly suspicions: Warnings } {
  return { suspicions: warnings };
}

export function setWarnings<One>(
  tally: { suspicions?: readonly One[] | undefined },
  warnings: readonly NoInfer<One>[] | undefined,
): void {
  tally.suspicions = warnings;
}

/** The first word in the name of a warning's test case. CI systems follow a test case by its name. */
export const JUNIT_WARNING = 'suspicion';

/** The coverage goals of a scenario, or their names in its description. */
export function goalsOf<Holder extends { readonly reach?: unknown }>(scenario: Holder): Holder['reach'] {
  return scenario.reach;
}

export function goalsField<Goal>(goals: readonly Goal[]): { readonly reach: readonly Goal[] } {
  return { reach: goals };
}

export function withoutGoals<Spec extends { readonly reach?: unknown }>({
  reach: _,
  ...rest
}: Spec): Omit<Spec, 'reach'> {
  return rest;
}

/** How often each coverage goal was met, by its name. */
type GoalHits = { [name: string]: number };

export function goalHitsOf(result: { readonly reach: GoalHits }): GoalHits {
  return result.reach;
}

export function goalHitsField(hits: GoalHits): { readonly reach: GoalHits } {
  return { reach: hits };
}

type GoalSentences = readonly { readonly name: string; readonly sentence: string }[];

export function goalSentencesOf(about: { readonly reachSentences?: GoalSentences }): GoalSentences {
  return about.reachSentences ?? [];
}

export function goalSentencesField(sentences: GoalSentences): { readonly reachSentences: GoalSentences } {
  return { reachSentences: sentences };
}

/** The number of operations that models of linearizability have checked. */
export function checkedOperationsOf(counts: { readonly operationsJudged: number }): number {
  return counts.operationsJudged;
}

export function checkedOperationsField(count: number): { readonly operationsJudged: number } {
  return { operationsJudged: count };
}

/** The time that checking the history of a run took. */
export function checkMsOf(result: { readonly judgeMs: number }): number {
  return result.judgeMs;
}

export function checkMsField(ms: number): { readonly judgeMs: number } {
  return { judgeMs: ms };
}
