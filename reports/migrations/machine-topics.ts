/** In 0.11.0, the finding of a machine named its command only in its message. */
import type { Fields } from './json-paths.ts';
import { isUpTo } from './releases.ts';

const rules: readonly unknown[] = ['broken', 'not-synchronous', 'outside-input', 'outside-state'];

/** The command of such a finding. Undefined for any other repro. */
export function unrecordedCommandOf(repro: {
  readonly version: string;
  readonly violation: Fields;
}): string | undefined {
  const { rule, message } = repro.violation;
  if (!isUpTo(11, repro) || !rules.includes(rule)) return undefined;
  return /^(?:Since )?([^\s(]+)\(/.exec(String(message))?.[1];
}
