/** Finds the lines of warnings. Their checks see no stack traces, so the run is made again with them. */
import type { KnownObservation } from '../../../core/observe.ts';
import { factsOfRequest } from '../../../properties/programs/requests/facts.ts';
import { isOwn, Plumbing, type Sent } from '../../../properties/programs/requests/plumbing.ts';
import { requestsIn, type Finding, type WarningLines } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import type { ProgramRuntime } from '../runtime/around-plan.ts';
import { goesOn } from '../runtime/going-on.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { kindOf } from '../../engine/author/system-kind.ts';

/** Stack traces are slow. They begin so long before a step, which also shows what is plumbing. */
const BEFORE_US = 3_000_000;

/** @returns for each, the lines of the last request that proves it */
export function placeWarnings(
  scenario: Scenario,
  seed: number,
  warnings: readonly Finding[],
): readonly WarningLines[] {
  const plan = scenario.plan(seed);
  const times = warnings.flatMap(requestsIn).map(({ at }) => at);
  const recorder = recorderOf(scenario, plan);
  const run = { scenario, seed, plan, options: { goesOn: goesOn(scenario), recorder } };
  // Only programs make requests, so only their warnings come here.
  (kindOf(scenario.system).runtime as ProgramRuntime).withWorld(run, (world) => {
    const untilUs = Math.max(...times) + BEFORE_US;
    do {
      heartbeat();
      recorder.skipsLines = !times.some((at) => Math.abs(world.nowUs - at) <= BEFORE_US);
    } while (world.nowUs <= untilUs && world.step());
  });
  const sent = sentByServices(recorder.record(scenario.name, seed, plan.world));
  const plumbing = new Plumbing(sent.values());
  return warnings.map((warning) => {
    const own = requestsIn(warning).flatMap(
      ({ observation }) => sent.get(String(observation?.['request'])) ?? [],
    );
    const last = own.findLast(({ facts }) => facts.isControl !== true) ?? own.at(-1);
    const { stack = [] } = last ?? {};
    const [place, earlierPlace] = plumbing.askingLinesOf(stack);
    if (place === undefined) return {};
    const passedLines = [...new Set([place, ...stack.filter(isOwn).map(({ line }) => line)])];
    return { place, ...(earlierPlace !== undefined && { earlierPlace }), passedLines };
  });
}

/** The record lacks the data of connections, so `requestsOf` cannot read it. */
function sentByServices({ observations, servers }: RunRecord): ReadonlyMap<string, Sent> {
  const sent = new Map<string, Sent>();
  for (const { observation } of observations) {
    const note = observation as KnownObservation;
    if (note.kind === 'requestTaken' && note.from < servers)
      sent.set(note.request, { facts: factsOfRequest(note), stack: note.stack ?? [] });
    if (note.kind !== 'requestTraced' || note.stack === undefined) continue;
    const request = sent.get(note.request);
    if (request !== undefined) sent.set(note.request, { ...request, stack: note.stack });
  }
  return sent;
}
