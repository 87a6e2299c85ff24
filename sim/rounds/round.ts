/**
 * A round is one arrangement of faults: some links fail, and a server may restart. It has no planned time,
 * only an earliest one. The rounds of a plan begin one after the other, each at a new kind of step of a
 * server (moments.ts), or when nothing has happened for a while. Each ends the one before it.
 */
import type { Fault } from '../faults/faults.ts';
import type { Episode } from '../plan.ts';

/** The world starts and stops the episodes of this class itself (rounds.ts). */
export const round: Fault = {
  id: 'round',
  sentence:
    'Links around one server fail until the next round. A round begins at a new kind of step, whose messages it may lose or hold, and may restart a server there.',
  beginsAtSteps: true,
  start() {},
  stop() {},
};

/** Which links fail, seen from the round's server. */
export const shapes = ['none', 'isolated', 'mute', 'deaf', 'one-pair', 'scattered'] as const;
/** The round's server: the one that took the step, another one, or the same one in all rounds of the plan. */
export const aims = ['stepper', 'peer', 'victim'] as const;
export const restarts = ['none', 'crash', 'power-cut'] as const;
/** What happens to the messages of the step: as on their links, anything, nothing, or they arrive late. */
export const stepFates = ['by-shape', 'mixed', 'spared', 'held'] as const;

export type Shape = (typeof shapes)[number];

/** The restarts that a scenario allows. */
export interface AllowedRestarts {
  /** The servers whose process may die, and those that may lose their power. */
  readonly mayCrash: readonly number[];
  readonly mayLosePower: readonly number[];
  /** How many servers may be down or not ready. All of them, if the scenario names no limit. */
  readonly awayMax: number;
}

export interface Round {
  /** The time after which the protocol suspects a silent server. All lengths are multiples of it. */
  readonly timeoutUs: number;
  /** It begins at this moment since the last round, from 1. */
  readonly moment: number;
  /** If above 0, only steps count that send the type of message which the nth moment of the run has sent. */
  readonly focus: number;
  readonly aim: (typeof aims)[number];
  readonly victim: number;
  readonly shape: Shape;
  /** Its failed links delay messages instead of losing them. */
  readonly delays: boolean;
  /** Each client reaches all servers, only the round's server, or only the others. */
  readonly splitsClients: boolean;
  /** It leaves the links as the round before has set them. */
  readonly keepsLinks: boolean;
  readonly restart: (typeof restarts)[number];
  /** After its restart at a moment all links work, so that the server can recover. */
  readonly isCalm: boolean;
  /** Its links fail around a third server: neither the one that took the step nor the one that restarts. */
  readonly isApart: boolean;
  /** For how long the victim's fsyncs stall, in percent of the timeout. */
  readonly stallPercent: number;
  readonly stepFate: (typeof stepFates)[number];
  /** The longest delay of a message, in percent of the timeout. */
  readonly holdPercent: number;
  /** Decides all that the plan does not say, such as which peer is hit. */
  readonly salt: number;
}

/** A plan holds only integers. */
export function argsOf(one: Round, allowed: AllowedRestarts): Episode['args'] {
  const codes = {
    aim: aims.indexOf(one.aim),
    shape: shapes.indexOf(one.shape),
    restart: restarts.indexOf(one.restart),
    stepFate: stepFates.indexOf(one.stepFate),
  };
  const numbers = Object.entries({ ...one, ...codes }).map(([name, value]) => [name, Number(value)] as const);
  const { mayCrash, mayLosePower, awayMax } = allowed;
  return { ...Object.fromEntries(numbers), mayCrash, mayLosePower, awayMax };
}

export function allowedRestartsOf({ args }: Episode): AllowedRestarts {
  const list = (name: keyof AllowedRestarts): readonly number[] => [args[name] ?? []].flat();
  return {
    mayCrash: list('mayCrash'),
    mayLosePower: list('mayLosePower'),
    awayMax: Number(args['awayMax'] ?? 0),
  };
}

/** The restart that comes closest to the wanted one. */
export function allowedRestart(
  { mayCrash, mayLosePower }: AllowedRestarts,
  server: number,
  wanted: Round['restart'],
): Round['restart'] {
  if (wanted === 'none') return 'none';
  if (!mayLosePower.includes(server)) return mayCrash.includes(server) ? 'crash' : 'none';
  return mayCrash.includes(server) ? wanted : 'power-cut';
}

export function roundOf({ args }: Episode): Round {
  const number = (name: keyof Round): number => Number(args[name] ?? 0);
  return {
    timeoutUs: Math.max(1, number('timeoutUs')),
    moment: number('moment'),
    focus: number('focus'),
    aim: aims[number('aim')] ?? 'stepper',
    victim: number('victim'),
    shape: shapes[number('shape')] ?? 'none',
    delays: number('delays') > 0,
    splitsClients: number('splitsClients') > 0,
    keepsLinks: number('keepsLinks') > 0,
    restart: restarts[number('restart')] ?? 'none',
    isCalm: number('isCalm') > 0,
    isApart: number('isApart') > 0,
    stallPercent: number('stallPercent'),
    stepFate: stepFates[number('stepFate')] ?? 'by-shape',
    holdPercent: number('holdPercent'),
    salt: number('salt'),
  };
}

/** Each of these takes one effect from a round. */
export const calmerRounds: readonly Episode['args'][] = [
  { restart: restarts.indexOf('none') },
  { stallPercent: 0 },
  { splitsClients: 0 },
  { shape: shapes.indexOf('none') },
  { stepFate: stepFates.indexOf('spared') },
];

/** A selector may pick one of several servers at random, so it is asked so often. */
const SELECTOR_TRIES = 16;

/** Whether one of these selectors can name the server now. Without any, each server may restart. */
export function isSelected(
  server: number,
  selectors: readonly string[],
  select: (name: string) => readonly number[],
): boolean {
  const names = (name: string): boolean =>
    Array.from({ length: SELECTOR_TRIES }).some(() => select(name).includes(server));
  return selectors.length === 0 || selectors.some(names);
}
