/** The transitions of the replicated state machine, each once, in the order of the log. */
import type { Observation } from '../../core/observe.ts';
import { LogOrder } from './log-order.ts';
import type { RunRecord } from './run-record.ts';

/** A transition, as the first replica reported it. */
export interface Transition {
  readonly step: number;
  readonly atUs: number;
  readonly group: number;
  readonly index: number;
  readonly observation: Observation;
}

const ofMachine = /^(session(Opened|Ended)|lock[A-Z]|fenceChecked|barrier[A-Z]|siblingsWritten)/;

export function transitionsOf({ steps, observations }: RunRecord): Transition[] {
  const orders = new Map<number, LogOrder>();
  const found: Transition[] = [];
  for (const { step, group, observation } of observations) {
    if (!ofMachine.test(observation.kind)) continue;
    const { index } = observation as { index?: unknown };
    if (typeof index !== 'number') continue;
    const order = orders.get(group) ?? new LogOrder();
    orders.set(group, order);
    if (order.isFirst(index, steps.seq[step]!))
      found.push({ step, atUs: steps.at[step]!, group, index, observation });
  }
  return found;
}
