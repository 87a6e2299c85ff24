/** What a run counts by itself, besides its properties. */
import type { Count } from '../../properties/counters.ts';
import type { Handlers } from '../../properties/property.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';

/** Counts in one run, and judges nothing. */
export interface Counter {
  readonly on: Handlers;
  /** Called after every run, also after a violation. */
  end?(nowUs: number): void;
}

/** A fault class may count, too. */
interface CountingFault {
  counter(plan: ScenarioPlan, count: Count): Counter;
}

export function countersOf({ faults }: Scenario, plan: ScenarioPlan, count: Count): readonly Counter[] {
  return (faults as readonly object[]).filter(isCounting).map((fault) => fault.counter(plan, count));
}

function isCounting(fault: object): fault is CountingFault {
  return 'counter' in fault;
}
