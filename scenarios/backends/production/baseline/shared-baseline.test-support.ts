import type { Scenario } from '../../../programs/types.ts';

/**
 * Returns a function that lets scenarios share what the first of them learns, such as its baseline run. They
 * must do the same as long as there is no fault.
 */
export function sharingBaseline(): (scenario: Scenario) => Scenario {
  let first: Scenario | undefined;
  return (scenario) => {
    first ??= scenario;
    for (const [name, lesson] of first.learnt!) scenario.learnt!.set(name, lesson);
    return scenario;
  };
}
