/** The runtime of processes on ports: the built-in replica, and users' own protocols. */
import { inUtc } from '../../../sim/guest/index.ts';
import { leakDetector } from './leak-detector.ts';
import type { SystemRuntime } from './system-runtime.ts';

/** Setting up a world. */
const WORK_PER_WORLD = 500;

export const synchronousRuntime: SystemRuntime = {
  // Protocols must tolerate worse networks and clocks than usual.
  conditions: { ratePpm: 20_000, offsetUs: 500_000_000, driftPpm: 10_000 },
  isAsynchronous: false,
  tracesRequests: false,
  isSlow: false,
  workOf: (_hosts, events) => WORK_PER_WORLD + events,
  aroundRun: (work) => inUtc(() => leakDetector.during(work)),
  observer: (call) => call,
  beginWorld: (listener) => ({
    listener,
    end: ({ findings }) => ({ findings, undecided: [], unserved: null }),
  }),
  reset: () => false,
};
