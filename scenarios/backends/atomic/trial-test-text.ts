/** The text of a test that runs one trial of `atomicCalls()`. */
import { plainJson } from '../../../reports/words/visible-text.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { maskForStoring } from '../../engine/secrets/stored.ts';
import { literal, scenarioImport } from '../../engine/replay/vitest-text.ts';

/** In milliseconds, as source text. After a fix, a large application needs a fresh run for each hold. */
const timeout = '900_000';

/** @param folder that of the test file */
export function trialTestText(ref: ScenarioRef, plan: ScenarioPlan, message: string, folder: string): string {
  const { imports, expression } = scenarioImport(ref, folder);
  const { data, masks } = maskForStoring(plan);
  // A text, because JSON as code would give a meaning to a field with the name `__proto__`.
  const trial = literal(plainJson({ plan: data, masks }));
  return [
    ...imports.map((line, i) => (i === 0 ? line.replace('expectHolds', 'expectAtomic') : line)),
    '',
    '// The earlier calls, the requests, and the step at which they meet.',
    '// prettier-ignore',
    `const trial = ${trial};`,
    '',
    `test(${literal(`fixed: ${message}`)}, () => expectAtomic(${expression}, trial), ${timeout});`,
    '',
  ].join('\n');
}
