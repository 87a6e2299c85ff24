/** For `show --emit script`: builds the data at the top of the script, such as its requests and reads. */
import type { Json } from '../../../../core/observe-requests.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { counted } from '../../../../reports/words/figures.ts';
import type { Case } from '../plan/trial.ts';
import type { Hosts } from '../world/hosts.ts';
import { datesIn, type MadeUpDates } from './dates.ts';
import type { ScriptHold } from './hold.ts';
import type { Read, Readable } from './reads.ts';
import type { Rehearsed } from './rehearsal.ts';
import { mayFail, templatesOf } from './runs.ts';
import type { Template } from './templates.ts';
import type { Variable } from './variables.ts';
import type { Place } from './parts/values.mjs';

export interface ScriptRequest {
  /** The method and the URL. */
  readonly to: string;
  readonly headers?: { readonly [name: string]: string };
  readonly body?: string;
  readonly encoding?: 'latin1';
  /** The live values in its response, by their names. */
  readonly keep?: { readonly [name: string]: Place };
  readonly mayFail?: true;
}

export type ScriptRead = { readonly label: string; readonly isSetOrNot?: true } & (
  | (ScriptRequest & { readonly at: string; readonly server?: undefined })
  | { readonly server: string; readonly query: Json }
);

type ScriptVariable = readonly [name: string, about: string, usual?: string];

export interface ScriptRace {
  /** A sentence for each account that the user must have made. */
  readonly accounts?: readonly string[];
  readonly logins: readonly ScriptRequest[];
  readonly earlier: readonly ScriptRequest[];
  readonly pair: readonly ScriptRequest[];
  readonly hold: ScriptHold & { readonly isOfJob?: true };
  readonly reads: readonly ScriptRead[];
  readonly variables: readonly ScriptVariable[];
  readonly notes: readonly string[];
  /** The statuses of A and B: if A goes first, and if B does. */
  readonly expected: readonly (readonly string[])[];
  /** The kind of server behind the proxy. */
  readonly server: string;
  /** Set if the scenario runs several instances of the service. A lock in memory then mends nothing. */
  readonly hasReplicas?: true;
  /** The places whose values may be secrets: `pem in POST /keys`. */
  readonly lookAt?: readonly string[];
  /** The pause after a request. */
  readonly waitMs: number;
  /** Whether an order changes what the reads find. */
  readonly changesData: boolean;
  readonly needsReset: boolean;
  readonly probe: ScriptRequest;
  /** Only if its requests have some. */
  readonly dates?: MadeUpDates;
}

interface Facts extends Rehearsed {
  readonly hold: ScriptHold;
  readonly database: Readable;
  readonly databases: readonly Readable[];
  readonly probe: Template | null;
  readonly hosts: Hosts;
  readonly given: Case;
  /** Those of the whole walk. */
  readonly dates: MadeUpDates;
}

const WAIT_MS = 100;
/** The proxy listens so far above the usual port of its database. */
const PROXY_PORT_OFFSET = 10_000;

export function raceOf(facts: Facts): ScriptRace {
  const variables = templatesOf(facts.steps).flatMap((template) => template.variables);
  return withAccounts(stepsOf(facts), [...new Set(variables)]);
}

/** The walk has more accounts than the script needs. So those that are left get new numbers. */
function withAccounts(race: ScriptRace, variables: readonly Variable[]): ScriptRace {
  const asked = [...Map.groupBy(variables, ({ account }) => account)].flatMap(([account, own]) =>
    account === undefined ? [] : [{ about: account.about, names: own.map(({ name }) => name) }],
  );
  if (asked.length === 0) return race;
  const accounts = asked.map(({ about, names }, i) => {
    const which = i === 0 ? about : about.replace(/^an /, 'another ');
    return `It needs ${which}. Make it, and give it in ${names.join(', ')}.`;
  });
  const text = JSON.stringify({ accounts, ...race }).replace(
    /RACE_ACCOUNT_\d+(_\w*)/g,
    (old, rest: string) => {
      const i = asked.findIndex(({ names }) => names.includes(old));
      return i < 0 ? old : `RACE_ACCOUNT${asked.length === 1 ? '' : `_${i + 1}`}${rest}`;
    },
  );
  return JSON.parse(text) as ScriptRace;
}

function stepsOf(facts: Facts): ScriptRace {
  const { steps, runs, hold, database, needsReset, given, probe, dates } = facts;
  const moved = datesOf(facts).filter((date) => dates.all.includes(date));
  const all = templatesOf(steps);
  const live = all.flatMap((template) => template.live);
  const requestOf = (template: Template, url = urlVariableOf(template, facts)): ScriptRequest => {
    const { source, texts, headerNames, encoding } = template;
    const [target = '', body = '', ...values] = texts;
    const host = source.request.http.headers.find(([name]) => name === 'host')?.[1];
    const headers = headerNames.map((name, i) => [
      name,
      values[i]?.replace(`http://${host}`, `{{${url}}}`) ?? '',
    ]);
    const kept = live.filter(({ giver }) => giver === source).map(({ name, place }) => [name, place]);
    return {
      to: `${source.request.http.method} {{${url}}}${target}`,
      ...(headers.length > 0 && { headers: Object.fromEntries(headers) as Record<string, string> }),
      ...(body !== '' && { body }),
      ...(encoding === 'latin1' && { encoding }),
      ...(kept.length > 0 && { keep: Object.fromEntries(kept) as Record<string, Place> }),
    };
  };
  const earlierOf = (template: Template): ScriptRequest => ({
    ...requestOf(template),
    ...(mayFail(template, steps.undos) && { mayFail: true }),
  });
  const readOf = (read: Read): ScriptRead => ({
    label: read.label.replace(/\p{C}/gu, ' '),
    ...(read.route === undefined
      ? { server: read.server, query: read.query }
      : { ...requestOf(read.route), at: read.at }),
    ...(read.isSetOrNot && { isSetOrNot: true }),
  });
  const lookAt = [
    ...new Set(
      all.flatMap(({ unsure = [], source }) => unsure.map((name) => `${name} in ${source.request.route}`)),
    ),
  ];
  const isOfJob = runs.some((run) => run.isOfJob === true);
  const hasJobs = given.hasJobs || given.hasOwnWork === true || isOfJob;
  return {
    logins: steps.logins.map(earlierOf),
    earlier: steps.earlier.map(earlierOf),
    pair: [
      requestOf(steps.pair[0]),
      requestOf(steps.pair[1], isOfOneService(facts) ? 'RACE_URL_B' : undefined),
    ],
    hold: { ...hold, ...(isOfJob && { isOfJob }) },
    reads: facts.reads.map(readOf),
    variables: variablesOf(facts),
    notes: notesOf(facts),
    expected: runs.slice(0, 2).map(({ end }) => end.statuses),
    server: database.server,
    ...(hasReplicas(facts) && { hasReplicas: true }),
    ...(lookAt.length > 0 && { lookAt }),
    waitMs: hasJobs ? Math.ceil(given.quietUs / 1_000) : WAIT_MS,
    changesData: facts.reads.some((read) => read.changes),
    needsReset,
    probe: probe === null ? { to: 'GET {{RACE_URL}}/' } : requestOf(probe),
    ...(moved.length > 0 && { dates: { ...dates, all: moved } }),
  };
}

/** A script talks to the programs behind a balancer. */
function urlVariableOf({ source }: Template, { steps, hosts }: Facts): string {
  const { host } = source.request.http;
  const { service } = hosts.roleOf(host);
  const isOfA =
    hosts.isProxy(host) || service === hosts.roleOf(steps.pair[0].source.request.http.host).service;
  return isOfA ? 'RACE_URL' : `RACE_URL_OF_${service.toUpperCase().replace(/\W/g, '_')}`;
}

function isOfOneService(facts: Facts): boolean {
  return urlVariableOf(facts.steps.pair[1], facts) === 'RACE_URL';
}

function hasReplicas(facts: Facts): boolean {
  const { hosts, steps } = facts;
  const { host } = steps.pair[0].source.request.http;
  return isOfOneService(facts) && (hosts.isProxy(host) || hosts.replicasOf(host).length > 1);
}

function variablesOf(facts: Facts): readonly ScriptVariable[] {
  const { steps, reads, database, databases, needsTwo, probe, hosts } = facts;
  const templates = [steps.pair[0], ...templatesOf(steps), ...(probe === null ? [] : [probe])];
  const ofPrograms = templates.map((template): ScriptVariable => {
    const { host, port } = template.source.request.http;
    return [
      urlVariableOf(template, facts),
      `the address of ${hosts.roleOf(host).service}`,
      `http://127.0.0.1:${port}`,
    ];
  });
  const ofB: ScriptVariable = needsTwo
    ? ['RACE_URL_B', 'a second instance, without which this race cannot happen']
    : ['RACE_URL_B', 'a second instance for B, if there is one', '{{RACE_URL}}'];
  const queries = reads.flatMap((read) => (read.route === undefined ? [read] : []));
  const ofDatabases = databases.flatMap(({ server, facts: own }): ScriptVariable[] => {
    const place = queries.find((read) => read.server === server)?.place;
    if (place === undefined && server !== database.server) return [];
    return [[`RACE_${server.toUpperCase()}_URL`, 'the real database, with its login', own.urlOf(place)]];
  });
  const port = Number(new URL(database.facts.urlOf()).port) + PROXY_PORT_OFFSET;
  const all: readonly ScriptVariable[] = [
    ...ofPrograms,
    ...(isOfOneService(facts) ? [ofB] : []),
    ...ofDatabases,
    ['RACE_PROXY_URL', 'where the proxy listens', `tcp://127.0.0.1:${port}`],
    ...templates.flatMap(({ variables }) => variables.map(({ name, about }) => [name, about] as const)),
  ];
  return firstOfEach(all, ([name]) => name);
}

function datesOf({ steps }: Facts): readonly string[] {
  return datesIn(
    templatesOf(steps)
      .flatMap(({ texts }) => texts)
      .join(' '),
  );
}

function notesOf(facts: Facts): readonly string[] {
  const { allSteps, mails, needsReset, hosts, dates } = facts;
  const date = datesOf(facts).find((one) => !dates.all.includes(one));
  const outside = allSteps
    .filter(({ to }) => to === 'outside')
    .map(({ server, facts }) => `${facts.shape} to ${hosts.roleOf(server).service}`);
  const effects = [...new Set(outside), ...(mails > 0 ? [`${counted(mails, 'mail')} in a run`] : [])];
  return [
    effects.length === 0
      ? 'In the simulation, they caused no outside call and no mail.'
      : `With real keys, they have real effects. In the simulation, they caused: ${effects.join('; ')}.`,
    ...(date === undefined
      ? []
      : [`They have fixed dates, such as ${date}. Change them if they are too old.`]),
    ...(needsReset
      ? [
          'No requests make the data of this race again. Give --reset "COMMAND", which puts back the seed data.',
        ]
      : []),
  ];
}
