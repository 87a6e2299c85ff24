/** Words for a program that has failed at its start. Their first line has the cause. */
import { inOneLine } from '../../../core/text/visible.ts';
import { NOT_READY } from '../../../reports/result/idle-runs.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { MISSING_VARIABLES, PRINTED_LAST } from '../../../sim/programs/index.ts';

const CAUSE_MAX = 300;
const thrown = /(Error|Exception)( \[\w+\])?: /;
const complaint =
  /\b(missing|is required|must|invalid|not (set|defined|found)|error|fatal|fail\w*|cannot|could not|unable|refused|denied)\b/i;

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

/** The same, if a program has not crashed, but never got ready. @param unserved as in the result of a run */
export function neverReady(unserved: string): CannotRun {
  const message = `${unserved.replace(`${NOT_READY}: `, '').replace(/\.$/, '')}.`;
  const printed = (message.split(PRINTED_LAST)[1]?.match(/(?<= ").*?(?="[ .])/g) ?? []).map(
    (line) => ` ${line}`,
  );
  const cause = printed.some((line) => complaint.test(line))
    ? causeIn([PRINTED_LAST, ...printed])
    : undefined;
  return cause === undefined ? failedStart(message, []) : failedStart(cause, [message]);
}

export function causeIn(details: readonly string[]): string | undefined {
  const after = details.includes(PRINTED_LAST) ? details.slice(details.indexOf(PRINTED_LAST) + 1) : [];
  const printed = after.filter((line) => line.startsWith(' ') && /\w/.test(line)).map(withoutJson);
  const telling = [thrown, complaint].map((sign) => printed.findLastIndex((line) => sign.test(line)));
  const at = telling.find((index) => index >= 0) ?? printed.length - 1;
  if (at < 0) return details.find((line) => line.startsWith(MISSING_VARIABLES));
  // A heading such as "Invalid settings:" has its reasons below.
  const end = printed[at]!.trimEnd().endsWith(':') ? printed.length : at + 1;
  return inOneLine(printed.slice(at, end).join('\n')).trim().slice(0, CAUSE_MAX);
}

/** The messages of a line of pino or winston, which may be cut off. */
function withoutJson(line: string): string {
  const messages = line.trim().startsWith('{')
    ? line.match(/(?<="(?:msg|message)":")(?:\\.|[^"\\])+/g)
    : null;
  return messages?.join(': ').replace(/\\n\s*/g, ' ') ?? line;
}
