/**
 * The page of a run as one HTML file. What scripts later redraw is in it already, so that it tells verdict,
 * timeline and command without them.
 */
import { oneLine } from '../../words/visible-text.ts';
import { besideHtml, waitsHtml } from './explanation-html.ts';
import { frameHtml, type DataBlock, type PageAssets } from './frame.ts';
import { html, type Html } from './html.ts';
import { keysDialogHtml, legendHtml } from './legend-html.ts';
import { openingMoment } from '../lanes/moment.ts';
import { objectHtml } from './object-html.ts';
import { passedHtml } from './passed-html.ts';
import { placedHtml } from './placed-html.ts';
import { replicasHtml } from './replicas-html.ts';
import { hasConnections, type RunPage } from '../run-page.ts';
import { stateAt, stopBefore } from '../state/state-at.ts';
import { stateHtml } from './state-html.ts';
import { timelineHtml } from './timeline-html.ts';
import { runBarHtml, topHtml } from './top-html.ts';
import { inevitableHtml, whatIfHtml } from './what-if-html.ts';
import { sections } from '../../layer.ts';

/** Data in the file that is not visible. */
export interface RunFile {
  readonly assets: PageAssets;
  /** The page's data, as `main.ts` reads it. */
  readonly data: Omit<DataBlock, 'id'>;
  /** The repro, for `stormglass replay`; null where the run cannot be replayed from a file. */
  readonly repro: string | null;
  /** The name under which the file is written. */
  readonly name?: string;
  /** Address of the campaign's page, relative to this file; null where there is none. */
  readonly campaign: string | null;
}

/** The whole file. It opens on the violation. */
export function runHtml(
  page: RunPage,
  { assets, data, repro, campaign, name = 'page.html' }: RunFile,
): string {
  const { verdict, about } = page;
  const heading =
    verdict.isAssertion === true
      ? verdict.sentence
      : (verdict.property ?? (verdict.isUnchecked === true ? 'not checked' : 'passed'));
  return frameHtml({
    title: `${oneLine(heading, 60)} · ${oneLine(about.scenario, 60)} seed ${about.seed} · Stormglass`,
    body: bodyHtml(page, campaign, repro === null ? null : name),
    data: [
      ...(repro === null ? [] : [{ id: 'repro', type: 'application/json', text: repro }]),
      { id: 'data', ...data },
    ],
    assets,
  });
}

function bodyHtml(page: RunPage, campaign: string | null, replayable: string | null): Html {
  const { event, step } = openingMoment(page);
  const state = stateAt(page, event, stopBefore(page, event, step));
  const timeline = page.steps.length > 0;
  const services = html`<div id="services">
    ${sections.map((section) => section.runPage?.(page) ?? null)}
  </div>`;
  const stateRow = html`<div class="state-row">
    <section id="state">${stateHtml(page, state, step)}</section>
    <section id="object">${objectHtml(page, state, null)}</section>
  </div>`;
  const replicas =
    page.replicas === undefined
      ? null
      : html`<section id="replicas">${replicasHtml(page, event, step)}</section>`;
  // The logs of a Raft say more than its writes to files.
  const hasLogs = hasConnections(page) && page.timeline.log.change.length > 0;
  return html`${runBarHtml(page, campaign)}
    <main>
      <section id="top" aria-label="Verdict">${topHtml(page, replayable)}</section>
      <div
        class="below${timeline ? '' : ' no-timeline'}${timeline && hasConnections(page) ? ' of-programs' : ''}"
      >
        ${
          timeline
            ? html`<section id="timeline" aria-labelledby="timeline-title">
                ${timelineHtml(page, step)}${legendHtml(hasConnections(page))}
              </section>`
            : null
        }
        <div class="work">
          <div id="slice-head"></div>
          <div id="lanes"></div>
          ${replicas}${besideHtml(page)}${waitsHtml(page)}
          ${hasLogs ? [stateRow, services] : [services, stateRow]}
          <div class="foot">
            <section id="linearizability">${placedHtml(page)}</section>
            <section id="whatif">${whatIfHtml(page)}</section>
            <section id="inevitable">${inevitableHtml(page)}</section>
          </div>
          ${passedHtml(page)}
        </div>
      </div>
    </main>
    ${keysDialogHtml()}`;
}
