/**
 * Measures how soon a protocol notices a fault, which sets the pace of rounds. It runs the protocol without
 * faults for a while, cuts every link between its servers, and waits until they send something new.
 */
import { max, median } from 'd3-array';
import type { Fault } from '../../../sim/faults/faults.ts';
import { typeOfMessage } from '../../../sim/rounds/message-type.ts';
import type { SentMessage } from '../../../sim/observer.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario } from '../author/scenario.ts';
import { silently } from '../run/console-lines.ts';
import { isolated } from '../run/leak-detector.ts';
import { makeWorld, type Observe } from '../run/make-world.ts';

/** For a protocol that sends nothing new. It is about the election timeout of most Rafts. */
const USUAL_US = 300_000;
const LEAST_US = 10_000;
const SEEDS = [1, 2, 3];

const cutAll: Fault = {
  id: 'rounds/cut-all',
  start(control) {
    for (let from = 0; from < control.servers; from += 1)
      for (let to = 0; to < control.servers; to += 1) if (from !== to) control.cut(from, to);
  },
  stop() {},
};

export interface Pace {
  /** After how long a server suspects one that is silent. */
  readonly timeoutUs: number;
  /** When all servers have said for the first time that they are ready. 0: they do not say. */
  readonly readyUs: number;
}

export function measuredPace(scenario: Scenario): Pace {
  const runs = SEEDS.map((seed) => paceOf(scenario, seed));
  return {
    timeoutUs: Math.max(LEAST_US, Math.round(median(runs, ({ timeoutUs }) => timeoutUs) ?? USUAL_US)),
    readyUs: max(runs, ({ readyUs }) => readyUs) ?? 0,
  };
}

/** The timeout lasts until the last server that reacts at all has sent its first new type of message. */
function paceOf(scenario: Scenario, seed: number): { readonly [Name in keyof Pace]: number | undefined } {
  const drawn = scenario.plan(seed);
  const { servers, phases } = drawn.world;
  const cutUs = Math.floor(phases.faultPhaseUs / 2);
  const cut = {
    id: 1,
    fault: cutAll.id,
    when: { atUs: cutUs },
    durationUs: cutUs,
    target: { hosts: [0] },
    args: {},
  };
  const plan = withWorld(drawn, { episodes: [cut] });
  /** What any server has sent to another one in the calm, after the start was over. */
  const usual = new Set<string>();
  const reactions = new Map<number, number>();
  const onSend = ({ from, to, at, message }: SentMessage): void => {
    if (from >= servers || to >= servers || at < cutUs / 2 || reactions.has(from)) return;
    const type = typeOfMessage(message);
    if (at <= cutUs) usual.add(type);
    else if (!usual.has(type)) reactions.set(from, at - cutUs);
  };
  const run = {
    scenario: { ...scenario, faults: [cutAll], properties: [] },
    seed,
    plan,
    options: { onSend },
  };
  const readyAt = new Map<number, number>();
  const observe: Observe = (observation, { node, at }, kind) => {
    const isReady = kind === 'readinessTold' && 'whyNot' in observation && observation.whyNot === null;
    if (isReady && !readyAt.has(node)) readyAt.set(node, at);
  };
  silently(() => isolated(() => makeWorld(run, observe).world.run(2 * cutUs)));
  return { timeoutUs: max(reactions.values()), readyUs: max(readyAt.values()) };
}
