/**
 * The state of a thread that a run shares with its programs lives in modules. A scenario may import another
 * installation of Stormglass than the command that runs it, so a run reaches that state through its system.
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { Handlers } from '../../../properties/property.ts';
import {
  canNote,
  collectGarbage,
  digestsOfFiles,
  forgetFiles,
  outside,
} from '../../../sim/programs/index.ts';
import { placingEmitters, takeRefusals, undoLatePatches, withPrograms } from '../../../sim/programs/index.ts';
import type { Refusal } from '../../../sim/programs/index.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { protocols, withServers } from '../../../sim/programs/servers/index.ts';
import { checkNode } from './check-node.ts';
import { LaterListener } from './later-listener.ts';
import { review, type EndedRun, type Reviewed } from './review.ts';

/** A collection also drops optimized code. Small worlds would run a quarter slower, and never need one. */
const GROWTH_BYTES_MIN = 320 << 20;

/** The least that the heap has had since the last collection. */
let liveBytes = Infinity;

export interface Installation {
  /** Sets up the thread, calls `work`, and cleans up. Every world with programs is made and run inside it. */
  aroundRun<T>(work: () => T): T;
  /** Wraps a listener, so that it is not taken for a part of the program whose event is running. */
  readonly observer: typeof outside;
  /** Call it before each world that is checked. The run uses the returned listener for the user's. */
  beginWorld(listener: Handlers | undefined): {
    listener?: Handlers | undefined;
    end(run: EndedRun): Reviewed;
  };
  /** The digests of the files that the programs of the latest world have used. */
  readonly digestsOfFiles: typeof digestsOfFiles;
  /** Whether those files use a note that comes after its event. */
  readonly canNote: typeof canNote;
  /** Undoes what programs have changed in built-in classes. @returns whether they had changed any */
  reset(): boolean;
  /** Starts the built-in servers, and runs the jobs of the set-up, unless that is done. @throws CannotRun */
  prepare?(): void;
  /** The features that those jobs have used, and that are not simulated. */
  refusalsBefore?(): readonly Refusal[];
  warningsBefore?(): readonly string[];
}

export const thisInstallation: Installation = {
  aroundRun: (work) =>
    inUtc(() => {
      checkNode();
      collectEndedWorlds();
      return withServers(() => placingEmitters(() => withPrograms(work, protocols)));
    }),
  observer: outside,
  beginWorld(given) {
    // Errors and files of an earlier world do not count.
    takeRefusals();
    forgetFiles();
    const later = given && new LaterListener(given);
    const end = (run: EndedRun): Reviewed => {
      later?.end();
      return review(run);
    };
    return { listener: later?.on, end };
  },
  digestsOfFiles,
  canNote,
  reset: () => undoLatePatches().length > 0,
};

/**
 * Collects the garbage of ended worlds before the next one begins. The engine would do it in the middle of a
 * run: then it has to mark that world, too, and lets the heap grow to four times its size.
 */
function collectEndedWorlds(): void {
  const usedBytes = getHeapStatistics().used_heap_size;
  liveBytes = Math.min(liveBytes, usedBytes);
  // A collection costs as much as is alive, so it waits for as much garbage.
  if (usedBytes - liveBytes < Math.max(GROWTH_BYTES_MIN, liveBytes)) return;
  // By default, the classes that optimized code has seen outlive two collections, and with them their worlds.
  setFlagsFromString('--retain-maps-for-n-gc=0');
  collectGarbage();
  setFlagsFromString('--retain-maps-for-n-gc=2');
  liveBytes = getHeapStatistics().used_heap_size;
}
