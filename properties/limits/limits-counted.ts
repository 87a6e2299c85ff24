/**
 * Limits on how many things of one kind there are: locks held, barriers, values of a key. The transitions
 * that replicas observe say how many.
 */
import type { Envelope, MachineObservation } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import { evidence, side, type About } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import {
  decisionOf,
  refusedBelowLimit,
  type Answer,
  type Decision,
  type Fields,
  type Limit,
} from './limits-answers.ts';
import type { LimitAt } from './limits-in-force.ts';

/**
 * A count at each index of the log. It is needed later, because a client receives a refusal after the count
 * has changed.
 */
class Counted {
  private readonly indices: number[] = [];
  private readonly counts: number[] = [];

  get now(): number {
    return this.counts.at(-1) ?? 0;
  }

  set(index: number, count: number): void {
    // Most writes do not change the number of a key's values.
    if (count === this.now) return;
    if (this.indices.at(-1) === index) this.counts[this.counts.length - 1] = count;
    else {
      this.indices.push(index);
      this.counts.push(count);
    }
  }

  /** The count before the entry at `index`. */
  before(index: number): number {
    return this.counts[countWhile(this.indices.length, (i) => this.indices[i]! < index) - 1] ?? 0;
  }
}

/** A full table still serves what it holds: a request for such a thing needs no new place. */
export class HeldThings {
  readonly #context: WatchContext;
  readonly #held = new Map<string, Counted>();

  constructor(context: WatchContext) {
    this.#context = context;
  }

  /** @param code of the refusal when the table is full */
  set(code: keyof typeof thingOf, fields: Fields & { readonly index: number }, isHeld: boolean): void {
    this.#held
      .getOrInsertComputed(thingOf[code](fields), () => new Counted())
      .set(fields.index, Number(isHeld));
  }

  refused(answer: Answer): void {
    const code = String(answer.value['error']);
    if (!Object.hasOwn(thingOf, code)) return;
    const thing = thingOf[code as keyof typeof thingOf](answer.op);
    if (this.#held.get(thing)?.before(answer.o.place) !== 1) return;
    refusedBelowLimit(this.#context, decisionOf(answer), `${thing} was counted already`, {});
  }
}

const thingOf = {
  TOO_MANY_LOCKS: ({ lock }: Fields) => `lock ${String(lock)}`,
  TOO_MANY_BARRIERS: ({ barrier }: Fields) => `barrier ${String(barrier)}`,
  TOO_MANY_PARTICIPANTS: ({ participant, creation }: Fields) =>
    `participant ${String(participant)} of the barrier of entry ${String(creation)}`,
  KEY_ACTORS_FULL: ({ actor, key }: Fields) => `actor ${String(actor)} of key ${String(key)}`,
};

/** Things of one kind that have a limit. */
export class CountedLimit implements Limit {
  readonly codes: readonly string[];
  private readonly byName = new Map<string, Counted>();
  private readonly context: WatchContext;
  private readonly limitAt: LimitAt;
  private readonly what: string;
  private readonly of: 'lock' | 'barrier' | 'key' | null;

  /**
   * @param code of refusals
   * @param what the kind of thing that is counted
   * @param of its owner, as named in refusals. `null`: all of a group are counted together, under the name ''
   */
  constructor(
    context: WatchContext,
    code: string,
    limit: number | LimitAt,
    what: string,
    of: CountedLimit['of'],
  ) {
    this.context = context;
    this.codes = [code];
    this.limitAt = typeof limit === 'number' ? () => limit : limit;
    this.what = what;
    this.of = of;
  }

  private counted(name: string): Counted {
    return this.byName.getOrInsertComputed(name, () => new Counted());
  }

  now(name: string): number {
    return this.counted(name).now;
  }

  /** From the entry of `o` on, there are `count` of them. */
  set(name: string, count: number, o: MachineObservation, e: Envelope): void {
    const counted = this.counted(name);
    counted.set(o.index, count);
    const limit = this.limitAt(o.index);
    // A lowered limit removes nothing, and a lock may still pass from its holder to a waiter.
    if (count <= limit || count <= counted.before(o.index)) return;
    const things = this.thingsOf(name);
    this.context.fail({
      rule: 'beyond-limit',
      message: `There were ${count} ${things} at index ${o.index}, and at most ${limit} are allowed.`,
      about: { ...this.about(name), entry: o.index },
      expected: side(`≤ ${limit}`, `At most ${limit} ${things} are allowed.`),
      observed: side(String(count), `Entry ${o.index} made them ${count}.`, o.index),
      evidence: [evidence(o, e, `applied entry ${o.index}, which made ${count} ${things}`)],
    });
  }

  add(name: string, by: number, o: MachineObservation, e: Envelope): void {
    this.set(name, this.now(name) + by, o, e);
  }

  refused(answer: Answer): void {
    this.check(this.of === null ? '' : String(answer.value[this.of]), decisionOf(answer));
  }

  /** A request was refused because there were too many. */
  check(name: string, decision: Decision): void {
    const limit = this.limitAt(decision.place);
    // A client that got no session hears of it later. `sessionRefused` says when it was decided.
    if (decision.place === 0) return;
    const count = this.counted(name).before(decision.place);
    if (count >= limit) return;
    const truth = `there were ${count} ${this.thingsOf(name)}, and ${limit} are allowed`;
    refusedBelowLimit(this.context, decision, truth, this.about(name));
  }

  private thingsOf(name: string): string {
    const { what, of } = this;
    return of === null ? what : `${what} of ${of} ${name}`;
  }

  private about(name: string): About {
    return this.of === null ? {} : { [this.of]: name };
  }
}
