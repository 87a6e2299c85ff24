/** The kind of system that runs ordinary programs, which `services()` makes. */
import { lockstep, type Divergence } from '../../../sim/lockstep.ts';
import type { World } from '../../../sim/world.ts';
import { kindOf, type Conditions, type OfKind, type SystemKind } from '../../engine/author/system-kind.ts';
import { runTwice } from '../../engine/run/verify-run.ts';
import { shrinkSteps } from '../shrink/steps.ts';
import { aroundPlan, type ProgramRuntime } from './around-plan.ts';
import { thisInstallation, type Installation } from './installation.ts';
import { makeProgramWorld } from './program-world.ts';
import { runPrograms } from './run-programs.ts';
import { explainPrograms } from './timeline.ts';
import type { Traits } from '../../../properties/data/traits.ts';
import { programTraits } from '../../../properties/programs/traits.ts';
import { syncingLostFolders } from './lost-folders.ts';
import { doubtingBlamedClocks } from './blamed-clocks.ts';
import { kindsOfPrograms } from './observations.ts';

/** Programs load their packages on each host, and handle an event in about a quarter of a millisecond. */
const WORK_PER_HOST = 15_000;
const WORK_PER_EVENT = 300;

// The timeouts of programs are right in a data centre whose clocks follow NTP. Only faults may break what
// they rely on.
const conditions: Conditions = {
  ratePpm: 100,
  offsetUs: 2_000,
  driftPpm: 1,
  disk: { tears: 'ends', writeBackUs: 30_000_000, freesSpace: true },
};

export function programKind(own: Partial<Installation> = {}): SystemKind {
  return {
    traits: programTraits,
    isTrusted: true,
    conditions,
    workOf: (hosts, events) => WORK_PER_HOST * hosts + WORK_PER_EVENT * events,
    runtime: programRuntime({ ...thisInstallation, ...own }),
    followUps: [syncingLostFolders, doubtingBlamedClocks],
    shrinkSteps,
    observations: kindsOfPrograms,
  };
}

/** A system of programs with other traits, such as those of a report card. */
export function withTraits<S extends OfKind>(system: S, traits: Traits): S {
  return { ...system, kind: { ...kindOf(system), traits } };
}

function programRuntime(installation: Installation): ProgramRuntime {
  return {
    ...installation,
    aroundRun(work) {
      installation.prepare?.();
      return installation.aroundRun(work);
    },
    run: runPrograms,
    withWorld: (run, work) => aroundPlan(run, () => work(makeProgramWorld(run, () => {}).world)),
    explain: (run, finding) => aroundPlan(run, () => explainPrograms(run, finding)),
    verify: (run, options) =>
      aroundPlan(run, () =>
        runTwice(run, options, makeProgramWorld, (make) => {
          const found = lockstep(make, make, options.onProgress);
          // Two worlds at once disturb one another if their programs change built-in classes.
          return found !== null && installation.reset() ? oneByOne(make, installation) : found;
        }),
      ),
  };
}

/** Runs two worlds, and compares how they end. */
function oneByOne(make: () => World, installation: Installation): Divergence | null {
  const [first, second] = [1, 2].map(() => {
    const world = make();
    while (world.step());
    installation.reset();
    return world;
  });
  if (first!.agreesWith(second!)) return null;
  const message = 'Two runs of the seed ended differently.';
  return { seq: Math.min(first!.events, second!.events), a: null, b: null, message };
}
