/**
 * A finite run cannot show that something never happens. It can show that a host owed something, was able to
 * do it for long enough, and did not. "Long enough" is measured by one of two clocks:
 *
 * - A `Deadline` counts the time in which the host is healthy (`health.ts`).
 * - `Chances` count the host's own steps, such as rounds of heartbeats. A host that is frozen or cut off
 *   takes none, so this clock also works during the faults.
 */
import { side, type About, type Evidence, type Violation } from '../finding.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';

export interface Obligation {
  /** The rule of the finding, if the obligation is not met. */
  readonly rule: string;
  /** The host that owes it. */
  readonly debtor: number;
  /** What would fulfil it, as the rest of "n1 has not …": `applied entry 12`. */
  readonly owed: string;
  /** The step that has brought it about. */
  readonly since: Evidence;
  /** A sentence that says how far the debtor has got. */
  readonly note?: string;
  readonly about?: About;
}

export interface Deadline extends Obligation {
  /** Since when the debtor has been able to fulfil it. Infinity: it is not. */
  readonly fromUs: number;
  readonly dueUs: number;
}

/** One kind of deadline. An obligation is fulfilled when `open` no longer lists it. */
export interface Rule {
  readonly on?: Handlers;
  open(atUs: number): Iterable<Deadline>;
}

export type Fail = (violation: Violation) => void;

/** Gives an overdue deadline more time, if the debtor has got nearer to it. */
export type Postpone = (overdue: Deadline) => Deadline;

/** @param span how long the debtor has had: `10.200 s` */
export function unmet(context: WatchContext, obligation: Obligation, at: number, span: string): Violation {
  const { rule, debtor, owed, since, note = '', about } = obligation;
  const name = hostNamer(context)(debtor);
  const lack = `${name} has not ${owed} after ${span}.`;
  const { operation } = since;
  const still = { at, node: debtor, text: `had still not ${owed}` };
  return {
    rule,
    message: `${lack} ${note}`.trimEnd(),
    about: about ?? { host: name },
    expected: side(`it has ${owed}`, `Nothing held ${name} up.`),
    observed: side('it has not', lack),
    evidence: [since, operation === undefined ? still : { ...still, operation }],
  };
}

/** Asking all rules for their open deadlines is too much for each event. */
const LOOK_EVERY_US = 100_000;
/** Deadlines that can be postponed are those of slow groups, and none is shorter than this. */
const SLOW_LOOK_EVERY_US = 400_000;

/** A property has no timer, so it calls `look` before observations that come often. */
export class Deadlines {
  readonly #context: WatchContext;
  readonly #rules: readonly Rule[];
  readonly #fail: Fail;
  readonly #postpone: Postpone | undefined;
  /** The run goes on if the user ignores a finding. */
  readonly #reported = new Set<string>();
  #nextLookUs = 0;

  constructor(context: WatchContext, rules: readonly Rule[], fail: Fail, postpone?: Postpone) {
    this.#postpone = postpone;
    this.#context = context;
    this.#rules = rules;
    this.#fail = fail;
  }

  lookIfDue(at: number): void {
    if (at > this.#nextLookUs) this.look(at);
  }

  look(at: number): void {
    const everyUs = this.#postpone === undefined ? LOOK_EVERY_US : SLOW_LOOK_EVERY_US;
    this.#nextLookUs = at + Math.min(everyUs, this.#context.progressBoundUs);
    for (const rule of this.#rules)
      for (const open of rule.open(at)) {
        const one = at <= open.dueUs ? open : (this.#postpone?.(open) ?? open);
        if (at <= one.dueUs) this.#nextLookUs = Math.min(this.#nextLookUs, one.dueUs);
        else this.#report(one, at);
      }
  }

  #report(deadline: Deadline, at: number): void {
    const key = `${deadline.debtor} ${deadline.owed}`;
    if (this.#reported.has(key)) return;
    this.#reported.add(key);
    this.#fail(unmet(this.#context, deadline, at, seconds(at - deadline.fromUs)));
  }
}

/** Counts the steps in which hosts could have fulfilled an obligation of one kind, and did not. */
export class Chances {
  readonly #context: WatchContext;
  readonly #steps: string;
  readonly #fail: Fail;
  /** By debtor. */
  readonly #missed: number[] = [];

  /** @param steps what is counted, in the plural: `rounds of heartbeats` */
  constructor(context: WatchContext, steps: string, fail: Fail) {
    this.#context = context;
    this.#steps = steps;
    this.#fail = fail;
  }

  /** @param allowed how many chances a correct host may miss */
  missed(obligation: Obligation, at: number, allowed: number): void {
    const count = (this.#missed[obligation.debtor] ?? 0) + 1;
    this.#missed[obligation.debtor] = count;
    if (count > allowed) this.#fail(unmet(this.#context, obligation, at, `${count} ${this.#steps}`));
  }

  /** The debtor has got further, or had a reason not to. */
  reset(debtor: number): void {
    this.#missed[debtor] = 0;
  }
}
