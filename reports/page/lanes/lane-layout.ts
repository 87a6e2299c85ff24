/**
 * Places the lanes one below the other, each kind with its own height, and walls between nodes that a
 * partition separates.
 */
import { hostName } from '../../../properties/run/hosts.ts';
import { sliceTimes, type LaneChoice } from './lane-choice.ts';
import { parts } from './node-order.ts';
import type { LockLane, RunPage } from '../run-page.ts';

const labels = { least: 44, most: 84, letter: 8, gap: 12 } as const;

/** A narrow page has no room for more than names beside its lanes. */
export function isNarrow(width: number): boolean {
  return width < 600;
}

/**
 * Width of the labels' column, which stays while lanes scroll. On a narrow page, it is as wide as the longest
 * name.
 */
export function labelsWidth(width: number, { about }: Pick<RunPage, 'about'>): number {
  if (!isNarrow(width)) return labels.most;
  const names = Array.from({ length: about.hosts }, (_, host) => hostName(host, about).length);
  return Math.min(labels.most, Math.max(labels.least, labels.letter * Math.max(...names) + labels.gap));
}
/**
 * The rows above the lanes: numbers of the timeline, then gaps (or the axis of time) down to the axis line.
 */
export const timelineRow = { middle: 11, height: 22 } as const;
export const gapRow = { middle: 37, axis: 48 } as const;
const lanesTop = 54;
/** Between nodes, clients, objects and faults, with a line in the middle. */
const groupGap = 10;
const pitch = {
  node: 27,
  folded: 27,
  wall: 23,
  cut: 16,
  client: 26,
  lock: 24,
  belief: 18,
  barrier: 24,
  key: 22,
  faults: 24,
} as const;
/** A fault more than two makes the lane higher by this; more rows than these are not drawn, but listed. */
const faultRowPx = 13;
export const faultRowsMax = 5;
/** Believers below one lock: at most, the zombie and who held the lock meanwhile. */
const believersMax = 2;
const clientRowsMax = 3;

export type LaneKind = keyof typeof pitch;

/** A lane; `y` is its upper edge, `middle` where its marks are centred, both in px from the top. */
export interface Lane {
  readonly kind: LaneKind;
  readonly y: number;
  readonly height: number;
  readonly middle: number;
  /** '' for the further rows of a client, for walls and cut links. */
  readonly label: string;
  /** The node, client or believer of the lane; -1: none. */
  readonly host: number;
  /** Place in `locks`, `barriers` or `keys`; -1 elsewhere. */
  readonly object: number;
  /** Row of a client's operations, from 0. */
  readonly row: number;
}

export interface LaneLayout {
  readonly lanes: readonly Lane[];
  readonly dividers: readonly number[];
  readonly height: number;
  /** Faults in rows; beyond `faultRowsMax` they are not drawn. */
  readonly faultRows: ReadonlyMap<number, number>;
}

export function layOut(page: RunPage, choice: LaneChoice): LaneLayout {
  const { about, timeline } = page;
  const lanes: Lane[] = [];
  const dividers: number[] = [];
  let y = lanesTop;
  const add = (kind: LaneKind, more: Partial<Lane> = {}, height: number = pitch[kind]) => {
    lanes.push({ kind, y, height, middle: y + height / 2, label: '', host: -1, object: -1, row: 0, ...more });
    y += height;
  };
  const divide = () => {
    dividers.push(y + groupGap / 2);
    y += groupGap;
  };
  choice.nodes.forEach((host, i) => {
    add('node', { host, label: hostName(host, about) });
    if (choice.cut.includes(host)) add('cut', { host });
    const next = choice.nodes[i + 1];
    if (next !== undefined && choice.partitions.some((p) => parts(timeline.faults[p]!.sides!, host, next)))
      add('wall');
  });
  // On the line below the nodes stands how many messages are in view: not over a mark.
  if (lanes.at(-1)?.kind === 'cut') y += 4;
  if (choice.folded.length > 0) add('folded', { label: `${choice.folded.length} more` });
  if (choice.clients.length > 0) divide();
  const rows = clientRows(page);
  for (const host of choice.clients)
    for (let row = 0; row < (rows.get(host) ?? 1); row += 1)
      add('client', {
        host,
        row,
        label: row === 0 ? hostName(host, about) : isSummed(row) ? 'and more' : '',
      });
  if (choice.locks.length + choice.barriers.length + choice.keys.length > 0) divide();
  for (const object of choice.locks) {
    const lock = timeline.locks[object]!;
    add('lock', { object, label: lock.name });
    for (const host of believersOf(page, lock))
      if (choice.clients.includes(host))
        add('belief', { object, host, label: `${hostName(host, about)} believes` });
    y += 5;
  }
  for (const object of choice.barriers) add('barrier', { object, label: timeline.barriers[object]!.name });
  for (const object of choice.keys) add('key', { object, label: timeline.keys[object]!.name });
  const faultRows = packFaults(page);
  if (timeline.faults.length > 0) {
    divide();
    let used = 1;
    for (const row of faultRows.values()) used = Math.min(faultRowsMax, Math.max(used, row + 1));
    add('faults', { label: 'faults' }, Math.max(pitch.faults, used * faultRowPx));
  }
  return { lanes, dividers, height: y + 4, faultRows };
}

export function faultRowY(lane: Lane, row: number): number {
  return lane.y + faultRowPx * (row + 0.5);
}

/**
 * The clients whose belief is shown: first those that used a token of the verdict, then the last believers.
 * Ordered by host.
 */
function believersOf({ timeline: { operations } }: RunPage, { beliefs }: LockLane): number[] {
  const accused = new Set(operations.violating.map((place) => operations.token[place]!));
  const ranked = [...beliefs].sort(
    (a, b) => Number(accused.has(b.token)) - Number(accused.has(a.token)) || b.fromUs - a.fromUs,
  );
  const hosts = [...new Set(ranked.map((belief) => belief.host))];
  return hosts.slice(0, believersMax).sort((a, b) => a - b);
}

/**
 * How many rows a client's operations need, near the slice. What is in higher rows than these is not drawn
 * one by one: the last row sums it up.
 */
function clientRows({ timeline }: RunPage): ReadonlyMap<number, number> {
  const { operations } = timeline;
  const { fromUs, toUs } = sliceTimes(timeline);
  const rows = new Map<number, number>();
  operations.host.forEach((host, place) => {
    if (
      operations.fromUs[place]! > toUs ||
      (operations.toUs[place]! >= 0 && operations.toUs[place]! < fromUs)
    )
      return;
    const row = operationRow(operations.lane[place]!);
    if (row >= (rows.get(host) ?? 0)) rows.set(host, row + 1);
  });
  return rows;
}

export function operationRow(lane: number): number {
  return Math.min(clientRowsMax - 1, lane);
}

/** Whether operations of this row overlap: it is the last one, and stands for all beyond. */
export function isSummed(row: number): boolean {
  return row === clientRowsMax - 1;
}

/**
 * Gives each fault the first row that is free at its beginning. They stand in the order of their beginnings
 * there.
 */
function packFaults({ timeline: { faults } }: RunPage): ReadonlyMap<number, number> {
  const rows = new Map<number, number>();
  const busyUntil: number[] = [];
  const order = [...faults.keys()].sort((a, b) => faults[a]!.fromUs - faults[b]!.fromUs || a - b);
  for (const place of order) {
    const { fromUs, toUs, label } = faults[place]!;
    // A label in words is often longer than its fault, so a few faults get a row each.
    const isAlone = label !== undefined && faults.length <= faultRowsMax;
    let row = isAlone ? -1 : busyUntil.findIndex((until) => until < fromUs);
    if (row < 0) row = busyUntil.length;
    if (row < faultRowsMax) busyUntil[row] = toUs;
    rows.set(place, row);
  }
  return rows;
}

export interface WallPiece {
  readonly y: number;
  /** 8 where it has room of its own, 4 on the line between two lanes. */
  readonly thickness: number;
}

/** The pieces of a partition's wall. One piece is a straight wall. */
export function wallOf(layout: LaneLayout, sides: readonly (readonly number[])[]): readonly WallPiece[] {
  const pieces: WallPiece[] = [];
  const { lanes } = layout;
  let above: Lane | null = null;
  let room: Lane | null = null;
  for (const lane of lanes) {
    if (lane.kind === 'wall') room = lane;
    if (lane.kind !== 'node') continue;
    if (above !== null && parts(sides, above.host, lane.host))
      pieces.push(room === null ? { y: lane.y, thickness: 4 } : { y: room.middle, thickness: 8 });
    above = lane;
    room = null;
  }
  return pieces;
}

export function laneAt({ lanes }: LaneLayout, y: number): Lane | null {
  return lanes.find((lane) => y >= lane.y && y < lane.y + lane.height) ?? null;
}

/**
 * The lane where a host's messages leave and arrive: its own, or for a server without one that of the folded;
 * null where it has none.
 */
export function laneOfHost({ lanes }: LaneLayout, host: number, servers: number): Lane | null {
  const own = lanes.find((lane) => lane.host === host && (lane.kind === 'node' || lane.kind === 'client'));
  return own ?? (host < servers ? (lanes.find((lane) => lane.kind === 'folded') ?? null) : null);
}
