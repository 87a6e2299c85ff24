/**
 * Tells two 5xx of one route apart, so that each gets a timeline. Only that has the line which threw. A
 * symptom has no values, because each new one costs a run with stack traces.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import type { Violation, Details } from '../../finding.ts';
import type { IndexedRequest, RequestIndex } from '../../programs/services/request-index.ts';
import type { Answer } from '../../programs/services/calls.ts';

export class Symptoms {
  readonly #index: RequestIndex;
  /** Both by the request of a client. */
  readonly #lastSteps = new Map<string, string>();
  readonly #printedAt = new Map<string, string>();

  constructor(index: RequestIndex) {
    this.#index = index;
  }

  taken({ request }: ObservationOf<'requestTaken'>): void {
    const step = this.#index.get(request);
    if (step?.parent == null || step.facts.isControl === true || step.facts.routine !== undefined) return;
    const { kind, name, shape, touches = [] } = step.facts;
    this.#lastSteps.set(idOfFirst(step), kind === 'http' ? shape : `${name} ${touches[0]?.name ?? ''}`);
  }

  printed({ cause, thrownAt = [], within }: ObservationOf<'errorPrinted'>): void {
    const request = this.#index.get(cause);
    const lines = thrownAt.join(' ') || within;
    // A gateway prints its own error after that of the service behind it.
    if (request !== undefined && lines !== '' && !this.#printedAt.has(idOfFirst(request)))
      this.#printedAt.set(idOfFirst(request), lines);
  }

  /** The last step for this request of a client, and the lines of the first stack that was printed for it. */
  of({ request, status, shape }: Answer): Symptom {
    const printedAt = this.#printedAt.get(request) ?? '';
    return {
      variant: `${status} ${shape} ${this.#lastSteps.get(request) ?? ''} ${printedAt}`,
      ...(printedAt === '' && { hasNoStack: true }),
    };
  }
}

function idOfFirst({ parent, taken }: IndexedRequest): string {
  return parent === null ? taken.request : idOfFirst(parent);
}

export type Symptom = Pick<Violation, 'variant'> & Pick<Details['failed-call'], 'hasNoStack'>;
