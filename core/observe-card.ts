/**
 * The observations of the harness that makes report cards. The harness owns the critical section, so each of
 * them is made at the instant of its event. `worker` numbers the processes that load the user's adapter, from
 * 0. `call` is the `id` of a caller's operation.
 */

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

/** A fault pauses or kills one of the workers that share a host. `slow` delays the files of all of them. */
export type ProcessHit = { how: 'pause' | 'kill' | 'slow'; us: number };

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
  | ({ kind: 'processHit'; worker: number; process: string } & ProcessHit)
  | { [Kind in StepKind]: { kind: Kind; worker: number } }[StepKind];
