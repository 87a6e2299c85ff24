/** The traits of the kinds of system that run ordinary programs. */
import type { Traits } from '../data/traits.ts';

/** What `services()` makes. */
export const programTraits: Traits = {
  name: 'programs',
  showsByNotes: true,
  hasConnections: true,
  isAsynchronous: true,
  tracesRequests: true,
  mayLoadNativeCode: true,
  isSlow: true,
  isLarge: true,
  hasFindingIds: true,
  shrinkMs: 30_000,
  looksForCause: true,
};

/** A report card. The commands of a lock explain its mistake, so it needs no experiments. */
export const cardTraits: Traits = {
  ...programTraits,
  hasOwnSeedCount: true,
  mayBeIdle: true,
  shrinkMs: 5_000,
  looksForCause: false,
  hasOwnTable: true,
};

/**
 * The catalogue's scenarios of the public client. They are scheduled and printed with its other scenarios.
 */
export const publicClientTraits: Traits = { ...programTraits, isLarge: false };

export const publicClientScenarios = ['public-client', 'public-client-failovers'] as const;

export function runsPrograms(traits: Traits | undefined): boolean {
  return traits?.name === programTraits.name;
}
