/** Tells the owner which writes work, why the others do not, and how to help. */
import { zeroCounts, type Counters } from '../../../reports/result/counters.ts';
import { refusalLines } from '../../../reports/terminal/refusal-lines.ts';
import { counted, exact } from '../../../reports/words/figures.ts';
import type { Operations } from '../../engine/run/phases.ts';
import { editsIn } from '../../programs/services/linked-calls.ts';
import type { Learnt, Refusal } from './outcomes.ts';

const ERRORS_MAX = 4;

export function operationsOf(learnt: Learnt): Operations {
  const { working, refusals } = learnt;
  const lines = refusalLines(countersOf(learnt)['discovered-refused'] ?? {}).map(([label, text]) =>
    label === '' ? `  ${text}` : text,
  );
  return {
    working: working.length,
    all: working.length + refusals.length,
    failing: [],
    noun: 'write',
    lines: [...lines, ...helpOf(learnt), ...editLines(learnt)],
  };
}

export function countersOf(learnt: Learnt): Counters {
  const { working, refusals, entrances, routes, frameworks, obstacle } = learnt;
  const all = working.length + refusals.length;
  const others = working.filter((route) => !entrances.includes(route));
  // An account is of no use if nothing can be done with it.
  const counts = (route: string): boolean =>
    !entrances.includes(route) || others.length + refusals.length === 0;
  const where = `${[...frameworks, 'The program'][0]} has ${counted(routes, 'route')}.`;
  return zeroCounts({
    writes: [
      ...working.map((route) => `${counts(route) ? 'works' : 'login'} ${route}`),
      ...refusals.map(({ route }) => `refused ${route}`),
    ],
    discovered: [
      `${exact(working.length)} of ${counted(all, 'write')} ${working.length === 1 || all === 1 ? 'works' : 'work'}. ${where}`,
    ],
    'discovered-help': helpOf(learnt),
    'discovered-edits': editLines(learnt),
    'discovered-refused': refusals.map((one) => `${one.cause}: ${lineOf(one)}`),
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

function lineOf({ route, message, line }: Pick<Refusal, 'route' | 'message' | 'line'>): string {
  return `${route}${message === '' ? '' : `: ${message}`}${line === '' ? '' : ` (${line})`}`;
}

function helpOf({ refusals, limit, wasDisturbed }: Learnt): readonly string[] {
  const lacksUser = refusals.some(({ cause }) => cause === 'login' || cause === 'role');
  const refused = refusals.find(({ cause }) => cause === 'values' || cause === 'error');
  const [, field = 'name'] = refused?.fields.find((one) => /^body\.\w+$/.test(one))?.split('.') ?? [];
  const isCutShort = limit !== undefined && refusals.length > 0;
  return [
    ...(wasDisturbed && refusals.length > 0
      ? [
          'The program behaved differently while Stormglass watched it. So the search went on with fewer watchers, and may have missed fields.',
        ]
      : []),
    ...(isCutShort
      ? [
          `The search has not tried everything yet. With atomicCalls(), later seeds search on. To search longer before the first seed: discovered({ searchRequests: ${4 * limit} })`,
        ]
      : []),
    ...(refusals.some(({ cause }) => cause === 'limit')
      ? ['Raise the rate limit for the simulation, with a variable in env or a stand-in in modules.']
      : []),
    ...(lacksUser
      ? ["To give it an account of your set-up: discovered({ accounts: [{ email: '…', password: '…' }] })"]
      : []),
    ...(refused
      ? [`To give a route values: discovered({ values: { '${refused.route}': { body: { ${field}: … } } } })`]
      : []),
  ];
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
  const list = [...errors.slice(0, ERRORS_MAX).map(lineOf), ...(more > 0 ? [`and ${exact(more)} more`] : [])];
  return [
    `While it searched, ${counted(errors.length, 'route')} answered a guess with a 5xx or a crash. That fails no run: ${list.join('; ')}.`,
  ];
}
