/** Says in the summary of a campaign what is left of a recording, and why. */
import { basename } from 'node:path';
import { group } from 'd3-array';
import type { Counters } from '../../../reports/result/counters.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { JourneyStep } from '../services/journeys/journey.ts';
import { variablesIn } from './credentials.ts';
import type { Form } from './script.ts';
import type { Step } from './steps.ts';
import type { Verdict } from './dry-run.ts';
import type { Operations } from '../../engine/schedule/phases.ts';

/** One sentence for each step that has failed. @param variables by their placeholders */
export function lossesOf(
  verdicts: readonly Verdict[],
  steps: readonly Step[],
  variables: ReadonlyMap<string, string>,
): readonly string[] {
  const losses = verdicts.flatMap(({ name, form, failures }) =>
    failures.map((failure) => ({ name, form, failure })),
  );
  return [...group(losses, ({ failure }) => failure)].map(([{ at, why, worksOnce }, hit]) => {
    const [first, ...more] = hit.filter(({ form }) => form === null);
    const what =
      first === undefined
        ? `A part of ${hit[0]!.name} was dropped`
        : `${first.name}${more.length === 0 ? ' was' : ` and ${more.length} more were`} dropped`;
    const lacking = variablesIn(steps[at]!.request).filter((one) => !variables.has(one));
    const need =
      lacking.length === 0
        ? ''
        : `. It needs variables: { ${lacking.map((one) => one.slice(2, -1)).join(', ')} }`;
    return `${what}${need}: ${worksOnce ? 'it works only once. The next time, ' : ''}${why}`;
  });
}

export function rawWarning(file: string): string {
  return `${basename(file)} is a raw recording. It may hold passwords and tokens, and so may repros, reports and the cache. Make a clean one: npx stormglass record --from ${shownPath(file)}`;
}

export function operationsOf(
  all: readonly Step[],
  forms: readonly Form[],
  failing: readonly string[],
): Operations {
  // An operation of which only the refusals are left does not count.
  const succeeding = new Set(all.filter(isSuccess).map(({ name }) => name));
  const working = forms
    .flatMap(({ steps }) => steps)
    .filter((one) => isSuccess(one) || !succeeding.has(one.name));
  const count = (steps: readonly JourneyStep[]): number => new Set(steps.map(({ name }) => name)).size;
  return { working: count(working), all: count(all), failing };
}

export function countersOf(
  { working, all }: Operations,
  journeys: number,
  warnings: readonly string[],
): Counters {
  const summary = `${working} of ${all} operations work, in ${journeys === 1 ? 'one journey' : `${journeys} journeys`}`;
  return {
    recorded: { [summary]: 1 },
    ...(warnings.length > 0 && {
      'recorded-warnings': Object.fromEntries(warnings.map((text) => [text, 1])),
    }),
  };
}

function isSuccess({ status, hasErrors }: JourneyStep): boolean {
  return status < 400 && !hasErrors;
}
