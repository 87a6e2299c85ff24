/** `recorded()`: a workload that replays a HAR file, split into short sequences of requests (*journeys*). */
import { inspect } from 'node:util';
import { sum } from 'd3-array';
import { zeroCounts, type Counters } from '../../../reports/result/counts/counters.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { showOperations } from '../../engine/run/phases.ts';
import type { Learner, System, Workload } from '../../programs/types.ts';
import { fileOfCaller } from '../../engine/input/caller-folder.ts';
import {
  calls,
  checkLoad,
  type CallContext,
  type CallFields,
  type CallsOptions,
  paceOptions,
} from '../../programs/services/clients/calls.ts';
import type { JourneyCall } from '../../programs/services/journeys/journey.ts';
import { lazyWorkload } from '../../programs/services/clients/lazy-workload.ts';
import {
  withComputedHeaders,
  type HeadersOption,
  headersOption,
} from '../../programs/services/clients/signing.ts';
import { cleaned, withoutChosenVariables, type Cleaned } from './clean.ts';
import { variablesIn } from './credentials.ts';
import { freshValue } from './fresh.ts';
import { checkLevels, readHar, refuse, type Exchange } from './har.ts';
import { scriptOf, type Form } from './script.ts';
import { selected } from './select.ts';
import { withSignatures } from './signatures.ts';
import { stepsOf } from './steps.ts';
import { countersOf, droppedWrites, lossesOf, missingBodies, operationsOf, rawWarning } from './summary.ts';
import { verdictsOf } from './dry-run-world.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const recordedOptions = {
  /**
   * Where the service listens: `http://api:3000`. Default: the balancer, else `api`, else the first program.
   */
  url: optional<string>(),
  /** The values for the credentials that `stormglass record` has replaced by variables. */
  variables: optional<{ readonly [name: string]: string }>(),
};

/** Options of `recorded()`. */
export interface RecordedOptions
  extends Pick<CallsOptions, 'thinkMs' | 'perSecond'>, HeadersOption, OptionsOf<typeof recordedOptions> {}

/** The result of the dry run of a file. It is plain data, which threads share. */
interface Replay extends Pick<JourneyCall, 'to'> {
  readonly journeys: readonly (Form & { readonly name: string })[];
  /** By their placeholders. */
  readonly variables: ReadonlyMap<string, string>;
  readonly counters: Counters;
}

/** The mean pause for each request of a journey. It is the longest default of `calls()`. */
const THINK_MS = 200;
/** With more requests in all journeys together, the baseline runs would take minutes. */
const MANY_REQUESTS = 40;

/**
 * A workload that replays a HAR file. Its requests are split into journeys, and each call makes one of them.
 * Ids, cookies and tokens come from the live responses. A journey that fails without faults is dropped.
 * @param file relative to the file that calls `recorded()`
 * @throws ScenarioError for invalid arguments. Runs throw CannotRun `BAD_RECORDING` for an unusable file
 */
export function recorded(file: string, options: RecordedOptions = {}): Workload {
  checkArguments(file, options);
  const path = fileOfCaller(recorded, file);
  const workload = lazyWorkload((learner) => workloadOf(replayOf(path, learner, options), options));
  return withComputedHeaders(workload, options, 'recorded()');
}

function checkArguments(file: string, options: RecordedOptions): void {
  checkOptions('recorded()', options, { ...recordedOptions, ...headersOption, ...paceOptions });
  checkLoad(options);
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

function replayOf(file: string, learner: Learner, options: RecordedOptions): Replay {
  const place = shownPath(file);
  const { exchanges, isClean } = readHar(file);
  const { kept } = selected(exchanges);
  if (kept.length === 0)
    refuse(
      place,
      'it has no request to an application that got a response',
      'Record again, while you use it.',
    );
  checkLevels(place, kept);
  const supplied = Object.entries(options.variables ?? {});
  const raw = isClean ? undefined : cleanedRaw(kept, supplied);
  const steps = stepsOf(raw?.exchanges ?? withoutChosenVariables(kept, new Map(supplied)));
  const given = [...(raw?.variables ?? []), ...supplied];
  const variables = new Map(given.map(([name, value]) => [`\${${name}}`, value]));
  const to = options.url?.replace(/\/$/, '') ?? entranceOf(learner.system, place);
  const verdicts = verdictsOf(learner, scriptOf(steps), variables, to);
  const journeys = verdicts.flatMap(({ name, form }) => (form === null ? [] : { name, ...form }));
  const losses = lossesOf(verdicts, steps, variables);
  if (journeys.length === 0)
    refuse(
      place,
      `none of its journeys works without faults.\n  ${losses[0]}`,
      'Record from the state that the set-up makes, and give recorded() the variables that it needs.',
    );
  const missing = missingBodies(raw?.exchanges ?? []).map((one) => `${place} lacks a part of ${one}`);
  const warnings = [...(isClean ? [] : [rawWarning(file)]), ...missing, ...losses];
  const dropped = droppedWrites(verdicts, steps);
  const operations = operationsOf(steps, journeys, dropped, losses);
  showOperations(operations);
  const left = new Set(journeys.flatMap((journey) => journey.steps.map(({ name }) => name)));
  const lostReads = steps.flatMap(({ name, effect }) => (effect === 'none' && !left.has(name) ? name : []));
  const counters = {
    ...countersOf(operations, journeys.length, dropped, warnings),
    ...zeroCounts({ 'refused-reads': lostReads }),
  };
  return { to, journeys, variables, counters };
}

/** The variables of this process are no input of a run, so only the given ones are tried as secrets. */
function cleanedRaw(exchanges: readonly Exchange[], variables: readonly [string, string][]): Cleaned {
  const signed = withSignatures(exchanges, { variables, named: new Map() });
  return cleaned(signed.exchanges, signed.secrets);
}

function workloadOf({ to, journeys, variables, counters }: Replay, options: RecordedOptions): Workload {
  const draws = journeys.map(({ name, steps, chosen }) => {
    const used = steps.flatMap(({ request }) => variablesIn(request));
    const supplied = [...variables].filter(([placeholder]) => used.includes(placeholder));
    const draw = ({ unique, random }: CallContext): CallFields => {
      const id = unique();
      const fresh = chosen.map((one) => [one.value, freshValue(one, chosen, id, random), one.step] as const);
      return { $journey: steps, to, fresh: [...fresh, ...supplied] } satisfies JourneyCall;
    };
    return [name, draw] as const;
  });
  const requests = sum(journeys, ({ steps }) => steps.length);
  const { thinkMs = THINK_MS * Math.ceil(requests / journeys.length), perSecond } = options;
  const workload = calls(Object.fromEntries(draws), perSecond === undefined ? { thinkMs } : { perSecond });
  return { ...workload, counters, hasLongCalls: requests > MANY_REQUESTS, requestsPerRound: requests };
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
