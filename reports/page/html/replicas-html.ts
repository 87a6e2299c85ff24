/** The states of a user's protocol at the cursor: a column for each host, and a row for each field. */
import { hostName } from '../../../properties/run/hosts.ts';
import { counted, instant } from '../../words/figures.ts';
import { fragmentOf } from '../lanes/moment.ts';
import { conditionField, cutMark, type ReplicaTable, type RunPage } from '../run-page.ts';
import { replicasAt, type ReplicaState } from '../state/replicas-at.ts';
import { html, type Html } from './html.ts';
import { valueHtml } from './value-html.ts';
import { nameHtml } from './whole-text.ts';

/**
 * Heading and tables. Nothing if the run has no such states.
 * @param step of the timeline at the cursor, from 1; 0: none
 */
export function replicasHtml(page: RunPage, event: number, step: number): Html {
  const { replicas: table, about, stepEvents, timeline } = page;
  if (table === undefined) return html``;
  const isFault = step > 0 && stepEvents[step - 1]! < 0;
  const states = replicasAt(table, event, isFault);
  const title = step > 0 ? `after step ${step}` : `at ${instant(timeline.events.atUs[event] ?? 0)}`;
  // Clients have other fields than servers.
  const servers = states?.filter(({ host }) => host < about.servers) ?? [];
  const clients = states?.filter(({ host }) => host >= about.servers) ?? [];
  return html`<div class="panel-head">
      <h2 id="replicas-title">State ${title}</h2>
      <span class="note"
        >${states === null ? 'left out' : summaryOf(page, states, isFault ? null : event)}</span
      >
    </div>
    <div class="state-scroll" role="region" aria-labelledby="replicas-title" tabindex="0">
      ${[servers, clients].map((some) => some.length > 0 && statesHtml(page, table, some))}
    </div>
    ${states !== null && html`<p class="note link-hint">Click a time to go back to the previous change of that field.</p>`}
    ${leftOutSentences(table).map((sentence) => html`<p class="note">${sentence}</p>`)}`;
}

/** `n1 got copy from n0, and changed 1 field`. The timeline may lack the event at the cursor. */
function summaryOf(page: RunPage, states: readonly ReplicaState[], event: number | null): string {
  if (event === null) return 'no state changed';
  const { events, messages } = page.timeline;
  const host = events.host[event]!;
  const message = events.message[event]!;
  const cells = [...(states.find((one) => one.host === host)?.cells ?? [])];
  const count = cells.filter(
    ([field, { before }]) => field !== conditionField && before !== undefined,
  ).length;
  const changed = `changed ${count === 0 ? 'no field' : counted(count, 'field')}`;
  const name = hostName(host, page.about);
  if (message < 0) return `${name} ${changed}`;
  const label = messages.labels[messages.label[message]!]!;
  return `${name} got ${label} from ${hostName(messages.from[message]!, page.about)}, and ${changed}`;
}

function leftOutSentences({ known, fieldsLeftOut, values }: ReplicaTable): string[] {
  const missing = known.filter((one) => one === 0).length;
  const sentences = [
    missing > 0 &&
      `To stay small, this page leaves out the states at ${counted(missing, 'event')}. It has those around the violation.`,
    fieldsLeftOut > 0 && `This page has no room for ${counted(fieldsLeftOut, 'more field')}.`,
    values.some((value) => value.endsWith(cutMark)) &&
      'This page has only the beginning of very long values.',
  ].filter((sentence) => sentence !== false);
  return sentences.length === 0
    ? []
    : [...sentences, 'To print a whole state, replay the run with --until and --dump.'];
}

function statesHtml(page: RunPage, { fields }: ReplicaTable, states: readonly ReplicaState[]): Html {
  const rows = fields.map((name, field) => {
    if (!states.some(({ cells }) => cells.has(field))) return null;
    return html`<tr>
      <th scope="row"><code>${nameHtml(name, 24)}</code></th>
      ${states.map((state) => cellHtml(page, state, field))}
    </tr>`;
  });
  return html`<table class="replica-table" style="--hosts: ${states.length}">
    <thead>
      <tr>
        <td></td>
        ${states.map((state) => headHtml(page, state))}
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}

/** The words for the conditions in which a process has lost its state. */
const downWords: ReadonlyMap<string, string> = new Map([
  ['crashed', 'down'],
  ['stopped', 'stopped'],
  ['threw', 'threw'],
]);

function conditionOf({ cells }: ReplicaState): string {
  return cells.get(conditionField)?.now ?? '';
}

function headHtml({ about }: RunPage, state: ReplicaState): Html {
  const changed = [...state.cells.values()].some(({ before }) => before !== undefined);
  return html`<th scope="col" class="${changed ? 'changed' : ''}">
    <code>${hostName(state.host, about)}</code> ${conditionHtml(state)}
  </th>`;
}

function conditionHtml(state: ReplicaState): Html | null {
  const down = downWords.get(conditionOf(state));
  if (down !== undefined)
    return html`<i class="role-mark role-crashed" aria-hidden="true"></i>${down}
      <span class="note">· its last state</span>`;
  if (conditionOf(state) === 'paused') return html`paused`;
  return [...state.cells.values()].every(({ now }) => now === '')
    ? html`<span class="note">no state yet</span>`
    : null;
}

function cellHtml(page: RunPage, state: ReplicaState, field: number): Html {
  const cell = state.cells.get(field);
  if (cell === undefined) return html`<td></td>`;
  const { now, before, changedBy } = cell;
  const classes = [before !== undefined && 'changed', downWords.has(conditionOf(state)) && 'down'];
  // By this name, a cell keeps the focus and stays open when the cursor moves.
  const name = `cell-${state.host}-${field}`;
  return html`<td class="${classes.filter(Boolean).join(' ')}">
    <div class="${name}">
      ${changedBy !== null && lastChangeHtml(page, changedBy)} ${valueHtml(now, before)}
    </div>
  </td>`;
}

/** With these links, the reader follows one field back to the step that damaged it. */
function lastChangeHtml(page: RunPage, event: number): Html | null {
  const atUs = page.timeline.events.atUs[event]!;
  // The field still has its first value.
  if (atUs === 0) return null;
  const fragment = fragmentOf(page, { event, step: page.stepEvents.indexOf(event) + 1, selected: null });
  return html`<a class="last-change" href="#${fragment}" title="Go to the previous change of this field"
    >← ${instant(atUs)}</a
  >`;
}
