/** The scenarios that come with the package, in the order in which they are listed and run. */
import type { Scenario } from '../../engine/author/scenario.ts';
import { agentScenarios } from './agents.ts';
import { barriers } from './barriers.ts';
import { coordination } from './coordination.ts';
import conflictingWrites from './conflicting-writes.ts';
import coordinationChaos from './coordination-chaos.ts';
import copiesOnBadDisks from './copies.ts';
import { disks } from './disks.ts';
import { followers } from './followers.ts';
import { leaders } from './leaders.ts';
import { leaseReads } from './lease-reads.ts';
import { links } from './links.ts';
import { locks } from './locks.ts';
import { many } from './many.ts';
import { members } from './members.ts';
import { requests } from './requests.ts';
import { sizes } from './sizes.ts';
import { slices } from './slices.ts';
import standardChaos from './standard-chaos.ts';
import { stragglers } from './stragglers.ts';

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

/** All scenarios of the package, in the order in which they run. */
export const catalogue: readonly CatalogueEntry[] = [
  ...[
    ...leaders,
    ...links,
    ...disks,
    ...stragglers,
    ...followers,
    ...slices,
    ...leaseReads,
    ...sizes,
    ...locks,
    ...barriers,
    ...coordination,
    ...agentScenarios,
  ],
  ...[
    ...members,
    conflictingWrites,
    coordinationChaos,
    standardChaos,
    ...many,
    ...requests,
    copiesOnBadDisks,
  ],
].map((scenario) => ({
  name: scenario.name,
  file: new URL(`../../catalogue/${scenario.name}.${extension}`, import.meta.url).href,
  exportName: 'default',
  scenario,
}));
