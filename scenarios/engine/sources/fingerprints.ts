/** The parts that all kinds of fingerprints share. */
import { createHash } from 'node:crypto';

/** Checks that see one mistake from two sides. At one line, their findings are one. */
const relatedChecks: readonly (readonly string[])[] = [
  ['lost-updates', 'atomic-calls'],
  ['no-crashes', 'process-alive'],
  ['calls-end', 'calls-recover', 'handlers-end'],
];

/** Without the check itself. */
export function relatedChecksOf(property: string): readonly string[] {
  return relatedChecks.find((checks) => checks.includes(property))?.filter((one) => one !== property) ?? [];
}

export function digestOf(parts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);
}
