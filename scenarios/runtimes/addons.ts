/** A run with native addons is outside the promise of one hash. */
import type { ServiceFacts } from '../../sim/faults.ts';

/** The packages whose addons any service may load. */
export function addonsIn({
  services = [],
}: {
  readonly services?: readonly ServiceFacts[] | undefined;
}): readonly string[] {
  return [...new Set(services.flatMap(({ addons = [] }) => addons))];
}
