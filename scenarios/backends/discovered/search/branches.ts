/**
 * The attempts of one route from which its search goes on. The one that has come furthest may be a dead end:
 * an order that is paid by card may need a provider, where one that is paid in cash would work. So a few
 * other attempts stay, each of which has reached code or data that no earlier attempt had.
 */
import { least } from 'd3-array';
import { failsValidation, isUnwelcome, lookupsOfFields, type Attempt } from './attempt.ts';
import type { Progress } from './progress.ts';

const SPARES_MAX = 3;

export class Branch {
  readonly attempt: Attempt;
  /** The keys of the fields that the program has asked for on the way to this attempt. */
  readonly offered: Set<string>;
  readonly #parent: Branch | null;

  constructor(attempt: Attempt, parent: Branch | null) {
    this.attempt = attempt;
    this.#parent = parent;
    this.offered = new Set(parent?.offered);
  }

  /** Whether the attempt only gets a refusal again that an earlier change had passed, such as "No file". */
  get isRelapse(): boolean {
    const { sent, observed } = this.attempt;
    if (sent.isSuccess || observed.blocks.size >= (this.#parent?.attempt.observed.blocks.size ?? 0))
      return false;
    for (let earlier = this.#parent; earlier !== null; earlier = earlier.#parent) {
      const other = earlier.attempt;
      if (
        other.sent.status === sent.status &&
        other.observed.line === observed.line &&
        other.complaint.join() === this.attempt.complaint.join()
      )
        return true;
    }
    return false;
  }
}

export class Branches {
  /** The attempt that has come furthest. */
  best: Branch | null = null;
  /** The others. None of them works, and none is further than `best`. */
  spares: readonly Branch[] = [];
  /** All that the attempts of the route have reached. */
  readonly #reached = new Set<string>();

  /** Whether the attempt has reached anything for the first time. Call it once for each attempt. */
  reachesNew(attempt: Attempt): boolean {
    const { size } = this.#reached;
    for (const block of attempt.observed.blocks) this.#reached.add(String(block));
    for (const { name } of attempt.sent.steps) this.#reached.add(name);
    for (const { column } of lookupsOfFields(attempt)) this.#reached.add(column);
    return this.#reached.size > size;
  }

  /** Removes a spare, because a change of it has got further. */
  drop(spare: Branch): void {
    this.spares = this.spares.filter((one) => one !== spare);
  }

  /** Keeps an attempt for later. If there are too many, the one that has got least far goes. */
  setAside(branch: Branch, progress: Progress): void {
    const { attempt } = branch;
    const best = this.best?.attempt;
    if (best === undefined || best.works || attempt.sent.isEndless || isUnwelcome(attempt)) return;
    // Such an attempt only has a value of the wrong form.
    if (failsValidation(attempt) && !failsValidation(best)) return;
    this.spares = [branch, ...this.spares];
    const weakest = least(this.spares, (a, b) => (progress.isFurther(b.attempt, a.attempt) ? -1 : 1));
    if (this.spares.length > SPARES_MAX && weakest !== undefined) this.drop(weakest);
  }
}
