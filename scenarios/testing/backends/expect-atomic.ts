/** Runs one trial of `atomicCalls()` as a test. */
import type { MaskedSecret } from '../../../reports/result/repro.ts';
import { logLines } from '../../../reports/words/visible-text.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { orSayWhere } from '../../programs/runtime/endless.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { masked, maskedError } from '../../engine/secrets/mask.ts';
import { placeInWords } from '../../engine/secrets/sources.ts';
import { restored } from '../../engine/secrets/stored.ts';
import { misfitOfTrial } from '../../programs/runtime/steerer.ts';
import { noteSecretsOfCaller } from '../test-secrets.ts';
import { detailOf } from '../../../properties/finding.ts';

interface Stored {
  readonly plan: ScenarioPlan;
  readonly masks?: Record<string, readonly MaskedSecret[]>;
}

/**
 * Repeats a finding of `atomicCalls()`. `stormglass show N --emit vitest=FILE` writes a test that calls it.
 * If a fix has removed the step of the finding, it tries each step that the request has now.
 * @param trial the text that this command has written
 * @throws Error if the finding is still there, if a request no longer works, or if there is no verdict
 */
export async function expectAtomic(scenario: Scenario, trial: string): Promise<void> {
  noteSecretsOfCaller(expectAtomic);
  try {
    await runTrial(scenario, JSON.parse(trial) as Stored);
  } catch (error) {
    throw maskedError(error);
  }
}

async function runTrial(scenario: Scenario, stored: Stored): Promise<void> {
  const plan = restored(stored.plan, stored.masks, (secret) => {
    throw new Error(`The trial needs ${placeInWords(secret)}, which is missing here.`);
  });
  const wrong = misfitOfTrial(scenario, { plan, decisions: [], resolutions: [] });
  if (wrong !== null) throw new Error(`The trial does not fit the scenario "${scenario.name}": ${wrong}.`);
  const { findings, undecided } = masked(
    await inMacrotask(() =>
      orSayWhere((eachSecond) =>
        runSeed(scenario, plan.world.seed, { plan, eachSecond, withTimeline: false }),
      ),
    ),
  );
  const [finding] = findings;
  if (finding !== undefined) {
    const { message, cause, details = [] } = finding;
    const shown = details.filter((line) => line !== detailOf(finding, 'trial')?.acceptLine);
    throw new Error(
      logLines([message, ...(cause === undefined ? [] : [`Cause: ${cause}`]), ...shown].join('\n')),
    );
  }
  if (undecided[0] !== undefined) throw new Error(logLines(`No verdict: ${undecided[0].message}.`));
}
