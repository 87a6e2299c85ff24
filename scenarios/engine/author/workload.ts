/**
 * Workloads: operations on the versioned registers, drawn by weight. All written values of a run are
 * distinct, so a read identifies the write that it saw.
 */
import { drawExponential, type Words } from '../../../sim/random/distributions.ts';
import {
  count,
  finite,
  frequency,
  microseconds,
  milliseconds,
  orRange,
} from '../../../sim/faults/nemesis/number-rules.ts';
import { checkOptions, checkFields } from './check-options.ts';
import type { ClientPlan, PlannedOperation, Range, Workload } from './scenario.ts';
import { LAST_READ } from './last-read.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** The rule for options such as `thinkMs`. */
export const waitingTime = orRange(milliseconds);

const anyWeight = { ...frequency, accepts: (value: number) => value >= 0 };

const mixWeights = {
  put: optional<number>(anyWeight),
  get: optional<number>(anyWeight),
  delete: optional<number>(anyWeight),
  /** Compare-and-set with the version that this client last saw of the key. */
  cas: optional<number>(anyWeight),
};

/** Relative frequencies of the operations: integers ≥ 0. */
export interface Mix extends OptionsOf<typeof mixWeights> {}

const mixOptions = {
  /** The number of keys, which all clients share. Default: 1 to 24. */
  keys: optional<Range>(orRange(finite(count(1)))),
  /** The mean time between two operations of a client. Default: 10 to 200. */
  thinkMs: optional<Range>(waitingTime),
  /**
   * With `'closed'`, a client has one operation at a time. With `'open'`, it does not wait for earlier ones.
   * With the default, `'drawn'`, there are clients of both kinds.
   */
  mode: optional<'closed' | 'open' | 'drawn'>(),
  /** How many operations an open client starts in one burst. Default: 8 to 160. */
  burst: optional<Range>(orRange(count(0))),
  /** Mean time between operations in µs instead of `thinkMs`, for fractions of a ms. */
  thinkUs: optional<number>(finite(microseconds)),
  /** If set, the first client asks for a transfer of the leadership about this often. */
  transferEveryMs: optional<Range>({ ...waitingTime, accepts: (ms: number) => ms >= 0 }),
};

/** The shape of the load that `mix()` draws. */
export interface MixOptions extends OptionsOf<typeof mixOptions> {}

/** Mean time between the bursts of an open loop. */
const BURST_EVERY_US = 2_000_000;
/**
 * A client draws at most one operation for each millisecond of the run, but this many are always allowed …
 */
const OPERATIONS_FLOOR = 20_000;
/** … and never more than this, so that the plan of a run of hours fits into memory. */
const OPERATIONS_CEILING = 1_000_000;

/** The most operations that one client draws for a run of this length. */
export function operationsMax(totalUs: number): number {
  return Math.min(OPERATIONS_CEILING, Math.max(OPERATIONS_FLOOR, Math.ceil(totalUs / 1_000)));
}

/**
 * Draws operations of a closed loop until its client is busy for the whole run.
 * @param draw adds operations, and says how long they take
 */
export function closedLoop(totalUs: number, draw: (operations: PlannedOperation[]) => number): ClientPlan {
  const operations: PlannedOperation[] = [];
  const most = operationsMax(totalUs);
  for (let spentUs = 0; spentUs < totalUs && operations.length < most;) spentUs += draw(operations);
  return { mode: 'closed', operations };
}

/**
 * Spreads a workload over the groups of a run. Each operation goes to a drawn group; operations under a lock
 * go to the group of the lock. An operation that names a server (`target`) gets a voter of its group.
 * @throws RangeError if the system has no groups
 */
export function acrossGroups(workload: Workload): Workload {
  return {
    draw(context) {
      const { groups, random } = context;
      const { mode, operations } = workload.draw(context);
      if (groups === undefined || groups.length === 0) {
        throw new RangeError('acrossGroups() needs a system that runs several groups: replicaGroups().');
      }
      let at = 0;
      const spread = operations.map((planned) => {
        if (planned.ifHeld === undefined) at = random.below(groups.length);
        const { id, voters } = groups[at] as (typeof groups)[number];
        return { ...planned, op: towards(voters, planned.op), group: id };
      });
      return { mode, operations: spread };
    },
  };
}

function towards(voters: readonly number[], op: unknown): unknown {
  const target = (op as { readonly target?: unknown } | null)?.target;
  if (typeof target !== 'number') return op;
  return { ...(op as object), target: voters[target % voters.length] };
}

export function drawRange(range: Range, random: Pick<Words, 'between'>): number {
  return typeof range === 'number' ? range : random.between(range[0], range[1]);
}

/**
 * A workload of `put`, `get`, `delete` and `cas`. Its first argument has their relative weights.
 * @param weights `{ put: 3, get: 5 }`
 * @throws RangeError if no weight is above 0, ScenarioError for an unknown name or a wrong number
 */
export function mix(weights: Mix, options: MixOptions = {}): Workload {
  checkFields('mix()', weights, mixWeights);
  const checked = checkOptions('mix()', options, mixOptions);
  const table = (['put', 'get', 'delete', 'cas'] as const).flatMap((f) => {
    const weight = Number(weights[f] ?? 0);
    return weight > 0 ? [{ f, weight }] : [];
  });
  const total = table.reduce((sum, { weight }) => sum + weight, 0);
  if (total === 0)
    throw Object.assign(new RangeError('mix() needs an operation with a weight above 0.'), {
      code: 'BAD_SCENARIO',
      next: 'Write mix({ put: 1, get: 1 }).',
    });
  const {
    keys = [1, 24],
    thinkMs = [10, 200],
    mode = 'drawn',
    burst = [8, 160],
    thinkUs,
    transferEveryMs,
  } = checked;

  return {
    draw({ client, clients, servers, totalUs, random, common }): ClientPlan {
      const keyCount = drawRange(keys, common);
      const openOnes = common.below(clients + 1);
      const meanUs = thinkUs ?? drawRange(thinkMs, random) * 1_000;
      const open = mode === 'open' || (mode === 'drawn' && client < openOnes && random.below(2) === 0);
      // An operator waits until one transfer ends before it asks for the next. Several transfers in a row
      // would block writes for too long.
      const isOperator = client === 0 && transferEveryMs !== undefined;
      const operations: PlannedOperation[] = [];
      // One string object for each key: its hash is computed only once.
      const keyNames = Array.from({ length: keyCount }, (_, i) => `k${i}`);
      const most = operationsMax(totalUs);
      let spentUs = 0;
      let inBurst = 0;
      let transferAtUs = isOperator ? 0 : Infinity;
      let burstAtUs = open ? drawExponential(BURST_EVERY_US, random) : Infinity;
      while (spentUs < totalUs && operations.length < most) {
        let waitUs = drawExponential(meanUs, random);
        if (inBurst > 0) {
          inBurst -= 1;
          waitUs = random.below(200);
        } else if (spentUs >= burstAtUs) {
          inBurst = drawRange(burst, random);
          burstAtUs = spentUs + drawExponential(BURST_EVERY_US, random);
        }
        spentUs += waitUs;
        if (transferEveryMs !== undefined && spentUs >= transferAtUs) {
          transferAtUs = spentUs + drawRange(transferEveryMs, random) * 1_000;
          operations.push({ waitUs, op: { f: 'transfer', target: random.below(servers) } });
          continue;
        }
        const key = keyNames[random.below(keyCount)] as string;
        const value = client * 1_000_000 + operations.length + 1;
        operations.push({ waitUs, op: operationOf(random.below(total), key, value) });
      }
      return { mode: open && !isOperator ? 'open' : 'closed', operations };
    },
  };

  function operationOf(at: number, key: string, value: number): unknown {
    let rest = at;
    for (const { f, weight } of table) {
      rest -= weight;
      if (rest >= 0) continue;
      if (f === 'put') return { f, key, value };
      if (f === 'cas') return { f, key, version: LAST_READ, value };
      return { f, key };
    }
    throw new Error(`no operation at ${at} of ${total}`);
  }
}

/** Gives each client one of the workloads, in turn: `inTurn(lockTurns(), rounds())`. */
export function inTurn(...workloads: readonly Workload[]): Workload {
  return {
    draw(context) {
      const own = workloads[context.client % workloads.length];
      if (own === undefined) throw new RangeError('inTurn() needs a workload.');
      return own.draw(context);
    },
  };
}
