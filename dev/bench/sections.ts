/** The sections of the benchmark, in the order in which they run. */
import { coreSections } from './core-sections.ts';
import type { Section } from './section.ts';
import * as checker from './sections/checker.ts';
import * as checkerGrid from './sections/checker-grid.ts';
import * as checkerTechniques from './sections/checker-techniques.ts';
import * as coordinationChaos from './sections/coordination-chaos.ts';
import * as accounts from './sections/accounts.ts';
import * as etcd from './sections/etcd.ts';
import * as groups from './sections/groups.ts';
import * as host from './sections/host.ts';
import * as manyKeys from './sections/many-keys.ts';
import * as manyWorlds from './sections/many-worlds.ts';
import * as profile from './sections/profile.ts';
import * as shrink from './sections/shrink.ts';
import * as simulator from './sections/simulator.ts';
import * as standardChaos from './sections/standard-chaos.ts';
import * as transactions from './sections/transactions.ts';
import { ownFile } from '../../scenarios/engine/input/own-files.ts';
import { existsSync } from 'node:fs';

/** The sections of `npm run bench`. Some need files of the repository. */
// By its path, because the testbed also builds without the lower layers.
const list = ownFile('dev/bench/backends/sections');
const ofLayers: readonly Section[] = existsSync(list) ? (await import(list.href)).sections : [];

export const allSections: readonly Section[] = [
  ...[standardChaos, coordinationChaos, simulator, manyWorlds],
  ...ofLayers,
  ...coreSections,
  ...[
    checkerGrid,
    checker,
    checkerTechniques,
    transactions,
    groups,
    host,
    manyKeys,
    accounts,
    etcd,
    shrink,
    profile,
  ],
];
