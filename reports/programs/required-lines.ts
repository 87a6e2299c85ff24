/** Finds the lines of a log that show the steps which every timeline must have. */
import type { Finding } from '../../properties/finding.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { conflictOf } from '../timeline/conflict.ts';
import { decidingSteps, type DecidingStep } from '../timeline/deciding-steps.ts';
import type { Line } from './log/line.ts';

/** A step that has no line of its own, such as one that only acknowledged a segment of TCP, adds none. */
export function requiredLines(record: RunRecord, log: readonly Line[], finding: Finding): readonly Line[] {
  const { steps, faults } = decidingSteps(record, finding, conflictOf(record, finding));
  const lines = new Set([
    ...steps.flatMap((one) => lineOf(record, log, one) ?? []),
    ...log.filter(({ fault, seq }) => fault !== undefined && faults.has(seq)),
  ]);
  return log.filter((line) => lines.has(line));
}

function lineOf(record: RunRecord, log: readonly Line[], deciding: DecidingStep): Line | undefined {
  const { step, role, observation } = deciding;
  const ofEvent = log.filter(({ seq }) => seq === record.steps.seq[step]);
  const own = ofEvent.filter(({ host }) => host === record.steps.host[step]);
  // The line of a crash also says when its host came back. One fault may take several hosts down.
  if (role === 'outage')
    return ofEvent.find(({ fault }) => fault !== undefined) ?? own.find(({ isCrash }) => isCrash);
  // A violating step is among the evidence, which stays anyway.
  if (role === 'violation') return undefined;
  if (observation !== undefined)
    return own.find(({ order }) => record.observations[order]?.observation === observation);
  const line = own.findLast(({ kind, isRoutine }) => carriers.has(kind) && isRoutine !== true);
  // A timeline joins a response to the line of its request.
  return line?.kind === 'answer'
    ? log.find(({ kind, request }) => kind === 'request' && request?.id === line.request?.id)
    : line;
}

/** The kinds of line that describe a message. */
const carriers: ReadonlySet<Line['kind']> = new Set(['request', 'answer', 'data']);
