/**
 * A tree of barriers as a sequential object. Generations, participants that join and leave, and trees of
 * barriers follow java.util.concurrent's Phaser. A broken generation stays broken until a reset, as in
 * CyclicBarrier. This code shares nothing with the core, whose rules it checks.
 *
 * An arrival is two operations: `arriveIn` counts it, and `arriveOut` reads how the generation ended. Clients
 * are not told when a deadline passes. So the model breaks a generation with a deadline only where a response
 * requires it.
 */

/** The options of a barrier. Times are in microseconds. */
export interface BarrierTerms {
  readonly numerator: number;
  readonly denominator: number;
  readonly minParticipants: number;
  /** 0: none. */
  readonly timeoutUs: number;
  /** Empty: none. */
  readonly parent: string;
}

/** A participant. */
export interface BarrierMember {
  readonly name: string;
  /** 0: unknown. */
  readonly session: number;
  readonly arrived: boolean;
  /** Ids of arrivals that wait, and will be answered that their participant left. */
  readonly waiting: readonly number[];
}

/** The state of one barrier. */
export interface BarrierNow {
  readonly name: string;
  /**
   * The log position at which the barrier was created. 0: unknown, but greater than that of earlier barriers
   * of the same name.
   */
  readonly creation: number;
  readonly terms: BarrierTerms;
  readonly generation: number;
  readonly broken: boolean;
  readonly members: readonly BarrierMember[];
  /** A name was taken over. Since then, only participants are told how a generation has ended. */
  readonly wasTakenOver?: true;
  /** The generation does not time out before this. Infinity: never. */
  readonly due: number;
  /** How the last generations ended, ascending. */
  readonly outcomes: readonly (readonly [generation: number, outcome: 'tripped' | 'broken'])[];
  /** As in its tree. @internal */
  readonly remembered?: number;
}

/** One possible state of a tree. */
export interface BarrierTree {
  /** In order of creation. */
  readonly barriers: readonly BarrierNow[];
  /** The last destroyed barrier of each name, with the generation that this broke. */
  readonly gone: readonly (readonly [name: string, creation: number, generation: number])[];
  /** The greatest creation of each name. */
  readonly last: readonly (readonly [name: string, creation: number])[];
  /** Ids of arrivals that will be answered that their participant left. */
  readonly left: readonly number[];
  /** The earliest possible time, because a deadline has passed. */
  readonly now: number;
  /**
   * Set while a log entry ends several sessions and the thresholds are not checked yet: the barriers that
   * lost their last participant. Otherwise `null`.
   */
  readonly unsettled: readonly string[] | null;
  /** A seed has shrunk the number of outcomes that a barrier keeps to this. @internal */
  readonly remembered?: number;
}

/** The number of generations whose outcomes are kept. */
export const rememberedBy = (b: BarrierNow): number => b.remembered ?? 16;

export const noBarriers: BarrierTree = {
  barriers: [],
  gone: [],
  last: [],
  left: [],
  now: -Infinity,
  unsettled: null,
};

export function barrierOf(tree: BarrierTree, name: string): BarrierNow | undefined {
  return tree.barriers.find((b) => b.name === name);
}

/** How a generation ended. `undefined`: it has not ended, or its outcome is forgotten. */
export function outcomeOf(b: BarrierNow, generation: number): 'tripped' | 'broken' | undefined {
  return b.outcomes.find(([g]) => g === generation)?.[1];
}

/** All descendants of a barrier, parents first. */
export function descendantsOf(tree: BarrierTree, name: string): readonly BarrierNow[] {
  const names = new Set([name]);
  return tree.barriers.filter((b) => {
    if (!names.has(b.terms.parent)) return false;
    names.add(b.name);
    return true;
  });
}

export function rootOf(tree: BarrierTree, b: BarrierNow): BarrierNow {
  const above = b.terms.parent === '' ? undefined : barrierOf(tree, b.terms.parent);
  return above === undefined ? b : rootOf(tree, above);
}

export function replaced(tree: BarrierTree, b: BarrierNow): BarrierTree {
  return { ...tree, barriers: tree.barriers.map((one) => (one.name === b.name ? b : one)) };
}

/** Replaces or adds an entry. Entries are ordered by name, so that equal trees compare equal. */
export function withEntry<T extends readonly [string, ...unknown[]]>(
  entries: readonly T[],
  entry: T,
): readonly T[] {
  const others = entries.filter(([name]) => name !== entry[0]);
  return [...others, entry].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

function withOutcome(b: BarrierNow, generation: number, outcome: 'tripped' | 'broken'): BarrierNow {
  if (outcomeOf(b, generation) !== undefined) return b;
  const outcomes = [
    ...b.outcomes.filter(([g]) => g > generation - rememberedBy(b)),
    [generation, outcome] as const,
  ];
  return { ...b, outcomes: outcomes.sort(([x], [y]) => x - y) };
}

/** The barrier at a generation without arrivals. */
function at(b: BarrierNow, generation: number, broken: boolean): BarrierNow {
  const members = b.members.map((m) => (m.arrived ? { ...m, arrived: false, waiting: [] } : m));
  return { ...b, generation, broken, members, due: Infinity };
}

function broken(b: BarrierNow): BarrierNow {
  return b.broken ? b : at(withOutcome(b, b.generation, 'broken'), b.generation, true);
}

function brokenUpTo(b: BarrierNow, last: number): BarrierNow {
  let one = broken(b);
  while (one.generation < last) one = broken(at(one, one.generation + 1, false));
  return one;
}

/** Breaks a barrier, and every descendant whose generation is not greater. */
export function brokenWithDescendants(tree: BarrierTree, b: BarrierNow): BarrierTree {
  const below = descendantsOf(tree, b.name).filter((one) => one.generation <= b.generation);
  return [broken(b), ...below.map((one) => brokenUpTo(one, b.generation))].reduce(replaced, tree);
}

/** A reset ends the barrier's generation, and every generation up to it of its descendants. */
export function afterReset(tree: BarrierTree, b: BarrierNow): BarrierTree {
  const along = descendantsOf(tree, b.name).filter((one) => one.generation <= b.generation);
  const ended = [broken(b), ...along.map((one) => brokenUpTo(one, b.generation))];
  return settled(ended.map((one) => at(one, b.generation + 1, false)).reduce(replaced, tree), []);
}

/** Counts an arrival. `due`: when the generation may time out, if this is its first arrival. */
export function withArrival(b: BarrierNow, participant: string, due: number): BarrierNow {
  if (b.members.some((m) => m.name === participant && m.arrived)) return b;
  return {
    ...b,
    due: b.members.some((m) => m.arrived) ? b.due : due,
    members: b.members.map((m) => (m.name === participant ? { ...m, arrived: true } : m)),
  };
}

/** Removes participants. Call `settled` afterwards to apply the consequences. */
export function without(
  tree: BarrierTree,
  leaves: (b: BarrierNow, m: BarrierMember) => boolean,
): { readonly tree: BarrierTree; readonly emptied: readonly string[] } {
  const emptied: string[] = [];
  const barriers = tree.barriers.map((b) => {
    const members = b.members.filter((m) => !leaves(b, m));
    if (members.length === b.members.length) return b;
    if (members.length === 0 && b.terms.parent === '') emptied.push(b.name);
    return { ...b, members, due: members.some((m) => m.arrived) ? b.due : Infinity };
  });
  return { tree: { ...tree, barriers }, emptied };
}

/**
 * Checks the threshold of each barrier once, parents first.
 * @param emptied barriers without a parent that have just lost their last participant
 */
export function settled(tree: BarrierTree, emptied: readonly string[]): BarrierTree {
  let now: BarrierTree = tree.unsettled === null ? tree : { ...tree, unsettled: null };
  for (const name of emptied) {
    const b = barrierOf(now, name);
    if (b === undefined || b.members.length > 0) continue;
    // Descendants that are ahead wait for a generation that can no longer end.
    const ahead = descendantsOf(now, name).filter((one) => one.generation > b.generation);
    if (!b.broken) now = brokenWithDescendants(now, b);
    now = ahead.map(broken).reduce(replaced, now);
  }
  for (const { name } of tree.barriers) {
    const before = barrierOf(now, name)!;
    const above = before.terms.parent === '' ? undefined : barrierOf(now, before.terms.parent);
    const b = above === undefined || before.members.length > 0 ? before : following(before, above);
    const after = mayTrip(b, above) ? tripped(b) : b;
    if (after !== before) now = replaced(now, after);
  }
  return now;
}

/** A barrier without participants follows its parent's generation, forward only. */
function following(b: BarrierNow, above: BarrierNow): BarrierNow {
  const level = above.generation === b.generation;
  if (above.generation < b.generation || (level && (!above.broken || b.broken))) return b;
  let one = b;
  for (let passed = b.generation; passed < above.generation; passed += 1) {
    const outcome = outcomeOf(above, passed);
    if (outcome !== undefined) one = withOutcome(one, passed, outcome);
  }
  one = at(one, above.generation, above.broken);
  return above.broken ? withOutcome(one, above.generation, 'broken') : one;
}

/** Whether the current generation can trip. */
function mayTrip(b: BarrierNow, above: BarrierNow | undefined): boolean {
  const arrived = b.members.filter((m) => m.arrived).length;
  if (b.broken || arrived === 0 || b.members.length < b.terms.minParticipants) return false;
  if (arrived < Math.ceil((b.members.length * b.terms.numerator) / b.terms.denominator)) return false;
  return above === undefined || outcomeOf(above, b.generation) === 'tripped';
}

function tripped(b: BarrierNow): BarrierNow {
  return at(withOutcome(b, b.generation, 'tripped'), b.generation + 1, false);
}

/** The other possible states of the tree by `notAfterUs`, because deadlines may have passed. */
export function lapsed(tree: BarrierTree, notAfterUs: number): readonly BarrierTree[] {
  if (tree.barriers.every((b) => b.due === Infinity || b.due > notAfterUs)) return [];
  const found: BarrierTree[] = [];
  const seen = [tree];
  const names = new Set([treeIdentity(tree)]);
  for (const one of seen) {
    for (const b of one.barriers) {
      if (b.due === Infinity || b.due > notAfterUs) continue;
      const after = brokenWithDescendants({ ...one, now: Math.max(one.now, b.due) }, b);
      // If the log entry also ends sessions, deadlines take effect before the thresholds are checked.
      const next = one.unsettled === null ? settled(after, []) : after;
      if (names.has(treeIdentity(next))) continue;
      names.add(treeIdentity(next));
      seen.push(next);
      found.push(next.unsettled === null ? next : settled(next, next.unsettled));
    }
  }
  return found;
}

/** Identifies the state of a tree, except for its times. */
export function treeIdentity(tree: BarrierTree): string {
  let name = names.get(tree);
  if (name === undefined) {
    const barriers = tree.barriers.map((b) => {
      const members = b.members.map((m) => [m.name, m.session, m.arrived, ...m.waiting]).sort(byName);
      const state = [b.name, b.creation, Object.values(b.terms), b.generation, b.broken, members, b.outcomes];
      return b.wasTakenOver ? [...state, 'taken over'] : state;
    });
    const left = [...tree.left].sort((a, b) => a - b);
    name = JSON.stringify([barriers, tree.gone, tree.last, left, tree.unsettled]);
    names.set(tree, name);
  }
  return name;
}

const names = new WeakMap<BarrierTree, string>();

function byName(a: readonly unknown[], b: readonly unknown[]): number {
  return String(a[0]) < String(b[0]) ? -1 : 1;
}

/**
 * Whether `a` allows every continuation that `b` allows: they are equal, or become equal once the deadlines
 * that have passed in `b` pass in `a`.
 */
export function stands(a: BarrierTree, b: BarrierTree): boolean {
  if (a === b || isNoLater(a, b)) return true;
  return lapsed(a, b.now).some((one) => isNoLater(one, b));
}

function isNoLater(a: BarrierTree, b: BarrierTree): boolean {
  if (a.now > b.now || treeIdentity(a) !== treeIdentity(b)) return false;
  return a.barriers.every((one, i) => one.due <= b.barriers[i]!.due);
}
