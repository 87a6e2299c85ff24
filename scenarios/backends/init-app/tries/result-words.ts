/** The last lines of `init app`: how far the application has started, or its error and the line to edit. */
import { listed } from '../../../../properties/listed.ts';
import { counted } from '../../../../reports/words/figures.ts';
import { isAdviceForEnding } from '../../../../sim/programs/index.ts';
import type { SeenLogin } from '../../../programs/try-start/contract.ts';
import { urlParts } from '../environment/addresses.ts';
import { key } from '../../../programs/project/literals.ts';
import { kindHolding, notSimulated, signsOf } from '../server-kinds.ts';
import {
  complaintOf,
  isError,
  JOB_PREFIX,
  lacksTables,
  obstacleOf,
  subjectOf,
  tableCount,
  type Tried,
} from './tried.ts';

const maxLines = 16;
/** Finds the name of a job, or a schema in the name of a candidate or in its error. */
const aboutTables = new RegExp(String.raw`${JOB_PREFIX}\d|schema`);

/** What one try has seen, in one line. */
export function formatTry(tried: Tried): string {
  return tried.login === undefined ? (obstacleOf(tried) ?? successOf(tried)) : loginWords(tried.login);
}

function loginWords({ entrances, errors: [error] }: SeenLogin): string {
  const found =
    entrances.length === 0 ? 'No login has worked.' : `A user can log in through ${listed(entrances)}.`;
  return error === undefined ? found : `${found} ${error}`;
}

export function successOf(tried: Tried): string {
  const { app, programs } = tried;
  const tables = ` (${counted(tableCount(tried), 'table')})`;
  const names = (isUsed: boolean): string[] =>
    app.servers
      .filter(
        ({ host }) =>
          programs.slice(-1 - app.workers.length).some(({ reached }) => reached.includes(host)) === isUsed,
      )
      .map(({ kind }) => kind + (kind === kindHolding('tables').name ? tables : ''));
  const listens = `listens on ${listed((subjectOf(tried)?.ports ?? []).map(String))}`;
  const [used, unused] = [true, false].map((isUsed) => listed(names(isUsed)));
  const seen = `${app.main.host} starts, ${used ? `${listens}, and uses ${used}` : `and ${listens}`}.`;
  const crash = tried.responses.find(({ status }) => status === 'crash');
  return [
    seen,
    unused && `It has not connected to ${unused} so far.`,
    crash && `At a request for ${crash.path}, ${crash.text.split('\n')[0]}`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Empty: the system has started. @param notes why candidates are left out, the likeliest first */
export function failureOf(tried: Tried, notes: readonly string[]): string[] {
  const { main } = tried.app;
  const obstacle = obstacleOf(tried) ?? (lacksTables(tried) && `${main.host} listens, but has no tables.`);
  if (obstacle === false) return [];
  const { unreachable = [], addons = [], printed = [] } = subjectOf(tried) ?? {};
  const asked = [...tried.app.env.values()].filter((value) => unreachable.includes(urlParts(value).host));
  const wanted = [...asked, ...unreachable.map((address) => urlParts(address).port), ...addons].map(signsOf);
  const absent = notSimulated.filter((signs) => wanted.includes(signs));
  const errors = complaintOf(tried).split('\n').filter(isError);
  // The reasons of a heading such as "Invalid settings:" stand in the lines that a report leaves out.
  const after = (heading: string): string[] => {
    const at = printed.findLastIndex((line) => line.trim() === heading.trim()) + 1;
    return [...printed.slice(at, at && at + 3).filter((line) => !lines.includes(`  ${line}`)), '…'];
  };
  const lines = tried.failure?.lines ?? [obstacle, ...[...new Set(errors)].slice(0, 3)];
  return [
    ...lines
      .flatMap((line, at) => (line.trim() === '…' ? after(lines[at - 1]!) : line.split('\n')))
      .filter((line) => !isAdviceForEnding(line))
      .map((line) => line.slice(0, 260))
      .slice(0, maxLines),
    ...(lacksTables(tried) ? notes.filter((note) => aboutTables.test(note)).slice(0, 1) : []),
    ...absent.map(({ title }) => `It asks for ${title}, which is not simulated.`),
    ...(absent.length === 0 ? addons.slice(-1) : []).map(
      (name) => `If ${name} only computes, run init app again with --addons ${name}.`,
    ),
  ];
}

/**
 * The line of the scenario that has caused the failure, counted from 1. Undefined: the error points to no
 * line, as when the cause is in the program's own code.
 */
export function lineToEdit(tried: Tried, scenario: string): number | undefined {
  const name = causeOf(tried);
  if (name === undefined) return undefined;
  // The scenario has a comment for each variable without a value.
  const lines = scenario.split('\n').map((line) => line.replace('//', '').trim());
  const numbers = lines.flatMap((line, at) => (line.startsWith(`${key(name)}: `) ? [at + 1] : []));
  // A program may have its own value for a shared variable.
  return numbers.length === 1 ? numbers[0] : undefined;
}

/** The variable or the host that the error names. A name that only resembles its words does not count. */
function causeOf(tried: Tried): string | undefined {
  const { app, failure } = tried;
  const { missing = [], unreachable = [], refusedLogins = [] } = subjectOf(tried) ?? {};
  const error = obstacleOf(tried) ?? '';
  const words = error.split(/\W+/);
  const namesMissing = missing.some((name) => words.includes(name.replace(/.*\./, '')));
  if (failure === null && refusedLogins.length > 0) return refusedLogins[0];
  if (namesMissing || (error === '' && lacksTables(tried)))
    return app.servers.find(({ kind }) => kind === kindHolding('tables').name)?.host;
  const refusing = app.servers.filter(({ kind }) => failure?.lines.join().includes(`of ${kind}()`));
  if (failure?.isRefusal === true) return refusing.length === 1 ? refusing[0]?.host : undefined;
  // In "Invalid URL", the word is not the name of a variable, even if one is called so.
  const named = words.find((word) => word !== 'URL' && (app.env.has(word) || app.open.includes(word)));
  if (named !== undefined) return named;
  const inVain = unreachable.filter((host) => error.includes(host));
  const holders = [...app.env].filter(([, value]) => {
    const { host, port } = urlParts(value);
    return inVain.includes(host) || inVain.includes(`${host}:${port}`);
  });
  return holders.length === 1 ? holders[0]?.[0] : undefined;
}
