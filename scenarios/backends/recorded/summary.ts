/** Tells in a campaign's summary which recorded requests can be replayed, and why the others were dropped. */
import { basename } from 'node:path';
import { group } from 'd3-array';
import { zeroCounts, type Counters } from '../../../reports/result/counts/counters.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { JourneyStep } from '../../programs/services/journeys/journey.ts';
import { signaturesOf, variableOf } from '../../programs/services/clients/signing.ts';
import { variablesIn } from './credentials.ts';
import type { Exchange } from './har.ts';
import { operationName } from './operations.ts';
import { signatureName } from './signatures.ts';
import type { Form } from './script.ts';
import type { Step } from './steps.ts';
import type { Verdict } from './dry-run.ts';
import type { Operations } from '../../engine/run/phases.ts';

/** One warning for each step that has failed. @param variables by their placeholders */
export function lossesOf(
  verdicts: readonly Verdict[],
  steps: readonly Step[],
  variables: ReadonlyMap<string, string>,
): readonly string[] {
  const losses = verdicts.flatMap(({ failures, dropped }) =>
    failures.map((failure) => ({ failure, dropped })),
  );
  const counted = new Set(losses.map(({ failure }) => failure.at));
  return [...group(losses, ({ failure }) => failure)].map(([{ at, why, worksOnce }, hit]) => {
    const step = steps[at]!;
    const others = new Set(
      hit.flatMap(({ dropped }) => dropped).filter((one) => one > at && !counted.has(one)),
    );
    for (const one of others) counted.add(one);
    const rest = others.size === 1 ? 'a later request' : `${others.size} later requests`;
    const what = `${step.name} was dropped${others.size === 0 ? '' : `, with ${rest}`}`;
    const sentence = `${what}: ${worksOnce ? 'it works only once. The next time, ' : ''}it ${why}`;
    return [sentence, ...(worksOnce ? [] : adviceFor(step, variables))].join('. ');
  });
}

function adviceFor({ request, effect }: Step, variables: ReadonlyMap<string, string>): readonly string[] {
  const signatures = signaturesOf(request.headers);
  const lacking = variablesIn(request)
    .filter((one) => !variables.has(one) && signatures.every(({ secret }) => secret !== one))
    .map(variableOf);
  // A recording may have a variable in place of a signature.
  const header = signatures[0]?.header ?? request.headers.find(([name]) => signatureName.test(name))?.[0];
  const secret = variableOf(signatures[0]?.secret ?? '');
  return [
    ...(lacking.length === 0 ? [] : [`It needs variables: { ${lacking.join(', ')} }`]),
    ...(effect === 'login' && lacking.length === 0
      ? ['A run has only the accounts that its set-up makes']
      : []),
    ...(secret === undefined
      ? []
      : [`Give its secret as ${secret}, in the env of your service or in variables`]),
    ...(header === undefined
      ? []
      : [`To compute ${header} yourself, give recorded() ${headersExample(header)}`]),
  ];
}

export function headersExample(header: string): string {
  return `headers: ({ body, now }) => ({ '${header}': … })`;
}

/** One sentence for each operation of which a body is missing. */
export function missingBodies(exchanges: readonly Exchange[]): readonly string[] {
  const all = exchanges.flatMap((one) => (one.losses ?? []).map((loss) => `${operationName(one)}: ${loss}`));
  return [...new Set(all)];
}

export function rawWarning(file: string): string {
  return `${basename(file)} is a raw recording. It may hold passwords and tokens, and so may repros, reports and the cache. Make a clean one: npx stormglass record --from ${shownPath(file)}`;
}

/** The names of the operations of which a write that had succeeded was dropped. */
export function droppedWrites(verdicts: readonly Verdict[], steps: readonly Step[]): readonly string[] {
  const lost = verdicts.flatMap(({ dropped, failures }) => [...dropped, ...failures.map(({ at }) => at)]);
  return [...new Set(lost.flatMap((at) => (steps[at]!.effect === 'none' ? [] : steps[at]!.name)))];
}

export function operationsOf(
  all: readonly Step[],
  forms: readonly Form[],
  dropped: readonly string[],
  failing: readonly string[],
): Operations {
  // An operation of which only the refusals are left does not count.
  const succeeding = new Set(all.filter(isSuccess).map(({ name }) => name));
  const working = forms
    .flatMap(({ steps }) => steps)
    .filter((one) => (isSuccess(one) || !succeeding.has(one.name)) && !dropped.includes(one.name));
  const count = (steps: readonly JourneyStep[]): number => new Set(steps.map(({ name }) => name)).size;
  return { working: count(working), all: count(all), failing };
}

export function countersOf(
  { working, all }: Operations,
  journeys: number,
  dropped: readonly string[],
  warnings: readonly string[],
): Counters {
  const summary = `${working} of ${all} operations work, in ${journeys === 1 ? 'one journey' : `${journeys} journeys`}`;
  return zeroCounts({ recorded: [summary], 'recorded-dropped': dropped, 'recorded-warnings': warnings });
}

function isSuccess({ status, hasErrors }: JourneyStep): boolean {
  return status < 400 && !hasErrors;
}
