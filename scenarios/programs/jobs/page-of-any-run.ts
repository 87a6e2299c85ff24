/** Collects the data for the page of a run, which may be one of programs. */
import { logOf } from '../../../reports/programs/log/log.ts';
import { withProgramParts } from '../../../reports/programs/page/program-page.ts';
import { programTimeline } from '../../../reports/programs/program-timeline.ts';
import { conflictOf } from '../../../reports/timeline/conflict.ts';
import {
  pageOfRun,
  type MadePage,
  type PageRequest,
  type RecordedRun,
} from '../../engine/replay/page-of-run.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';

export function pageOfAnyRun(run: RecordedRun, request: PageRequest): MadePage {
  if (!runsPrograms(run.record.traits)) return pageOfRun(run, request);
  const made = pageOfRun(run, request, (record, finding) =>
    conflictOf(record, finding).length === 0
      ? []
      : programTimeline(record, logOf(record, finding), finding).timeline,
  );
  return { ...made, page: withProgramParts(made.page, run.record) };
}
