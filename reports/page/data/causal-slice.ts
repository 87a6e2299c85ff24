/**
 * The causal slice: the few dozen steps of the causal past that a person needs to see how one thing led to
 * the other. The steps of the timeline; the way by which each came about, message by message back to who
 * began it; what else weighs most by the rules of timelines; and the first answer that the violation led to.
 * The heartbeats of Raft are not in it.
 */
import { weigh } from '../../timeline/rules.ts';
import type { PageSources } from './page-sources.ts';

/** Steps of a slice at most: more columns do not fit on a screen. */
export const sliceMax = 60;
/** Less important events are only used if they are in the timeline or on its paths. */
const weightMin = 44;
/** Up to how many steps such others are added: a slice of a few dozen is read, of more it is searched. */
const othersUpTo = 44;
/** Messages that a way goes back: request, append, its reply, answer. */
const hopsMax = 4;
/** Steps of a host that are looked through for what made it send: its fsync comes after what it received. */
const lookBack = 12;

/** Steps of the record, rising. */
export function causalSlice(sources: PageSources): number[] {
  const { conflict, timelineSteps } = sources;
  const chosen = new Set<number>();
  const add = (step: number, upTo: number): void => {
    if (step >= 0 && chosen.size < upTo) chosen.add(step);
  };
  for (const { step } of conflict.slice(-sliceMax / 2)) add(step, sliceMax);
  for (const step of timelineSteps) add(step, sliceMax);
  for (const step of effectsOf(sources)) add(step, sliceMax);
  let ends = [...chosen];
  for (let hop = 0; hop < hopsMax; hop += 1) {
    // The nearest to the conflict first: its way is reported whole.
    const before = ends.sort((a, b) => b - a).map((step) => causeOf(sources, step));
    for (const step of before) add(step, sliceMax);
    ends = before.filter((step) => step >= 0);
  }
  for (const step of weighty(sources)) add(step, othersUpTo);
  return [...chosen].sort((a, b) => a - b);
}

/**
 * The step that sent what made this one happen; -1 where nothing but time did, or what keeps things as they
 * are.
 */
function causeOf({ record, causes, isRoutine }: PageSources, of: number): number {
  const { steps } = record;
  let step = of;
  for (let looked = 0; step >= 0 && looked < lookBack; looked += 1) {
    const message = steps.message[step]!;
    if (message >= 0) return isRoutine(message) ? -1 : causes.sender[step]!;
    // Only what came with it: a timer has no cause, an fsync has one just before.
    if (steps.kind[step] !== 'fsynced') return -1;
    step = causes.previous[step]!;
  }
  return -1;
}

/**
 * The first step that received a message of the conflict's last step, clients first, and the end of the
 * operation.
 */
function effectsOf({ record, conflict, isRoutine }: PageSources): number[] {
  const { steps, messages, servers } = record;
  const last = conflict.at(-1);
  if (last === undefined) return [];
  let best = -1;
  for (let step = last.step + 1; step < steps.seq.length; step += 1) {
    const message = steps.message[step]!;
    if (message < 0 || messages.step[message] !== last.step || isRoutine(message)) continue;
    if (steps.host[step]! >= servers) return [step];
    if (best < 0) best = step;
  }
  return best < 0 ? [] : [best];
}

/** Other steps of the causal past, the weightiest first, of equals the latest. */
function weighty({ record, past, subject }: PageSources): number[] {
  if (subject === null) return [];
  const { steps, observations } = record;
  const weights = new Map<number, number>();
  /** For repeated events, the last one is shown. For events that every replica reports, the first one. */
  const last = new Map<string, number>();
  /** Weights of requests, so that their answers weigh the same. */
  const asked = new Map<unknown, number>();
  for (const { step, group, observation } of observations) {
    if (past[step] !== 1) continue;
    const { kind, index, id, token } = observation as Record<string, unknown>;
    const weighed =
      kind === 'completed' && asked.has(id)
        ? { rule: 'operation', weight: asked.get(id)! }
        : weigh(observation, subject.hosts.has(steps.host[step]!), subject);
    if (weighed === null || weighed.weight < weightMin) continue;
    if (kind === 'invoked') asked.set(id, weighed.weight);
    if (weighed.rule === 'object') {
      const same = `${group} ${String(kind)} ${String(index)}`;
      if (last.has(same)) continue;
      last.set(same, step);
      if (kind === 'fenceChecked') {
        const before = last.get(`${group} ${String(token)}`);
        if (before !== undefined) weights.delete(before);
        last.set(`${group} ${String(token)}`, step);
      }
    }
    weights.set(step, Math.max(weights.get(step) ?? 0, weighed.weight));
  }
  return [...weights].sort((a, b) => b[1] - a[1] || b[0] - a[0]).map(([step]) => step);
}
