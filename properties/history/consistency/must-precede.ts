/**
 * Finds which operations must precede others in any order that keeps the order of each process. A write
 * precedes the answers that show it, and versions ascend. For objects with only plain writes and reads, whose
 * writes are all known, more follows: if a write must precede an answer, it also precedes the write that the
 * answer shows; and if a write must follow the write that an answer shows, it also follows the answer. These
 * rules are applied until nothing new follows (saturation, as in Gibbons and Korach, "Testing shared
 * memories", 1997, and Biswas and Enea, "On the complexity of checking transactional consistency", 2019). A
 * cycle proves that no such order exists. Without a cycle, a search must decide.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import type { ProgramOrder } from './program-order.ts';
import { placesBelow } from './session-order.ts';

/** Why one item must precede another. */
export type Why =
  | 'same process'
  | 'shown'
  | 'version'
  /** The earlier item precedes `via`, which shows the later one. */
  | 'not shown'
  /** The earlier item shows `via`, which the later one overwrote. */
  | 'overwritten';

/** One item that must precede another, by position. */
export interface Before {
  readonly from: number;
  readonly to: number;
  readonly why: Why;
  /** −1: none. */
  readonly via: number;
}

/** Facts besides the order of processes. */
export interface Known {
  /**
   * By item: the position of the item whose write it shows; −1: the initial state; −2: uncertain, or an
   * object of another kind.
   */
  readonly shows: Int32Array;
  /**
   * By object: the positions of its writes, if it has only plain writes and reads. Empty for other objects.
   */
  readonly writes: readonly (readonly number[])[];
  /** By object: groups of items in order of their versions. */
  readonly versions: readonly (readonly (readonly number[])[])[];
  readonly isWrite: (item: number) => boolean;
}

/** By item: the items that must directly precede it. */
export type Precedence = readonly (readonly number[])[];

/** The greatest size of the counts, items times lanes (128 MB). */
const entriesMax = 33_554_432;
/**
 * The greatest number of counts compared and lanes scanned: about a second. At this limit the result is
 * correct but may be incomplete.
 */
const workMax = 400_000_000;

interface LaneWrites {
  readonly lane: number;
  readonly items: readonly number[];
  /** The writes' positions in the lane. */
  readonly ats: readonly number[];
}

/** The items that must precede each item, or a cycle; `null` if the result would be too large. */
export function mustPrecede(
  { items, lanes }: ProgramOrder,
  known: Known,
): { readonly before: Precedence } | { readonly cycle: readonly Before[] } | null {
  const width = lanes.length;
  if (items.length * width > entriesMax) return null;
  /** By item and lane: how many items of the lane must precede it. */
  const counts = new Int32Array(items.length * width);
  const out: Before[][] = items.map(() => []);
  const changed: number[] = [];
  const isQueued = new Uint8Array(items.length);
  const writes = known.writes.map((all) => writesByLane(all, items));
  /** An item that must precede itself; −1: none. */
  let contradicted = -1;
  let work = 0;

  const isBefore = (a: number, b: number): boolean => {
    const { lane, at } = items[a]!;
    return lane >= 0 && counts[b * width + lane]! > at;
  };

  const join = (from: number, to: number): void => {
    const { lane, at } = items[from]!;
    let grew = false;
    work += width;
    for (let l = 0; l < width; l += 1) {
      const count = l === lane ? Math.max(at + 1, counts[from * width + l]!) : counts[from * width + l]!;
      if (count <= counts[to * width + l]!) continue;
      counts[to * width + l] = count;
      grew = true;
    }
    if (isBefore(to, to)) contradicted = to;
    if (!grew || isQueued[to] === 1) return;
    isQueued[to] = 1;
    changed.push(to);
  };

  /** Whether the constraint was new. */
  const add = (from: number, to: number, why: Why, via = -1): boolean => {
    // An operation that need not take effect blocks nothing.
    if (items[from]!.lane < 0 || isBefore(from, to)) return false;
    out[from]!.push({ from, to, why, via });
    join(from, to);
    return true;
  };

  const propagate = (): void => {
    for (let i = 0; i < changed.length && contradicted < 0 && work < workMax; i += 1) {
      const from = changed[i]!;
      isQueued[from] = 0;
      for (const { to } of out[from]!) join(from, to);
    }
    changed.length = 0;
  };

  /** Adds the order of processes, writes before the answers that show them, and the order of versions. */
  const addGiven = (): void => {
    for (const lane of lanes) {
      for (let i = 1; i < lane.length; i += 1) add(lane[i - 1]!, lane[i]!, 'same process');
    }
    items.forEach(({ needs }, position) => {
      for (const { lane, count } of needs) add(lanes[lane]![count - 1]!, position, 'same process');
      const shown = known.shows[position]!;
      if (shown >= 0) add(shown, position, 'shown');
    });
    for (const groups of known.versions) {
      groups.forEach((group, i) => {
        const write = group.find(known.isWrite);
        if (write !== undefined) for (const p of group) if (p !== write) add(write, p, 'shown');
        const next = groups[i + 1] ?? [];
        const first = next.filter(known.isWrite);
        for (const to of first.length > 0 ? first : next) for (const from of group) add(from, to, 'version');
      });
    }
  };

  /** Other writes that must precede the answer also precede the write that it shows. */
  const addNotShown = (r: number, shown: number): boolean => {
    let added = false;
    for (const { lane, ats, items: own } of writes[items[r]!.object]!) {
      work += 1;
      const last = placesBelow(ats, counts[r * width + lane]!) - 1;
      if (last < 0 || own[last] === shown) continue;
      if (add(own[last]!, shown, 'not shown', r)) added = true;
    }
    return added;
  };

  /**
   * Writes that must follow the write that the answer shows also follow the answer. If it shows the initial
   * state, these are all writes.
   */
  const addOverwritten = (r: number, shown: number): boolean => {
    let added = false;
    for (const { items: own } of writes[items[r]!.object]!) {
      work += 1;
      const first = shown < 0 ? 0 : countWhile(own.length, (i) => !isBefore(shown, own[i]!));
      if (first < own.length && add(r, own[first]!, 'overwritten', shown)) added = true;
    }
    return added;
  };

  addGiven();
  propagate();
  for (let added = true; added && contradicted < 0 && work < workMax;) {
    added = false;
    for (let r = 0; r < items.length && contradicted < 0 && work < workMax; r += 1) {
      const shown = known.shows[r]!;
      if (shown === -2) continue;
      if (shown >= 0 && addNotShown(r, shown)) added = true;
      if (addOverwritten(r, shown)) added = true;
    }
    propagate();
  }
  if (contradicted >= 0) return { cycle: cycleThrough(contradicted, out) };
  const before: number[][] = items.map(() => []);
  for (const steps of out) for (const { from, to } of steps) before[to]!.push(from);
  return { before };
}

function writesByLane(writes: readonly number[], items: ProgramOrder['items']): readonly LaneWrites[] {
  const atOf = (position: number): number => items[position]!.at;
  return [...Map.groupBy(writes, (position) => items[position]!.lane)].map(([lane, own]) => {
    own.sort((a, b) => atOf(a) - atOf(b));
    return { lane, items: own, ats: own.map(atOf) };
  });
}

/** The shortest cycle through an item. */
function cycleThrough(start: number, out: readonly (readonly Before[])[]): readonly Before[] {
  const cameBy = new Map<number, Before>();
  const queue = [start];
  for (const from of queue) {
    for (const step of out[from]!) {
      if (cameBy.has(step.to)) continue;
      cameBy.set(step.to, step);
      queue.push(step.to);
    }
    if (cameBy.has(start)) break;
  }
  const cycle: Before[] = [];
  for (let at = start; cycle.length === 0 || at !== start;) {
    const step = cameBy.get(at);
    // The item precedes itself only because of a later item in its lane. The cycle goes through that one.
    if (step === undefined) return [];
    cycle.push(step);
    at = step.from;
  }
  return cycle.reverse();
}
