/** The step to tell where there is room for only one. */
import type { Timeline, TimelineStep } from './step.ts';

/** Undefined: no single step decided, or there is no timeline. */
export function whatMatters(timeline: Timeline): TimelineStep | undefined {
  return timeline.find(({ decides }) => decides === true);
}
