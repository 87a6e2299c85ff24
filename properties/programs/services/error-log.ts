/** Keeps the errors that services print, by their kind. */
import type { ObservationOf } from '../../../core/observe.ts';
import { addAt } from '../../map-entries.ts';
import type { Handlers, ProgramsPlan } from '../../property.ts';
import { serviceAt } from './service-at.ts';
import { keepsComing } from './recurring.ts';

const SHAPE_MAX = 80;
/** Longer than the usual longest pause between two attempts to connect. */
const QUIET_MAX_US = 45_000_000;

export interface PrintedError extends ObservationOf<'errorPrinted'> {
  readonly node: number;
  readonly at: number;
  readonly service: string;
  /** The same for errors that differ only in their numbers and ids: `shop: Error: no order *`. */
  readonly key: string;
}

export class ErrorLog {
  readonly #plan: Pick<ProgramsPlan, 'services' | 'baseline'>;
  readonly #byKey = new Map<string, PrintedError[]>();
  /** The requests that were answered with a 4xx or a 5xx. */
  readonly #failed = new Set<string>();
  #healedUs = Infinity;

  constructor(plan: Pick<ProgramsPlan, 'services' | 'baseline'>) {
    this.#plan = plan;
  }

  readonly on: Handlers = {
    errorPrinted: (printed, { node, at }) => {
      const service = serviceAt(this.#plan.services, node)?.name;
      if (service === undefined) return;
      const key = `${service}: ${printed.text.replaceAll(/[\w.-]*\d[\w.-]*/g, '*').slice(0, SHAPE_MAX)}`;
      addAt(this.#byKey, key, { ...printed, node, at, service, key });
    },
    requestAnswered: ({ request, status = 0 }) => {
      if (status >= 400) this.#failed.add(request);
    },
    healed: ({ phase }, { at }) => {
      if (phase === 'all') this.#healedUs = at;
    },
  };

  get healedUs(): number {
    return this.#healedUs;
  }

  /**
   * The errors of each kind, the oldest first. Those of failed requests are left out: a 4xx is the client's
   * mistake, and other checks report a 5xx.
   */
  get kinds(): readonly (readonly PrintedError[])[] {
    return [...this.#byKey.values()]
      .map((all) => all.filter(({ cause }) => !this.#failed.has(cause)))
      .filter(({ length }) => length > 0);
  }

  /** Whether the baseline run has it too, or nothing is known of that run. */
  isUsual({ key }: PrintedError): boolean {
    return this.#plan.baseline?.errors?.includes(key) ?? true;
  }

  /** The kinds that the baseline run does not have, and that still come although the faults are over. */
  goingOn(nowUs: number): readonly (readonly PrintedError[])[] {
    return this.kinds.filter((all) => {
      const last = all.at(-1)!;
      const timesUs = all.map((one) => one.at);
      return last.at > this.#healedUs && !this.isUsual(last) && keepsComing(timesUs, nowUs, QUIET_MAX_US);
    });
  }
}
