/** The checkers of what docs/core/client.md promises. README.md beside this file lists each promise. */
import type { Property } from '../../property.ts';
import { clientArrivalsTrue } from './arrivals-true.ts';
import { clientCallbacksTrue } from './callbacks-true.ts';
import { clientCallsEnd } from './calls-end.ts';
import { clientEndsClean } from './ends-clean.ts';
import { clientLocksWanted } from './locks-wanted.ts';
import { clientObserversExact } from './observers-exact.ts';
import { clientResultsTrue } from './results-true.ts';
import { clientSignalFirst } from './signal-first.ts';
import { clientWatchesExact } from './watches-exact.ts';

export const clientProperties: readonly Property[] = [
  clientResultsTrue,
  clientCallsEnd,
  clientSignalFirst,
  clientLocksWanted,
  clientWatchesExact,
  clientObserversExact,
  clientArrivalsTrue,
  clientCallbacksTrue,
  clientEndsClean,
];
