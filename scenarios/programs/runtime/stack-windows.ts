/**
 * Decides when a recorded run takes stacks. They cost many times more than the run, and the timeline of a
 * long run shows only the steps near its evidence.
 */
import type { Envelope, KnownObservation, Observation } from '../../../core/observe.ts';
import { citesRaftMessages, requestsIn, type Finding } from '../../../properties/finding.ts';
import type { Stacks } from '../../../sim/faults/steering.ts';

/** A shorter run takes all stacks. */
const EVENTS_MIN = 2_000;
/** Promises have stacks this long before an evidence, and after the start of a call that it cites. */
const PROMISES_US = 50_000;
/** Writes and timers have stacks this long before an evidence, and while such a call runs. */
const EFFECTS_US = 1_000_000;

/**
 * Whether the run is long, and the evidence says which parts matter: it has notes, messages of Raft or a
 * wrong answer. Other findings get their lines and fingerprints from the stacks of all requests.
 */
export function needsFewStacks(finding: Finding): boolean {
  const { seq, wrongAnswer, evidence, id, subject } = finding;
  if (seq < EVENTS_MIN || subject !== undefined || requestsIn(finding).length > 0) return false;
  if (citesRaftMessages(finding) || evidence.some(({ observation }) => observation?.kind === 'recorded'))
    return true;
  return wrongAnswer !== undefined && id === undefined;
}

export class StackWindows {
  readonly #evidence: Finding['evidence'];
  /** When the cited calls that still run have begun, by their ids. */
  readonly #open = new Map<number, number>();

  constructor(evidence: Finding['evidence']) {
    this.#evidence = evidence;
  }

  observe(observation: Observation, { at }: Pick<Envelope, 'at'>): void {
    const known = observation as KnownObservation;
    if (known.kind === 'completed') this.#open.delete(known.id);
    if (known.kind === 'invoked' && this.#evidence.some(({ operation }) => operation === known.id))
      this.#open.set(known.id, at);
  }

  at(nowUs: number): Stacks {
    const comesWithin = (us: number): boolean =>
      this.#evidence.some(({ at }) => nowUs <= at && at <= nowUs + us);
    const hasJustBegun = [...this.#open.values()].some((fromUs) => nowUs <= fromUs + PROMISES_US);
    if (hasJustBegun || comesWithin(PROMISES_US)) return 'all';
    return this.#open.size > 0 || comesWithin(EFFECTS_US) ? 'effects' : 'none';
  }
}
