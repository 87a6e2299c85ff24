/**
 * The four session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch, "Session guarantees for
 * weakly consistent replicated data", 1994): what a single client can rely on if the history is not
 * linearizable.
 *
 * Terry et al. define them by the set of writes, DB, that an answer depends on, and by the order in which
 * writes are applied everywhere. A history contains neither, so the question is whether a suitable DB and
 * order exist. For each answer r that shows the write v(r) of an object:
 *
 * - v(r) is in DB(r), and is the last write of the object in DB(r), in the order of the object's writes;
 * - *read your writes*: DB(r) contains every write of the session before r;
 * - *monotonic reads*: DB(r) contains v(q) for every read q of the session before r;
 * - *monotonic writes*: a session's writes of one object keep their order, and a DB that contains a write
 *   also contains the earlier writes of its session;
 * - *writes follow reads*: a write comes after v(q), of the same object, for every read q of its session
 *   before it, and a DB that contains the write also contains v(q), of any object.
 *
 * There is one order for each key, because writes of different keys commute. In each order the initial value
 * comes first, known versions ascend, and a successful comparison comes after the value that it replaced.
 * Real time between sessions does not matter. The first two guarantees are decided separately. The other two
 * could never be violated by reads alone, because a session might return to an older state. So they are
 * decided together with monotonic reads, as Jepsen words them ("all processes observe w1 before w2"). On keys
 * that violate monotonic reads by themselves, only what the answers say about the order is used. All four
 * together are causal consistency (Brzeziński, Sobaniec and Wawrzyniak, "From session causality to causal
 * consistency", 2004).
 *
 * *Violated* is certain: no order of the writes of that key satisfies the guarantee. *Holds* is certain for
 * the checked answers: such an order exists. If an answer does not say which write it shows, and nothing else
 * violates the guarantee, the guarantee is *not applicable*.
 */
import type { Operation } from '../history.ts';
import type { AnyModel, Model } from '../linearizability/model.ts';
import { heardAt } from '../linearizability/explain/explain.ts';
import { forPeople } from '../linearizability/explain/for-people.ts';
import { dottedOf, firstUncounted, type Dotted } from './dotted-sessions.ts';
import {
  monotonicReadsOrders,
  monotonicWritesOrders,
  readYourWritesOrders,
  writesFollowReadsOrders,
  type Guarantee,
  type Observed,
  type Orders,
  type Reason,
} from './guarantee-orders.ts';
import type { Step } from './order-graph.ts';
import { readsFrom, type ReadsFrom } from './reads-from.ts';
import { sessionName, sessionsOf } from './session-order.ts';

export type { Guarantee } from './guarantee-orders.ts';

/** The verdict on one guarantee. */
export type GuaranteeResult<Op = unknown, Value = unknown> =
  /**
   * The answers are consistent with the guarantee. `reads`: the number of answers whose write is known.
   */
  | {
      readonly verdict: 'holds';
      readonly reads: number;
      /** The number of answers that were not checked: failed comparisons, and absences among deletes. */
      readonly unchecked: number;
    }
  | {
      readonly verdict: 'violated';
      /** `null` if the model has no keys. */
      readonly key: string | number | null;
      /** Operations that contradict one another, in the order of the message. */
      readonly operations: readonly Operation<Op, Value>[];
      readonly message: string;
    }
  /** Values are not unique, or no answer shows any. The message says which, with examples. */
  | {
      readonly verdict: 'not-applicable';
      readonly operations: readonly Operation<Op, Value>[];
      readonly message: string;
    }
  /** The history is too large. */
  | { readonly verdict: 'undecided'; readonly message: string };

/** The verdict on each session guarantee. */
export type SessionGuarantees<Op = unknown, Value = unknown> = Readonly<
  Record<Guarantee, GuaranteeResult<Op, Value>>
>;

/** The names of the guarantees in messages, in the order in which they are listed. */
export const guaranteeNames: Readonly<Record<Guarantee, string>> = {
  readYourWrites: 'read your writes',
  monotonicReads: 'monotonic reads',
  monotonicWrites: 'monotonic writes',
  writesFollowReads: 'writes follow reads',
};

/**
 * Finds out which of the four session guarantees a history satisfies. See the definitions at the top of this
 * file. Sessions are the recorded ones (`Operation.session`), otherwise processes. The time grows with
 * operations times sessions.
 *
 * @param model must have `hindsight` rules that say which value a write leaves and a response shows, and that
 *   a write `overwrites`, as in a register; or be `siblings`, whose responses contain dots
 *   (`dotted-sessions.ts`). For other models, no guarantee is applicable
 * @param operations in any order; with unique ids, and times of one clock
 */
export function checkSessionGuarantees<State, Op, Value>(
  model: Model<State, Op, Value>,
  operations: readonly Operation<Op, Value>[],
): SessionGuarantees<Op, Value> {
  return check(model, operations) as SessionGuarantees<Op, Value>;
}

function check(model: AnyModel, operations: readonly Operation[]): SessionGuarantees {
  if (model.hindsight?.overwrites !== true) {
    const reported = operations.flatMap((o) => (model.handles?.(o.op) === false ? [] : (dottedOf(o) ?? [])));
    if (reported.length > 0) return checkDotted(reported);
    const message = `The model ${model.name} does not say which write a response shows.`;
    return ofEach(() => ({ verdict: 'not-applicable', operations: [], message }));
  }
  const history = readsFrom(model, model.hindsight, model.prepare?.(operations) ?? operations);
  const observed: Observed = { history, sessions: sessionsOf(history.accesses) };
  const readYourWrites = checker(history, readYourWritesOrders(observed));
  const reads = monotonicReadsOrders(observed);
  const torn = new Set(reads.contradictions().map(([step]) => history.versions[step!.from]!.object));
  const followReads = writesFollowReadsOrders(observed, torn);
  return {
    readYourWrites,
    monotonicReads: checker(history, reads),
    monotonicWrites: checker(history, monotonicWritesOrders(observed, torn)),
    writesFollowReads:
      followReads === null
        ? {
            verdict: 'undecided',
            message: `The reads of ${observed.sessions.all.length} sessions before each of their writes need too much memory.`,
          }
        : checker(history, followReads),
  };
}

function ofEach(resultOf: (guarantee: Guarantee) => GuaranteeResult): SessionGuarantees {
  const names = Object.keys(guaranteeNames) as readonly Guarantee[];
  return Object.fromEntries(names.map((name) => [name, resultOf(name)])) as SessionGuarantees;
}

function checkDotted(reported: readonly Dotted[]): SessionGuarantees {
  return ofEach((guarantee) => {
    const uncounted = firstUncounted(guarantee, reported);
    return uncounted === null
      ? { verdict: 'holds', reads: reported.length, unchecked: 0 }
      : { verdict: 'violated', ...uncounted };
  });
}

function checker(history: ReadsFrom, orders: Orders): GuaranteeResult {
  const cycles = orders.contradictions();
  if (cycles.length > 0) return violated(history, simplest(cycles));
  const doubt = history.doubts[0];
  if (doubt !== undefined) {
    return { verdict: 'not-applicable', operations: doubt.operations, message: doubt.message };
  }
  const reads = history.accesses.filter((a) => a.read >= 0).length;
  if (reads === 0 && history.unchecked > 0) {
    return { verdict: 'not-applicable', operations: [], message: 'No response says which write it shows.' };
  }
  return { verdict: 'holds', reads, unchecked: history.unchecked };
}

/** The cycle with the fewest operations; of several, the one that completed first. */
function simplest(cycles: readonly (readonly Step<Reason>[])[]): readonly Step<Reason>[] {
  const reported = cycles.map((cycle) => {
    const operations = operationsOf(cycle);
    return { cycle, size: operations.length, at: Math.max(...operations.map(heardAt)) };
  });
  reported.sort((a, b) => a.size - b.size || a.at - b.at);
  return reported[0]!.cycle;
}

function operationsOf(cycle: readonly Step<Reason>[]): readonly Operation[] {
  const found = new Set<Operation>();
  for (const { reason } of cycle) {
    if (reason === null) continue;
    if (reason.why === 'saw') found.add(reason.by.operation);
    if (reason.operation !== null) found.add(reason.operation);
  }
  return [...found];
}

function violated(history: ReadsFrom, cycle: readonly Step<Reason>[]): GuaranteeResult {
  const { object } = history.versions[cycle[0]!.from]!;
  const key = history.objects[object]!;
  const sentences: string[] = [];
  let from = cycle[0]!.from;
  let first: Reason | null = null;
  for (const { to, reason } of cycle) {
    if (reason?.why === 'had read' || reason?.why === 'wrote') first = reason;
    else if (reason !== null) {
      const sentence = sentenceOf(history, from, to, first, reason);
      if (sentence !== null) sentences.push(sentence);
    }
    if (to < history.versions.length) {
      from = to;
      first = null;
    }
  }
  const of = key === null ? '' : ` of ${forPeople(String(key))}`;
  return {
    verdict: 'violated',
    key,
    operations: operationsOf(cycle),
    message: `${sentences.join('; ')}: no order of the writes${of} allows that.`,
  };
}

/** Why `from` is not later than `to`; `null`: it is obvious. */
function sentenceOf(
  history: ReadsFrom,
  from: number,
  to: number,
  first: Reason | null,
  reason: Reason,
): string | null {
  const named = (version: number): string => nameOf(history, version);
  const earlier = first?.operation ?? null;
  const had =
    earlier === null ? '' : `${first?.why === 'wrote' ? 'written' : 'read'} ${named(from)} (#${earlier.id})`;
  const { operation } = reason;
  const session = operation === null ? '' : sessionName(operation);
  switch (reason.why) {
    case 'read':
      return `${session} read ${named(to)} (#${operation!.id}) after it had ${had}`;
    case 'then wrote':
      return `${session} wrote ${named(to)} (#${operation!.id}) after it had ${had}`;
    case 'replaced':
      return `${session} wrote ${named(to)} in place of ${named(from)} (#${operation!.id})`;
    case 'version':
      return `the version of ${named(to)} is greater than that of ${named(from)}`;
    case 'initial':
      return null;
    case 'saw': {
      const { by } = reason;
      const seen = history.versions[by.read]!;
      const shown = nameOf(history, by.read);
      const writer = seen.operation === null ? 'another session' : sessionName(seen.operation);
      const having =
        by.operation === operation
          ? `${session} read ${shown} (#${operation!.id})`
          : `${session} read ${shown} (#${by.operation.id}) and then ${named(to)} (#${operation!.id})`;
      const reader = earlier === null ? '' : sessionName(earlier);
      const preceding =
        first?.why === 'wrote'
          ? `${writer} had written ${named(from)} (#${earlier?.id}) before`
          : reader === writer
            ? `${writer} had read ${named(from)} (#${earlier?.id}) before it wrote that`
            : `${reader} had read ${named(from)} (#${earlier?.id}), which that write of ${writer} follows`;
      return `${having}, and ${preceding}`;
    }
    default:
      return null;
  }
}

function nameOf(history: ReadsFrom, version: number): string {
  const { initial, object, value, rank } = history.versions[version]!;
  const key = history.objects[object]!;
  if (initial) return key === null ? 'the initial state' : `the initial state of ${key}`;
  const shown = JSON.stringify(value) ?? 'nothing';
  const text = rank === undefined ? '' : ` (version ${rank})`;
  return `${key === null ? shown : `${key} = ${shown}`}${text}`;
}
