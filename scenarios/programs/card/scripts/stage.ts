/**
 * The `Stage` is the interface against which *scenes* are written. A scene is a fixed sequence of calls of a
 * user's lock, during which one fault hits one worker process, the *victim*. The callers in other workers are
 * its *rivals*. A *moment* is a point at which that fault can begin, such as a request of the victim.
 *
 * A scene is a generator. It makes calls, ends their work, and yields a `Wait`. `director.ts` resumes it when
 * that wait is over. For example, this holds the lock for half a lease:
 *
 * ```ts
 * const part = stage.ask(VICTIM, { names: ['orders'] });
 * yield { until: () => part.hasEntered };
 * yield { forUs: leases(stage, 0.5) };
 * part.leave();
 * ```
 */
import type { CardObservation, VictimPhase } from '../../../../properties/programs/data/card-observations.ts';
import type { CardCall } from '../load.ts';
import type { Stated } from '../options.ts';
import type { Setting } from '../setting.ts';
import type { Script } from './script.ts';

/** It ends when the condition holds, or at the latest after this time. */
export interface Wait {
  readonly until?: () => boolean;
  readonly forUs?: number;
}

export type Playing<Result = void> = Generator<Wait, Result, void>;

/** One call of a scene. */
export interface Part {
  readonly worker: number;
  readonly askedUs: number;
  /** Infinity: it has not entered. */
  readonly enteredUs: number;
  readonly hasEntered: boolean;
  /** Whether it has entered, and was not yet told to leave. */
  readonly isInside: boolean;
  /** Whether it is inside, and has a signal that has not aborted. */
  readonly awaitsSignal: boolean;
  /** Its call has returned after the work, has failed at a barrier, or has died with its worker. */
  readonly isOver: boolean;
  readonly hasFailed: boolean;
  /** Ends its work. If it has not entered yet, it leaves as soon as it has. */
  leave(): void;
}

export interface Stage {
  readonly script: Script;
  readonly stated: Stated;
  readonly setting: Setting;
  readonly nowUs: number;
  /** All calls so far. */
  readonly parts: readonly Part[];
  /** When the victim reached the moment at which the fault begins. Infinity if it has not yet. */
  readonly hitUs: number;
  /**
   * The scene sets it to what the victim is doing until it enters. While it is null, the victim's steps do
   * not count as moments.
   */
  watched: Exclude<VictimPhase, 'keeps' | 'releases'> | null;
  ask(worker: number, call?: Pick<CardCall, 'names' | 'reads' | 'nests'>): Part;
  /** Plays a scene beside this one. @returns whether it has ended */
  beside(scene: Playing): () => boolean;
  /** Adds a moment at which the victim makes no step itself, such as just before the lock is handed to it. */
  victimIsDue(): void;
  /** Makes this worker emit a trigger: `cardDoomed` gets it killed, and `cardResumed` ends the fault. */
  cue(worker: number, kind: 'cardDoomed' | 'cardResumed'): void;
  emit(observation: CardObservation): void;
}

/** A request of the victim has reached its server by then, so a rival that asks later cannot overtake it. */
export const HEAD_START_US = 10_000;

export function leases({ setting }: Stage, count: number): number {
  return Math.round(count * setting.unitUs);
}

export function isHit({ hitUs }: Stage): boolean {
  return hitUs !== Infinity;
}

export function allOver(parts: readonly Part[]): Wait {
  return { until: () => parts.every(({ isOver }) => isOver) };
}

export function untilTime({ nowUs }: Stage, atUs: number): Wait {
  return { forUs: Math.max(0, atUs - nowUs) };
}
