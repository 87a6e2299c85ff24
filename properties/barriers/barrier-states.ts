/**
 * Tracks the barriers of a run from the transitions that replicas report: participants, arrivals, and how
 * generations ended. It uses no code of the core, because the barrier properties check the core's rules.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Handlers } from '../property.ts';
import { LogOrder } from '../log-order.ts';

type Created = ObservationOf<'barrierCreated'>;

/** One barrier. `creation` distinguishes it from others of the same name. */
export interface BarrierState extends Pick<
  Created,
  'creation' | 'numerator' | 'denominator' | 'minParticipants' | 'timeoutUs'
> {
  readonly name: string;
  readonly parent: BarrierState | null;
  readonly participants: Set<string>;
  /** Participants that have arrived for the current generation. */
  readonly arrived: Set<string>;
  /** The time of the first arrival; Infinity: none yet. */
  arrivedSince: number;
  generation: number;
  broken: boolean;
  readonly outcomes: Map<number, 'tripped' | 'broken'>;
}

/** How many participants must have arrived. */
export function threshold({ participants, numerator, denominator }: BarrierState): number {
  return Math.ceil((participants.size * numerator) / denominator);
}

/** Whether the current generation can trip. */
export function mayTrip(barrier: BarrierState): boolean {
  const { participants, arrived, minParticipants, parent, generation } = barrier;
  if (participants.size < minParticipants || arrived.size === 0 || arrived.size < threshold(barrier))
    return false;
  return parent === null || parent.outcomes.get(generation) === 'tripped';
}

/** Called with the states before or after a transition changes them. */
export interface BarrierListener {
  readonly beforeTripped?: (o: ObservationOf<'barrierTripped'>, e: Envelope) => void;
  readonly beforeBroken?: (o: ObservationOf<'barrierBroken'>, e: Envelope) => void;
  readonly changed?: () => void;
}

/** The current barriers, after all transitions so far in the order of the log. */
export class BarrierStates {
  readonly order = new LogOrder();
  readonly byCreation = new Map<number, BarrierState>();
  private readonly byName = new Map<string, BarrierState>();

  /** Handlers that update the states. */
  following({ beforeTripped, beforeBroken, changed }: BarrierListener): Handlers {
    const { order } = this;
    const then = <O extends { readonly index: number }>(
      change: (o: O, e: Envelope) => void,
      before?: (o: O, e: Envelope) => void,
    ): ((o: O, e: Envelope) => void) =>
      order.first((o, e) => {
        before?.(o, e);
        change(o, e);
        changed?.();
      });
    return {
      barrierCreated: then((o) => this.created(o)),
      barrierDestroyed: then((o) => {
        this.byCreation.delete(o.creation);
        this.byName.delete(o.barrier);
      }),
      barrierJoined: then((o) => this.of(o)?.participants.add(o.participant)),
      barrierLeft: then((o) => this.left(o)),
      barrierArrived: then((o, e) => this.arrived(o, e)),
      barrierTripped: then((o) => this.tripped(o), beforeTripped),
      barrierBroken: then((o) => this.broke(o), beforeBroken),
      barrierMoved: then((o) => this.moved(o)),
    };
  }

  of(o: { readonly creation: number }): BarrierState | undefined {
    return this.byCreation.get(o.creation);
  }

  private created(o: Created): void {
    const state: BarrierState = {
      ...o,
      name: o.barrier,
      parent: this.byName.get(o.parent) ?? null,
      participants: new Set(),
      arrived: new Set(),
      arrivedSince: Infinity,
      outcomes: new Map(o.broken ? [[o.generation, 'broken']] : []),
    };
    this.byCreation.set(o.creation, state);
    this.byName.set(o.barrier, state);
  }

  private left(o: ObservationOf<'barrierLeft'>): void {
    const barrier = this.of(o);
    if (barrier === undefined) return;
    barrier.participants.delete(o.participant);
    barrier.arrived.delete(o.participant);
    if (barrier.arrived.size === 0) barrier.arrivedSince = Infinity;
  }

  private arrived(o: ObservationOf<'barrierArrived'>, e: Envelope): void {
    const barrier = this.of(o);
    if (barrier === undefined || barrier.broken) return;
    if (o.generation !== barrier.generation || !barrier.participants.has(o.participant)) return;
    if (barrier.arrived.size === 0) barrier.arrivedSince = e.at;
    barrier.arrived.add(o.participant);
  }

  private tripped(o: ObservationOf<'barrierTripped'>): void {
    const barrier = this.of(o);
    if (barrier === undefined) return;
    barrier.outcomes.set(o.generation, 'tripped');
    this.moveTo(barrier, o.generation + 1, false);
  }

  private broke(o: ObservationOf<'barrierBroken'>): void {
    const barrier = this.of(o);
    if (barrier === undefined) return;
    barrier.outcomes.set(o.generation, 'broken');
    this.moveTo(barrier, o.generation, true);
  }

  private moved(o: ObservationOf<'barrierMoved'>): void {
    const barrier = this.of(o);
    if (barrier === undefined) return;
    const { parent } = barrier;
    for (let passed = barrier.generation; passed < o.generation; passed += 1) {
      const outcome = barrier.outcomes.get(passed) ?? parent?.outcomes.get(passed);
      if (outcome !== undefined) barrier.outcomes.set(passed, outcome);
    }
    if (o.broken && !barrier.outcomes.has(o.generation)) barrier.outcomes.set(o.generation, 'broken');
    this.moveTo(barrier, o.generation, o.broken);
  }

  private moveTo(barrier: BarrierState, generation: number, broken: boolean): void {
    barrier.generation = generation;
    barrier.broken = broken;
    barrier.arrived.clear();
    barrier.arrivedSince = Infinity;
  }
}
