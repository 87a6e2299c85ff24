/** Workloads that call the exported functions of the clients' module. */
import type { Words } from '../../../../sim/random/distributions.ts';
import { drawExponential } from '../../../../sim/random/distributions.ts';
import { forAll, integer } from '../../../../sim/faults/nemesis/number-rules.ts';
import { checkNames, checkOptions } from '../../../engine/author/check-options.ts';
import { checkNumbers } from '../../../engine/author/check-numbers.ts';
import type { PlannedOperation, Range, Workload } from '../../../engine/author/scenario.ts';
import { drawRange, operationsMax, waitingTime } from '../../../engine/author/workload.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import { withSingleCalls } from './single-calls.ts';
import { optional, pick } from '../../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../../sim/faults/nemesis/option-schema.ts';

/** The argument of a call: plain data, because repros store it. */
export interface CallFields {
  readonly [name: string]: unknown;
}

/** What a function in `calls()` gets when it computes the argument of a call. */
export interface CallContext {
  /** The number of this client, from 0. */
  readonly client: number;
  /** The number of clients. */
  readonly clients: number;
  /** Number of earlier calls of this client. */
  readonly calls: number;
  /** Random numbers for this client: `random.below(50)`, `random.between(1, 6)`. */
  readonly random: Words;
  /** A function that returns an id which no other call of the run has, such as `c1x7`. */
  readonly unique: () => string;
  /** Whether this client calls only the functions of the option `readers` in this run. */
  readonly isReader?: boolean;
}

export const callsOptions = {
  /** The mean pause between the calls of a client. Default: 10 to 200, and longer in `recorded()`. */
  thinkMs: optional<Range>(),
  /**
   * Calls per second of all clients together, started whether or not earlier ones have ended; replaces
   * `thinkMs`.
   */
  perSecond: optional<number>(),
  /** Relative frequency of functions (default 1 each): `{ pay: 5 }`. */
  weights: optional<{ readonly [name: string]: number }>(),
  /**
   * The functions that only read: `['read']`. In some seeds, one client calls only these. That helps to
   * find stale reads, because a client that also writes would notice a deposed leader, and leave it.
   */
  readers: optional<readonly string[]>(),
};

/** How often clients call. */
export interface CallsOptions extends OptionsOf<typeof callsOptions> {}

/**
 * A workload of calls: `calls({ pay: ({ random }) => ({ order: random.below(50) }), balance: {} })`.
 * @param functions functions that the clients' module exports, each with its argument. A field `f` sets the
 *   name of the operation for models: `{ nextInvoice: { f: 'addAndGet', value: 1 } }`
 */
export function calls(
  functions: { readonly [name: string]: CallFields | ((context: CallContext) => CallFields) },
  options: CallsOptions = {},
): Workload {
  const names = Object.keys(functions);
  if (names.length === 0) {
    throw new ScenarioError('calls() needs at least one function.', 'Write calls({ pay: { order: 1 } }).');
  }
  checkOptions('calls()', options, callsOptions);
  const { weights: named = {}, readers = [] } = options;
  checkNames('weights of calls()', named, names);
  const { thinkMs = [10, 200], perSecond, weights = {} } = checkLoad(options);
  if (!Array.isArray(readers) || readers.some((name: string) => !names.includes(name))) {
    throw new ScenarioError(
      `readers of calls() takes a list of its functions (${names.join(', ')}); got ${JSON.stringify(readers)}.`,
      `Write readers: ['${names[0]!}'].`,
    );
  }
  const table = names.flatMap((name) => Array<string>(weights[name] ?? 1).fill(name));
  const drawCall = (f: string, context: CallContext): unknown => {
    const given = functions[f] as (typeof functions)[string];
    const fields = typeof given === 'function' ? given(context) : given;
    // Models identify an operation by `f`. If the author sets it, the name of the function moves to
    // `function`.
    return 'f' in fields ? { ...fields, function: f } : { f, ...fields };
  };
  const workload: Workload = {
    functions: names,
    draw({ client, clients, totalUs, random }) {
      const isReader = readers.length > 0 && client > 0 && client === clients - 1 && random.below(2) === 0;
      const own = isReader ? table.filter((name) => readers.includes(name)) : table;
      const meanUs =
        perSecond === undefined
          ? drawRange(thinkMs, random) * 1_000
          : Math.round((clients * 1_000_000) / perSecond);
      const most = operationsMax(totalUs);
      const operations: PlannedOperation[] = [];
      let ids = 0;
      const unique = (): string => `c${client + 1}x${(ids += 1)}`;
      for (let spentUs = 0; spentUs < totalUs && operations.length < most;) {
        const waitUs = drawExponential(meanUs, random);
        spentUs += waitUs;
        const f = own[random.below(own.length)] as string;
        operations.push({
          waitUs,
          op: drawCall(f, { client, clients, calls: operations.length, random, unique, isReader }),
        });
      }
      return { mode: perSecond === undefined ? 'closed' : 'open', operations };
    },
  };
  return withSingleCalls(workload, () => drawCall);
}

const WEIGHT_MAX = 1_000;

/** The options for the pace, which other workloads pass on to `calls()`. */
export const paceOptions = pick(callsOptions, ['thinkMs', 'perSecond']);

type Load = Omit<CallsOptions, 'readers'>;

/**
 * Checks the numbers that all workloads of calls share.
 * @throws ScenarioError
 */
export function checkLoad(options: Load): Load {
  // Other workloads pass their options on to calls(). Under two names, a warning would come twice.
  const what = 'the workload';
  const perSecond = { takes: 'a number above 0', example: 35, accepts: (calls: number) => calls > 0 };
  const { weights, ...pace } = checkNumbers(what, options, { thinkMs: waitingTime, perSecond });
  if (weights === undefined) return pace;
  return {
    ...pace,
    weights: checkNumbers(what, weights, forAll(weights, integer(1, WEIGHT_MAX, 2)), 'weights.'),
  };
}
