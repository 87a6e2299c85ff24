/**
 * Violations that may be no mistake of the services, because one of their programs has disturbed the others.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { SeedOutcome } from '../../../reports/result/tally.ts';

const SHOWN_MAX = 3;

/** @param shared names of classes that a program changed for all hosts of the run */
export function doubtsOf(
  findings: readonly Finding[],
  hosts: number,
  shared: readonly string[],
): SeedOutcome['undecided'] {
  if (hosts === 1 || shared.length === 0) return [];
  const what = shared.slice(0, SHOWN_MAX).join(', ') + (shared.length > SHOWN_MAX ? ' …' : '');
  return findings.map(({ property, message }) => ({
    property,
    message: `a program changed ${what} while it ran, and all hosts of the run share that. So this may be no mistake of theirs: "${message}". Make the change while the program loads its modules: then only that program has it.`,
  }));
}
