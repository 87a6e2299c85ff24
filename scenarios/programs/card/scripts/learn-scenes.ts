/**
 * Learns the *steps* of a user's lock library, such as its requests, so that later runs can inject a fault at
 * each of them. For that, it plays and records each *scene* once without that fault. A scene is a fixed
 * sequence of calls around one watched worker process, the *victim*. A scene with a fault at one step is a
 * *script*.
 */
import type { KnownObservation } from '../../../../core/observe.ts';
import { signatureOf } from '../../../../properties/programs/card/causes.ts';
import { VICTIM } from '../../../../properties/programs/card/run-facts.ts';
import type { Scenario, ScenarioPlan } from '../../../engine/author/scenario.ts';
import { leavingRefusals } from '../../runtime/refusals.ts';
import { learn } from '../../schedule/learning.ts';
import type { Stated } from '../options.ts';
import type { Mode, Scene, SceneName } from './script.ts';
import { stepsIn, type Steps } from './steps.ts';
import { detailOf } from '../../../../properties/finding.ts';
import { cardOf } from '../../../../reports/programs/card/cells.ts';
import { rehearse } from '../../../engine/run/rehearsal.ts';

export interface LearntScene extends Steps {
  readonly scene: Scene;
  /** The seed of the run. A script must use the same, or the victim's steps would come at other times. */
  readonly seed: number;
  /** The number by which reports call the victim's caller. */
  readonly caller: number;
  /** Whether the victim got in. If not, its steps are those of a call that waits for ever. */
  readonly hasWorked: boolean;
  /** Whether the scene ran to its end, with callers holding all permits at once. */
  readonly fills: boolean;
  /** When its holder was killed. Undefined: none was. */
  readonly doomedUs?: number | undefined;
  /** The signatures of its mistakes. */
  readonly mistakes: readonly string[];
}

export function scenesOf({ kind, readers, permits = 1 }: Stated): readonly Scene[] {
  const names: readonly SceneName[] =
    kind === 'barrier' ? ['first', 'middle', 'last'] : ['alone', 'queue', 'orphan'];
  const modes: readonly Mode[] = readers === true ? ['write', 'read'] : ['write'];
  const scenes = modes.flatMap((victim) =>
    modes.flatMap((rivals) => names.map((name) => ({ name, victim, rivals }))),
  );
  if (readers === true) return [...scenes, { name: 'company', victim: 'read', rivals: 'read' }];
  return permits > 1 ? [...scenes, { name: 'company', victim: 'write', rivals: 'write' }] : scenes;
}

/**
 * @param pass from 0: how often the seeds have gone through all scripts. Each pass has its own timing
 * @param planOf the plan of a scene without a fault
 */
export function learnScenes(
  scenario: Scenario,
  stated: Stated,
  pass: number,
  planOf: (scene: Scene, seed: number) => ScenarioPlan,
): readonly LearntScene[] {
  const seed = pass + 1;
  const scenes = scenesOf(stated);
  return learn(scenario, {
    what: 'the steps of the library',
    pass,
    inputs: () => scenes.map((scene) => planOf(scene, seed)),
    run: () => scenes.map((scene) => ({ scene, seed, ...play(scenario, planOf(scene, seed)) })),
  });
}

function play(scenario: Scenario, plan: ScenarioPlan): Omit<LearntScene, 'scene' | 'seed'> {
  const options = { goesOn: true, wantsStacks: true };
  // A use of something that Stormglass does not simulate is ignored here. The campaign's seeds report it.
  const { record, findings } = leavingRefusals(() => rehearse(scenario, plan, options));
  const all = record.observations.map(({ observation }) => observation as KnownObservation);
  const victim = all.find((one) => one.kind === 'cardAsked' && one.worker === VICTIM);
  const { call = -1, caller = 1 } = victim?.kind === 'cardAsked' ? victim : {};
  return {
    ...stepsIn(record),
    caller,
    doomedUs: record.faults[0]?.fromUs,
    hasWorked: all.some((one) =>
      cardOf(scenario)?.kind === 'barrier'
        ? one.kind === 'cardSettled' && one.call === call && one.error === null
        : one.kind === 'cardEntered' && one.call === call,
    ),
    fills:
      all.some(({ kind }) => kind === 'cardScriptEnded') && all.every(({ kind }) => kind !== 'cardStuck'),
    mistakes: findings.map((one) => signatureOf(one.rule, detailOf(one, 'card')?.card.harm)),
  };
}
