/**
 * Draws the rounds of a seed. A deep bug needs several rounds of one kind in a row, which even odds would
 * seldom give. So each seed has a theme, and within it one value of each trait for all its rounds (swarm
 * testing, Groce et al. 2012). To add the shape of a published bug, add a theme.
 */
import type { Random } from '../../core/ports.ts';
import { oneOf } from '../random/distributions.ts';
import { shapes, type Round, type Shape } from './round.ts';

/** The values from which a seed picks. A plain number is the percentage of its rounds that have the trait. */
const usual = {
  /** A round begins at one of the next so many moments. */
  moments: [2, 8, 20],
  focus: [0, 0, 1, 2, 4],
  restart: [0, 30, 70],
  calm: [70],
  apart: [0],
  stall: [0, 0, 70],
  atVictim: [0, 0, 50],
  atPeer: [20],
  /** The share of rounds that do more to the messages of their step than their links do, and what. */
  hitsStep: [0, 50, 100],
  stepFate: ['mixed', 'held'] as Round['stepFate'][],
  delays: [0, 0, 0, 50],
  keepsLinks: [0, 50],
  splitsClients: [0, 80],
  /** Most of its rounds have this shape. `none`: they have any. */
  shape: ['isolated', 'isolated', 'mute', 'none', 'none'] as Shape[],
};

type Traits = typeof usual;
type Taste = { readonly [Name in keyof Traits]: Traits[Name][number] };

const atOneType = { focus: [1, 1, 1, 1, 2, 3, 4, 6], moments: [1], stall: [0], atVictim: [0], delays: [0] };

const themes = {
  anything: {},
  // Leaders that miss a term, as in figure 8 of the Raft paper.
  onlyLinks: { restart: [0], stall: [0], atVictim: [0] },
  // A server promises something, forgets it, and the promise arrives late (Michael et al., DISC 2017).
  sendersRestart: {
    ...atOneType,
    // Mostly the first thing that a server says when it notices a fault.
    focus: [1, 1, 1, 1, 1, 1, 2, 3],
    restart: [60, 70],
    hitsStep: [100],
    stepFate: ['held'],
    atPeer: [0],
    calm: [100],
    shape: ['isolated'],
    keepsLinks: [0, 100],
  },
  // A server restarts just before a message reaches it, while another one is cut off.
  receiversRestart: {
    ...atOneType,
    restart: [70],
    hitsStep: [0],
    atPeer: [100],
    apart: [100],
    calm: [0],
    shape: ['isolated', 'one-pair', 'none'],
  },
  // One server acts on writes that are not durable yet, and restarts often.
  slowDisk: { stall: [80], atVictim: [60], restart: [60], focus: [0] },
} satisfies Record<string, Partial<Traits>>;

/** The bugs of `sendersRestart` need the longest chains, so it gets two shares of the seeds. */
const shares: readonly Partial<Traits>[] = [...Object.values(themes), themes.sendersRestart];

export function drawRounds(count: number, timeoutUs: number, random: Random): readonly Round[] {
  const traits = Object.entries({ ...usual, ...oneOf(shares, random) });
  const taste = Object.fromEntries(traits.map(([name, values]) => [name, oneOf<unknown>(values, random)]));
  // It is a multiple of every usual number of servers.
  const victim = random.below(420);
  return Array.from({ length: count }, () => ({ timeoutUs, victim, ...drawRound(taste as Taste, random) }));
}

function drawRound(taste: Taste, random: Random): Omit<Round, 'timeoutUs' | 'victim'> {
  const has = (percent: number): boolean => random.below(100) < percent;
  return {
    // Steps of one type are rare, so a round with a focus takes one of the next two.
    moment: random.between(1, taste.focus > 0 ? Math.min(taste.moments, 2) : taste.moments),
    focus: taste.focus,
    aim: has(taste.atVictim) ? 'victim' : has(taste.atPeer) ? 'peer' : 'stepper',
    shape: taste.shape !== 'none' && has(80) ? taste.shape : oneOf(shapes.slice(1), random),
    delays: has(taste.delays),
    splitsClients: has(taste.splitsClients),
    keepsLinks: has(taste.keepsLinks),
    restart: has(taste.restart) ? oneOf(['crash', 'power-cut', 'power-cut'] as const, random) : 'none',
    isCalm: has(taste.calm),
    isApart: has(taste.apart),
    stallPercent: has(taste.stall) ? random.between(100, 400) : 0,
    stepFate: has(taste.hitsStep) ? taste.stepFate : oneOf(['by-shape', 'spared'] as const, random),
    holdPercent: random.between(200, 400),
    salt: random.below(1 << 30),
  };
}
