/** The sections of `stormglass consensus-bench`. Their names and the ids of their figures never change. */
import type { Section } from './section.ts';
import * as barriers from './sections/barriers.ts';
import * as checkers from './sections/checkers.ts';
import * as conflicts from './sections/conflicts.ts';
import * as elections from './sections/elections.ts';
import * as locks from './sections/locks.ts';
import * as replication from './sections/replication.ts';
import * as worldSpeed from './sections/world-speed.ts';

// `dev/build/build.mjs` puts the files of these sections into the package.
export const coreSections: readonly Section[] = [
  elections,
  replication,
  locks,
  barriers,
  conflicts,
  worldSpeed,
  checkers,
];
