/** The scenarios that come with the package, in the order in which they are listed. */
import { assert } from '../../core/assert.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { agentScenarios } from './agents.ts';
import { barriers } from './barriers.ts';
import { clients } from './clients.ts';
import { coordination } from './coordination.ts';
import conflictingWrites from './conflicting-writes.ts';
import coordinationChaos from './coordination-chaos.ts';
import copiesOnBadDisks from './copies.ts';
import { disks } from './disks.ts';
import { extraFaults } from './extra-faults.ts';
import { followers } from './followers.ts';
import { impliedCheckers } from './implied-checkers.ts';
import { leaders } from './leaders.ts';
import { leaseReads } from './lease-reads.ts';
import { links } from './links.ts';
import { locks } from './locks.ts';
import { many } from './many.ts';
import { members } from './members.ts';
import changingCode from './changing-code.ts';
import ownMachine from './own-machine.ts';
import { requests } from './requests.ts';
import { sizes } from './sizes.ts';
import { slices } from './slices.ts';
import standardChaos from './standard-chaos.ts';
import { stragglers } from './stragglers.ts';
import { unusual } from './unusual.ts';

/** A scenario, and what repros call it: functions cannot be stored. */
export interface CatalogueEntry {
  readonly name: string;
  /**
   * A URL of its own. Only its end is stored, which stays the same for ever, and no module needs to be there.
   */
  readonly file: string;
  readonly exportName: string;
  readonly scenario: Scenario;
}

const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';

const subjects = [
  leaders,
  locks,
  disks,
  members,
  barriers,
  agentScenarios,
  clients,
  [conflictingWrites, ownMachine, changingCode, coordinationChaos, standardChaos],
  many,
  stragglers,
  requests,
  followers,
  coordination,
  [...links, copiesOnBadDisks],
  leaseReads,
  slices,
  sizes,
  unusual,
];

/** A scenario whose promises depend on its faults names its own `extraFaults`. */
function withVary(written: Scenario): Scenario {
  const { name, spec } = written;
  assert(spec !== undefined, () => `${name} was not made by scenario()`);
  const properties = [...spec.properties, ...impliedCheckers(written)];
  return scenario({ vary: true, extraFaults, ...spec, properties });
}

/** All scenarios of the package, by subject. */
export const catalogue: readonly CatalogueEntry[] = subjects.flat().map((written) => ({
  name: written.name,
  file: new URL(`./${written.name}.${extension}`, import.meta.url).href,
  exportName: 'default',
  scenario: withVary(written),
}));
