/** The entry point of the simulated Node. Code outside imports nothing else of it. */

/* Run programs. */
export { Kernel } from './kernel/kernel.ts';
export type { MachineState } from './kernel/kernel.ts';
export { timeCallbacks } from './kernel/callback-timer.ts';
export type { CallbackTimer } from './kernel/callback-timer.ts';
export { abandonEvent, withPrograms } from './kernel/run-scope.ts';
export { undoLatePatches } from './monkey-patches/monkey-patches.ts';
export { startProcess } from './node/child-process/bare-process.ts';
export { hiddenCauseOf } from './node/browser/page-fetch.ts';
export { tabOf } from './node/browser/tab.ts';
export { windowEventsOf } from './node/browser/window-events.ts';
export { takeZlibWarning } from './node/zlib/other-build.ts';
export { runGo } from './go/run-go.ts';
export type { GoBinary } from './go/binary.ts';
export { timingOf } from './program/timing.ts';
export { isLocal, plainAddress } from './network/addresses.ts';
export { machineCodec } from './network/codec.ts';
export type { CommandAnswer, CommandCall, CommandStub } from './program/command-stub.ts';
export type { Guest } from './program/guest.ts';
export type { Program, SetUpData, StandIn } from './program/program.ts';

/* Run code that belongs to no program. */
export { afterEvent, runWaiting } from './kernel/after-event.ts';
export { currentGuest, outside } from './program/current.ts';

/* Check Node and the settings of a program before a run. */
export { checkEngine } from './engine/check-engine.ts';
export { collectGarbage } from './engine/heap.ts';
export { ZONE_ADVICE } from './node/time/current-zone.ts';
export { zoneNamed } from './node/time/time-zone.ts';
export { namedNode, defaultNode } from './program/seen-node.ts';
export type { SeenNode } from './program/seen-node.ts';

/* Find and read the code of programs. */
export { isBuiltInProgram, isOwnCode } from './checkout/own-code.ts';
export { projectOf } from './checkout/project.ts';
export { takeAsSpelled } from './checkout/spelling.ts';
export { isLoaded, keepVariables, kindOf, onCompiled } from './load/code.ts';
export { countWith } from './load/counted.ts';
export type { CountedScript, ScriptWatch } from './load/counted.ts';
export { exportedNames } from './load/exported.ts';
export { MARK, markWith } from './load/marked.ts';
export type { Marking } from './load/marked.ts';
export { findFrom } from './load/resolve.ts';
export { readEntry, writeEntry } from './load/cache-entries.ts';
export { digestsOfFiles, forgetFiles } from './load/run-files.ts';
export { cacheFolder } from '../platform/cache-folder.ts';
export { readSyntax, transform } from './load/transform.ts';
export type { Path } from './load/transform.ts';
export { isWorkOfTimer, PROBES, watchWith } from './load/watched.ts';
export type { Watcher } from './load/watched.ts';
export { proxyTargets } from './program/watch-proxies.ts';

/* Explain an error of a program, and decide who is to blame. */
export {
  adviceForCauses,
  isAdviceForEnding,
  isAssertion,
  LISTENED_ON_PORT,
  MISSING_VARIABLES,
} from './blame/advice.ts';
export { PRINTED_LAST } from './blame/setback-words.ts';
export { whyNotUp } from './kernel/why-not-up.ts';
export { watchingVariables } from './node/process/environment.ts';
export { blameSimulatorFor } from './blame/causes.ts';
export {
  caughtRefusals,
  internalError,
  noteSimulatorError,
  type Refusal,
  takeRefusals,
} from './errors/simulator-errors.ts';
export { framesIn, realStack } from './errors/stack.ts';
export { signals } from './linux/numbers.ts';

/* Follow requests in a recorded run. */
export { Census } from './trace/census.ts';
export { OpenHandlers, type WaitingHandler } from './trace/handlers.ts';
export { countingListeners } from './trace/counted-listeners.ts';
export { placingEmitters } from './trace/emitters.ts';
export { completeErrors, errorText } from './trace/errors.ts';
export type { Tracer } from './trace/tracer.ts';
export { makeTracer } from './trace/tracer.ts';
export { tapNetwork, type OnRead, type SentPayload, type Wiretap } from './trace/wiretap.ts';
export { currentRequest, markAsBuiltIn, probeOf, workOn } from './trace/tracing.ts';
export type { DataUse } from './trace/tracing.ts';
export { untraced } from './trace/untraced.ts';
export { watchingTimers } from './trace/timer-places.ts';
export type { TimerRun } from './trace/timer-places.ts';

/* Find what programs leave open, and where they drop a promise. */
export type { WatchedConnection } from './waits/connections.ts';
export type { CodeLine } from './waits/frames.ts';
export type { Moment, Origin } from './waits/origin.ts';
export { PromiseProbe } from './waits/promise-probe.ts';
export { isDirect } from './waits/promises.ts';
export type { OpenPromise } from './waits/promises.ts';
export { canStep, Stepper } from './waits/stepper.ts';
export type { Statement } from './waits/stepper.ts';
export type { WatchedTimer } from './waits/timers.ts';
export { WaitWatch } from './waits/wait-watch.ts';
export type { Begun } from './waits/wait-watch.ts';
export { canNote } from './load/late-notes.ts';
