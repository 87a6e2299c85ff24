/**
 * Sequential consistency: there is one order of all operations on all keys that the model allows, and that
 * keeps the order of each process (Lamport, "How to make a multiprocessor computer that correctly executes
 * multiprocess programs", 1979). This is linearizability without real time between processes. It is not
 * local: each key may have such an order while the whole has none, so the history is not split by key. The
 * problem is NP-complete even if the write of every read is known (Gibbons and Korach 1997), hence the
 * budget.
 */
import { addAt } from '../../map-entries.ts';
import type { Operation } from '../history.ts';
import { firstState } from '../linearizability/bad-model.ts';
import { componentsOf, type Component } from '../linearizability/search/components.ts';
import { counted } from '../linearizability/explain/for-people.ts';
import { describeOperation, type AnyModel, type Model } from '../linearizability/model.ts';
import { wholeNumber } from '../linearizability/whole-number.ts';
import { interleave, type Notes } from './interleave.ts';
import { mustPrecede, type Before, type Known } from './must-precede.ts';
import { programOrder, type Placed, type ProgramOrder } from './program-order.ts';
import { readsFrom } from './reads-from.ts';
import { Seen } from './seen.ts';
import { refuteQueues } from './sequential-queues.ts';
import { sequentialSets } from './sequential-sets.ts';
import { setAside } from './set-aside.ts';

/** Bounds of the search for a sequential order. */
export interface SequentialOptions {
  /** Budget in states, as for linearizability (default 1,000,000). */
  readonly maxStates?: number;
  /** Called regularly. */
  readonly onProgress?: () => void;
}

/** Whether a history is sequentially consistent. */
export type SequentialResult<Op = unknown, Value = unknown> =
  /**
   * `order`: a valid order of the history. It contains an operation of unknown result only if that took
   * effect.
   */
  | {
      readonly verdict: 'holds';
      readonly states: number;
      readonly order: readonly Operation<Op, Value>[];
    }
  | {
      readonly verdict: 'violated';
      readonly states: number;
      /**
       * Operations that contradict one another: each must precede the next, and the last must precede the
       * first. For a queue or a set: those that `message` is about. Empty if only a search found the
       * violation.
       */
      readonly operations: readonly Operation<Op, Value>[];
      readonly message: string;
    }
  | { readonly verdict: 'undecided'; readonly states: number; readonly message: string };

const maxStatesDefault = 1_000_000;
/** About this many comparisons of two operations take as long as one state of a collection. */
const pairsPerState = 100;
/**
 * Checks whether a history is sequentially consistent. An operation of unknown result takes effect at any
 * point after those that its process had completed before, or never. `holds` and `violated` are certain.
 * `undecided` means that the budget ran out, or the memory (128 MB). Models whose `step` depends on times are
 * not suitable, because there is no real time here. For objects with more than a thousand writes and a model
 * with `hindsight` rules, it assumes that writes that differ only in their value are legal in the same
 * states.
 *
 * @param operations in any order; with unique ids, and times of one clock, of which only the order within
 *   each process is used
 * @throws RangeError if `maxStates` is not an integer of at least 1
 * @throws BadModel if the model is invalid, for example if its initial state is `null`
 */
export function checkSequential<State, Op, Value>(
  model: Model<State, Op, Value>,
  operations: readonly Operation<Op, Value>[],
  options: SequentialOptions = {},
): SequentialResult<Op, Value> {
  const maxStates = wholeNumber('maxStates', options.maxStates ?? maxStatesDefault);
  firstState(model as AnyModel);
  return check(model, operations, maxStates, options.onProgress) as SequentialResult<Op, Value>;
}

function check(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  onProgress: (() => void) | undefined,
): SequentialResult {
  const prepared = model.prepare?.(operations) ?? operations;
  const components = componentsOf(model, prepared);
  const result =
    sequentialSets(model, components) ?? search(model, prepared, components, maxStates, onProgress);
  return result.verdict === 'undecided' ? (refuteQueues(model, components) ?? result) : result;
}

function search(
  model: AnyModel,
  prepared: readonly Operation[],
  components: readonly Component[],
  maxStates: number,
  onProgress: (() => void) | undefined,
): SequentialResult {
  const isIdle = (o: Operation): boolean => o.outcome !== 'ok' && model.readOnly?.(o.op, o.value) === true;
  const all = components.flatMap(({ operations: some }, object) =>
    some.filter((o) => !isIdle(o)).map((operation): Placed => ({ operation, object })),
  );
  const rules = model.hindsight;
  const history = rules === undefined ? null : readsFrom(model, rules, prepared);
  const unwritten = history?.doubts.find((doubt) => doubt.unwritten);
  if (unwritten !== undefined) {
    return {
      verdict: 'violated',
      states: 0,
      operations: unwritten.operations,
      message: `No order explains it: ${unwritten.message}`,
    };
  }
  if (model.wrongElement !== undefined && isTooLargeToSearch(all, maxStates)) {
    const message = `The sequential consistency of the history (${counted(all.length, 'operation')}) was not decided, because it is too large for a search of ${counted(maxStates, 'state')}.`;
    return { verdict: 'undecided', states: 0, message };
  }
  // In objects without overwrites (a queue), no write hides another one.
  const seen = history === null || rules?.overwrites !== true ? null : new Seen(model, rules, history, all);
  const needed = all.filter((one) => seen?.isNeedless(one) !== true);
  const aside = seen === null ? null : setAside(needed, seen);
  const order = programOrder(aside?.rest ?? needed, (one) => seen?.isPlain(one.object) === true);
  const notes = notesOf(components.length, order, seen);
  const precedence = mustPrecede(order, knownOf(model, components.length, order, notes));
  if (precedence !== null && 'cycle' in precedence) {
    return {
      verdict: 'violated',
      states: 0,
      operations: precedence.cycle.map((step) => order.items[step.from]!.operation),
      message: cycleSentence(model, order, precedence.cycle),
    };
  }
  const result = interleave(
    model,
    order,
    { ...notes, precedence: precedence?.before ?? null },
    maxStates,
    onProgress,
  );
  const { states } = result;
  if (result.verdict === 'found') {
    return { verdict: 'holds', states, order: aside?.putBack(result.order) ?? result.order };
  }
  const required = order.items.length - order.optional.length;
  const far = `at most ${result.furthest} of ${counted(required, 'operation')} ${result.furthest === 1 ? 'was' : 'were'} placed`;
  return result.verdict === 'none'
    ? {
        verdict: 'violated',
        states,
        operations: [],
        message: `No order of the operations that keeps the order of each process explains the history; ${far}.`,
      }
    : {
        verdict: 'undecided',
        states,
        message: `The sequential consistency of the history (${counted(required, 'operation')}) was not decided within ${counted(states, 'state')}; ${far}.`,
      };
}

/**
 * Whether the search cannot find an order for a collection within its budget. It spends a state on each
 * completed operation. A drain also costs the square of its length, because its dequeues are concurrent
 * operations of one process, and `programOrder` compares them in pairs.
 */
function isTooLargeToSearch(all: readonly Placed[], maxStates: number): boolean {
  const completed = all.map(({ operation }) => operation).filter(({ outcome }) => outcome === 'ok');
  if (completed.length > maxStates) return true;
  const together = Map.groupBy(completed, ({ process, invokedAt }) => `${process} ${invokedAt}`);
  return [...together.values()].some(({ length }) => length * length > maxStates * pairsPerState);
}

function notesOf(objects: number, order: ProgramOrder, seen: Seen | null): Omit<Notes, 'precedence'> {
  const n = order.items.length;
  const wrote = new Int32Array(n).fill(-1);
  const read = new Int32Array(n).fill(-1);
  const initial = new Array<number>(objects).fill(-1);
  const plain = new Array<boolean>(objects).fill(false);
  if (seen === null) return { wrote, read, readers: new Int32Array(0), initial, plain };
  order.items.forEach((item, i) => {
    const access = seen.accessOf(item);
    wrote[i] = access.wrote;
    read[i] = access.read;
  });
  seen.history.versions.forEach((version, v) => {
    if (version.initial) initial[version.object] = v;
  });
  return { wrote, read, readers: seen.readers, initial, plain: initial.map((_, x) => seen.isPlain(x)) };
}

/** The initial constraints for `mustPrecede`. */
function knownOf(
  model: AnyModel,
  objects: number,
  order: ProgramOrder,
  { wrote, read, initial, plain }: Omit<Notes, 'precedence'>,
): Known {
  const shows = new Int32Array(order.items.length).fill(-2);
  const writes: number[][] = Array.from({ length: objects }, () => []);
  const ranked: Map<number, number[]>[] = Array.from({ length: objects }, () => new Map());
  const writerOf = new Map<number, number>();
  order.items.forEach(({ object, operation, lane }, i) => {
    if (wrote[i]! >= 0) writerOf.set(wrote[i]!, i);
    if (wrote[i]! >= 0 && plain[object]!) writes[object]!.push(i);
    if (lane < 0 || operation.outcome !== 'ok') return;
    const rank = model.rank?.(operation.op, operation.value);
    if (rank === undefined) return;
    addAt(ranked[object]!, rank, i);
  });
  order.items.forEach(({ object }, i) => {
    const version = read[i]!;
    if (version < 0 || !plain[object]!) return;
    shows[i] = version === initial[object] ? -1 : (writerOf.get(version) ?? -2);
  });
  const versions = ranked.map((groups) => [...groups].sort(([a], [b]) => a - b).map(([, group]) => group));
  return { shows, writes, versions, isWrite: (i) => wrote[i]! >= 0 };
}

function cycleSentence(model: AnyModel, order: ProgramOrder, cycle: readonly Before[]): string {
  const named = (position: number): string => {
    const { op, value, id } = order.items[position]!.operation;
    return `${describeOperation(model, op, value)} (#${id})`;
  };
  const sentences: string[] = [];
  for (let i = 0; i < cycle.length; i += 1) {
    const { from, to, why, via } = cycle[i]!;
    switch (why) {
      case 'same process': {
        // Name only the first and the last operation of consecutive steps in one process.
        let last = to;
        const lane = order.items[from]!.lane;
        while (cycle[i + 1]?.why === 'same process' && order.items[cycle[i + 1]!.to]!.lane === lane) {
          i += 1;
          last = cycle[i]!.to;
        }
        const { process } = order.items[from]!.operation;
        sentences.push(`process ${process} did ${named(from)} before ${named(last)}`);
        break;
      }
      case 'shown':
        sentences.push(`${named(to)} shows ${named(from)}`);
        break;
      case 'version':
        sentences.push(`${named(from)} has a lower version than ${named(to)}`);
        break;
      case 'not shown':
        sentences.push(`${named(from)} comes before ${named(via)}, which shows ${named(to)}`);
        break;
      case 'overwritten':
        sentences.push(
          via < 0
            ? `${named(from)} shows the initial state, so ${named(to)} comes after it`
            : `${named(from)} shows ${named(via)}, so ${named(to)}, which follows that, comes after it`,
        );
        break;
    }
  }
  return `No order explains it: ${sentences.join('; ')}.`;
}
