/**
 * Barriers: full, partial, timed, and in trees. A tree is one object, because a barrier depends on its
 * ancestors.
 *
 * An arrival is two operations. The first counts it. It takes effect before the client is told that it waits,
 * or, if the client was not told, before it learns how the generation ended. The second reads how the
 * generation ended. If the generation had already ended, the arrival changes nothing, and the two may
 * directly follow each other.
 *
 * Clients are not told when a deadline passes. It may have passed at any time after the earliest possible
 * first arrival, and the model assumes so only where an answer requires it. The end of a session is a
 * separate operation in each tree. Several sessions may expire in one log entry, and deadlines may pass in
 * it, too. Thresholds are checked after all of them.
 *
 * A state is a small set of possible trees, without those that another one covers.
 *
 * The model does not check
 * - whether creations of different names ascend; those of one name must;
 * - which session sent an operation, if the history does not say: it may be any session, a different one each
 *   time;
 * - whether a limit was reached, a specification was invalid, or a session was still usable: such errors are
 *   accepted;
 * - whether an operation took effect after its session had ended.
 */
import { checkNotNegative } from '../../../../../core/text/bad-option.ts';
import { atLeast, stillWaiting, type ResponseFields } from '../../allowed-response.ts';
import type { Model } from '../../model.ts';
import { coversBy, undominated } from '../possible-cases.ts';
import { preparingFor } from '../session-lifetime.ts';
import { isSamePlain } from '../../same-plain.ts';
import { foreseeArrivals, prepareBarriers, type BarrierOp } from './barrier-history.ts';
import {
  afterReset,
  barrierOf,
  descendantsOf,
  lapsed,
  treeIdentity,
  noBarriers,
  rememberedBy,
  outcomeOf,
  replaced,
  rootOf,
  settled,
  stands,
  withArrival,
  withEntry,
  without,
  type BarrierMember,
  type BarrierNow,
  type BarrierTree,
} from './barrier-tree.ts';

/** The response of a barrier. Its fields depend on the request. */
export interface BarrierValue {
  readonly creation?: number;
  readonly generation?: number;
  readonly destroyed?: true;
  readonly registered?: true;
  readonly left?: true;
  readonly reset?: boolean;
  readonly withdrawn?: boolean;
  readonly outcome?: 'tripped' | 'broken' | 'left';
  /** The arrival waits, and the client was told so. */
  readonly queued?: true;
  /** The arrival was accepted. The client was not told whether it had to wait. */
  readonly entered?: true;
  readonly error?: string;
}

/** The possible trees. None covers another. */
export type BarrierState = readonly BarrierTree[];

/** A possible outcome of an operation in one tree. */
interface Result {
  readonly answer: Readonly<Record<string, unknown>>;
  readonly next: BarrierTree;
}

/** The default time to live of a session. */
const usualSessionTtlUs = 30_000_000;

/** Errors that follow from the state of the tree. All others are accepted. */
const checked = new Set([
  'BARRIER_EXISTS',
  'UNKNOWN_BARRIER',
  'WRONG_CREATION',
  'NOT_REGISTERED',
  'ALREADY_REGISTERED',
  'FUTURE_GENERATION',
  'GENERATION_FORGOTTEN',
  'CHILD_BEHIND',
  'PARENT_EMPTY',
  'PARENT_SELF',
  'UNKNOWN_PARENT',
  'HAS_CHILDREN',
]);

const rules: Omit<Model<BarrierState, BarrierOp, BarrierValue>, 'prepare'> = {
  name: 'barrier',
  sessionEnds: true,
  init: () => [noBarriers],
  initWithLimits: ({ barrierOutcomes: remembered }) => [
    { ...noBarriers, ...(remembered !== undefined && { remembered }) },
  ],
  handles: (op) => typeof op === 'object' && op !== null && 'tree' in op,
  key: (op) => op.tree,

  step(state, op, value) {
    if (value?.error !== undefined && !checked.has(value.error)) return state;
    const next: BarrierTree[] = [];
    for (const one of state) {
      if (op.notAfterUs >= one.now) next.push(...follow(one, op, value));
    }
    if (next.length === 0) return null;
    return next.length === 1 ? next : undominated(next, stands);
  },

  identity: (state) =>
    state
      .map((one) => `${treeIdentity(one)} ${one.now} ${one.barriers.map((b) => b.due).join(' ')}`)
      .sort()
      .join(' | '),

  readOnly: (op, value) =>
    op.f === 'arriveOut' ||
    value?.error !== undefined ||
    value?.reset === false ||
    value?.withdrawn === false,
  foresee: foreseeArrivals,
  alike(op, value) {
    const { barrier: name, creation, generation } = op;
    return op.stays ? ['arriveIn', name, creation, generation, value] : [op, value];
  },
  covers: coversBy(stands),

  responses: {
    model: () => rules,
    allowed: (state, op, observed) =>
      state.filter((one) => op.notAfterUs >= one.now).flatMap((one) => allowedIn(one, op, observed)),
  },

  describe(op, value) {
    const asked = describeAsked(op);
    return value === undefined || op.f === 'end' ? asked : `${asked} → ${describeAnswer(value)}`;
  },

  describeState: (state) => state.map(describeTree).join(' or '),
};

/**
 * The model `barrier`: one object for each tree of barriers. Sessions expire after 30 s without a request.
 */
export const barrier: Model<BarrierState, BarrierOp, BarrierValue> = barrierWithSessionsOf(usualSessionTtlUs);

/**
 * The same for another time to live. Participants leave when their session ends.
 * @param sessionTtlUs the shortest of all clients
 */
export function barrierWithSessionsOf(sessionTtlUs: number): Model<BarrierState, BarrierOp, BarrierValue> {
  checkNotNegative('sessionTtlUs', sessionTtlUs);
  return { ...rules, needsWhole: true, prepare: preparingFor(sessionTtlUs, prepareBarriers) };
}

/** The possible trees after `op` was answered `value`, or took effect without an answer. */
function follow(tree: BarrierTree, op: BarrierOp, value: BarrierValue | undefined): readonly BarrierTree[] {
  const found: BarrierTree[] = [];
  for (const one of treesFoundBy(tree, op)) {
    for (const known of bound(one, op, value)) {
      for (const { answer, next } of resultsOf(known, op, value)) {
        if (value === undefined ? next !== known : isSamePlain(answer, value)) found.push(next);
      }
    }
  }
  return found;
}

/** The trees that `op` may find, because deadlines may have passed. */
function treesFoundBy(tree: BarrierTree, op: BarrierOp): readonly BarrierTree[] {
  // While thresholds are unchecked, only the expiry of another session may join the same log entry.
  const whole = tree.unsettled === null || op.expired ? [tree] : [];
  return [...whole, ...lapsed(tree, op.notAfterUs)];
}

/** The responses that `follow` accepts. */
function allowedIn(tree: BarrierTree, op: BarrierOp, observed: BarrierValue): readonly ResponseFields[] {
  // A creation that no response has shown yet is 0 in the tree. It only has to be a new one.
  const isUnknown = (name: string, value: unknown): boolean =>
    value === 0 && (name === 'current' || (name === 'creation' && op.f === 'create'));
  const newCreation = atLeast(lastOf(tree, op.barrier) + 1);
  const responses = treesFoundBy(tree, op)
    .flatMap((one) => bound(one, op, observed))
    .flatMap((one) => resultsOf(one, op, undefined))
    .map(({ answer }) =>
      Object.fromEntries(
        Object.entries(answer).map(([name, value]) => [name, isUnknown(name, value) ? newCreation : value]),
      ),
    );
  return responses.length === 0 && op.f === 'arriveOut' ? [stillWaiting] : responses;
}

/** The tree, with the creation of the barrier filled in if this answer is the first to show it. */
function bound(tree: BarrierTree, op: BarrierOp, value: BarrierValue | undefined): readonly BarrierTree[] {
  const b = barrierOf(tree, op.barrier);
  if (b === undefined || b.creation > 0 || op.f === 'end') return [tree];
  const wrong = value?.error === 'WRONG_CREATION' ? (value as { current?: number }).current : undefined;
  const creation = wrong ?? (op.f === 'create' ? value?.creation : op.creation);
  // An earlier creation belongs to an earlier barrier of that name.
  if (creation === undefined || creation <= lastOf(tree, op.barrier)) return [tree];
  return [replaced({ ...tree, last: withEntry(tree.last, [op.barrier, creation]) }, { ...b, creation })];
}

function lastOf(tree: BarrierTree, name: string): number {
  return tree.last.find(([one]) => one === name)?.[1] ?? 0;
}

/** The possible outcomes of `op`. */
function resultsOf(tree: BarrierTree, op: BarrierOp, value: BarrierValue | undefined): readonly Result[] {
  if (op.f === 'end') return ended(tree, op).map((next) => ({ answer: value ? { ...value } : {}, next }));
  if (op.f === 'create') return created(tree, op, value);
  const b = barrierOf(tree, op.barrier);
  if (op.f === 'arriveOut') return heard(tree, b, op);
  if (b === undefined) return refused(tree, 'UNKNOWN_BARRIER', { barrier: op.barrier });
  if (b.creation !== op.creation) {
    const { creation } = op;
    return refused(tree, 'WRONG_CREATION', { barrier: b.name, creation, current: b.creation });
  }
  switch (op.f) {
    case 'destroy':
      return destroyed(tree, b);
    case 'register':
      return registered(tree, b, op);
    case 'takeOver':
      return takenOver(tree, b, op);
    case 'deregister':
      return deregistered(tree, b, op);
    case 'withdraw':
      return withdrawn(tree, b, op);
    case 'reset':
      return wasReset(tree, b, op);
    case 'arriveIn':
      return arrived(tree, b, op);
  }
}

function refused(tree: BarrierTree, error: string, values: object): readonly Result[] {
  return [{ answer: { error, ...values }, next: tree }];
}

function created(tree: BarrierTree, op: BarrierOp, value: BarrierValue | undefined): readonly Result[] {
  const terms = op.terms!;
  const name = op.barrier;
  if (terms.parent === name) return refused(tree, 'PARENT_SELF', { barrier: name });
  const known = barrierOf(tree, name);
  if (known !== undefined) {
    const { creation, generation } = known;
    return isSamePlain(known.terms, terms)
      ? [{ answer: { creation, generation }, next: tree }]
      : refused(tree, 'BARRIER_EXISTS', { barrier: name, creation });
  }
  const above = terms.parent === '' ? undefined : barrierOf(tree, terms.parent);
  if (terms.parent !== '' && above === undefined) {
    return refused(tree, 'UNKNOWN_PARENT', { barrier: name, parent: terms.parent });
  }
  const creation = value?.creation ?? 0;
  if (value !== undefined && creation <= lastOf(tree, name)) return [];
  const generation = above?.generation ?? 1;
  const broken = above?.broken ?? false;
  const b: BarrierNow = {
    name,
    creation,
    terms,
    generation,
    broken,
    members: [],
    due: Infinity,
    outcomes: broken ? [[generation, 'broken']] : [],
    ...(tree.remembered !== undefined && { remembered: tree.remembered }),
  };
  const last = creation > 0 ? withEntry(tree.last, [name, creation]) : tree.last;
  return [{ answer: { creation, generation }, next: { ...tree, last, barriers: [...tree.barriers, b] } }];
}

function destroyed(tree: BarrierTree, { name, creation, generation }: BarrierNow): readonly Result[] {
  const children = tree.barriers.filter((one) => one.terms.parent === name).map((one) => one.name);
  if (children.length > 0) return refused(tree, 'HAS_CHILDREN', { barrier: name, children });
  const barriers = tree.barriers.filter((one) => one.name !== name);
  const gone = withEntry(tree.gone, [name, creation, generation]);
  return [{ answer: { destroyed: true }, next: { ...tree, barriers, gone } }];
}

function registered(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  const known = memberOf(b, op);
  if (known === undefined) {
    const member: BarrierMember = { name: op.participant, session: op.session, arrived: false, waiting: [] };
    const next = settled(replaced(tree, { ...b, members: [...b.members, member] }), []);
    return [{ answer: { registered: true, generation: barrierOf(next, b.name)!.generation }, next }];
  }
  const results: Result[] = [];
  const answer = { registered: true, generation: b.generation };
  if (mayBeOf(known, op)) results.push({ answer, next: tree });
  if (mayBeOfAnother(known, op)) {
    results.push(...refused(tree, 'ALREADY_REGISTERED', { barrier: b.name, participant: op.participant }));
  }
  return results;
}

function takenOver(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  const known = memberOf(b, op);
  if (known === undefined) return registered(tree, b, op);
  const answer = { registered: true, generation: b.generation };
  const results: Result[] = mayBeOf(known, op) ? [{ answer, next: tree }] : [];
  if (!mayBeOfAnother(known, op)) return results;
  return [...results, { answer, next: rejoined(tree, { ...b, wasTakenOver: true }, known, op.session) }];
}

function withdrawn(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  return asMember(tree, b, op, (member) => {
    const counts = member.arrived && op.generation === b.generation;
    return [
      { answer: { withdrawn: counts }, next: counts ? rejoined(tree, b, member, member.session) : tree },
    ];
  });
}

/** The participant loses its arrival, and belongs to this session. That cannot trip or break a generation. */
function rejoined(tree: BarrierTree, b: BarrierNow, member: BarrierMember, session: number): BarrierTree {
  const members = b.members.map((m) =>
    m === member ? { name: m.name, session, arrived: false, waiting: [] } : m,
  );
  const due = members.some((m) => m.arrived) ? b.due : Infinity;
  return replaced({ ...tree, left: [...tree.left, ...member.waiting] }, { ...b, members, due });
}

/** The outcomes of an operation that only the session of its participant may ask for. */
function asMember(
  tree: BarrierTree,
  b: BarrierNow,
  op: BarrierOp,
  accepted: (member: BarrierMember) => readonly Result[],
): readonly Result[] {
  const known = memberOf(b, op);
  const refusals =
    known === undefined || mayBeOfAnother(known, op)
      ? refused(tree, 'NOT_REGISTERED', { barrier: b.name, participant: op.participant })
      : [];
  return known !== undefined && mayBeOf(known, op) ? [...refusals, ...accepted(known)] : refusals;
}

function deregistered(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  return asMember(tree, b, op, ({ waiting }) => {
    const left = without(tree, (one, m) => one.name === b.name && m.name === op.participant);
    const next = settled({ ...left.tree, left: [...tree.left, ...waiting] }, left.emptied);
    return [{ answer: { left: true }, next }];
  });
}

function wasReset(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  if (op.generation !== b.generation) {
    return [{ answer: { generation: b.generation, reset: false }, next: tree }];
  }
  const next = afterReset(tree, b);
  return [{ answer: { generation: barrierOf(next, b.name)!.generation, reset: true }, next }];
}

/** An arrival counts, repeats an earlier one, comes after the generation ended, or is refused. */
function arrived(tree: BarrierTree, b: BarrierNow, op: BarrierOp): readonly Result[] {
  const { name, generation: current } = b;
  const { generation, participant } = op;
  const entered = { answer: { entered: true }, next: tree };
  if (outcomeOf(b, generation) !== undefined)
    return b.wasTakenOver ? asMember(tree, b, op, () => [entered]) : [entered];
  if (generation < current)
    return refused(tree, 'GENERATION_FORGOTTEN', { barrier: name, generation, current });
  if (generation > current) return refused(tree, 'FUTURE_GENERATION', { barrier: name, generation, current });
  const known = memberOf(b, op);
  const results: Result[] = [];
  if (known === undefined || mayBeOfAnother(known, op)) {
    results.push(...refused(tree, 'NOT_REGISTERED', { barrier: name, participant }));
  }
  if (known === undefined || !mayBeOf(known, op)) return results;
  const root = rootOf(tree, b);
  if (root !== b && root.members.length === 0) {
    return [...results, ...refused(tree, 'PARENT_EMPTY', { barrier: name, parent: root.name })];
  }
  // A parent accepts no arrival after which it would forget an outcome that a child still needs.
  const behind = descendantsOf(tree, name).find((one) => one.generation <= current - (rememberedBy(one) - 1));
  if (behind !== undefined) {
    const values = { barrier: name, child: behind.name, generation: behind.generation };
    return [...results, ...refused(tree, 'CHILD_BEHIND', values)];
  }
  const due = b.terms.timeoutUs > 0 ? op.notBeforeUs + b.terms.timeoutUs : Infinity;
  const counted = known.arrived ? tree : settled(replaced(tree, withArrival(b, participant, due)), []);
  const ended = outcomeOf(barrierOf(counted, name)!, generation) !== undefined;
  const next = ended ? counted : waiting(counted, op);
  results.push({ answer: { entered: true }, next });
  if (!ended) results.push({ answer: { queued: true }, next });
  return results;
}

/** The arrival waits. It is remembered if it will be answered that its participant left. */
function waiting(tree: BarrierTree, op: BarrierOp): BarrierTree {
  if (op.arrival === 0) return tree;
  const b = barrierOf(tree, op.barrier)!;
  const members = b.members.map((m) =>
    m.name === op.participant ? { ...m, waiting: [...m.waiting, op.arrival] } : m,
  );
  return replaced(tree, { ...b, members });
}

/** The possible answers to an arrival. */
function heard(tree: BarrierTree, b: BarrierNow | undefined, op: BarrierOp): readonly Result[] {
  const { generation } = op;
  const result = (outcome: string): Result => ({ answer: { outcome, generation }, next: tree });
  const results: Result[] = [];
  const outcome = b?.creation === op.creation ? outcomeOf(b, generation) : undefined;
  if (outcome !== undefined) results.push(result(outcome));
  if (tree.left.includes(op.arrival)) results.push(result('left'));
  // Destroying a barrier breaks its generation.
  if (
    tree.gone.some(
      ([name, creation, g]) => name === op.barrier && creation === op.creation && g === generation,
    )
  ) {
    results.push(result('broken'));
  }
  return results;
}

/**
 * Ends a session and removes its participants. If it expired, more sessions may expire in the same log entry
 * before thresholds are checked.
 */
function ended(tree: BarrierTree, op: BarrierOp): readonly BarrierTree[] {
  const unknown = tree.barriers.flatMap((b) =>
    b.members.filter((m) => isUnclear(b, m, op)).map((m) => `${b.name} ${m.name}`),
  );
  const trees: BarrierTree[] = [];
  for (let chosen = 0; chosen < 1 << unknown.length; chosen += 1) {
    const also = new Set(unknown.filter((_, i) => (chosen & (1 << i)) !== 0));
    const left = without(
      tree,
      (b, m) => (m.session === op.session && op.session > 0) || also.has(`${b.name} ${m.name}`),
    );
    const emptied = [...(tree.unsettled ?? []), ...left.emptied];
    const after = settled(left.tree, emptied);
    const open = { ...left.tree, unsettled: emptied };
    trees.push(after);
    if (op.expired && treeIdentity({ ...open, unsettled: null }) !== treeIdentity(after)) trees.push(open);
  }
  return trees;
}

/** Whether the participant may belong to this session, or to another one. */
function isUnclear(b: BarrierNow, m: BarrierMember, op: BarrierOp): boolean {
  if (m.session > 0) return false;
  return op.session > 0 || (b.name === op.barrier && m.name === op.participant);
}

function memberOf(b: BarrierNow, op: BarrierOp): BarrierMember | undefined {
  return b.members.find((m) => m.name === op.participant);
}

function mayBeOf(m: BarrierMember, op: BarrierOp): boolean {
  return m.session === op.session || m.session === 0 || op.session === 0;
}

function mayBeOfAnother(m: BarrierMember, op: BarrierOp): boolean {
  return m.session !== op.session || m.session === 0;
}

function describeAsked(op: BarrierOp): string {
  const by = `${op.participant}${op.session === 0 ? '' : ` in session ${op.session}`}`;
  switch (op.f) {
    case 'end':
      return op.session === 0 ? `session of ${op.participant} ends` : `session ${op.session} ends`;
    case 'create':
      return `create ${op.barrier}${op.terms!.parent === '' ? '' : ` below ${op.terms!.parent}`}`;
    case 'arriveIn':
      return `${by} arrives at ${op.barrier} for ${op.generation}`;
    case 'arriveOut':
      return `${by} waits at ${op.barrier} for ${op.generation}`;
    case 'takeOver':
      return `take over ${by} at ${op.barrier}`;
    case 'withdraw':
      return `${by} withdraws from ${op.barrier} for ${op.generation}`;
    case 'reset':
      return `reset ${op.barrier}, generation ${op.generation}`;
    case 'destroy':
      return `destroy ${op.barrier}`;
    default:
      return `${op.f} ${by} at ${op.barrier}`;
  }
}

function describeAnswer(value: BarrierValue | null): string {
  // A user's own system may answer null.
  if (value === null) return 'null';
  const { generation = 0 } = value;
  if (value.error !== undefined) return value.error;
  if (value.queued === true) return 'waits';
  if (value.entered === true) return 'accepted';
  if (value.creation !== undefined) return `creation ${value.creation}, generation ${generation}`;
  if (value.registered === true) return `takes part from ${generation} on`;
  if (value.reset !== undefined) return `${value.reset ? 'is' : 'was'} at ${generation}`;
  if (value.withdrawn === false) return 'had no arrival';
  return value.outcome ?? 'done';
}

function describeTree(tree: BarrierTree): string {
  if (tree.barriers.length === 0) return 'no barrier';
  return tree.barriers
    .map(({ name, generation, broken, members, outcomes }) => {
      const there = members.filter((m) => m.arrived).map((m) => m.name);
      const before = outcomes.at(broken ? -2 : -1);
      const text = before === undefined ? '' : `, ${before[0]} ${before[1]}`;
      return `${name} at ${generation}${broken ? ' broken' : ''} (${there.length} of ${members.length} arrived${there.length === 0 ? '' : `: ${there.join(', ')}`}${text})`;
    })
    .join(', ');
}
