/**
 * Messages that no step has received. A lost one is dashed and ends in a cross. One that may still arrive is
 * solid, and ends in a hollow head, or in the sign of a pause.
 */
import { oneLine } from '../../../words/visible-text.ts';
import { fateWords } from '../../lanes/fate-words.ts';
import type { Pen } from './lanes-pen.ts';
import { messageStrength, type Arrow, type Scene } from './lanes-scene.ts';

export function drawUnreceived(pen: Pen, scene: Scene, arrows: readonly Arrow[]): void {
  const { page, scale, view } = scene;
  const { label, labels } = page.timeline.messages;
  const { ink } = pen.palette;
  const isDense = scale.kind === 'time' && scale.stepUs > 2000;
  for (const arrow of arrows) {
    const { place, fate, x0, y0, x1, y1 } = arrow;
    if (fate === 'received') continue;
    const isLost = fate !== 'on-its-way' && fate !== 'paused';
    pen.ctx.globalAlpha = messageStrength(scene, place);
    pen.line(x0, y0, x1, y1, ink, isLost ? 1.4 : 1.1, isLost ? [3.5, 3] : []);
    pen.ring(x0, y0, 1.5, ink, ink);
    if (isLost) drawCross(pen, arrow, isDense);
    else if (fate === 'paused') drawPause(pen, arrow);
    else drawHollowHead(pen, arrow);
    // A run may lose thousands of messages, so most of them are named only when they are pointed at.
    const isNamed = !isLost || arrow.walled || [view.hovered, view.selected].includes(`m:${place}`);
    if (isNamed && !isDense)
      drawName(pen, scene, arrow, oneLine(labels[label[place]!]!, 40), fateWords[fate].short);
  }
  pen.ctx.globalAlpha = 1;
}

function drawCross(pen: Pen, { x1, y1 }: Arrow, isDense: boolean): void {
  if (!isDense) pen.ring(x1, y1, 5.5, pen.palette.bg, pen.palette.ink, 1.3);
  pen.cross(x1, y1, 2.6, pen.palette.ink, 1.3);
}

function drawPause(pen: Pen, { x1, y1 }: Arrow): void {
  const { bg, ink } = pen.palette;
  pen.band(x1 - 5.5, x1 + 5.5, y1, 11, { fill: bg, edge: ink, radius: 2 });
  for (const side of [-1.5, 1.5]) pen.line(x1 + side, y1 - 3, x1 + side, y1 + 3, ink, 1.3);
}

function drawHollowHead({ ctx, palette }: Pen, { x0, y0, x1, y1 }: Arrow): void {
  ctx.save();
  ctx.translate(x1, y1);
  ctx.rotate(Math.atan2(y1 - y0, x1 - x0));
  const head = new Path2D('M4 0L-5 4V-4Z');
  ctx.fillStyle = palette.bg;
  ctx.fill(head);
  ctx.strokeStyle = palette.ink;
  ctx.stroke(head);
  ctx.restore();
}

/** Behind the end of the arrow. At the right edge, where runs end, there may be room only for its fate. */
function drawName(pen: Pen, { scale, taken }: Scene, arrow: Arrow, label: string, fate: string): void {
  const style = { colour: pen.palette.ink };
  const from = arrow.x1 + 9;
  // The band of a paused host has a label of its own.
  const y = arrow.y1 + (arrow.fate === 'paused' ? 7 * Math.sign(arrow.y0 - arrow.y1) : 0);
  const text = [`${label} ${fate}`, fate].find((one) => from + pen.width(one, style) <= scale.width);
  if (text === undefined) return;
  const to = from + pen.width(text, style);
  if (taken.some((one) => Math.abs(one.y - y) < 14 && one.from < to + 2 && one.to > from - 2)) return;
  pen.band(from - 2, to + 2, y, 13, { fill: pen.palette.bg });
  pen.text(text, from, y, style);
  taken.push({ from, y, to });
}
