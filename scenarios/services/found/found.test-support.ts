import { expect } from 'vitest';
import { storySentence } from '../../../reports/story/step.ts';
import { inMacrotask, runSeed } from '../../index.ts';
import type { Scenario } from '../../index.ts';

/**
 * Expects that one of 20 seeds of a service of this folder is violated, and that this step of its story
 * decides.
 */
export async function expectDecidingStep(service: string, decides: RegExp, from = 1): Promise<void> {
  const { default: scenario } = (await import(`./${service}/${service}.scenario.mjs`)) as {
    default: Scenario;
  };
  for (let seed = from; ; seed += 1) {
    expect(seed, 'no seed is violated').toBeLessThan(from + 20);
    const { story, isolation } = await inMacrotask(() => runSeed(scenario, seed));
    if (story === undefined) continue;
    const lines = story.map((step) => storySentence(step, scenario.plan(seed).world));
    const deciding = story.findIndex((step) => step.decides === true);
    expect(lines[deciding], lines.join('\n')).toMatch(decides);
    // Only there, transactions of PostgreSQL are the cause.
    expect(isolation !== undefined, isolation).toBe(service === 'points');
    return;
  }
}
