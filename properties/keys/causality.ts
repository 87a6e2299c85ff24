/**
 * The clocks of a key order exactly the causal pairs of its writes: the context of a write covers all writes
 * in its past, and no others. This property keeps each past as an explicit set, which is slow and obvious. A
 * client that sends a context had been shown certain siblings and deletes. So the past of its write is these,
 * their pasts, and all that they replaced (by overwrite, delete, strategy or merge).
 */
import type { ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Side, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { LogOrder } from '../log-order.ts';

type Written = ObservationOf<'siblingsWritten'>;
type Clock = readonly (readonly [actor: string, counter: number])[];

/**
 * A set of a key's writes, by their number in the order of the log: bit n of word n / 32. Copies must cost
 * little, since a key has thousands of writes.
 */
type Writes = Uint32Array;

interface Known {
  /** The number of each write, by its dot. */
  readonly numbers: Map<string, number>;
  readonly byActor: Map<string, OfActor>;
  /** By number: the write itself, its past, and what it replaced. */
  readonly full: Writes[];
  /** By context: the writes that a client knows after it was shown that context. */
  readonly shown: Map<string, Writes>;
  /** Deletes that the context of no write covers yet. */
  deletes: readonly number[];
}

/** The writes of one actor, in the order of the log. */
interface OfActor {
  readonly counters: number[];
  readonly numbers: number[];
  /** All of them. */
  writes: Writes;
  /** Whether the counters only grew, as they should. */
  ascending: boolean;
}

const nothing: Writes = new Uint32Array(0);

/** Two clocks have the same name only if they are equal, whatever characters the names of actors have. */
function nameOf(clock: Clock): string {
  let name = '';
  for (let i = 0; i < clock.length; i += 1) {
    const [actor, counter] = clock[i]!;
    name += `${actor.length}:${actor}${counter},`;
  }
  return name;
}

function has(writes: Writes, number: number): boolean {
  return (((writes[number >>> 5] ?? 0) >>> (number & 31)) & 1) === 1;
}

function add(writes: Writes, number: number): void {
  writes[number >>> 5]! |= 1 << (number & 31);
}

function remove(writes: Writes, number: number): void {
  writes[number >>> 5]! &= ~(1 << (number & 31));
}

/** Adds the others, within the size of `writes`. */
function addAll(writes: Writes, others: Writes): void {
  const words = Math.min(writes.length, others.length);
  for (let word = 0; word < words; word += 1) writes[word]! |= others[word]!;
}

function emptyUpTo(number: number): Writes {
  return new Uint32Array((number >>> 5) + 1);
}

function coveredBy(clock: Clock, { byActor, full }: Known): Writes {
  const covered = emptyUpTo(full.length);
  for (const [actor, upTo] of clock) {
    const ofActor = byActor.get(actor);
    if (ofActor === undefined) continue;
    addAll(covered, ofActor.writes);
    // A context covers all but the last few of thousands of writes.
    for (let i = ofActor.counters.length - 1; i >= 0; i -= 1) {
      if (ofActor.counters[i]! > upTo) remove(covered, ofActor.numbers[i]!);
      else if (ofActor.ascending) break;
    }
  }
  return covered;
}

/** Adds a write to those of its actor. */
function noteWrite(byActor: Map<string, OfActor>, actor: string, counter: number, number: number): void {
  let ofActor = byActor.get(actor);
  if (ofActor === undefined) {
    ofActor = { counters: [], numbers: [], writes: nothing, ascending: true };
    byActor.set(actor, ofActor);
  }
  const { counters, numbers, writes } = ofActor;
  if (counter <= (counters.at(-1) ?? 0)) ofActor.ascending = false;
  counters.push(counter);
  numbers.push(number);
  if (number >>> 5 >= writes.length) {
    ofActor.writes = emptyUpTo(number * 2);
    ofActor.writes.set(writes);
  }
  add(ofActor.writes, number);
}

/** The first write that is in only one of the sets; -1: they are equal. */
function firstDifference(a: Writes, b: Writes): number {
  for (let word = 0; word < Math.max(a.length, b.length); word += 1) {
    const different = (a[word] ?? 0) ^ (b[word] ?? 0);
    if (different !== 0) return word * 32 + (31 - Math.clz32(different & -different));
  }
  return -1;
}

function dotOf(number: number, { numbers }: Known): string {
  return [...numbers].find(([, one]) => one === number)![0];
}

type Problem = Pick<Violation, 'rule' | 'message'> & { readonly expected: Side; readonly observed: Side };

/** The problem with a write that comes after the known ones; null: none. */
function problemOf(
  o: Written,
  dot: string,
  past: Writes | undefined,
  covered: Writes,
  known: Known,
): Problem | null {
  const { key, index: entry } = o;
  const where = `of key ${key} at index ${entry}`;
  if (known.numbers.has(dot)) {
    return {
      rule: 'same-dot',
      message: `Two writes of key ${key} have the dot ${dot}, the second at index ${entry}. It looks like an old write.`,
      expected: side('a new dot', `An earlier write of ${key} has the dot ${dot}.`),
      observed: side(dot, `Entry ${entry} wrote with that dot again.`, entry),
    };
  }
  if (past === undefined) {
    const carried = JSON.stringify(o.carried);
    return {
      rule: 'unknown-context',
      message: `The write ${dot} ${where} carried a context that no client was shown: ${carried}.`,
      expected: side('a known context', `A write carries a context that its client was shown.`),
      observed: side(carried, `Entry ${entry} carried that context.`, entry),
    };
  }
  const wrong = firstDifference(covered, past);
  if (wrong < 0) return null;
  const other = dotOf(wrong, known);
  if (has(past, wrong)) {
    return {
      rule: 'past-not-covered',
      message: `The write ${dot} ${where} has ${other} in its past, but its clock does not descend from it.`,
      expected: side(`${dot} after ${other}`, `${other} is in the past of that write to ${key}.`),
      observed: side('clock says not', `The clock of entry ${entry} does not descend from ${other}.`, entry),
    };
  }
  return {
    rule: 'covers-too-much',
    message: `The clock of the write ${dot} ${where} covers ${other}, which is not in its past.`,
    expected: side(`${dot} beside ${other}`, `${other} is not in the past of that write to ${key}.`),
    observed: side('clock says after', `The clock of entry ${entry} covers ${other}.`, entry),
  };
}

/**
 * Adds a write to the known ones, with the context that it leaves for clients.
 * @param own what the write's context covers, which is its past. It becomes the set of the write.
 */
function learn(o: Written, dot: string, own: Writes, known: Known): void {
  const { numbers, byActor, full } = known;
  const number = full.length;
  const deletes = known.deletes.filter((one) => !has(own, one));
  add(own, number);
  for (const gone of o.removed) addAll(own, full[numbers.get(gone) ?? -1] ?? nothing);
  const others = [...deletes];
  for (const one of o.kept) if (one !== dot) others.push(numbers.get(one) ?? -1);
  known.shown.set(nameOf(o.clock), unionOf(own, others, full));
  numbers.set(dot, number);
  full.push(own);
  noteWrite(byActor, o.actor, o.counter, number);
  if (o.operation === 'delete') deletes.push(number);
  known.deletes = deletes;
}

/** The union of a write's set and those of the others, of which there are mostly none. */
function unionOf(own: Writes, others: readonly number[], full: readonly Writes[]): Writes {
  if (others.length === 0) return own;
  const all = own.slice();
  for (const one of others) addAll(all, full[one] ?? nothing);
  return all;
}

/** Checks the clocks of registers that keep concurrent values. */
export const causality: Property = {
  id: 'causality',
  sentence:
    'The version vector of a write covers all writes in its causal past, and no others. No two writes of a key have the same id (writer and counter).',
  family: 'values',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'writes with a context');
    const order = new LogOrder();
    const keys = new Map<string, Known>();
    return {
      on: {
        siblingsWritten(o, e) {
          if (!order.isFirst(o.index, e)) return;
          checked.count += 1;
          let known = keys.get(o.key);
          if (known === undefined) {
            known = { numbers: new Map(), byActor: new Map(), full: [], shown: new Map(), deletes: [] };
            keys.set(o.key, known);
          }
          const dot = `${o.actor}:${o.counter}`;
          const past = o.carried.length === 0 ? nothing : known.shown.get(nameOf(o.carried));
          const covered = coveredBy(o.carried, known);
          const problem = problemOf(o, dot, past, covered, known);
          if (problem === null) {
            learn(o, dot, covered, known);
            return;
          }
          const text = `applied the ${o.operation} ${dot} of key ${o.key} with context ${JSON.stringify(o.carried)}`;
          context.fail({
            ...problem,
            about: { key: o.key, dot, entry: o.index },
            evidence: [evidence(o, e, text)],
          });
        },
      },
    };
  },
};
