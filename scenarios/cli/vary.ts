/** The options `--nodes`, `--duration` and `--faults` of `run` and `replay`. */
import type { Repro } from '../../reports/result/repro.ts';
import { seedCommand } from '../../reports/words/commands.ts';
import { columns, wrap } from '../../reports/words/figures.ts';
import { InputError } from '../engine/input/input-error.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { parseDigits } from '../engine/input/whole-number.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import type { ScenarioDescription, ScenarioRef } from '../engine/project/scenario-ref.ts';
import { noFaults, splitName, variedName, type Variation } from '../engine/project/variation.ts';
import { wallTime } from './arguments.ts';
import type { ArgumentsOf } from './commands.ts';

function nodeCount(text: string): number {
  const nodes = parseDigits(text);
  if (nodes !== null) return nodes;
  throw new InputError('BAD_NODES', `--nodes takes a whole number; got "${text}".`, ['try: … --nodes 5']);
}

function faultList(texts: readonly string[]): readonly string[] {
  const names = texts.join(',').match(/[^\s,]+/g) ?? [];
  if (names.length > 0 && !names.some((name) => name === noFaults)) return names;
  if (names.length === 1) return [];
  throw new InputError(
    'BAD_FAULTS',
    `--faults takes names of faults, or ${noFaults} alone; got "${texts.join(',')}".`,
    ['try: … --faults crashes,partitions'],
  );
}

/** Null without these options. @throws InputError BAD_NODES, BAD_DURATION, BAD_FAULTS */
export function variationOf(
  args: Pick<ArgumentsOf<'run'>, 'nodes' | 'duration' | 'faults'>,
): Variation | null {
  const { nodes, duration, faults } = args;
  const variation = {
    ...(nodes !== undefined && { nodes: nodeCount(nodes) }),
    ...(duration !== undefined && { durationMs: wallTime(duration, '--duration', 'BAD_DURATION') }),
    ...(faults !== undefined && { faults: faultList(faults) }),
  };
  return Object.keys(variation).length === 0 ? null : variation;
}

/** @throws InputError BAD_VARIATION */
async function vary(ref: ScenarioRef, variation: Variation): Promise<ScenarioDescription> {
  if (ref.from === 'file') {
    throw new InputError(
      'BAD_VARIATION',
      `--nodes, --duration and --faults change only built-in scenarios, and "${ref.name}" is yours.`,
      [`try: set nodes, durationMs or faults in ${shownPath(ref.file)}`],
    );
  }
  const { describeScenario } = await import('../engine/project/load-scenario.ts');
  const { loadRef } = await import('../worker/load.ts');
  const { base, variation: before } = splitName(ref.name);
  const scenario = await loadRef({ ...ref, name: variedName(base, { ...before, ...variation }) });
  return { ...describeScenario(scenario), ref: { ...ref, name: scenario.name } };
}

/** @throws InputError BAD_VARIATION if one of them cannot run that way */
export async function withVariation(
  scenarios: readonly ScenarioDescription[],
  variation: Variation | null,
): Promise<readonly ScenarioDescription[]> {
  return variation === null ? scenarios : Promise.all(scenarios.map(({ ref }) => vary(ref, variation)));
}

/** For a command that names no scenario: leaves out those that cannot run that way, and says why. */
export async function thoseThatVary(
  scenarios: readonly ScenarioDescription[],
  variation: Variation | null,
  outlet: Outlet,
): Promise<readonly ScenarioDescription[]> {
  if (variation === null) return scenarios;
  const varied: ScenarioDescription[] = [];
  const refusals: InputError[] = [];
  for (const { ref } of scenarios) {
    try {
      varied.push(await vary(ref, variation));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      refusals.push(error);
    }
  }
  if (varied.length === 0 && refusals[0] !== undefined) throw refusals[0];
  outlet.say(refusals.flatMap(({ problem }) => wrap(`Left out: ${problem.message}`, columns)));
  return varied;
}

/** The options may only repeat those of the repro. @throws InputError BAD_VARIATION */
export async function checkSameVariation(
  repro: Repro,
  ref: ScenarioRef,
  variation: Variation,
): Promise<void> {
  const { name } = await vary(ref, variation);
  if (name === ref.name) return;
  throw new InputError('BAD_VARIATION', 'a repro keeps the nodes, the duration and the faults of its run.', [
    `try: ${seedCommand('replay', name, null)} --seed ${(repro.shrunkFrom ?? repro).seed}`,
  ]);
}
