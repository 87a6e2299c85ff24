/**
 * The run under other circumstances, as the foot of its page tells it: without each fault, and reseeded from
 * instants before the violation.
 *
 * That a run holds without a fault says little if it also holds with that fault and other random choices. So
 * such a line says how many did. Texts say "other random choices" for "reseeded", because readers of a report
 * need not know the word.
 */
import { bisectRight } from 'd3-array';
import { counted, exact, instant } from '../../words/figures.ts';
import { cut, oneLine } from '../../words/visible-text.ts';
import { html, type Html } from './html.ts';
import { tableHtml } from './parts-html.ts';
import { eventOfStep, fragmentOf } from '../lanes/moment.ts';
import type { Reseeded, RunPage, WhatIf, WithoutFault } from '../run-page.ts';

const faultsShown = 3;
const faultMax = 60;
const propertyMax = 40;
/** The plot, in CSS pixels. */
const bar = { width: 4, gap: 2, height: 22 };

type Reached = Reseeded['instants'][number];

interface Instant extends Reached {
  /** Every reseeded run breaks from here on. */
  readonly inevitable: boolean;
  /** Step of the timeline at this event; 0: none. */
  readonly step: number;
  readonly href: string;
}

/** The effect of each fault on the violation; null if it was not tried, and there is no reason to show. */
export function whatIfHtml(page: RunPage): Html | null {
  const { whatIf, whatIfLeftOut } = page;
  if (whatIf === null) {
    if (whatIfLeftOut === undefined) return null;
    return html`<h2>What if</h2>
      <p class="note">Not asked: ${whatIfLeftOut}</p>`;
  }
  return html`<h2>What if</h2>
    ${withoutHtml(page, whatIf)}`;
}

/** From when on the violation could not be avoided; null where it was not asked. */
export function inevitableHtml(page: RunPage): Html | null {
  const { whatIf } = page;
  if (whatIf === null) return null;
  const { reseeded } = whatIf;
  if (reseeded === null) {
    return html`<h2>Inevitable from</h2>
      <p class="note">Not asked: ${tooLong(page)}</p>`;
  }
  const instants = instantsOf(page, reseeded);
  return html`<h2>${headingOf(reseeded, instants)}</h2>
    <div class="curve">
      ${plotHtml(instants, reseeded.runs)}
      <p>${sentenceOf(instants, reseeded)}</p>
    </div>
    ${instantsHtml(instants, reseeded.runs)}`;
}

function tooLong({ about }: RunPage): string {
  return `a run of ${counted(about.events, 'event')} takes too long to be run so often.`;
}

function withoutHtml(page: RunPage, { without, reseeded }: WhatIf): Html {
  const [first] = without;
  if (first === undefined) {
    const text = reseeded === null ? `Not asked: ${tooLong(page)}` : 'No fault struck before the violation.';
    return html`<p class="note">${text}</p>`;
  }
  const rows = without.map((one) => rowHtml(one, reseeded));
  const rest = rows.slice(faultsShown);
  const hasChance = without.some((one) => one.outcome === 'held' && chanceOf(one, reseeded) !== null);
  return html`<p>${neededSentence(without, reseeded)}</p>
    <dl class="without">${rows.slice(0, faultsShown)}</dl>
    ${
      rest.length === 0
        ? null
        : html`<details>
            <summary>${counted(rest.length, 'fault')} before</summary>
            <dl class="without">${rest}</dl>
          </details>`
    }
    ${
      hasChance
        ? html`<p class="note">
            “With it”: these runs keep the fault, and make other random choices from then on. If most of them
            pass, too, the fault alone is not the cause.
          </p>`
        : null
    }
    <p class="note">
      To look at such a run, add the number of the fault to the command: --without ${first.episode}.
    </p>`;
}

/** `The violation needs crash (n1) at 3.741 s.` */
function neededSentence(without: readonly WithoutFault[], reseeded: Reseeded | null): string {
  const gone = without
    .filter(({ outcome }) => outcome === 'held' || outcome === 'other')
    .sort((a, b) => a.fromUs - b.fromUs);
  if (gone.length === 0)
    return without.some(({ outcome }) => outcome === 'undecided')
      ? 'It is not known which faults the violation needs.'
      : 'The violation needs no single one of these faults.';
  const list = (faults: readonly WithoutFault[]): string =>
    new Intl.ListFormat('en').format(faults.map(({ fault }) => oneLine(fault, faultMax)));
  const byChance = gone.filter((one) => 2 * heldWith(one, reseeded) > (reseeded?.runs ?? 0));
  const needed = gone.filter((one) => !byChance.includes(one));
  const sure = needed.length === 0 ? '' : `The violation needs ${list(needed)}.`;
  if (byChance.length === 0) return sure;
  const which = byChance.length > faultsShown ? counted(byChance.length, 'fault') : list(byChance);
  const doubt = `This run needs ${which}, but it also needs exact timing, so another run may do with less.`;
  return `${sure} ${doubt}`.trim();
}

function rowHtml(one: WithoutFault, reseeded: Reseeded | null): Html {
  const { fault, outcome } = one;
  const whole = fault.length > faultMax ? cut(fault, 1000) : null;
  const chance = outcome === 'held' ? chanceOf(one, reseeded) : null;
  return html`<div>
    <dt${whole === null ? '' : html` title="${whole}"`}>without fault ${one.episode}, ${oneLine(fault, faultMax).replace(/ s$/, '\u00a0s')}</dt>
    <dd class="${outcome}"><b>${answerOf(one)}</b>${chance === null ? null : html` <span class="note">${chance}</span>`}</dd>
  </div>`;
}

function answerOf({ outcome, difference = 'in another way', property, atUs }: WithoutFault): string {
  const name = property === null ? 'another property' : oneLine(property, propertyMax);
  if (outcome === 'held') return 'it passes';
  if (outcome === 'again') return `it breaks ${difference}`;
  if (outcome === 'other') return `${name} breaks instead${atUs === null ? '' : `, at ${instant(atUs)}`}`;
  return outcome === 'still' ? 'it still breaks' : `${name} is undecided`;
}

/** How many of the reseeded runs hold although they have the fault. */
function heldWith({ fromUs }: WithoutFault, reseeded: Reseeded | null): number {
  const before = reseeded?.instants.findLast(({ atUs }) => atUs <= fromUs);
  return before === undefined || reseeded === null ? 0 : reseeded.runs - before.violated - before.undecided;
}

function chanceOf(one: WithoutFault, reseeded: Reseeded | null): string | null {
  const held = heldWith(one, reseeded);
  return held === 0 || reseeded === null ? null : `so do ${exact(held)} of ${exact(reseeded.runs)} with it`;
}

function instantsOf(page: RunPage, { instants, runs }: Reseeded): readonly Instant[] {
  const { seq: seqs } = page.timeline.events;
  const lastHeld = instants.findLastIndex(({ violated }) => violated < runs);
  return instants.map((one, i) => {
    const { seq } = one;
    const step = page.steps.find((timeline) => timeline.seq === seq)?.number ?? 0;
    // Far from the violation a page has not every event: the cursor goes to the last one before it.
    const before = Math.max(0, bisectRight(seqs, seq) - 1);
    const moment = { event: step > 0 ? eventOfStep(page, step) : before, step, selected: null };
    return { ...one, step, inevitable: i > lastHeld, href: `#${fragmentOf(page, moment)}` };
  });
}

/**
 * By its step; where no step of the timeline is left when it had become inevitable, by the instant. Never,
 * only where runs held to the last.
 */
function headingOf({ inevitableStep, runs }: Reseeded, instants: readonly Instant[]): string {
  if (inevitableStep !== null) return `Inevitable from step ${inevitableStep}`;
  const first = instants.find(({ inevitable }) => inevitable);
  if (first !== undefined) return `Inevitable from ${instant(first.atUs)}`;
  const { violated, undecided } = instants.at(-1)!;
  return violated + undecided < runs ? 'Never inevitable' : 'Whether inevitable is undecided';
}

/**
 * `With other random choices from 13.353 s on, 20 of 20 runs
 * break; from the instant before, 2 of 20 (3 undecided).`
 */
function sentenceOf(instants: readonly Instant[], { runs, endsFaults }: Reseeded): string {
  const broken = (one: Instant): string => `${exact(one.violated)} of ${exact(runs)}`;
  const from = instants.findIndex(({ inevitable }) => inevitable);
  const reported = from < 0 ? instants.at(-1)! : instants[from]!;
  const before = from < 0 ? undefined : instants[from - 1];
  const which = from < 0 ? ', the last instant tried' : from === 0 ? ', the first instant tried' : '';
  const rest = before === undefined ? '' : `; from the instant before, ${broken(before)}${openOf(before)}`;
  const half = endsFaults ? ', and in every second run without faults' : '';
  return `With other random choices from ${instant(reported.atUs)} on${which}${half}, ${broken(reported)} runs break${openOf(reported)}${rest}.`;
}

/** Runs that neither broke nor held. */
function openOf({ undecided }: Pick<Instant, 'undecided'>): string {
  return undecided === 0 ? '' : ` (${exact(undecided)} undecided)`;
}

function plotHtml(instants: readonly Instant[], runs: number): Html {
  const { width, gap, height } = bar;
  const pitch = width + gap;
  const bars = instants.map(({ violated, undecided, inevitable, href }, i) => {
    // Zero is drawn, too, to show that this time was tried.
    const tall = Math.max(1.5, (height * violated) / runs);
    // Undecided runs stand on top, hollow.
    const above = Math.min(height - tall, (height * undecided) / runs);
    return html`<g class="instant${inevitable ? ' inevitable' : ''}" data-instant="${i}" data-href="${href}">
      <rect class="hit" x="${i * pitch - gap / 2}" y="0" width="${pitch}" height="${height}"></rect>
      <rect
        x="${i * pitch}"
        y="${(height - tall).toFixed(1)}"
        width="${width}"
        height="${tall.toFixed(1)}"
      ></rect>
      ${
        undecided === 0
          ? null
          : html`<rect
              class="open"
              x="${i * pitch + 0.5}"
              y="${(height - tall - above + 0.5).toFixed(1)}"
              width="${width - 1}"
              height="${Math.max(0.5, above - 1).toFixed(1)}"
            ></rect>`
      }
    </g>`;
  });
  const all = instants.length * pitch - gap;
  return html`<svg
    class="instants"
    viewBox="0 0 ${all} ${height}"
    width="${all}"
    height="${height}"
    aria-hidden="true"
  >
    ${bars}
  </svg>`;
}

function instantsHtml(instants: readonly Instant[], runs: number): Html {
  const rows = instants.map(
    ({ step, inevitable, href, ...one }, i) =>
      html`<tr class="${inevitable ? 'inevitable' : ''}" data-instant="${i}">
        <td><a href="${href}">${instant(one.atUs)}</a></td>
        <td>${step === 0 ? '' : `step ${step}`}</td>
        <td>${exact(one.violated)} of ${exact(runs)}${openOf(one)}</td>
      </tr>`,
  );
  return html`<details>
    <summary>${counted(instants.length, 'instant')}, ${counted(runs, 'run')} each</summary>
    ${tableHtml(
      html`class="instants-table"`,
      ['other choices after', html`<span class="unseen">timeline</span>`, 'break'],
      rows,
    )}
  </details>`;
}
