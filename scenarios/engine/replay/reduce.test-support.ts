import { reduce, sizeOf } from './reduce.ts';
import type { ScenarioPlan } from '../author/scenario.ts';

/** Continues with the first smaller plan that still fails, until none does. */
export function shrink(
  plan: ScenarioPlan,
  fails: (plan: ScenarioPlan) => boolean,
  triesMax: number,
): ScenarioPlan {
  let smallest = plan;
  let tries = 0;
  for (let moved = true; moved;) {
    moved = false;
    for (const one of reduce(smallest)) {
      if ((tries += 1) > triesMax) return smallest;
      if (!fails(one)) continue;
      smallest = one;
      moved = true;
      break;
    }
  }
  return smallest;
}

/** Which numbers of `sizeOf` a step makes smaller, which tells one kind of step from another. */
function removed(plan: ScenarioPlan, smaller: ScenarioPlan): string {
  const [before, after] = [sizeOf(plan), sizeOf(smaller)];
  const keys = Object.keys(before) as (keyof typeof before)[];
  return keys.filter((key) => after[key] < before[key]).join(' ');
}

/** One smaller plan for each kind of step. */
export const smallerByKind = (plan: ScenarioPlan): ReadonlyMap<string, ScenarioPlan> =>
  new Map([...reduce(plan)].map((smaller) => [removed(plan, smaller), smaller]));

export const kindsOfSteps = ['', 'clients operations', 'episodes', 'operations', 'servers', 'virtualUs'];
