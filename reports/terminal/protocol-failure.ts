/**
 * Prints the failure of a protocol such as Raft on one screen: the message of the finding, its proof, the
 * faults in force, the timeline, and the command that replays the run. If that is too long, lines of the
 * proof and steps of the timeline are left out. `why.ts` has the long form, which `--verbose` prints.
 */
import type { DetailRole } from '../../properties/finding.ts';
import { faultsByState } from '../result/finding-faults.ts';
import type { ExplainedViolation } from '../result/tally.ts';
import { mustStay, statesIn, timelineSentence, type TimelineStep } from '../timeline/step.ts';
import { sidesOf } from '../words/about-words.ts';
import { faultList } from '../words/fault-words.ts';
import { columns, counted, hanging, instant, label, wrap } from '../words/figures.ts';
import {
  drawnOptionsText,
  isWhole,
  messagesText,
  notShrunkSentence,
  otherSeedSentence,
  shareOf,
} from '../words/shrunk-words.ts';
import type { Style } from '../words/style.ts';
import {
  alsoViolatedLines,
  detailLine,
  evidenceLines,
  formatViolation,
  headLine,
  secondRunLines,
  replayHere,
  stateLines,
} from './why.ts';
import { detailOf } from '../../properties/finding.ts';

/** The whole output of a command with one failure fits in so many lines. */
export const screenLines = 45;

/** A failure that is too long loses lines of its proof and steps of its timeline, but keeps so many. */
const detailsMin = 6;
const stepsMin = 4;

const roleWeights = { context: 0, proof: 1, legend: 2, wrong: 3, field: 4 } as const;

/**
 * @param room the number of lines that the failure should fit in. The message, the expected and observed
 *   values and the fields of a wrong response are never cut, so they may make it longer
 */
export function formatProtocolFailure(violation: ExplainedViolation, room: number, style: Style): string[] {
  const { finding } = violation;
  const timeline = violation.timeline ?? [];
  if (timeline.length === 0) return formatViolation(violation, style);
  const { details = [] } = finding;
  const detailRoles = detailOf(finding, 'history')?.detailRoles;
  // A timeline has only one step for an event, so it may lack some of the evidence. That is shown above it.
  const notInTimeline = finding.evidence.filter(
    ({ text }) => !timeline.some((step) => step.text.includes(text)),
  );
  const proof =
    details.length > 0 ? details : evidenceLines(notInTimeline, violation).map((line) => line.slice(4));
  const format = (proofMax: number, steps: readonly TimelineStep[]): string[] => [
    headLine(violation, style),
    '',
    ...wrap(finding.message, columns - 2).map((line) => `  ${line}`),
    ...alsoViolatedLines(finding),
    ...secondRunLines(violation),
    ...(proof.length === 0 ? [] : ['']),
    ...someDetails(proof, proofMax, detailRoles).map(detailLine),
    '',
    ...facts(violation),
    ...timelineLines(steps, violation),
    ...stateLines(violation),
    '',
    ...replayHere(violation),
  ];
  const excess = format(proof.length, timeline).length - room;
  const proofMax = Math.max(detailsMin + fieldLinesIn(detailRoles), proof.length - excess);
  let steps = timeline;
  // A table of fields would push out the steps that say how the lock or the barrier came to its response.
  // Among changes of state, any step may be the faulty one.
  const canShorten = (): boolean =>
    detailOf(finding, 'history')?.fields === undefined &&
    statesIn(timeline).length === 0 &&
    steps.length > stepsMin &&
    !steps.every(mustStay);
  while (canShorten() && format(proofMax, steps).length > room) steps = withoutOne(steps);
  return format(proofMax, steps);
}

/** A history keeps its marked operations, the last ones first, and the line that explains the marks. */
function someDetails(
  details: readonly string[],
  max: number,
  roles?: readonly DetailRole[],
): readonly string[] {
  if (details.length <= max) return details;
  const more = `… ${counted(details.length - max + 1, 'line')} not shown`;
  if (roles === undefined) return [...details.slice(0, max - 1), more];
  const weight = (i: number): number => roleWeights[roles[i] ?? 'context'];
  const kept = [...details.keys()].sort((a, b) => weight(b) - weight(a) || b - a).slice(0, max - 1);
  return details.filter((_, i) => kept.includes(i)).toSpliced(fieldLinesIn(roles), 0, more);
}

/** The table of a wrong response's fields stands above the history, and is always shown whole. */
function fieldLinesIn(roles: readonly DetailRole[] = []): number {
  return roles.filter((role) => role === 'field').length;
}

/** The steps keep the numbers that they have on the page. */
function timelineLines(steps: readonly TimelineStep[], violation: ExplainedViolation): string[] {
  const widest = Math.max(...steps.map(({ at }) => instant(at).length));
  const all = violation.timeline?.length ?? 0;
  return [
    steps.length === all ? '  timeline' : `${label('timeline')}${steps.length} of ${all} steps`,
    ...steps.flatMap((step) =>
      hanging(
        `${String(step.number).padStart(4)}  ${instant(step.at).padStart(widest)}  `,
        timelineSentence(step, violation),
      ),
    ),
  ];
}

/**
 * Steps that only fill the timeline go first, then the earliest. Faults stay longest, and the deciding steps
 * always stay.
 */
function withoutOne(steps: readonly TimelineStep[]): readonly TimelineStep[] {
  const spares = steps.filter((step) => !mustStay(step));
  const spare =
    spares.find(({ rule }) => rule === 'near') ??
    spares.find(({ rule }) => rule !== 'fault' && rule !== 'host') ??
    spares[0];
  return steps.filter((step) => step !== spare);
}

function facts(violation: ExplainedViolation): string[] {
  const { finding, shrunkFrom: from } = violation;
  const rows = sidesOf(finding, violation).filter(([name]) => name !== 'about');
  if (finding.about?.group !== undefined) rows.push(['group', String(finding.about.group)]);
  for (const [i, { state, faults }] of faultsByState(violation).entries())
    rows.push([i === 0 ? 'faults' : '', `${state}: ${faultList(faults, violation)}`]);
  if (from !== undefined)
    rows.push(
      [
        isWhole(from) ? 'run size' : 'shrunk to',
        `${shareOf(from)}${from.isSmallest ? '' : ' (may shrink further)'}`,
      ],
      ['options', drawnOptionsText(from.after)],
      ['network', messagesText(from)],
      ['origin', otherSeedSentence(from)],
    );
  if (violation.whyNotShrunk !== undefined)
    rows.push(['not shrunk', notShrunkSentence(violation.whyNotShrunk)]);
  return rows.flatMap(([name, text]) => (text === '' ? [] : hanging(label(name), text)));
}
