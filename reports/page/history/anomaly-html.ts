/** Draws a cycle of transactions as a ring, and lists why each must come before the next. */
import { oneLine } from '../../words/visible-text.ts';
import { html, type Html } from '../html/html.ts';
import type { ShownAnomaly } from './history-page.ts';

/** CSS pixels. */
const nodeRadius = 19;
const margin = { x: 150, y: 44 };
const labelMax = 24;

export function cycleHtml({ transactions, dependencies, isWhole }: ShownAnomaly): Html | null {
  if (dependencies.length === 0) return null;
  // A cycle that is cut short has a gap in its ring.
  const places = isWhole ? dependencies.length : dependencies.length + 2;
  const radius = Math.max(78, places * 17);
  const [width, height] = [2 * (radius + margin.x), 2 * (radius + (places === 2 ? 0.6 : 1) * margin.y)];
  const angleOf = (place: number): number => Math.PI * (1 + (2 * place) / places);
  const point = (angle: number, distance = radius): readonly [x: number, y: number] => [
    Math.round(width / 2 + distance * Math.cos(angle)),
    Math.round(height / 2 + distance * Math.sin(angle)),
  ];
  const gap = (nodeRadius + 5) / radius;
  const arrows = dependencies.map(({ type, short }, i) => {
    const [from, to] = [point(angleOf(i) + gap), point(angleOf(i + 1) - gap)];
    const middle = angleOf(i + 0.5);
    const [x, y] = point(middle, radius + 14);
    const anchor = Math.abs(Math.cos(middle)) < 0.2 ? 'middle' : Math.cos(middle) > 0 ? 'start' : 'end';
    return html`<path
        class="${`edge ${type}`}"
        d="M${from.join(' ')}A${radius} ${radius} 0 0 1 ${to.join(' ')}"
        marker-end="url(#arrow)"
      />
      <text x="${x}" y="${y + 4}" text-anchor="${anchor}">${oneLine(short, labelMax)}</text>`;
  });
  const nodes = transactions.map(({ label }, i) => {
    const [x, y] = point(angleOf(i));
    return html`<circle cx="${x}" cy="${y}" r="${nodeRadius}" /><text class="label" x="${x}" y="${y + 4}"
        >${label}</text
      >`;
  });
  return html`<section class="history-part" aria-labelledby="cycle-title">
    <h2 id="cycle-title">The cycle</h2>
    <p class="note">
      An arrow leads to a transaction that must come later. It is red if the earlier one has missed a write,
      and dashed if only time orders the two.
    </p>
    <div class="cycle">
      <svg
        viewBox="0 0 ${width} ${height}"
        width="${width}"
        role="img"
        aria-label="The cycle that the list beside it explains"
      >
        <marker id="arrow" viewBox="0 0 8 8" refX="6" refY="4" markerWidth="6" markerHeight="6" orient="auto">
          <path d="M0 0L8 4L0 8z" fill="context-stroke" />
        </marker>
        ${arrows}${nodes}
      </svg>
      <ol>
        ${dependencies.map(({ from, to, sentence }) => html`<li><b>${from} before ${to}.</b> ${sentence}</li>`)}
      </ol>
    </div>
  </section>`;
}
