/**
 * A recorded run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/), which draws who heard what from
 * whom: each step with its vector clock.
 *
 * The file is as ShiViz takes it for upload: its first line is the regular expression that reads the log, the
 * second, empty, is the delimiter of several executions, and the rest is the log, two lines a step:
 *
 *     4.182 s #3911 deliver: recovered term 3 and a log up to 117
 *     n2 {"n0":412,"n2":977}
 *
 * A host's own count begins with 1 and rises by one a step, as ShiViz demands. Clocks leave out hosts that
 * were not heard of.
 */
import { causalPast, causesOf, vectorClocks } from '../../properties/run/causality.ts';
import { exact, instant } from '../words/figures.ts';
import { hostName } from '../../properties/run/hosts.ts';
import { oneLine, formatObservation } from '../words/observation-words.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';
import { stepText } from '../words/step-words.ts';
import { conflictOf } from '../timeline/conflict.ts';
import type { Finding } from '../../properties/finding.ts';

/** The regular expression that reads the log, in ShiViz' syntax (and JavaScript's). */
export const shivizExpression = String.raw`(?<date>\S+ s) #(?<seq>\d+) (?<kind>\S+): (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})`;

/**
 * Steps that a log holds at most: ShiViz draws each as a circle, and more than a few thousand are no picture.
 */
export const shivizStepsMax = 10_000;

const observationsListed = 3;
/** Kinds that tell nothing beside the step itself. */
const dull = new Set(['fsyncStarted', 'recordsWritten', 'journaled', 'applied', 'folderSynced']);

/**
 * The log. Of a run of more than 10,000 steps the last ones that led to the finding, or of a run that held
 * the last ones; how many are left out stands in a line of its own, which the expression passes over. Clocks
 * then count the steps that are there, and order them as the run did.
 */
export function shivizLog(record: RunRecord, finding: Finding | null): string {
  const { steps, hosts } = record;
  const causes = causesOf(record);
  const conflict = finding === null ? [] : conflictOf(record, finding).map((one) => one.step);
  const count = steps.seq.length;
  const wanted =
    count <= shivizStepsMax || conflict.length === 0
      ? new Uint8Array(count).fill(1)
      : causalPast(causes, conflict);
  let room = shivizStepsMax;
  for (let step = count - 1; step >= 0; step -= 1) {
    if (wanted[step] === 0) continue;
    if (room > 0) room -= 1;
    else wanted[step] = 0;
  }
  const clocks = vectorClocks(record, causes, hosts, wanted);
  const lines = [shivizExpression, ''];
  if (clocks.size < count) lines.push(`${exact(count - clocks.size)} of ${exact(count)} steps are left out.`);
  for (const [step, clock] of clocks) {
    const kind = steps.kind[step] === '' ? 'step' : steps.kind[step]!;
    lines.push(`${instant(steps.at[step]!)} #${steps.seq[step]!} ${kind}: ${eventText(record, step)}`);
    lines.push(`${hostName(steps.host[step]!, record)} ${clockText(clock, record)}`);
  }
  return `${lines.join('\n')}\n`;
}

function clockText(clock: Int32Array, record: RunRecord): string {
  const parts: string[] = [];
  clock.forEach((value, host) => {
    if (value > 0) parts.push(`"${hostName(host, record)}":${value}`);
  });
  return `{${parts.join(',')}}`;
}

function eventText(record: RunRecord, step: number): string {
  const reported = observationsOf(record, step)
    .map((one) => one.observation)
    .filter(({ kind }) => !dull.has(kind));
  const words = reported.slice(0, observationsListed).map((one) => formatObservation(one, record));
  const more =
    reported.length > observationsListed ? [`and ${reported.length - observationsListed} more`] : [];
  return oneLine([stepText(record, step), ...words, ...more].join('; '));
}
