/** Renders the results of experiments: the condition, both runs side by side, and what still waits. */
import { hostName } from '../../../properties/run/hosts.ts';
import type { Explanation, Wait } from '../../timeline/explanation.ts';
import { placesOf, type Timeline, type TimelineStep } from '../../timeline/step.ts';
import { bareInstant, counted, exact } from '../../words/figures.ts';
import { cut } from '../../words/visible-text.ts';
import type { RunPage } from '../run-page.ts';
import { html, type Html } from './html.ts';
import { ring } from './marks-html.ts';
import { otherAnswer } from './other-answer.ts';
import { rich, type TokenColours } from './rich-text.ts';
import { linkOf, markOf, sentence, stepTextHtml } from './timeline-html.ts';

const textMax = 2_000;
const noTokens: TokenColours = new Map();

const titles: { readonly [O in Explanation['outcome']]: string } = {
  condition: 'Cause',
  'no-race': 'No race needed',
  none: 'No cause found',
  open: 'No cause yet',
};

export function conditionHtml({ explanation, goOn }: RunPage): Html | null {
  if (explanation === undefined) return null;
  const { outcome, condition, also, runs } = explanation;
  const next =
    goOn === undefined
      ? null
      : html`<p class="go-on">
          The search for a cause ended early. To continue it: <code>${cut(goOn, textMax)}</code>
        </p>`;
  return html`<div class="condition">
    <h2>${titles[outcome]} <span class="note">after ${counted(runs, 'more run')}</span></h2>
    <p class="result">${cut(condition, textMax)}</p>
    ${also.map((sentence) => html`<p>${cut(sentence, textMax)}</p>`)} ${next}
  </div>`;
}

export function besideHtml(page: RunPage): Html | null {
  const beside = page.explanation?.beside;
  if (beside === undefined) return null;
  const { change, failing, holding, more } = beside;
  return html`<section id="beside" aria-labelledby="beside-title">
    <h2 id="beside-title">Both runs, from the first difference</h2>
    <p>The closest passing run: <b>${cut(change, textMax)}</b>.</p>
    <div class="runs">
      <div class="failing">
        <h3>This run fails</h3>
        ${stepsHtml(page, failing, holding, more.failing)}
      </div>
      <div class="holding">
        <h3>That run passes</h3>
        ${stepsHtml(page, holding, failing, more.holding)}
      </div>
    </div>
    <p class="note">
      A bar marks a step that the other run lacks, or that the cause names. Responses that differ are
      highlighted.
    </p>
  </section>`;
}

function stepsHtml(page: RunPage, steps: Timeline, others: Timeline, more: number): Html {
  return html`<ol>
      ${steps.map((step) => stepHtml(page, step, others))}
    </ol>
    ${more === 0 ? null : html`<p class="note">${counted(more, 'other step')} not shown</p>`}`;
}

function stepHtml(page: RunPage, step: TimelineStep, others: Timeline): Html {
  const { number, at, strand, differs } = step;
  const inTimeline = page.steps[number - 1];
  const link =
    inTimeline === undefined
      ? html`<span></span>`
      : html`<a
          href="${linkOf(page, number)}"
          data-step="${number}"
          aria-label="Step ${number} of the timeline"
          >${ring(number, number === page.steps.length)}</a
        >`;
  const text = markedHtml(page, step, others);
  return html`<li class="${differs === true ? 'differs' : ''}">
    <time>${bareInstant(at)}</time>${link}
    <span>
      ${differs === true ? html`<span class="unseen">Differs: </span>` : null}
      ${stepTextHtml(text, strand, placesOf(step).slice(0, 1), markOf(inTimeline ?? {}))}
    </span>
  </li>`;
}

function markedHtml({ about }: RunPage, step: TimelineStep, others: Timeline): Html {
  const parts = otherAnswer(step, others);
  if (parts === null) return sentence(step, about, noTokens);
  const [text, differing, rest] = parts;
  return html`${sentence({ ...step, text }, about, noTokens)}
    <mark>${differing}</mark> ${rich(rest, noTokens)}`;
}

export function waitsHtml(page: RunPage): Html | null {
  const { waits = [] } = page.explanation ?? {};
  if (waits.length === 0) return null;
  return html`<section id="waits" aria-labelledby="waits-title">
    <h2 id="waits-title">What is pending</h2>
    <ul>
      ${waits.map((wait) => waitHtml(page, wait))}
    </ul>
  </section>`;
}

function waitHtml({ about }: RunPage, { node, text, seq, dropped }: Wait): Html {
  return html`<li>
    <b>${hostName(node, about)}</b> ${cut(text, textMax)}. <span class="note">event ${exact(seq)}</span>
    ${dropped === undefined ? null : html`<p class="dropped">${cut(dropped.text, textMax)}</p>`}
  </li>`;
}
