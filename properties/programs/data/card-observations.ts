/**
 * The observations of the harness that makes report cards. The harness owns the critical section, so each of
 * them is made at the instant of its event. `worker` numbers the processes that load the user's adapter, from
 * 0. `call` is the `id` of a caller's operation.
 *
 * A *script* is a run that tries one fault at one moment of one caller, its *victim*. The other callers that
 * want the lock meanwhile are its *rivals*.
 */
import type { ProcessHit } from '../../../core/process-hit.ts';

/**
 * A worker makes a step when it sends something to a server, or begins an asynchronous call of `fs`. Faults
 * aim at the kind of a step.
 */
export type StepKind =
  /** It asked for a lock that had room, or had just arrived at a barrier. */
  | 'stepToTake'
  | 'stepToWait'
  /** It only held the lock, so the step is most likely a renewal. */
  | 'stepToKeep'
  | 'stepToRelease';

/**
 * What the victim of a script is doing. It `takes` a free lock or arrives at a barrier, `waits` for others,
 * `takes-over` once they have left, `keeps` the lock during its work, or `releases` it.
 */
export type VictimPhase = 'takes' | 'waits' | 'takes-over' | 'keeps' | 'releases';

/** A moment of the victim at which a script can begin its fault. */
export type Moment =
  /** Data has just left for this host. */
  | { what: 'sends'; to: number; bytes: number }
  /** An asynchronous system call is about to act. `path` is empty for a call on an open file. */
  | { what: 'calls'; call: string; path: string }
  /** Its work begins. */
  | { what: 'works' }
  /** Those that it waits for are about to leave the lock, or to complete the barrier. */
  | { what: 'is-due' };

export type CardObservation =
  /**
   * The harness called the adapter. It calls again, with the same `call`, until the work has run. `process`
   * names the worker for people. A barrier has one name, and no work.
   */
  | {
      kind: 'cardAsked';
      call: number;
      caller: number;
      worker: number;
      process: string;
      names: readonly string[];
      mode: 'write' | 'read';
      workMs: number;
      generation: number;
    }
  /** The adapter called `work`. `token`: its digits. `signal`: the state of the one that it passed. */
  | { kind: 'cardEntered'; call: number; token: string | null; signal: 'none' | 'live' | 'aborted' }
  /** The signal that `work` got has aborted. */
  | { kind: 'cardTold'; call: number }
  /** The work asks for the lock that it holds. */
  | { kind: 'cardNests'; call: number }
  | { kind: 'cardNested'; call: number; hasEntered: boolean; error: string | null }
  | { kind: 'cardLeft'; call: number; threw: boolean }
  /** The promise of the adapter has settled. `error`: null unless it rejected with an error of its own. */
  | { kind: 'cardSettled'; call: number; error: string | null }
  /** The harness no longer waits for this call of a barrier, because another participant has failed. */
  | { kind: 'cardAbandoned'; call: number }
  /** A worker ended by itself, after it had loaded the adapter. `place`: the innermost frame, or empty. */
  | { kind: 'cardCrashed'; worker: number; process: string; error: string; place: string }
  | ({ kind: 'cardMoment'; phase: VictimPhase } & Moment)
  /** The script is ready for this holder to be killed. */
  | { kind: 'cardDoomed' }
  /** The rivals are in place, so the fault of the script may end. */
  | { kind: 'cardResumed' }
  /** The script has waited in vain: for holders of all permits, or for any progress without some servers. */
  | { kind: 'cardStuck'; goal: 'all-permits' | 'minority'; waitedUs: number }
  | { kind: 'cardScriptBegan' }
  | { kind: 'cardScriptEnded' }
  // The next three are notes, which no hash covers.
  /** A nested call has rejected after its work had begun. */
  | { kind: 'cardNestRejected'; call: number; error: string }
  /** A worker has read its wall clock, for the first time since that clock was last set. */
  | { kind: 'cardReadClock'; worker: number }
  /** A worker has got data from this host. */
  | { kind: 'cardHeard'; worker: number; from: number }
  | ({ kind: 'processHit'; worker: number; process: string } & ProcessHit)
  | { [Kind in StepKind]: { kind: Kind; worker: number } }[StepKind];

declare module '../../../core/observe.ts' {
  interface LayerObservations {
    card: CardObservation;
  }
}
