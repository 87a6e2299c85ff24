/**
 * Which steps of a timeline led to which: the nearest earlier steps in the causal past of each, along
 * messages and along each host's own events.
 */
import type { RunPage } from '../run-page.ts';

/** The neighbours of one step, by number, rising. */
export interface StepLinks {
  readonly causes: readonly number[];
  readonly effects: readonly number[];
}

/** By step. Steps that no host did (a fault of the plan) have none. Costs one pass over the events. */
export function timelineLinks({ stepEvents, timeline }: RunPage): StepLinks[] {
  const { events, messages } = timeline;
  const stepOf = new Map<number, number>();
  stepEvents.forEach((event, i) => {
    if (event >= 0) stepOf.set(event, i);
  });
  // A bit a step, in numbers of any length, because a timeline with rounds has more than 32 steps.
  // `near`: the steps from which an event was reached without another between.
  const near = events.seq.map(() => 0n);
  const causes = stepEvents.map(() => 0n);
  const past = stepEvents.map(() => 0n);
  for (let event = 0; event < near.length; event += 1) {
    const previous = events.previous[event]!;
    const message = events.message[event]!;
    const sent = message < 0 ? -1 : messages.sent[message]!;
    const reached = (near[previous] ?? 0n) | (near[sent] ?? 0n);
    const step = stepOf.get(event);
    near[event] = step === undefined ? reached : bitOf(step);
    if (step === undefined) continue;
    past[step] = bits(reached).reduce((all, one) => all | past[one]!, reached);
    causes[step] = bits(reached)
      .filter((one) => !bits(reached).some((other) => (past[other]! & bitOf(one)) !== 0n))
      .reduce((all, one) => all | bitOf(one), 0n);
  }
  return causes.map((mask, step) => ({
    causes: bits(mask).map((one) => one + 1),
    effects: causes.flatMap((other, i) => ((other & bitOf(step)) === 0n ? [] : [i + 1])),
  }));
}

function bitOf(step: number): bigint {
  return 1n << BigInt(step);
}

function bits(mask: bigint): number[] {
  const set: number[] = [];
  for (let i = 0; bitOf(i) <= mask; i += 1) if ((mask & bitOf(i)) !== 0n) set.push(i);
  return set;
}
