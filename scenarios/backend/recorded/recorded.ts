/** A workload that replays the journeys of a HAR file. */
import { basename } from 'node:path';
import { inspect } from 'node:util';
import type { Counters } from '../../../reports/result/counters.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import type { System, Workload } from '../../engine/author/scenario.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { fileOfCaller } from '../services/caller-folder.ts';
import { calls, type CallFields, type CallsOptions } from '../services/calls.ts';
import { fieldsOf } from '../services/journeys/fields.ts';
import { lazyWorkload } from '../services/lazy-workload.ts';
import { cleaned } from './clean.ts';
import { variableIn } from './credentials.ts';
import { freshValue } from './fresh.ts';
import { readHar, refuse, type Exchange } from './har.ts';
import { journeysOf, type Form } from './journeys.ts';
import { nameOf } from './operations.ts';
import { selected } from './select.ts';
import { verdictsOf, type CallOf } from './trial.ts';

/** Options of `recorded()`. */
export interface RecordedOptions extends Pick<CallsOptions, 'thinkMs' | 'perSecond'> {
  /** Where the service listens: `http://api:3000`. Default: the balancer, else `api`, else the first program. */
  readonly url?: string;
  /** The values for the credentials that `stormglass record` has replaced by variables. */
  readonly variables?: { readonly [name: string]: string };
}

type Variables = ReadonlyMap<string, string>;

/**
 * A workload that replays a HAR file. Its requests are split into journeys, and each call makes one of them.
 * Ids, cookies and tokens come from the live responses. A journey that fails without faults is dropped.
 * @param file relative to the file that calls `recorded()`
 * @throws ScenarioError for invalid arguments. Runs throw CannotRun `BAD_RECORDING` for an unusable file
 */
export function recorded(file: string, options: RecordedOptions = {}): Workload {
  checkArguments(file, options);
  const path = fileOfCaller(recorded, file);
  return lazyWorkload((system) => workloadOf(path, system, options));
}

function checkArguments(file: string, options: RecordedOptions): void {
  checkNames('options of recorded()', options, {
    url: true,
    variables: true,
    thinkMs: true,
    perSecond: true,
  });
  const wrong = (what: string, next: string): never => {
    throw new ScenarioError(`recorded(): ${what}.`, next);
  };
  const { url = 'http://api', variables = {} } = options;
  if (typeof file !== 'string')
    wrong(`it takes a file; got ${inspect(file)}`, "Write recorded('./journeys.har').");
  if (typeof url !== 'string' || !/^https?:\/\/[\w.-]+(:\d+)?\/?$/.test(url))
    wrong(
      `url must be the address of a service, without a path; got ${inspect(url)}`,
      "Write url: 'http://api:3000'.",
    );
  const [name] = Object.entries(variables ?? {}).find(([, value]) => typeof value !== 'string') ?? [];
  if (name !== undefined)
    wrong(`the variable ${name} must be a string`, `Write variables: { ${name}: '…' }.`);
}

function workloadOf(file: string, system: System, { url, variables, ...pace }: RecordedOptions): Workload {
  const place = shownPath(file);
  const { exchanges: all, isClean } = readHar(file);
  const { kept } = selected(all);
  if (kept.length === 0)
    refuse(
      place,
      'it has no request to an application that got a response',
      'Record again, while you use it.',
    );
  const raw = isClean ? undefined : cleaned(kept);
  const exchanges = raw?.exchanges ?? kept;
  const values: Variables = new Map([...(raw?.variables ?? []), ...Object.entries(variables ?? {})]);
  const to = url?.replace(/\/$/, '') ?? entranceOf(system, place);
  const callOf: CallOf = (form, { unique, random }) => {
    const id = unique();
    const fresh = form.chosen.map((one) => [one.value, freshValue(one, id, random)] as const);
    const supplied = variablesOf(form).flatMap((name) =>
      values.has(name) ? [[`\${${name}}`, values.get(name)!] as const] : [],
    );
    return { $journey: form.steps, to, fresh: [...fresh, ...supplied] };
  };

  const journeys = journeysOf(exchanges);
  const verdicts = verdictsOf(journeys, system, callOf);
  const working = journeys.flatMap(({ name }, i) =>
    'form' in verdicts[i]! ? [{ name, form: verdicts[i].form }] : [],
  );
  const dropped = journeys.flatMap(({ name, forms }, i) => {
    const verdict = verdicts[i]!;
    if ('form' in verdict) return [];
    const lacking = variablesOf(forms[0]!).filter((one) => !values.has(one));
    return `${name} was dropped${lacking.length === 0 ? '' : `. It needs variables: { ${lacking.join(', ')} }`}: ${verdict.why}`;
  });
  if (working.length === 0)
    refuse(
      place,
      `none of its journeys works without faults.\n  ${dropped[0]}`,
      'Record from the state that the set-up makes, and give recorded() the variables that it needs.',
    );
  const draws = working.map(
    ({ name, form }) =>
      [name, (context: Parameters<CallOf>[1]) => callOf(form, context) as unknown as CallFields] as const,
  );
  const warnings = [...(isClean ? [] : [rawWarning(file)]), ...dropped];
  const counters = countersOf(
    exchanges,
    working.map(({ form }) => form),
    warnings,
  );
  return { ...calls(Object.fromEntries(draws), pace), counters };
}

function entranceOf({ services = [] }: System, place: string): string {
  const programs = services.filter(({ kind }) => kind === 'program');
  const entrance =
    services.find(({ kind }) => kind === 'balancer') ??
    programs.find(({ name }) => name === 'api') ??
    programs[0];
  return (
    entrance?.name ??
    refuse(place, 'the scenario has no program to send it to', 'Write process: services({ … }).')
  );
}

function variablesOf({ steps }: Form): readonly string[] {
  const values = steps.flatMap(({ request }) => fieldsOf(request).map(({ value }) => value));
  return [...new Set(values.flatMap((value) => variableIn(value) ?? []))];
}

function rawWarning(file: string): string {
  return `${basename(file)} is a raw recording. It may hold passwords and tokens, and so may repros and reports. Make a clean one: npx stormglass record --from ${shownPath(file)}`;
}

function countersOf(
  exchanges: readonly Exchange[],
  forms: readonly Form[],
  warnings: readonly string[],
): Counters {
  const replayed = new Set(forms.flatMap(({ steps }) => steps.map(({ name }) => name)));
  const summary = `${replayed.size} of ${new Set(exchanges.map(nameOf)).size} operations work, in ${forms.length === 1 ? 'one journey' : `${forms.length} journeys`}`;
  return {
    recorded: { [summary]: 1 },
    ...(warnings.length > 0 && {
      'recorded-warnings': Object.fromEntries(warnings.map((text) => [text, 1])),
    }),
  };
}
