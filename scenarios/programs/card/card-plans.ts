/**
 * Makes the plan for each seed of a report card, which tests a user's lock under faults. A seed is either a
 * *sample*, with random calls and faults, or a *script*, which injects one fault at one step of the library.
 *
 * The steps are learnt first, by running each *scene* (a fixed sequence of calls) without the fault. Every
 * seed but seed 1 needs them, so making a plan may itself take runs. The seeds go through one list of all
 * scripts and samples again and again, and each time through is a *pass*.
 */
import assert from 'node:assert';
import { CARD_RUNS_MIN, scriptKey, SCRIPTS_SECTION } from '../../../properties/programs/data/card.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import { loadOf, workerOf, type CardCall } from './load.ts';
import type { Stated } from './options.ts';
import type { SampleRow } from './rows.ts';
import { listOf, placeOf, type Sample } from './schedule.ts';
import { episodesOf, faultsEndUs } from './scripts/episodes.ts';
import { learnScenes, type LearntScene } from './scripts/learn-scenes.ts';
import { renamed, scriptsOf, type ListedScript } from './scripts/list.ts';
import type { CardConfiguration, Scene } from './scripts/script.ts';
import type { Setting } from './setting.ts';
import type { Scenario, ScenarioPlan, ScenarioSpec } from '../types.ts';

/** The parts in which the scenarios of two seeds differ. */
export type Varied = Required<Pick<ScenarioSpec, 'clients' | 'durationMs' | 'workload'>> &
  Pick<Nemesis, 'drawEpisodes'>;

export interface Card {
  readonly stated: Stated;
  readonly setting: Setting;
  readonly callers: number;
  readonly rows: readonly SampleRow[];
  readonly define: (varied: Varied) => Scenario;
  /** The scenario that users run. */
  readonly whole: () => Scenario;
}

export class CardPlans {
  readonly #card: Card;
  readonly #scripts = new WeakMap<readonly LearntScene[], readonly ListedScript[]>();

  constructor(card: Card) {
    this.#card = card;
  }

  /**
   * Returns how many consecutive seeds it takes to run each script once, and to give each row its samples.
   */
  count(): number {
    return listOf(this.#card.rows, this.#scriptsOf(0)).length;
  }

  /** The first sample of the row without faults. */
  firstPlan(): ScenarioPlan {
    const [first] = listOf(this.#card.rows, []);
    assert(first !== undefined && 'round' in first, 'the list begins with a sample');
    return this.#ofSample(first, 1);
  }

  planOf(seed: number): ScenarioPlan {
    // If the adapter does not work, this seed says why before anything is learnt.
    if (seed === 1) return this.firstPlan();
    const scripts = this.#scriptsOf(0);
    const list = listOf(this.#card.rows, scripts);
    const { index, pass } = placeOf(seed, list.length);
    const entry = list[index];
    assert(entry !== undefined, 'the index is within the list');
    const plan =
      'round' in entry
        ? this.#ofSample({ ...entry, round: entry.round + pass * CARD_RUNS_MIN }, seed)
        : this.#ofScript(this.#inPass(entry, pass), seed);
    const ofAllScenes = (field: 'lines' | 'names'): LearntScene['lines'] =>
      Object.fromEntries(this.#learnt(0).flatMap((one) => Object.entries(one[field])));
    const steps = { lines: ofAllScenes('lines'), names: ofAllScenes('names') };
    const listed = scripts.map(({ row, script }) => [scriptKey(row, script.aim.name, 'runs'), 0] as const);
    return {
      ...plan,
      configuration: { ...(plan.configuration as CardConfiguration), ...steps },
      counters: { [SCRIPTS_SECTION]: Object.fromEntries(listed) },
    };
  }

  #learnt(pass: number): readonly LearntScene[] {
    const planOf = (scene: Scene, seed: number): ScenarioPlan =>
      this.#ofScript({ key: '', row: 'no-faults', script: { scene, aim: { name: '', fills: false } } }, seed);
    return learnScenes(this.#card.whole(), this.#card.stated, pass, planOf);
  }

  #scriptsOf(pass: number): readonly ListedScript[] {
    const { stated, setting, whole } = this.#card;
    const learnt = this.#learnt(pass);
    const scripts =
      this.#scripts.get(learnt) ?? scriptsOf(learnt, stated, setting, whole().system.hostNames ?? []);
    this.#scripts.set(learnt, scripts);
    return scripts;
  }

  /**
   * A later pass learns the steps again with another seed, and so tries the same script with other timing. If
   * the library does not reach that step there, the script of the first pass is repeated.
   */
  #inPass(first: ListedScript, pass: number): ListedScript {
    const later = pass === 0 ? undefined : this.#scriptsOf(pass).find(({ key }) => key === first.key);
    return later === undefined ? first : renamed(later, first.script.aim.name);
  }

  #ofSample({ row, round }: Sample, seed: number): ScenarioPlan {
    const { stated, setting, callers, define } = this.#card;
    const plan = define({
      clients: callers,
      durationMs: Math.ceil((setting.startUs + row.lengthUs) / 1_000),
      workload: loadOf(stated, setting, row, round),
      drawEpisodes: ({ random }) => row.draw(random, round),
    }).plan(seed);
    const configuration: CardConfiguration = { row: row.id };
    return { ...withoutIdleWorkers(plan, setting.workerHosts), configuration };
  }

  #ofScript(listed: ListedScript, seed: number): ScenarioPlan {
    const { setting, define } = this.#card;
    const { row, script } = listed;
    const operation = {
      waitUs: 0,
      notBeforeUs: setting.startUs,
      op: { f: 'script', scene: script.scene.name },
    };
    const plan = define({
      clients: 1,
      durationMs: Math.ceil(faultsEndUs(listed, setting) / 1_000),
      workload: { draw: () => ({ mode: 'closed', operations: [operation] }) },
      drawEpisodes: () => episodesOf(listed, setting),
    }).plan(listed.seed ?? seed);
    const configuration: CardConfiguration = { row, script };
    return { ...plan, configuration };
  }
}

/** Leaves out the hosts of workers that get no call, because loading a library takes much of a run's time. */
function withoutIdleWorkers(plan: ScenarioPlan, workerHosts: readonly number[]): ScenarioPlan {
  const calls = plan.clients.flatMap(({ operations }) => operations.map(({ op }) => op as CardCall));
  const absent = workerHosts.filter((host) => !calls.some((call) => workerHosts[workerOf(call)] === host));
  return absent.length === 0 ? plan : withWorld(plan, { absent });
}
