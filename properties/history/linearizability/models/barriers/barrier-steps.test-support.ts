/**
 * A slow and simple implementation of a tree of barriers on plain data, for comparing checkers. It shares no
 * code with the model.
 */
import type { Operation, Waited } from '../../../history.ts';

/** A request: see `BarrierRequest`. `end` is the end of a session, which no client requests. */
export interface BarrierOp extends Partial<Waited> {
  readonly f:
    | 'createBarrier'
    | 'destroyBarrier'
    | 'register'
    | 'deregister'
    | 'arrive'
    | 'reset'
    | 'close'
    | 'sessionEnded';
  readonly barrier?: string;
  readonly creation?: number;
  readonly participant?: string;
  readonly generation?: number;
  readonly numerator?: number;
  readonly denominator?: number;
  readonly minParticipants?: number;
  readonly timeoutUs?: number;
  readonly parent?: string;
  readonly reason?: 'closed' | 'expired';
}

export interface Answer {
  readonly creation?: number;
  readonly current?: number;
  readonly generation?: number;
  readonly outcome?: string;
  readonly queued?: true;
  readonly entered?: true;
  readonly registered?: true;
  readonly left?: true;
  readonly destroyed?: true;
  readonly reset?: boolean;
  readonly error?: string;
  readonly barrier?: string;
  readonly participant?: string;
  readonly parent?: string;
  readonly children?: readonly string[];
}
export type BarrierHistory = readonly Operation<BarrierOp, Answer>[];

export type BarrierOperation = Operation<BarrierOp, Answer>;

/** One barrier as plain data. */
export interface Small {
  name: string;
  c: number;
  num: number;
  den: number;
  min: number;
  timeout: number;
  parent: string;
  g: number;
  broken: boolean;
  /** Participants: session, and whether they have arrived. */
  who: Record<string, { s: number; in: boolean }>;
  /** Waiting requests: the participant by id. */
  waits: Record<string, string>;
  /** The time of the first arrival, or its earliest possible time. */
  since: number | null;
  out: Record<string, 'tripped' | 'broken'>;
}

/** A tree as plain data, with the answers of requests that waited. */
export interface SmallTree {
  all: Small[];
  heard: Record<string, string>;
  /** Outcomes of destroyed barriers, by creation and generation. */
  past: Record<string, string>;
  /** The greatest creation by name. */
  last: Record<string, number>;
  now: number;
  /**
   * Barriers that lost their last participant in a log entry with ends of sessions that is not complete;
   * null: there is none.
   */
  entry: string[] | null;
}

/**
 * The bug of a tree: arrivals of others count twice; a child trips first; participants that left still count;
 * a reset keeps arrivals; deadlines pass early.
 */
export type Fault = 'twice' | 'childFirst' | 'ghosts' | 'carried' | 'early';

export const nothing: SmallTree = { all: [], heard: {}, past: {}, last: {}, now: 0, entry: null };

export function copied<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copied) as T;
  const copy: Record<string, unknown> = {};
  for (const [name, part] of Object.entries(value)) copy[name] = copied(part);
  return copy as T;
}

export const find = (t: SmallTree, name: string): Small | undefined => t.all.find((b) => b.name === name);

function isBelow(t: SmallTree, b: Small, top: Small): boolean {
  const parent = find(t, b.parent);
  return parent !== undefined && (parent === top || isBelow(t, parent, top));
}

const below = (t: SmallTree, top: Small): Small[] => t.all.filter((b) => isBelow(t, b, top));

/** Ends the current generation: answers all waiting requests, and removes the arrivals. */
function finish(t: SmallTree, b: Small, outcome: 'tripped' | 'broken'): void {
  b.out[b.g] ??= outcome;
  for (const id of Object.keys(b.waits)) t.heard[id] = outcome;
  for (const one of Object.values(b.who)) one.in = false;
  b.waits = {};
  b.since = null;
}

function break_(t: SmallTree, b: Small): void {
  if (b.broken) return;
  finish(t, b, 'broken');
  b.broken = true;
}

function breakTo(t: SmallTree, b: Small, g: number): void {
  break_(t, b);
  for (; b.g < g; break_(t, b)) {
    b.g += 1;
    b.broken = false;
  }
}

function breakAll(t: SmallTree, b: Small): void {
  break_(t, b);
  for (const one of below(t, b)) if (one.g <= b.g) breakTo(t, one, b.g);
}

/** Applies all consequences until nothing changes. */
export function rest(t: SmallTree, emptied: readonly string[], fault?: Fault): void {
  for (const name of emptied) {
    const b = find(t, name);
    if (b === undefined || Object.keys(b.who).length > 0) continue;
    const ahead = below(t, b).filter((one) => one.g > b.g);
    if (!b.broken) breakAll(t, b);
    for (const one of ahead) break_(t, one);
  }
  for (let changed = true; changed;) {
    changed = false;
    for (const b of t.all) {
      const parent = find(t, b.parent);
      const n = Object.keys(b.who).length;
      if (
        parent !== undefined &&
        n === 0 &&
        (parent.g > b.g || (parent.g === b.g && parent.broken && !b.broken))
      ) {
        changed = true;
        for (; b.g < parent.g; b.g += 1) {
          const taken = parent.out[b.g];
          if (taken !== undefined) b.out[b.g] ??= taken;
        }
        b.broken = parent.broken;
        if (b.broken) b.out[b.g] ??= 'broken';
      }
      const here = Object.values(b.who).filter((one) => one.in).length;
      if (b.broken || here === 0 || n < b.min || here / n < b.num / b.den) continue;
      if (parent !== undefined && parent.out[b.g] !== 'tripped' && fault !== 'childFirst') continue;
      changed = true;
      finish(t, b, 'tripped');
      b.g += 1;
      b.broken = false;
    }
  }
}

function takeOut(b: Small, p: string, emptied: string[]): void {
  delete b.who[p];
  b.waits = Object.fromEntries(Object.entries(b.waits).filter(([, who]) => who !== p));
  if (!Object.values(b.who).some((one) => one.in)) b.since = null;
  if (Object.keys(b.who).length === 0 && b.parent === '') emptied.push(b.name);
}

/**
 * A request, its client, and its earliest time. `in` and `out` are the halves of an arrival, `end` is the end
 * of a session.
 */
export interface Step {
  readonly id: number;
  readonly f: BarrierOp['f'] | 'in' | 'out' | 'end';
  readonly op: BarrierOp;
  readonly s: number;
  readonly us: number;
  /** For an end: the session was closed, which is a log entry of its own. */
  readonly closed?: boolean;
  /** For an end of an unknown session: its participant. */
  readonly of?: string;
}

export interface Come {
  readonly answer: Answer;
  readonly next: SmallTree;
}

/**
 * All possible results of a step in a tree.
 * @param creation the creation of a barrier that this step creates
 */
export function steps(t: SmallTree, step: Step, creation: number, fault?: Fault): readonly Come[] {
  const { op, id } = step;
  const comes: Come[] = [];
  const come = (answer: Answer, change?: (next: SmallTree) => void): void => {
    const next = copied(t);
    change?.(next);
    comes.push({ answer, next });
  };
  const no = (error: string, more: object): void => come({ error, ...more });
  const name = op.barrier ?? '';
  if (step.f === 'end') {
    const of = (b: Small, p: string): boolean => b.who[p]!.s === step.s && step.s > 0;
    const maybe = t.all.flatMap((b) =>
      Object.keys(b.who)
        .filter((p) => b.who[p]!.s === 0 && (step.s > 0 || step.of === `${b.name} ${p}`))
        .map((p) => `${b.name} ${p}`),
    );
    for (let chosen = 0; chosen < 2 ** maybe.length; chosen += 1) {
      const also = maybe.filter((_, i) => ((chosen >> i) & 1) === 1);
      for (const isLast of step.closed === true ? [true] : [true, false]) {
        come({}, (next) => {
          const emptied = next.entry ?? [];
          for (const b of next.all)
            for (const p of Object.keys(b.who))
              if (of(b, p) || also.includes(`${b.name} ${p}`)) takeOut(b, p, emptied);
          next.entry = isLast ? null : emptied;
          if (isLast) rest(next, emptied, fault);
        });
      }
    }
    return comes;
  }
  const b = find(t, name);
  if (step.f === 'createBarrier') {
    const { numerator: num = 1, denominator: den = 1, minParticipants: min = 1 } = op;
    const { timeoutUs: timeout = 0, parent = '' } = op;
    const above = find(t, parent);
    if (parent === name) no('PARENT_SELF', { barrier: name });
    else if (b !== undefined) {
      const same =
        b.num === num && b.den === den && b.min === min && b.timeout === timeout && b.parent === parent;
      if (same) come({ creation: b.c, generation: b.g });
      else no('BARRIER_EXISTS', { barrier: name, creation: b.c });
    } else if (parent !== '' && above === undefined) no('UNKNOWN_PARENT', { barrier: name, parent });
    else if (creation > (t.last[name] ?? 0)) {
      const g = above?.g ?? 1;
      const broken = above?.broken ?? false;
      come({ creation, generation: g }, (next) => {
        next.last[name] = creation;
        const made = {
          name,
          c: creation,
          num,
          den,
          min,
          timeout,
          parent,
          g,
          broken,
          who: {},
          waits: {},
          since: null,
        };
        next.all.push({ ...made, out: broken ? { [g]: 'broken' } : {} });
      });
    }
    return comes;
  }
  if (step.f === 'out') {
    const g = op.generation!;
    const outcome = b !== undefined && b.c === op.creation ? b.out[g] : undefined;
    if (outcome !== undefined) come({ outcome, generation: g });
    const past = t.past[`${op.creation} ${g}`];
    if (past !== undefined) come({ outcome: past, generation: g });
    if (t.heard[id] === 'left') come({ outcome: 'left', generation: g });
    return comes;
  }
  if (b === undefined) no('UNKNOWN_BARRIER', { barrier: name });
  else if (b.c !== op.creation) no('WRONG_CREATION', { barrier: name, creation: op.creation, current: b.c });
  else {
    const here = (next: SmallTree): Small => find(next, name)!;
    const p = op.participant ?? '';
    const who = b.who[p];
    const mine = who !== undefined && (who.s === step.s || who.s === 0 || step.s === 0);
    const another = who !== undefined && (who.s !== step.s || who.s === 0);
    if (step.f === 'destroyBarrier') {
      const children = t.all.filter((one) => one.parent === name).map((one) => one.name);
      if (children.length > 0) no('HAS_CHILDREN', { barrier: name, children });
      else {
        come({ destroyed: true }, (next) => {
          const gone = here(next);
          break_(next, gone);
          for (const [g, outcome] of Object.entries(gone.out)) next.past[`${gone.c} ${g}`] = outcome;
          next.all = next.all.filter((one) => one !== gone);
        });
      }
    } else if (step.f === 'register') {
      if (another) no('ALREADY_REGISTERED', { barrier: name, participant: p });
      if (mine) come({ registered: true, generation: b.g });
      if (who === undefined) {
        const next = copied(t);
        here(next).who[p] = { s: step.s, in: false };
        rest(next, [], fault);
        comes.push({ answer: { registered: true, generation: here(next).g }, next });
      }
    } else if (step.f === 'deregister') {
      if (!mine || another) no('NOT_REGISTERED', { barrier: name, participant: p });
      if (mine) {
        come({ left: true }, (next) => {
          const emptied: string[] = [];
          for (const [one, whose] of Object.entries(here(next).waits))
            if (whose === p) next.heard[one] = 'left';
          takeOut(here(next), p, emptied);
          if (fault !== 'ghosts') rest(next, emptied, fault);
        });
      }
    } else if (step.f === 'reset') {
      if (op.generation !== b.g) come({ generation: b.g, reset: false });
      else {
        const next = copied(t);
        const at = here(next);
        const along = below(next, at).filter((one) => one.g <= at.g);
        const there = Object.values(at.who).filter((one) => one.in);
        break_(next, at);
        for (const one of along) breakTo(next, one, at.g);
        for (const one of [at, ...along]) {
          one.g += 1;
          one.broken = false;
        }
        if (fault === 'carried') for (const one of there) one.in = true;
        rest(next, [], fault);
        comes.push({ answer: { generation: here(next).g, reset: true }, next });
      }
    } else {
      const generation = op.generation!;
      const top = (one: Small): Small => (one.parent === '' ? one : top(find(t, one.parent)!));
      if (b.out[generation] !== undefined) come({ entered: true });
      else if (generation < b.g) no('GENERATION_FORGOTTEN', { barrier: name, generation, current: b.g });
      else if (generation > b.g) no('FUTURE_GENERATION', { barrier: name, generation, current: b.g });
      else {
        if (!mine || another) no('NOT_REGISTERED', { barrier: name, participant: p });
        const root = top(b);
        if (mine && root !== b && Object.keys(root.who).length === 0) {
          no('PARENT_EMPTY', { barrier: name, parent: root.name });
        } else if (mine) {
          const next = copied(t);
          const at = here(next);
          if (!at.who[p]!.in || fault === 'twice') {
            at.who[p]!.in = true;
            at.since ??= step.us;
            // Counts an arrival of another participant.
            const other = Object.values(at.who).find((one) => !one.in);
            if (fault === 'twice' && who.in && other !== undefined) other.in = true;
          }
          at.waits[id] = p;
          rest(next, [], fault);
          comes.push({ answer: { entered: true }, next });
          if (next.heard[id] === undefined) comes.push({ answer: { queued: true }, next });
        }
      }
    }
  }
  return comes;
}

/** A generation's deadline passes. */
export function timeOut(t: SmallTree, name: string, fault?: Fault): SmallTree {
  const next = copied(t);
  const b = find(next, name)!;
  next.now = Math.max(next.now, b.since! + b.timeout);
  breakAll(next, b);
  if (next.entry === null) rest(next, [], fault);
  return next;
}
