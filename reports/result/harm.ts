/** Ranks findings by the harm that they do. */
import type { Finding } from '../../properties/finding.ts';

/** The worst first. `data`: it is wrong or lost. `defence`: one is missing, such as a timeout. */
export const harms = ['data', 'crash', 'hang', 'error', 'leak', 'defence'] as const;

export type Harm = (typeof harms)[number];

const byRule = new Map<string | undefined, Harm>([
  ['failed-assertion', 'data'],
  ['no-time-limit', 'defence'],
  ['after-silence', 'defence'],
  ['amplified', 'defence'],
  ['failed-start', 'defence'],
  ['could-not-run', 'hang'],
  ['no-end', 'hang'],
  ['pools', 'hang'],
  ['deadlocks', 'error'],
  ['rejects-after-work', 'error'],
  ['not-reentrant', 'error'],
]);

const byProperty = new Map<string, Harm>([
  ['process-alive', 'crash'],
  ['no-crashes', 'crash'],
  ['calls-end', 'hang'],
  ['calls-recover', 'hang'],
  ['handlers-end', 'hang'],
  ['background-resumes', 'hang'],
  ['progress', 'hang'],
  ['card-progress', 'hang'],
  ['card-errors', 'crash'],
  ['no-errors', 'error'],
  ['logged-errors', 'error'],
  ['no-leaks', 'leak'],
  ['stops-in-time', 'defence'],
  ['drains', 'defence'],
  ['replicas-used', 'defence'],
]);

/** All other checks, and those of users, check data. */
export function harmOf({ property, rule }: Pick<Finding, 'property' | 'rule'>): Harm {
  // Only an event that never ends has no rule.
  if (property === 'process-alive' && rule === undefined) return 'hang';
  return byRule.get(rule) ?? byProperty.get(property) ?? 'data';
}
