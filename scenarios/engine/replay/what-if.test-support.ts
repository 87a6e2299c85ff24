/** For tests of what-if questions: violating runs with planted bugs, and the answers without workers. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { WhatIf } from '../../../reports/page/run-page.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { bugs } from '../../bugs/all.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';
import type { Scenario } from '../author/scenario.ts';
import { answerWhatIf, askWhatIf, runWhatIf } from './what-if.ts';
import type { WhatIfFacts, WhatIfOutcome } from './what-if.ts';

/** A run that violated a property, with the facts that a question needs. */
export interface Violating {
  readonly scenario: Scenario;
  readonly facts: WhatIfFacts;
  readonly record: RunRecord;
}

/** Runs a seed of a scenario of the catalogue with a planted bug. One property checks it, or all. */
export function violating(property: string | null, bugId: string, name: string, seed: number): Violating {
  const whole = catalogued(name);
  const properties = whole.properties.filter(({ id }) => property === null || id === property);
  const scenario = plant(
    { ...whole, properties },
    bugs.find(({ id }) => id === bugId)!,
  );
  const plan = scenario.plan(seed);
  const recorder = recorderOf(scenario, plan);
  const result = runSeed(scenario, seed, { plan, recorder });
  const { progressBoundUs } = scenario;
  const record = recorder.record(name, seed, plan.world);
  return {
    scenario,
    record,
    facts: {
      plan,
      result,
      timeline: result.timeline!,
      steps: record.steps,
      faults: record.faults,
      progressBoundUs,
    },
  };
}

/**
 * Chooses, executes and adds up the runs in this thread. `onProgress` gets the number of finished runs and
 * the total.
 */
export function whatIf(
  scenario: Scenario,
  facts: WhatIfFacts,
  options: { readonly eventsMax?: number; readonly onProgress?: (done: number, of: number) => void } = {},
): WhatIf {
  const question = askWhatIf(facts, options.eventsMax);
  const outcomes: WhatIfOutcome[] = [];
  for (const task of question.tasks) {
    outcomes.push(runWhatIf(scenario, question.subject, task));
    options.onProgress?.(outcomes.length, question.tasks.length);
  }
  return answerWhatIf(question, outcomes);
}
