/**
 * Tracks the leader of a group. A leader that is cut off does not notice it: it believes that it leads until
 * it steps down, even if another one has been elected in a newer term.
 */
import type { Envelope, Observation } from '../../core/observe.ts';
import { roleAfter } from './roles.ts';

export class Leaders {
  /** The kinds of observations that it needs. */
  static readonly kinds = ['leaderElected', 'steppedDown', 'stopped', 'crashed'] as const;
  /** The term that each host believes to lead; 0: none. */
  readonly #terms: number[] = [];
  #newestTerm = 0;
  /** The leader of the newest term; -1: it was lost, or none was elected yet. */
  current = -1;

  observe(observation: Observation, { node }: Pick<Envelope, 'node'>): void {
    const role = roleAfter(observation, null);
    const term = role?.role === 'leader' ? role.term : 0;
    this.#terms[node] = term;
    if (term > this.#newestTerm) {
      this.#newestTerm = term;
      this.current = node;
    } else if (term === 0 && this.current === node) this.current = -1;
  }

  /** The term that a host believes to lead; 0: none. */
  termOf(host: number): number {
    return this.#terms[host] ?? 0;
  }

  /** Whether any host believes that it leads. */
  get any(): boolean {
    return this.#terms.some((term) => term > 0);
  }
}
