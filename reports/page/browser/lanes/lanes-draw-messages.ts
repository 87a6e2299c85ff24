/**
 * Messages between lanes, as arrows. Where there are too many to tell apart, only the lane of density has
 * them.
 */
import { group } from 'd3-array';
import { isMessageLabel } from '../../../../core/text/message-words.ts';
import type { MessageFate } from '../../../../properties/run/message-fates.ts';
import { hasOwnMessages, hasConnections, type RunPage } from '../../run-page.ts';
import { laneOfHost, wallOf, type Lane } from '../../lanes/lane-layout.ts';
import { parts } from '../../lanes/node-order.ts';
import { bandHalf } from './lanes-draw-hosts.ts';
import { drawUnreceived } from './lanes-draw-unreceived.ts';
import type { Pen } from './lanes-pen.ts';
import { messageStrength, type Arrow, type Scene } from './lanes-scene.ts';

/**
 * More messages in view than these are not drawn one by one; nor more than two a px, which are a blot over
 * the lanes.
 */
const messagesMax = 2500;
const perPxMax = 2;
/** How far sideways a message goes that has not reached its host. */
const lostPx = 44;
const onItsWayPx = 20;
/** The part of its way that is drawn of a message which is still on it. */
const partOfWay = 0.7;
/** With more arrows in view, only those of the current step have labels. */
const labelledMax = 120;
const labelDistancePx = 14;
const headPx = 10;

/** The messages in view; null where they are too many. The signs of unreceived ones reserve their places. */
export function messagesInView(scene: Scene): readonly Arrow[] | null {
  const { index, scale, taken } = scene;
  const arrows: Arrow[] = [];
  const add = (place: number) => {
    const arrow = arrowOf(scene, place);
    if (arrow !== null) arrows.push(arrow);
  };
  if (scale.kind === 'time') {
    const most = Math.min(messagesMax, perPxMax * scale.width);
    if (index.messages.atMost(scale.fromUs, scale.toUs) > most) return null;
    index.messages.visit(scale.fromUs, scale.toUs, add);
  } else {
    for (const place of messagesOfColumns(scene)) add(place);
  }
  for (const { fate, x1, y1 } of arrows)
    if (fate !== 'received') taken.push({ from: x1 - 6, y: y1, to: x1 + 6 });
  return arrows;
}

export function drawMessages(pen: Pen, scene: Scene, arrows: readonly Arrow[]): void {
  const { labels, hits } = scene;
  const current = currentMessages(scene);
  const received = arrows.filter(({ fate }) => fate === 'received');
  const plain = received.filter(({ place }) => !current.has(place));
  drawPlain(pen, scene, plain);
  drawUnreceived(pen, scene, arrows);
  for (const arrow of received) if (current.has(arrow.place)) drawCurrent(pen, scene, arrow);
  drawArrowLabels(pen, scene, received, current);
  for (const { place, x0, y0, x1, y1 } of arrows)
    hits.push({ id: `m:${place}`, x0: labels + x0, y0, x1: labels + x1, y1, line: true });
}

/** Every message of a user's protocol has a label. Of programs, only the messages of Raft have one. */
function isLabelled(page: RunPage, label: string): boolean {
  return hasConnections(page) ? isMessageLabel(label) : hasOwnMessages(page);
}

/** Labels arrows where there is room, those of the current step first. */
function drawArrowLabels(
  pen: Pen,
  scene: Scene,
  arrows: readonly Arrow[],
  current: ReadonlySet<number>,
): void {
  const { label: labelOf, labels } = scene.page.timeline.messages;
  const arrived = arrows.filter(({ place }) => isLabelled(scene.page, labels[labelOf[place]!]!));
  const shown = arrived.length <= labelledMax ? arrived : arrived.filter(({ place }) => current.has(place));
  const isCurrent = ({ place }: Arrow): number => Number(current.has(place));
  for (const arrow of shown.toSorted((a, b) => isCurrent(b) - isCurrent(a))) {
    const { place, x0, y0, x1, y1 } = arrow;
    const text = labels[labelOf[place]!]!;
    const style = { colour: current.has(place) ? pen.palette.ink : pen.palette.ink2, size: 11 };
    const width = pen.width(text, style);
    // Near the sender, because the middle of a long arrow lies on another lane.
    const along = Math.min(0.5, labelDistancePx / Math.abs(y1 - y0));
    const y = y0 + (y1 - y0) * along;
    // Beside a flat arrow, a long type of a user's message would cover the head.
    const isOnArrow = hasOwnMessages(scene.page) && (x1 - x0) * along > width / 2 + headPx;
    const from = x0 + (x1 - x0) * along + (isOnArrow ? -width / 2 : 5);
    const to = from + width;
    if (from < 0 || to > scene.scale.width) continue;
    if (scene.taken.some((one) => Math.abs(one.y - y) < 12 && one.from < to + 4 && one.to > from - 4))
      continue;
    pen.ctx.fillStyle = pen.palette.bg;
    pen.ctx.fillRect(from - 2, y - 6, to - from + 4, 12);
    pen.text(text, from, y, style);
    scene.taken.push({ from, y, to });
  }
}

/**
 * Messages of the causal slice: those between columns, those of the cursor's event, and those that nobody
 * received. Of a user's protocol, also all that the steps of the timeline sent.
 */
function messagesOfColumns({ page, columns, index, view }: Scene): Set<number> {
  const { events, messages } = page.timeline;
  const shown = new Set(columns.events);
  const senders = new Set([view.event, ...(hasOwnMessages(page) ? page.stepEvents : [])]);
  const found = new Set<number>();
  for (const event of columns.events) {
    const received = events.message[event]!;
    if (received >= 0 && shown.has(messages.sent[received]!)) found.add(received);
    for (const sent of index.events.sentBy(event))
      if (messages.routine[sent] === 0 && (messages.receivedUs[sent]! < 0 || senders.has(event)))
        found.add(sent);
  }
  return found;
}

/** Messages of the current step: what brought it about since the step before, and what it sent. */
function currentMessages({ page, view, index, focus }: Scene): ReadonlySet<number> {
  const { events, messages } = page.timeline;
  const found = new Set<number>();
  if (focus.past !== null) return found;
  const before = view.step > 1 ? page.stepEvents[view.step - 2]! : -1;
  const { event } = view;
  // Back along both causes, but not beyond the step before: at most a few dozen events.
  const open = [event];
  const seen = new Set(open);
  for (let at = open.pop(); at !== undefined && seen.size < 64; at = open.pop()) {
    const message = events.message[at] ?? -1;
    const { previous, sender } = index.events.causes(at);
    if (message >= 0) found.add(message);
    if (view.step === 0) break;
    for (const cause of [previous, sender]) {
      if (cause < Math.max(0, before) || seen.has(cause)) continue;
      seen.add(cause);
      open.push(cause);
    }
  }
  for (const message of index.events.sentBy(event)) if (messages.routine[message] === 0) found.add(message);
  return found;
}

/** Where a message begins and ends; null where it has no lane or is out of view. */
function arrowOf(scene: Scene, place: number): Arrow | null {
  const { page, layout, scale } = scene;
  const { from, to, sent, sentUs } = page.timeline.messages;
  const { servers } = page.about;
  const source = laneOfHost(layout, from[place]!, servers);
  const target = laneOfHost(layout, to[place]!, servers);
  if (source === null || target === null || source === target) return null;
  const down = source.middle < target.middle;
  const fate = page.timeline.messages.fate[place]!;
  const x0 = scale.xEvent(sent[place]!, sentUs[place]!, from[place]!);
  const y0 = source.middle + (down ? 1 : -1) * bandHalf(source);
  const far = target.middle + (down ? -1 : 1) * bandHalf(target);
  const x1 = endOf(scene, place, fate, x0);
  if (Math.max(x0, x1) < 0 || Math.min(x0, x1) > scale.width) return null;
  const arrow = { place, fate, x0, y0, x1, walled: false };
  if (fate === 'on-its-way') return { ...arrow, y1: y0 + (far - y0) * partOfWay };
  if (fate !== 'lost') return { ...arrow, y1: far };
  const wall =
    wallBetween(scene, place, source.middle, target.middle) ?? cutBetween(scene, place, source, target);
  return { ...arrow, y1: wall ?? source.middle + (down ? 15 : -15), walled: wall !== null };
}

/** How far to the right a message ends. @param x0 where it begins */
function endOf({ page, scale }: Scene, place: number, fate: MessageFate, x0: number): number {
  const { to, received, receivedUs, reachedUs } = page.timeline.messages;
  if (fate === 'received') return scale.xEvent(received[place]!, receivedUs[place]!, to[place]!);
  if (reachedUs[place]! >= 0) return Math.max(x0, scale.x(reachedUs[place]!, to[place]));
  const stubPx = fate === 'lost' ? lostPx : onItsWayPx;
  if (scale.kind === 'causal') return x0 + stubPx;
  // A run ends close to the right edge, where the sign of a last message must still be visible.
  return x0 + Math.min(stubPx, Math.max(8, Math.min(5000 / scale.stepUs, scale.width - x0 - 6)));
}

/**
 * Where a lost message ends: at the wall that stood between; null where none did: it ends where it has just
 * left its lane.
 */
function wallBetween(
  { page, layout, choice }: Scene,
  place: number,
  from: number,
  to: number,
): number | null {
  const { messages } = page.timeline;
  const at = messages.sentUs[place]!;
  const [low, high] = from < to ? [from, to] : [to, from];
  for (const one of choice.partitions) {
    const { sides, fromUs, toUs } = page.timeline.faults[one]!;
    // A partition loses only what is sent across it while it lasts.
    if (sides === null || at < fromUs || at > toUs) continue;
    if (!parts(sides, messages.from[place]!, messages.to[place]!)) continue;
    for (const { y } of wallOf(layout, sides)) if (y > low && y < high) return y + (from < to ? -8 : 8);
  }
  return null;
}

/**
 * Where a message that was lost on a cut link ends: at the link's mark, where that stands between; null where
 * none does.
 */
function cutBetween(
  { page, layout, index }: Scene,
  place: number,
  source: Lane,
  target: Lane,
): number | null {
  const { from, to, sentUs } = page.timeline.messages;
  const [sender, receiver, at] = [from[place]!, to[place]!, sentUs[place]!];
  const down = source.middle < target.middle;
  for (const lane of layout.lanes) {
    if (lane.kind !== 'cut' || lane.middle > source.middle !== down || lane.middle < target.middle !== down)
      continue;
    const spans = index.cut.get(lane.host) ?? [];
    const stopped = spans.some(
      ({ host, notHeardBy, notHearing, fromUs, toUs }) =>
        at >= fromUs &&
        at <= toUs &&
        ((host === sender && notHeardBy.includes(receiver)) ||
          (host === receiver && notHearing.includes(sender))),
    );
    if (stopped) return lane.middle + (down ? -8 : 8);
  }
  return null;
}

/**
 * All messages that nobody looks at: one path for each strength, as thousands of strokes would cost a frame.
 */
function drawPlain(pen: Pen, scene: Scene, arrows: readonly Arrow[]): void {
  const { ctx, palette } = pen;
  for (const [strength, some] of group(arrows, ({ place }) => messageStrength(scene, place))) {
    const heads = some.length < 600;
    ctx.globalAlpha = strength;
    ctx.strokeStyle = palette.ink3;
    ctx.lineWidth = some.length > 300 ? 0.8 : 1.1;
    ctx.beginPath();
    for (const { x0, y0, x1, y1 } of some) {
      ctx.moveTo(x0, y0);
      ctx.lineTo(x1, y1);
    }
    ctx.stroke();
    ctx.fillStyle = palette.ink3;
    ctx.beginPath();
    for (const arrow of some) if (heads) head(ctx, arrow);
    ctx.fill();
  }
  ctx.globalAlpha = 1;
}

/** An arrowhead at the end and a dot at the beginning, added to the path. */
function head(ctx: CanvasRenderingContext2D, { x0, y0, x1, y1 }: Arrow): void {
  const length = Math.hypot(x1 - x0, y1 - y0);
  if (length < 1) return;
  const ux = (x1 - x0) / length;
  const uy = (y1 - y0) / length;
  ctx.moveTo(x1, y1);
  ctx.lineTo(x1 - 6.5 * ux + 2.6 * uy, y1 - 6.5 * uy - 2.6 * ux);
  ctx.lineTo(x1 - 6.5 * ux - 2.6 * uy, y1 - 6.5 * uy + 2.6 * ux);
  ctx.closePath();
  ctx.moveTo(x0 + 2, y0);
  ctx.arc(x0, y0, 2, 0, 2 * Math.PI);
}

/** A message of the current step: ink, and red at the violation where a client asked or was answered. */
function drawCurrent(pen: Pen, scene: Scene, arrow: Arrow): void {
  const { page, view, conflict } = scene;
  const { ctx, palette } = pen;
  const { from, to } = page.timeline.messages;
  const clients = Math.max(from[arrow.place]!, to[arrow.place]!) >= page.about.servers;
  const colour = conflict >= 0 && view.event === conflict && clients ? palette.violation : palette.ink;
  ctx.globalAlpha = messageStrength(scene, arrow.place) < 0.4 ? 0.3 : 1;
  pen.line(arrow.x0, arrow.y0, arrow.x1, arrow.y1, colour, 1.6);
  ctx.fillStyle = colour;
  ctx.beginPath();
  head(ctx, arrow);
  ctx.fill();
  ctx.globalAlpha = 1;
}

/**
 * Messages a bin, in a lane of its own under the axis of real time: what a day of traffic looks like when no
 * message can be told apart.
 */
export function drawDensity(pen: Pen, scene: Scene, y: number, height: number): void {
  const { scale, index } = scene;
  if (scale.kind !== 'time') return;
  const binPx = 3;
  const counts: number[] = [];
  for (let x = 0; x < scale.width; x += binPx)
    counts.push(index.density.count(scale.time(x), scale.time(x + binPx)));
  const most = Math.max(1, ...counts);
  pen.ctx.fillStyle = pen.palette.line2;
  counts.forEach((count, i) => {
    const bar = count === 0 ? 0 : Math.max(1, (count / most) * height);
    if (bar > 0) pen.ctx.fillRect(i * binPx, y - bar, binPx - 0.5, bar);
  });
}
