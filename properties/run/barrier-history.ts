/**
 * The generations of a recorded run's barriers: which participants arrived in each, how each ended, and how
 * many arrivals it took.
 */
import { numberOf, stringFieldOf } from './fields.ts';
import type { Transition } from './transitions.ts';

export interface BarrierHistory {
  readonly name: string;
  readonly group: number;
  readonly parent: string;
  readonly generations: readonly {
    readonly generation: number;
    readonly fromUs: number;
    readonly toUs: number;
    readonly outcome: 'tripped' | 'broken' | null;
    /** Why it broke; `null` if it did not. */
    readonly reason: string | null;
    /** Each participant once. `untilUs`: when it left the barrier and no longer counted; -1: it stayed. */
    readonly arrived: readonly {
      readonly atUs: number;
      readonly untilUs: number;
      readonly participant: string;
    }[];
  }[];
  /** The number of participants after each change, and how many arrivals trip the barrier. */
  readonly needed: readonly {
    readonly atUs: number;
    readonly participants: readonly string[];
    readonly needed: number;
  }[];
}

type Open<T> = { -readonly [K in keyof T]: T[K] };
type Generation = Open<BarrierHistory['generations'][number]> & {
  readonly arrived: { readonly atUs: number; untilUs: number; readonly participant: string }[];
};

interface Lane extends Open<Omit<BarrierHistory, 'generations' | 'needed'>> {
  /** The fraction of the participants that trips it, and their least number. */
  numerator: number;
  denominator: number;
  minimum: number;
  readonly generations: Generation[];
  readonly needed: BarrierHistory['needed'][number][];
}

/** The barriers of a run, in the order of creation. A barrier that is created again continues its history. */
export function barrierHistories(transitions: readonly Transition[], untilUs: number): BarrierHistory[] {
  const lanes = new Map<string, Lane>();
  for (const transition of transitions) {
    const name = stringFieldOf(transition.observation, 'barrier');
    if (name === '' || !transition.observation.kind.startsWith('barrier')) continue;
    const key = `${transition.group} ${name}`;
    let lane = lanes.get(key);
    if (lane === undefined) {
      const empty = { parent: '', numerator: 1, denominator: 1, minimum: 1, generations: [], needed: [] };
      lane = { name, group: transition.group, ...empty };
      lanes.set(key, lane);
    }
    follow(lane, transition, untilUs);
  }
  return [...lanes.values()].map(({ name, group, parent, generations, needed }) => {
    return { name, group, parent, generations, needed };
  });
}

/** The participants that had arrived in a generation by an instant, and had not left since. */
export function arrivedBy(
  { arrived }: BarrierHistory['generations'][number],
  atUs: number,
): BarrierHistory['generations'][number]['arrived'] {
  return arrived.filter((one) => one.atUs <= atUs && (one.untilUs < 0 || one.untilUs > atUs));
}

/** Applies one transition of a barrier. */
function follow(lane: Lane, { atUs, observation }: Transition, untilUs: number): void {
  const generation = numberOf(observation, 'generation');
  const participant = stringFieldOf(observation, 'participant');
  const begin = (number: number): void => {
    const before = lane.generations.at(-1);
    if (before !== undefined && before.outcome === null) before.toUs = atUs;
    const open = { outcome: null, reason: null, arrived: [] };
    lane.generations.push({ generation: number, fromUs: atUs, toUs: untilUs, ...open });
  };
  const end = (outcome: 'tripped' | 'broken', reason: string | null): void => {
    const ended = generationOf(lane, generation);
    if (ended !== undefined) Object.assign(ended, { toUs: atUs, outcome, reason });
  };
  const participants = lane.needed.at(-1)?.participants ?? [];
  switch (observation.kind) {
    case 'barrierCreated':
      lane.parent = stringFieldOf(observation, 'parent');
      lane.numerator = numberOf(observation, 'numerator');
      lane.denominator = numberOf(observation, 'denominator');
      lane.minimum = numberOf(observation, 'minParticipants');
      begin(generation);
      count(lane, atUs, []);
      break;
    case 'barrierDestroyed': {
      const last = lane.generations.at(-1);
      if (last !== undefined && last.outcome === null) last.toUs = atUs;
      break;
    }
    case 'barrierJoined':
      if (!participants.includes(participant)) count(lane, atUs, [...participants, participant]);
      break;
    case 'barrierLeft':
      // If a participant leaves, its arrival no longer counts.
      for (const one of lane.generations.at(-1)?.arrived ?? [])
        if (one.participant === participant && one.untilUs < 0) one.untilUs = atUs;
      count(
        lane,
        atUs,
        participants.filter((one) => one !== participant),
      );
      break;
    case 'barrierArrived': {
      // An arrival belongs to the generation that it names. A participant that arrives again does not count
      // again.
      const arrived = generationOf(lane, generation)?.arrived;
      if (arrived?.some((one) => one.participant === participant && one.untilUs < 0) === false)
        arrived.push({ atUs, untilUs: -1, participant });
      break;
    }
    case 'barrierTripped':
      end('tripped', null);
      begin(generation + 1);
      break;
    case 'barrierBroken':
      end('broken', stringFieldOf(observation, 'reason'));
      break;
    case 'barrierMoved':
      if (lane.generations.at(-1)?.generation !== generation) begin(generation);
  }
}

function generationOf({ generations }: Lane, number: number): Generation | undefined {
  return generations.findLast((one) => one.generation === number);
}

/**
 * Records how many arrivals trip a barrier: `numerator` / `denominator` of the participants, rounded up. With
 * fewer participants than its minimum it cannot trip, so the minimum is used.
 */
function count(lane: Lane, atUs: number, participants: readonly string[]): void {
  const registered = Math.max(participants.length, lane.minimum);
  const part = Math.ceil((registered * lane.numerator) / Math.max(1, lane.denominator));
  lane.needed.push({ atUs, participants, needed: Math.max(1, part) });
}
