/** The client itself refuses a wait beyond its limit, so that its session keeps room for other calls. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side } from '../finding.ts';
import type { WatchContext } from '../property.ts';

export class WaitsLimit {
  readonly #context: WatchContext;
  readonly #limit: number;
  /** By host: the operations that the group has told to wait. */
  readonly #waiting: Set<number>[] = [];

  constructor(context: WatchContext) {
    this.#context = context;
    this.#limit = context.timings?.limits?.sessionWaits ?? 32_768;
  }

  queued(o: ObservationOf<'queued'>, e: Envelope): void {
    const { size } = (this.#waiting[e.node] ??= new Set()).add(o.id);
    if (size <= this.#limit) return;
    this.#context.fail({
      rule: 'beyond-limit',
      message: `A client had ${size} calls that wait, and at most ${this.#limit} are allowed.`,
      about: { operation: o.id },
      expected: side('TOO_MANY_WAITS', `At most ${this.#limit} calls may wait.`),
      observed: side('it waits', `Operation ${o.id} waits, too.`),
      evidence: [evidence(o, e, `was told that operation ${o.id} waits`)],
    });
  }

  completed({ id }: ObservationOf<'completed'>, { node }: Envelope): void {
    this.#waiting[node]?.delete(id);
  }
}
