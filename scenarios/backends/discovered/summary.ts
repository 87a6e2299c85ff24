/** The summary of `discovered()`: which writing routes work, why others do not, and how the user can help. */
import { zeroCounts, type Counters } from '../../../reports/result/counts/counters.ts';
import { refusalKey } from '../../../reports/backends/refusals.ts';
import { refusalLines } from '../../../reports/backends/refusal-lines.ts';
import { counted, exact } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import type { Operations } from '../../engine/run/phases.ts';
import { editsIn } from '../../programs/services/clients/linked-calls.ts';
import type { Cause, Learnt, Refusal } from './outcomes.ts';

const ERRORS_MAX = 4;
const MESSAGE_MAX = 130;
const UNWANTED_MAX = 8;
const GUIDE = 'node_modules/stormglass/docs/backends/requests.md#routes-that-do-not-work';

export function operationsOf(learnt: Learnt): Operations {
  const { working, refusals } = learnt;
  const lines = refusalLines(countersOf(learnt)).map(([label, text]) => (label === '' ? `  ${text}` : text));
  return {
    working: working.length,
    all: working.length + refusals.length,
    failing: [],
    noun: 'write',
    lines: [...lines, ...helpOf(learnt), ...editLines(learnt)],
  };
}

export function countersOf(learnt: Learnt): Counters {
  const { working, refusals, entrances, logouts, obstacle } = learnt;
  const others = working.filter((route) => !entrances.includes(route) && !logouts.includes(route));
  // An account is of no use if nothing can be done with it.
  const stateOf = (route: string): string => {
    if (others.includes(route) || others.length + refusals.length === 0) return 'works';
    return entrances.includes(route) ? 'login' : 'logout';
  };
  return zeroCounts({
    writes: [
      ...working.map((route) => `${stateOf(route)} ${route}`),
      ...refusals.map(({ route }) => `refused ${route}`),
    ],
    discovered: [headlineOf(learnt)],
    'discovered-help': helpOf(learnt),
    'discovered-edits': editLines(learnt),
    'discovered-requests': refusals.map(({ hint: _, ...one }, rank) => refusalKey({ ...one, rank })),
    'discovered-warnings': [
      ...learnt.unusedAccounts.map(
        (i) =>
          `No login has accepted accounts[${i}] of discovered(). It must have the fields of the login, by their names.`,
      ),
      ...errorLines(learnt),
      ...(obstacle === undefined ? [] : [`The search for requests ended early: ${obstacle}.`]),
    ],
  });
}

export function headlineOf({ working, refusals, routes, frameworks, unwanted }: Learnt): string {
  const all = working.length + refusals.length;
  const names = [...unwanted.slice(0, UNWANTED_MAX), ...(unwanted.length > UNWANTED_MAX ? ['…'] : [])];
  return [
    `${exact(working.length)} of ${counted(all, 'write')} ${working.length === 1 || all === 1 ? 'works' : 'work'}.`,
    `${[...frameworks, 'The program'][0]} has ${counted(routes, 'route')}.`,
    ...(unwanted.length === 0
      ? []
      : [
          `The options only and except leave out ${counted(unwanted.length, 'more write')}: ${names.join(', ')}.`,
        ]),
  ].join(' ');
}

function lineOf({ route, message, line }: Pick<Refusal, 'route' | 'message' | 'line'>): string {
  return `${route}${message === '' ? '' : `: ${message}`}${line === '' ? '' : ` (${line})`}`;
}

function helpOf({ refusals, limit, wasDisturbed, failedFunction, hasFunction }: Learnt): readonly string[] {
  // A route that waits for another one needs no help of its own.
  const own = refusals.filter(({ blocker }) => blocker === undefined);
  const has = (...causes: readonly Cause[]): boolean => own.some(({ cause }) => causes.includes(cause));
  const hinted = own.find(({ cause, hint }) => cause === 'values' && hint !== undefined);
  const lines = [
    failedFunction &&
      (failedFunction.cause === 'unchanged'
        ? `Your function ${failedFunction.route}() changed no data, for any user. Let it throw when a response is not ok, to see which request fails.`
        : `Your function ${failedFunction.route}() failed: ${failedFunction.message.replace(/^\d+ /, '')}`),
    has('login', 'role') &&
      "If your set-up makes an account that may use these routes, give its login: discovered({ accounts: [{ email: '…', password: '…' }] })",
    hinted &&
      `If a request above has a wrong value, give the right one: discovered({ values: { '${hinted.route}': ${hinted.hint} } }). A value can also come from another route, as in fromResponse('POST /addresses', 'id').`,
    !hasFunction &&
      own.some(({ cause, request }) => request && ['values', 'row', 'unchanged'].includes(cause)) &&
      `If a route needs data that no request above has made, write a function that makes it through your API, and name it in discovered({ prepare }). See ${GUIDE}`,
    has('limit') && 'Raise the rate limit for the simulation, with a variable in env or a mock in modules.',
    limit !== undefined &&
      own.length > 0 &&
      `The search stopped before it had tried everything. To let it send more requests before the first seed: discovered({ searchRequests: ${4 * limit} })`,
    wasDisturbed &&
      own.length > 0 &&
      'Your program behaved differently while Stormglass recorded which fields it reads. So Stormglass recorded less, and may have missed fields.',
  ];
  return lines.filter((line) => typeof line === 'string');
}

function editLines({ calls }: Learnt): readonly string[] {
  const edits = editsIn(calls.map(({ op }) => op));
  return edits.length === 0
    ? []
    : [
        `No request gave the accounts what they need. So Stormglass set this in the simulated database: ${edits.join('; ')}.`,
      ];
}

export function errorLines({ errors }: Pick<Learnt, 'errors'>): readonly string[] {
  if (errors.length === 0) return [];
  const more = errors.length - ERRORS_MAX;
  const shown = errors
    .slice(0, ERRORS_MAX)
    .map((one) => lineOf({ ...one, message: oneLine(one.message, MESSAGE_MAX) }));
  const list = [...shown, ...(more > 0 ? [`and ${exact(more)} more`] : [])];
  return [
    `While it searched, ${counted(errors.length, 'route')} answered a guess with a 5xx or a crash. That fails no run: ${list.join('; ')}.`,
  ];
}
