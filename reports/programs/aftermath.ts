/**
 * The end of the timeline for something that never happened. Its evidence is early, such as the note that a
 * job was taken, and what went wrong comes later, among minutes of timers and heartbeats.
 */
import type { Finding } from '../../properties/finding.ts';
import { firstOfEach } from '../../properties/map-entries.ts';
import { inOrderOfRun, type Line } from './log/line.ts';

/** So many of each are certain to be shown: the first ones, which are nearest to the evidence. */
const FAULTS_MAX = 4;
const ERRORS_MAX = 3;

/**
 * Keeps of the lines after the evidence only the faults, restarts and errors, and adds one for the end.
 * @param named the ids of lines that experiments have named, which stay, too
 * @returns also the ids of the later lines that a timeline must show
 */
export function untilEnd(
  all: readonly Line[],
  finding: Finding,
  named: readonly string[] = [],
): { readonly log: readonly Line[]; readonly aftermath: ReadonlySet<string> } {
  const last = all.findLast(({ isEvidence }) => isEvidence === true);
  if (finding.lastsToEnd !== true || last === undefined || last.at === finding.at)
    return { log: all, aftermath: new Set() };
  const later = all.filter((line) => inOrderOfRun(line, last) > 0);
  const faults = later.filter(({ kind }) => kind === 'fault' || kind === 'host');
  const errors = errorsIn(later);
  const end = endLine(finding, null, 'the run ended, and the check still failed');
  const kept = new Set([...faults, ...errors]);
  const isKept = (line: Line): boolean =>
    inOrderOfRun(line, last) <= 0 || kept.has(line) || named.includes(line.id) || isOfCitedCall(line, last);
  const shown = [...faults.slice(0, FAULTS_MAX), ...errors.slice(0, ERRORS_MAX), end];
  return { log: [...all.filter(isKept), end], aftermath: new Set(shown.map(({ id }) => id)) };
}

function isOfCitedCall({ strand }: Line, evidence: Line): boolean {
  return strand?.call != null && strand.call === evidence.strand?.call;
}

/** One of each kind: what programs have printed as an error, and what has ended one. */
export function errorsIn(lines: readonly Line[]): readonly Line[] {
  const errors = lines.filter(
    ({ kind, isBad, isUncaught, error }) =>
      (kind === 'printed' && isBad === true && isUncaught !== true) || error?.isFatal === true,
  );
  return firstOfEach(errors, ({ shape }) => shape);
}

/** A line at the end of the run. */
export function endLine({ seq, at }: Finding, host: number | null, text: string): Line {
  const about = { strand: null, processes: '', shape: text, id: `end ${text}` };
  return { kind: 'host', seq, at, order: Number.MAX_SAFE_INTEGER, host, text, ...about };
}
