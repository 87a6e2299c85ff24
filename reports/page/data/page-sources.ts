/**
 * The sources for all parts of a page: the record, the conflict, and its causal past. They are computed once.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import { causalPast, causesOf } from '../../../properties/run/causality.ts';
import { roleSpans, type RoleSpan } from '../../../properties/run/roles.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { conflictOf, subjectOf, type TimelineSources, type Subject } from '../../timeline/conflict.ts';
import { isRoutine } from '../../timeline/messages.ts';
import type { Timeline } from '../../timeline/step.ts';
import type { Finding } from '../../../properties/finding.ts';

export interface PageSources extends Omit<TimelineSources, 'subject'> {
  readonly finding: Finding | null;
  readonly timeline: Timeline;
  readonly subject: Subject | null;
  /** The steps of the timeline, in its order; -1 where a step is none of a host, or is not recorded. */
  readonly timelineSteps: readonly number[];
  readonly roles: readonly RoleSpan[];
  /** Whether the message with this index only keeps things as they are. */
  readonly isRoutine: (message: number) => boolean;
}

export function sourcesOf(record: RunRecord, finding: Finding | null, timeline: Timeline): PageSources {
  const conflict = finding === null ? [] : conflictOf(record, finding);
  const causes = causesOf(record);
  const past = causalPast(
    causes,
    conflict.map((one) => one.step),
  );
  const subject = finding === null ? null : subjectOf(record, conflict, finding);
  const roles = roleSpans(record);
  // In a user's protocol, a name says nothing: a message called `heartbeat` may be all that it sends.
  const hasOwnMessages =
    record.traits?.showsByNotes !== true && (record.states !== undefined || roles.length === 0);
  return {
    record,
    finding,
    timeline,
    causes,
    past,
    conflict,
    subject,
    timelineSteps: stepsOf(record, timeline),
    roles,
    isRoutine: (message) => !hasOwnMessages && isRoutine(record.messages.label[message]!),
  };
}

function stepsOf({ steps }: RunRecord, timeline: Timeline): number[] {
  return timeline.map(({ seq, node }) => {
    let step = countWhile(steps.seq.length, (i) => steps.seq[i]! < seq);
    while (steps.seq[step] === seq && steps.host[step] !== node) step += 1;
    return steps.seq[step] === seq ? step : -1;
  });
}
