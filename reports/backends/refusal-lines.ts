/** The writes of `discovered()` that do not work, grouped by their causes. */
import { group } from 'd3-array';
import type { Counters } from '../result/counts/counters.ts';
import { refusalsIn, type StoredRefusal } from './refusals.ts';
import { counted, exact } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';

type Line = readonly [label: string, text: string];

/** In the order of the list. */
const CAUSES = new Map([
  ['login', 'These routes need a login, and Stormglass found none that they accept'],
  ['role', 'These routes refused every user that Stormglass could log in'],
  ['values', 'These routes refused the values of the request, or the state of the data'],
  ['row', 'These routes need a row that no request has made'],
  ['error', 'These routes failed with an error'],
  ['unchanged', 'These routes succeeded, but changed no data'],
  ['limit', 'A rate limit refused these routes'],
  ['again', 'These routes worked once, but not again after a fresh start'],
  ['unsupported', 'These routes need something that is not simulated'],
  ['left out', 'These routes were left out, because their path is a pattern'],
  ['not sent', 'The search ended before it sent these routes'],
]);
const MESSAGE_MAX = 280;
const REQUEST_MAX = 480;
/** A list that shows at most four requests names at most twelve routes in a line. */
const NAMES_PER_REQUEST = 3;

/** @param most how many requests of each cause it shows */
export function refusalLines(counters: Counters | undefined, most = Infinity): readonly Line[] {
  const all = refusalsIn(counters);
  const blockers = new Map(all.map((one) => [one, firstBlockerOf(one, all)]));
  const blocked = all.filter((one) => blockers.get(one) !== undefined);
  const byCause = group(
    all.filter((one) => !blocked.includes(one)),
    ({ cause }) => cause,
  );
  return [
    ...[...new Set([...CAUSES.keys(), ...byCause.keys()])].flatMap((cause) =>
      linesOfCause(cause, byCause.get(cause) ?? [], most),
    ),
    ...[...group(blocked, (one) => blockers.get(one))].map(([blocker = '', own]) =>
      blockedLine(blocker, own, most),
    ),
  ];
}

/** A payment waits for an order, and the order for a product. Then the product's route blocks both. */
function firstBlockerOf(refusal: StoredRefusal, all: readonly StoredRefusal[]): string | undefined {
  const chain = [refusal];
  for (let next = all.find(({ route }) => route === refusal.blocker); next !== undefined;) {
    // Each route of a circle must show its own request.
    if (chain.includes(next)) return undefined;
    const { blocker } = next;
    chain.push(next);
    next = all.find(({ route }) => route === blocker);
  }
  return chain.slice(1).at(-1)?.route;
}

function blockedLine(blocker: string, blocked: readonly StoredRefusal[], most: number): Line {
  const table = blocked.find((one) => one.blocker === blocker && one.needs !== undefined)?.needs;
  const need = blocked.length === 1 ? 'needs' : 'need';
  const what = table === undefined ? 'its response' : `the row in ${table} that it would make`;
  return [
    'blocked',
    `${blocker} fails, and ${counted(blocked.length, 'route')} ${need} ${what}: ${namesOf(blocked, most)}.`,
  ];
}

function linesOfCause(cause: string, refusals: readonly StoredRefusal[], most: number): readonly Line[] {
  if (refusals.length === 0) return [];
  // A guard refuses many routes in the same way, whatever their requests have.
  const isOfGuard = cause === 'login' || cause === 'role' || cause === 'limit';
  const alike = [
    ...group(refusals, (one) => (isOfGuard ? `${one.message} ${one.line}` : one.route)).values(),
  ];
  const hidden = alike.slice(most).flat();
  const hasRequests = hidden.some(({ request }) => request !== undefined);
  const pointer = hasRequests ? ' The start of the run shows their requests, and so does --verbose.' : '';
  return [
    ['untested', `${CAUSES.get(cause) ?? cause} (${exact(refusals.length)}):`],
    ...alike.slice(0, most).flatMap((same) => linesOfRoute(same, most)),
    ...(hidden.length === 0 ? [] : [['', `· ${namesOf(hidden, most)}.${pointer}`] as const]),
  ];
}

function linesOfRoute([first, ...others]: readonly StoredRefusal[], most: number): readonly Line[] {
  if (first === undefined) return [];
  const { route, message, line, request, circumstances = '', needs } = first;
  const texts = [
    `· ${route}${message === '' ? '' : `: ${oneLine(message, MESSAGE_MAX)}`}${line === '' ? '' : ` (${line})`}`,
    ...(request === undefined ? [] : [`  Sent ${circumstances}: ${oneLine(request, REQUEST_MAX)}`]),
    ...(needs === undefined ? [] : [`  It needs a row in ${needs}, and that table is empty.`]),
    ...(others.length === 0 ? [] : [`  The same happened to ${namesOf(others, most)}.`]),
  ];
  return texts.map((text) => ['', text]);
}

function namesOf(refusals: readonly StoredRefusal[], most: number): string {
  const names = refusals.slice(0, NAMES_PER_REQUEST * most).map(({ route }) => route);
  const more = refusals.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${exact(more)} more` : ''}`;
}
