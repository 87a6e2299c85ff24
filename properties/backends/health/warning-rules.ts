/** Reports what a check finds: as a warning, as a violation, or not at all. */
import type { Violation } from '../../finding.ts';
import type { WatchContext } from '../../property.ts';
import { patternOf } from '../../programs/patterns.ts';

export interface WarningMatch {
  /** The same in every seed: a function, `INSERT INTO orders`, `POST /charges to bank`. */
  readonly subject: string;
  /** An option may also name the warning by these: its tables, keys, services and functions. */
  readonly names: readonly string[];
  readonly violation: Violation;
}

/**
 * The rules decide what becomes of one kind of warning. A text names a function of the clients, a table, a
 * key, an outside service, or the subject that a report gives. `*` stands for any text.
 */
export interface WarningRules {
  /** These warnings are not reported. */
  readonly except?: readonly string[];
  /** These warnings are violations; true: all. */
  readonly rule?: boolean | readonly string[];
}

/** @param option its name in `healthy()` */
export function reporter(
  context: WatchContext,
  option: string,
  { except = [], rule = false }: WarningRules,
): (found: WarningMatch) => void {
  return (found) => {
    const { subject, violation } = found;
    if (isAmong(found, except)) return;
    if (rule === true || (rule !== false && isAmong(found, rule)))
      return context.fail({ ...violation, topic: subject });
    const line = (name: string): string =>
      `healthy({ ${option}: { ${name}: ['${subject.replaceAll(/['\\]/g, '\\$&')}'] } })`;
    context.suspect(violation, { subject, toRule: line('rule'), toSilence: line('except') });
  };
}

function isAmong({ subject, names }: WarningMatch, patterns: readonly string[]): boolean {
  return patterns.map(patternOf).some((pattern) => [subject, ...names].some((name) => pattern.test(name)));
}
