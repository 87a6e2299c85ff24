/**
 * Searches the timeline that the terminal shows for a line of a fixed function, or of its caller or callee.
 */
import type { Fix, Role } from './fixes.ts';

export interface NamedLine {
  readonly role: Role;
  /** The name of the function. */
  readonly name: string;
  /** `event_handler.js:143` */
  readonly place: string;
  /** False: only what still waits or the condition names it. */
  readonly isInSteps: boolean;
}

const STEPS_MAX = 25;
/** The best first. */
const roles: readonly Role[] = ['fixed', 'caller', 'callee'];

/** A line in the steps comes before any other. @param output of `run` for one seed */
export function namedLine(output: string, fix: Fix): NamedLine | undefined {
  const inSteps = bestLine(paragraphsIn(output, /^ {2}(timeline|trigger) /m), fix);
  const line = inSteps ?? bestLine(paragraphsIn(output, /^ {2}(pending|cause) /m), fix);
  return line && { ...line, isInSteps: inSteps !== undefined };
}

function bestLine(paragraphs: string, fix: Fix): Omit<NamedLine, 'isInSteps'> | undefined {
  // Each version is installed under an alias: `pg-8.9.0/lib/client.js`.
  const text = paragraphs.replaceAll(/-\d+\.\d+\.\d+[\w.-]*\//g, '/');
  const named = [...text.matchAll(/([\w@./-]+):(\d+)/g)].flatMap(([, file, line]) =>
    (Object.hasOwn(fix, file!) ? fix[file!]! : [])
      .filter(([, , first, last]) => first <= Number(line) && Number(line) <= last)
      .map(([role, name]) => ({ role, name, place: `${file!.split('/').at(-1)}:${line}` })),
  );
  return roles.flatMap((role) => named.filter((one) => one.role === role))[0];
}

/** Reads the last violation, which is the smallest run. Late steps are left out. */
function paragraphsIn(output: string, label: RegExp): string {
  const violation = output.split(/^✗ /m).at(-1)!;
  const lateSteps = new RegExp(String.raw`^ {2}(trigger)? +${STEPS_MAX + 1} +[\d,]+\.\d{3} s [^]*`, 'm');
  return violation
    .split('\n\n')
    .filter((paragraph) => label.test(paragraph))
    .map((paragraph) => paragraph.replace(lateSteps, ''))
    .join('\n');
}
