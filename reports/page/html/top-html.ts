/**
 * The top of the page of a run: what broke, in ten seconds. Bar, verdict, the two observations that do not
 * fit, the command, which build it was.
 */
import { reproCommand } from '../../words/commands.ts';
import { exact, instant } from '../../words/figures.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { cut, oneLine } from '../../words/visible-text.ts';
import { conditionHtml } from './explanation-html.ts';
import { fieldsHtml } from './fields-html.ts';
import { html, type Html, type HtmlValue } from './html.ts';
import { copyMark, heldMark, ring, undecidedMark, violationMark } from './marks-html.ts';
import { barHtml, pairsHtml } from './parts-html.ts';
import { linkOf } from './timeline-html.ts';
import { rich, tokenColours, type TokenColours } from './rich-text.ts';
import type { ConflictSide, RunPage, PageVerdict } from '../run-page.ts';
import { kindOfDetail } from '../../layer.ts';

/** A first sentence that is longer is cut in the heading; the whole stands in the details. */
const sentenceMax = 240;
/** A heading from this length on is set smaller, so that the top keeps its height. */
const longSentence = 120;
const answerMax = 40;
/** From this length on a value is set smaller, so that it keeps to one line or two. */
const longAnswer = 18;
const reasonMax = 160;
const nameMax = 40;

/**
 * The bar: where this page stands. `campaign`: the address of the campaign's page; null where there is none.
 */
export function runBarHtml({ about }: RunPage, campaign: string | null): Html {
  const above = campaign === null ? [] : [html`<li><a href="${campaign}">campaign</a></li>`];
  const place = html`<li>${shortName(about.scenario)}</li>
    <li aria-current="page">seed ${about.seed}</li>`;
  return barHtml([...above, place], campaign !== null);
}

function shortName(name: string): Html {
  return html`<span title="${name.length > nameMax ? cut(name, 1000) : ''}">${oneLine(name, nameMax)}</span>`;
}

/**
 * Verdict, condition, pair, command, build: in this order, which is theirs where no style is allowed.
 * @param replayable the name of the page's file, if that contains a repro
 */
export function topHtml(page: RunPage, replayable: string | null): Html {
  const colours = tokenColours(page);
  return html`${verdictHtml(page, colours)}${conditionHtml(page)}${pairHtml(page, colours)}${commandHtml(page)}${sentHtml(replayable)}${buildHtml(page)}`;
}

function verdictHtml({ verdict, about }: RunPage, colours: TokenColours): Html {
  const { rule } = verdict;
  const heading = headingOf(verdict.sentence);
  const seeds =
    about.failingSeeds === null || about.failingSeeds < 2
      ? null
      : html`<span class="note">lowest of ${exact(about.failingSeeds)} seeds that fail this way</span>`;
  return html`<div class="verdict ${verdict.state}">
    <p class="kind">${kindHtml(verdict)} ${seeds}</p>
    <h1 class="${heading.length > longSentence ? 'long' : ''}">${rich(heading, colours)}</h1>
    ${rule === null ? null : html`<p class="rule">The property: ${rule}</p>`} ${shrunkHtml(about)}
    ${reportHtml(verdict) ?? detailsHtml(verdict)}
  </div>`;
}

function reportHtml({ report }: PageVerdict): Html | undefined {
  return report && kindOfDetail(report)?.html?.(report.detail, report.cause, report.code);
}

function shrunkHtml({ shrunk }: RunPage['about']): Html | null {
  if (shrunk === undefined) return null;
  return html`<p class="rule">${shrunk.sentence}</p>
    <p class="rule">Whole run: <code>${cut(shrunk.command, 2000)}</code></p>`;
}

function kindHtml({ state, property, isAssertion, isUnchecked }: RunPage['verdict']): Html {
  if (isAssertion === true) return html`${violationMark(16)} <b>Assertion failed</b>`;
  const name = property === null ? null : html` <code>${oneLine(property, nameMax)}</code>`;
  if (state === 'violated') return html`${violationMark(16)} <b>Violated</b>${name}`;
  if (state === 'undecided') return html`${undecidedMark(14)} <b>Undecided</b>${name}`;
  if (isUnchecked === true) return html`${undecidedMark(14)} <b>Not all was checked</b>`;
  return html`${heldMark(14)} <b>Passed</b>${name}`;
}

/** The first sentence, without its full stop: a finding may go on with what it could have been. */
function headingOf(sentence: string): string {
  const line = oneLine(sentence, 4 * sentenceMax);
  const [first] = line.split(/(?<=[^.]\.) (?=[A-Z◆"])/, 1);
  return oneLine(first!, sentenceMax).replace(/\.$/, '');
}

/** The rest that the finding says; and the whole of a sentence of which the heading has a part. */
function detailsHtml({ sentence, details, showsDetails = false }: RunPage['verdict']): Html | null {
  const more = headingOf(sentence).length + 1 < sentence.trimEnd().length;
  const lines = more ? [sentence, ...details] : details;
  return lines.length === 0 ? null : openedHtml('What was found, in full', lines, showsDetails);
}

function openedHtml(summary: string, lines: readonly string[], isOpen = false): Html {
  return html`<details class="finding" ${isOpen ? html` open` : null}>
    <summary>${summary}</summary>
    <div class="finding-text">${lines.map((line) => html`<p>${cut(line, 20_000)}</p>`)}</div>
  </details>`;
}

function pairHtml(page: RunPage, colours: TokenColours): Html | null {
  const { pair } = page;
  if (pair === null) return null;
  const { subject, who } = pair;
  const head =
    subject === null && who === null
      ? null
      : html`<p class="pair-head">
          <span class="subject">${subject === null ? null : rich(oneLine(subject, 80), colours)}</span>
          ${who === null ? null : html`<span class="who">${oneLine(who, 80)}</span>`}
        </p>`;
  return html`<div class="pair${head === null ? '' : ' headed'}">
    ${head}
    <div class="side expected">
      <h2>${pair.isOfEvidence ? 'Earlier' : 'Expected'}</h2>
      ${sideHtml(page, pair.expected, colours)}
    </div>
    <div class="side observed">
      <h2>${pair.isOfEvidence ? 'At the violation' : 'Observed'}</h2>
      ${sideHtml(page, pair.observed, colours)}
    </div>
    ${fieldsHtml(pair.fields)}
  </div>`;
}

function sideHtml(page: RunPage, side: ConflictSide, colours: TokenColours): Html {
  const observed = side === page.pair?.observed;
  const answer = wordsUpTo(side.answer, answerMax);
  // Evidence has no reason, so a long one may use that room.
  const reason = side.reason === '' && side.answer.length > answerMax ? side.answer : side.reason;
  const whole = side.answer.length > answerMax || side.reason.length > reasonMax;
  return html`<p class="answer${answer.length > longAnswer ? ' long' : ''}">
      ${observed ? violationMark(18) : null}<code>${answer}</code>
    </p>
    ${reason === '' ? null : html`<p class="reason">${rich(wordsUpTo(reason, reasonMax), colours)}</p>`}
    ${whole ? openedHtml('In full', [side.answer, side.reason]) : null}
    <p class="when">${whenHtml(page, side)}</p>`;
}

/** In one line; what is longer ends in `…` after a whole word, where it has any. */
function wordsUpTo(text: string, max: number): string {
  const line = oneLine(text, max);
  const space = text.length > max ? line.lastIndexOf(' ') : -1;
  return space < max / 2 ? line : `${line.slice(0, space)}…`;
}

/** `⑥ 13.353 s, entry 45`; the step's ring leads to it. */
function whenHtml(page: RunPage, { step, atUs, entry, node }: ConflictSide): Html {
  const violation = step === page.steps.length && page.verdict.state === 'violated';
  const where =
    entry !== null ? `, entry ${exact(entry)}` : node === null ? '' : `, ${hostName(node, page.about)}`;
  const text = html`${instant(atUs)}${where}`;
  if (step === null) return text;
  return html`<a href="${linkOf(page, step)}" data-step="${step}" aria-label="Step ${step}, ${text}"
    >${ring(step, violation)} <span>${text}</span></a
  >`;
}

/** A button of `copy.ts`. `data-copy` names the text in the page or in its data. */
function commandHtml({ about }: RunPage): Html {
  return html`<div class="command">
    <p class="prompt">
      <span aria-hidden="true">$ </span
      ><code id="command" tabindex="-1">${wordsHtml(cut(about.command, 2000))}</code>
    </p>
    <button type="button" data-copy="command" hidden data-scripts>${copyMark()} <span>Copy</span></button>
    <button type="button" data-copy="test" hidden data-scripts><span>As Vitest test</span></button>
    <span class="said" role="status"></span>
  </div>`;
}

/** The command above may name a repro file, which a colleague who was sent this page does not have. */
function sentHtml(file: string | null): Html | null {
  if (file === null) return null;
  return html`<p class="sent note">
    If you have only this page, run this in the project:
    <code id="replay-page">${wordsHtml(reproCommand(file))}</code>
  </p>`;
}

/** A command that breaks between its words only: `zombie-` at a line's end reads as another name. */
function wordsHtml(command: string): HtmlValue {
  return command.split(' ').map((word, i) => html`${i === 0 ? '' : ' '}<span>${word}</span>`);
}

/** The hash as people compare it: three groups of four digits. */
export function groupedHash(hash: string): string {
  return /^[0-9a-f]{12}$/.test(hash) ? hash.replace(/(.{4})(?=.)/g, '$1·') : oneLine(hash, 20);
}

function buildHtml({ about }: RunPage): Html {
  const { hash, commit, version, node } = about;
  return html`<dl class="build">
    ${pairsHtml([
      ...(hash === null ? [] : [['hash', groupedHash(hash)] as const]),
      ['commit', oneLine(commit.slice(0, 7), nameMax)],
      ['stormglass', oneLine(version, nameMax)],
      ['node', oneLine(node.replace(/^v/, ''), nameMax)],
    ])}
  </dl>`;
}
