/** The lines of the summary about calls, hidden crashes, grace times and ignored findings. */
import { sum } from 'd3-array';
import { isRoute, shownCall } from '../../../core/text/call-names.ts';
import {
  callsByFunction,
  failedWithoutFaults,
  wasCalled,
  type FunctionCalls,
} from '../../result/counts/call-counts.ts';
import { usualError } from '../../result/counts/call-errors.ts';
import type { Counts } from '../../result/counts/counters.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import { counted, exact } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';

type Lines = readonly (readonly [label: string, text: string])[];

const namedMax = 20;
const nameMax = 120;

export function callLines(_: Counts, { counters, seeds }: ScenarioTally): Lines {
  // If a violation has ended each run early, the calls may only have lacked the time.
  const hadTime = (counters?.['ended-early']?.['runs'] ?? 0) < Math.max(1, seeds);
  const functions = callsByFunction(counters).map((one) => ({
    ...one,
    name: shownCall(oneLine(one.name, nameMax)),
    error: usualError(counters, one.name)?.error,
  }));
  const figures = functions.map(
    ({ name, ok, fail, info }) =>
      `${name} ${exact(ok)} succeeded, ${exact(fail)} failed, ${exact(info)} with an unknown outcome`,
  );
  return [
    ...routeLines(functions.filter(({ name }) => isRoute(name))),
    ...some(figures).map((text, i) => [i === 0 ? 'calls' : '', text] as const),
    ...failedWithoutFaultsLines(functions),
    ...warnings(
      functions
        .filter(({ ok }) => ok === 0 && hadTime)
        .map((one) =>
          wasCalled(one)
            ? `${one.name} never succeeded, so what it does was not tested${one.error === undefined ? '' : `. It failed with ${one.error}`}`
            : `${one.name} was not called in these runs, so what it does was not tested`,
        ),
    ),
    ...warnings(
      functions
        .filter(({ open }) => open > 0)
        .map(
          ({ name, open }) =>
            `${counted(open, 'call')} of ${name} never ended: ${open === 1 ? 'it' : 'they'} still hung at the end of a run`,
        ),
    ),
  ];
}

/**
 * A call that was refused, as with a 404, is part of most workloads, so it is only counted. One that threw
 * gets a warning, unless its function never succeeded, which has a warning of its own.
 */
function failedWithoutFaultsLines(functions: readonly FunctionCalls[]): Lines {
  const failed = sum(functions, failedWithoutFaults);
  if (failed === 0) return [];
  const ended = ({ ok, fail, info }: FunctionCalls): number => ok + fail + info;
  const share = (part: number, all: number): string => `${exact(part)} of ${counted(all, 'call')}`;
  return [
    ['', `${share(failed, sum(functions, ended))} failed without any fault`],
    ...warnings(
      functions
        .filter(({ ok, withoutFaults }) => ok > 0 && withoutFaults.info > 0)
        .map(
          (one) =>
            `${share(failedWithoutFaults(one), ended(one))} of ${one.name} failed although no fault had been injected. A replay with --trace shows the errors`,
        ),
    ),
  ];
}

function routeLines(routes: readonly { readonly ok: number }[]): Lines {
  const reached = routes.filter(({ ok }) => ok > 0).length;
  return routes.length === 0
    ? []
    : [['routes', `${exact(reached)} of ${exact(routes.length)} succeeded at least once`]];
}

/** With `no-crashes`, they are violations or exceptions. */
export function crashLines(counts: Counts, { about }: ScenarioTally): Lines {
  if (about.properties.includes('no-crashes')) return [];
  return warnings(
    Object.entries(counts).map(
      ([what, times]) => `${oneLine(what, nameMax)} (${counted(times, 'time')}), and a restart hid it`,
    ),
  );
}

/** @param counts by service */
export function excusedLines(counts: Counts): Lines {
  return Object.entries(counts).map(([service, times]) => [
    'not checked',
    `${service} did not shut down cleanly ${counted(times, 'time')}. That is no finding, because other faults may have held it up`,
  ]);
}

/** @param counts by the name of a final check */
export function uncheckedLines(counts: Counts): Lines {
  return warnings(
    Object.entries(counts).map(
      ([name, runs]) =>
        `${oneLine(name, nameMax)}() could not finish in ${counted(runs, 'run')}, after another finding`,
    ),
  );
}

function warnings(texts: readonly string[]): Lines {
  return some(texts).map((text) => ['warning', text]);
}

function some(texts: readonly string[]): readonly string[] {
  if (texts.length <= namedMax) return texts;
  return [...texts.slice(0, namedMax), `… and ${exact(texts.length - namedMax)} more`];
}
