/**
 * The timeline of a violation as a list of numbered sentences, and for narrow pages as one sentence with a
 * stepper.
 */
import { bareInstant, counted, exact } from '../../words/figures.ts';
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import { placesOf, type TimelineStep } from '../../timeline/step.ts';
import { html, type Html } from './html.ts';
import { ring } from './marks-html.ts';
import { eventOfStep, fragmentOf } from '../lanes/moment.ts';
import { rich, tokenColours, type TokenColours } from './rich-text.ts';
import type { RunPage } from '../run-page.ts';
import { timelineLinks, type StepLinks } from './timeline-links.ts';

/** Verbs that say little without the word after them: `was elected`, `stood still`. */
const openVerbs = new Set(['was', 'is', 'had', 'stood', 'ran', 'lost', 'stepped', 'heard', 'went']);

/**
 * The whole timeline, with one step current (from 1); nothing where there is none. What only scripts can do
 * is hidden until they run.
 */
export function timelineHtml(page: RunPage, current: number): Html {
  if (page.steps.length === 0) return html``;
  const colours = tokenColours(page);
  const links = timelineLinks(page);
  const { steps: timeline } = page;
  return html`<div class="timeline-head">
      <h2 id="timeline-title">Timeline</h2>
      <span class="note">${timeline.length} of ${exact(page.about.events)} events</span>
      <span class="keys" hidden data-scripts><kbd>↑</kbd><kbd>↓</kbd></span>
    </div>
    ${stepper(page, current)}
    <ol class="steps">
      ${timeline.map((step, i) => stepHtml(page, step, { links: links[i]!, colours, current: i + 1 === current }))}
    </ol>
    ${page.isolation === undefined ? null : html`<p class="advice">${page.isolation}</p>`}`;
}

interface StepParts {
  readonly links: StepLinks;
  readonly colours: TokenColours;
  readonly current: boolean;
}

function stepHtml(page: RunPage, step: TimelineStep, { links, colours, current }: StepParts): Html {
  const last = step.number === page.steps.length && page.verdict.state === 'violated';
  const mark = markOf(step);
  const classes = `${current ? ' current' : ''}${last ? ' violation' : ''}${mark === null ? '' : ' decides'}`;
  return html`<li class="step${classes}" data-step="${step.number}">
    ${step.skipped === undefined ? null : html`<p class="gap">${counted(step.skipped, 'step')} not shown</p>`}
    <a class="step-link" href="${linkOf(page, step.number)}" ${current ? html`aria-current="step"` : null}>
      ${ring(step.number, last)}
      <time>${bareInstant(step.at)}</time>
      <span class="sentence"
        >${stepTextHtml(sentence(step, page.about, colours), step.strand, placesOf(step), mark)}</span
      >
    </a>
    <p class="trail">
      <span>event ${exact(step.seq)}</span
      >${linked(page, 'caused by', links.causes)}${linked(page, 'leads to', links.effects)}
    </p>
  </li>`;
}

/** The word beside the one step that explains the failure. */
export function markOf({ decides, isMistake }: Pick<TimelineStep, 'decides' | 'isMistake'>): string | null {
  if (isMistake === true) return 'mistake';
  return decides === true ? 'trigger' : null;
}

/** The sentence of a step between its letter and its lines of code. */
export function stepTextHtml(
  text: Html,
  strand: string | undefined,
  places: readonly string[],
  mark: string | null,
): Html {
  const letter =
    strand === undefined
      ? null
      : html`<span class="strand strand-${strand.charCodeAt(0) % 3}">${strand}</span> `;
  const lines = places.map((place) => html` <code class="place">${place}</code>`);
  return html`${letter}${text}${lines}${mark === null ? null : html` <b class="deciding">${mark}</b>`}`;
}

/** `caused by 6, 9`, each number a link to its step. */
function linked(page: RunPage, words: string, steps: readonly number[]): Html | null {
  if (steps.length === 0) return null;
  const links = steps.map(
    (step, i) => html`${i === 0 ? '' : ', '}<a href="${linkOf(page, step)}" data-step="${step}">${step}</a>`,
  );
  return html` <span>${words} ${links}</span>`;
}

/** The sentence of a step, who did what in bold. */
export function sentence({ node, text }: TimelineStep, run: RunHosts, colours: TokenColours): Html {
  // A fault of the plan: `A fault began: isolated (n1)`.
  if (node === null) return html`<b>${rich(text, colours)}</b>`;
  const words = text.split(' ');
  const verb = run.hostNames === undefined && openVerbs.has(words[0]!) ? 2 : 1;
  const head = words.slice(0, verb).join(' ');
  const rest = words.slice(verb).join(' ');
  return html`<b>${hostName(node, run)} ${rich(head, colours)}</b
    >${rest === '' ? '' : ' '}${rich(rest, colours)}`;
}

/** Previous, a tick a step, next: for fingers, where the list has no room. Shown by scripts only. */
function stepper({ steps: timeline, verdict }: RunPage, current: number): Html {
  const last = verdict.state === 'violated' ? timeline.length : 0;
  const ticks = timeline.map(
    ({ number }) =>
      html`<i
        class="${number === current ? 'current' : ''}${number === last ? ' violation' : ''}"
        data-step="${number}"
      ></i>`,
  );
  return html`<div class="stepper" hidden data-scripts>
    <button type="button" data-move="-1" aria-label="Previous step">←</button>
    <span class="ticks" aria-hidden="true">${ticks}</span>
    <output>${current} of ${timeline.length}</output>
    <button type="button" data-move="1" aria-label="Next step">→</button>
  </div>`;
}

export function linkOf(page: RunPage, step: number): string {
  return `#${fragmentOf(page, { event: eventOfStep(page, step), step, selected: null })}`;
}
