/** Rates how far an attempt of `init app` to start the application has come, and says what stopped it. */
import { PRINTED_LAST } from '../../../../sim/programs/index.ts';
import { causeIn } from '../../../programs/services/failed-start.ts';
import type { SeenProgram, TryResult } from '../../../programs/try-start/contract.ts';
import type { App, Guess } from '../app.ts';
import { isDatabase, kindHolding, serverKinds } from '../server-kinds.ts';

export interface Tried extends TryResult {
  readonly guess: Guess;
  readonly app: App;
}

/** The jobs of the set-up are named by this prefix and their number. */
export const JOB_PREFIX = 'setup-';

export const levels = { setUpFails: 0, serverFails: 1, workerFails: 2, isUp: 3 } as const;

export function levelOf({ failure, app }: Tried): number {
  if (failure === null) return levels.isUp;
  if (failure.program === app.main.host) return levels.serverFails;
  return app.workers.some(({ host }) => host === failure.program) ? levels.workerFails : levels.setUpFails;
}

/** The program that has failed, or else the server. Undefined: no program has started. */
export function subjectOf({ programs, failure, app }: Tried): SeenProgram | undefined {
  return programs.find(({ name }) => name === (failure?.program ?? app.main.host));
}

export function listensOnlyLocally({ responses }: Tried): boolean {
  return responses.length > 0 && responses.every(({ status }) => status === 'refused');
}

export function databasesOf({ servers }: App): App['servers'] {
  return servers.filter(({ kind }) => serverKinds.some((one) => one.name === kind && isDatabase(one)));
}

export function missesDatabase(tried: Tried): boolean {
  const databases = databasesOf(tried.app);
  return databases.length > 0 && !databases.some(({ host }) => subjectOf(tried)?.reached.includes(host));
}

export function serverErrorsOf({ responses }: Tried): Tried['responses'] {
  return responses.filter(({ status }) => status === 'none' || status === 'crash' || Number(status) >= 500);
}

export function tableCount({ columns }: Tried): number {
  return new Set(columns.map((column) => column.slice(0, column.lastIndexOf('.')))).size;
}

export function lacksTables(tried: Tried): boolean {
  const { missing = [], reached = [] } = subjectOf(tried) ?? {};
  const server = tried.app.servers.find(({ kind }) => kind === kindHolding('tables').name);
  const isUsed = server !== undefined && (reached.includes(server.host) || missesDatabase(tried));
  return missing.length > 0 || (isUsed && tried.columns.length === 0);
}

/** Above 0 if `next` has come further than `last`, below 0 if less far. */
export function compare(next: Tried, last: Tried): number {
  const measures: readonly ((tried: Tried) => number)[] = [
    levelOf,
    (tried) => (tried.failure === null ? 0 : tried.programs.length),
    (tried) => -Number(listensOnlyLocally(tried)),
    (tried) => subjectOf(tried)?.reached.length ?? 0,
    // A program whose login is refused has at least found its server.
    (tried) => subjectOf(tried)?.refusedLogins.length ?? 0,
    (tried) => tried.responses.filter(({ status }) => Number(status) < 500 && status !== 404).length,
  ];
  return measures.map((measure) => measure(next) - measure(last)).find(Boolean) ?? 0;
}

export function isError(line: string): boolean {
  return /error|fail/i.test(line);
}

/** The program's own words about what has gone wrong. */
export function complaintOf(tried: Tried): string {
  const [message = '', ...details] = tried.failure?.lines ?? [];
  const frames = details.filter((line) => line.trimStart().startsWith('at '));
  const printed = subjectOf(tried)?.printed.slice(-150) ?? [];
  return [message, ...frames, ...printed, ...serverErrorsOf(tried).map(({ text }) => text)].join('\n');
}

/** One line. Undefined: the system has started. */
export function obstacleOf(tried: Tried): string | undefined {
  const { failure, app } = tried;
  const { missing = [], unreachable = [], refusedLogins = [] } = subjectOf(tried) ?? {};
  if (failure !== null) {
    const [message = '', ...details] = failure.lines;
    const printed = details.includes(PRINTED_LAST) ? causeIn(details) : undefined;
    return printed === undefined ? message : `${message.replace(/\.$/, '')}: ${printed}`;
  }
  if (listensOnlyLocally(tried)) return `${app.main.host} listens only on localhost.`;
  if (refusedLogins.length > 0) return `${app.main.host} listens, but ${refusedLogins[0]} refuses its login.`;
  if (missesDatabase(tried) && unreachable.length + serverErrorsOf(tried).length > 0) {
    const instead = unreachable.length === 0 ? '' : ` It asks for ${unreachable.join(', ')}.`;
    return `${app.main.host} listens, but does not reach its database.${instead}`;
  }
  if (missing.length === 0) return undefined;
  return `${app.main.host} listens, but its database has no table ${missing.slice(0, 4).join(', ')}.`;
}
