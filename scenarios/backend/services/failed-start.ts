/** Words for a program that has failed at its start. Their first line has the cause. */
import { inOneLine } from '../../../core/text/visible.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';

const PRINTED = 'It printed last:';
const VARIABLES = 'It read variables that are not in its environment';
const CAUSE_MAX = 300;
/** The likeliest first. */
const signsOfCause = [
  /(Error|Exception)( \[\w+\])?: /,
  /\b(missing|required|must|invalid|not (set|defined|found))\b/i,
  /\b(error|fatal|fail\w*|cannot|could not)\b/i,
];

/**
 * @param message how it has ended, such as `api threw: Error: no licence`
 * @param details as those of a finding: places, printed lines and advice
 * @param where a sentence that says when it happened
 * @returns the lines of a `CannotRun`
 */
export function causeFirst(message: string, details: readonly string[], where: string): string {
  // An exit code says nothing, so the cause is in what the program printed or lacked.
  const cause = /\bexit code \d+\.?$/.test(message) ? causeIn(details) : undefined;
  const lines = cause === undefined ? [message] : [cause, message];
  return [...lines.map(inOneLine), where, ...details].join('\n  ');
}

/** For a run that a workload makes before the seeds, and in which the system has not come up. */
export function failedStart(message: string, details: readonly string[]): CannotRun {
  return new CannotRun(
    'BAD_START',
    causeFirst(message, details, 'The system did not start, although no fault was injected.'),
    'Correct that program, or its entry in services().',
  );
}

function causeIn(details: readonly string[]): string | undefined {
  const after = details.includes(PRINTED) ? details.slice(details.indexOf(PRINTED) + 1) : [];
  const printed = after.filter((line) => line.startsWith(' ') && /\w/.test(line));
  const telling = signsOfCause.map((sign) => printed.findLastIndex((line) => sign.test(line)));
  const at = telling.find((index) => index >= 0) ?? printed.length - 1;
  if (at < 0) return details.find((line) => line.startsWith(VARIABLES));
  // A heading such as "Invalid settings:" has its reasons below.
  const end = printed[at]!.trimEnd().endsWith(':') ? printed.length : at + 1;
  return inOneLine(printed.slice(at, end).join('\n')).trim().slice(0, CAUSE_MAX);
}
