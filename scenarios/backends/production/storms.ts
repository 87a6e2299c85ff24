/** The random faults (*storms*) of `production()`, and the sets of them (*themes*) that share a run. */
import type { Random } from '../../../core/ports.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import type { DrawContext, Fault, Nemesis, ServiceFacts } from '../../../sim/faults/faults.ts';
import { lateAnswers, lostAnswers } from '../../../sim/faults/nemesis/answers.ts';
import { jumpingWallClocks } from '../../../sim/faults/nemesis/clocks.ts';
import {
  resets,
  silentConnections,
  splitWrites,
  startTrouble,
} from '../../../sim/faults/nemesis/connections.ts';
import { crash, crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { deployments } from '../../../sim/faults/nemesis/deployments.ts';
import { fullDisks } from '../../../sim/faults/nemesis/disk-trouble.ts';
import { hiccups } from '../../../sim/faults/nemesis/hiccups.ts';
import { reordering, slow } from '../../../sim/faults/nemesis/links.ts';
import { dnsFailures, newAddresses } from '../../../sim/faults/nemesis/names.ts';
import { serversNamed, type Only } from '../../../sim/faults/nemesis/only.ts';
import { isolated } from '../../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../../sim/faults/nemesis/pauses.ts';
import { repeatedCalls } from '../../../sim/faults/nemesis/repeated-calls.ts';
import { drawUs, drawWhole, startsAt, storm, type Span } from '../../../sim/faults/nemesis/storm.ts';
import type { Episode } from '../../../sim/plan.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import { hosts } from '../../../sim/faults/targets.ts';

export interface Storm {
  /** The services that it hits. */
  readonly hits: (service: ServiceFacts, i: number, all: readonly ServiceFacts[]) => boolean;
  readonly isSteady?: true;
  /** @param isLong whether its faults last longer than usual time limits */
  make(only: Only, isLong: boolean): Nemesis;
}

const own = ({ kind }: ServiceFacts): boolean => kind === 'program';
/** Stubs, mail and balancers stand for third parties: never crash them. */
const mayCrash = ({ kind }: ServiceFacts): boolean => definitionOf(kind)?.faults.role !== 'third-party';
export const isDatabase = ({ kind }: ServiceFacts): boolean => definitionOf(kind)?.faults.role === 'database';
const movable = (service: ServiceFacts): boolean => mayCrash(service) && service.hasFixedAddress !== true;
const any = (): boolean => true;

/** One fault that outlasts limits of 5, 10, 30 or 60 s, or several short ones. */
function times(isLong: boolean): { readonly everyMs: Span; readonly lastMs: Span } {
  return isLong
    ? { everyMs: [6_000, 16_000], lastMs: [12_000, 70_000] }
    : { everyMs: [2_000, 6_000], lastMs: [200, 3_000] };
}

function isolations(only: Only, isLong: boolean): Nemesis {
  const target = (context: DrawContext): number => oneOf(serversNamed(context, only), context.random);
  return storm({
    ...times(isLong),
    kinds: [startsAt(isolated, 1, (context) => ({ target: hosts(target(context)) }))],
  });
}

/** Every host that it may hit goes down once, for longer than clients usually try to connect again. */
function longOutages(only: Only): Nemesis {
  return {
    faults: [crash],
    drawEpisodes: (context) =>
      serversNamed(context, only).map((host) => ({
        fault: crash.id,
        when: { atUs: drawUs([2_000, 12_000], context.random) },
        durationUs: drawUs([25_000, 70_000], context.random),
        target: hosts(host),
        args: {},
      })),
  };
}

/** A fault of links that lasts for the whole load. */
function steady(fault: Fault, amount: Span): Storm {
  const make = (only: Only): Nemesis => ({
    faults: [fault],
    drawEpisodes: (context) => [
      {
        fault: fault.id,
        when: { atUs: 1 },
        durationUs: context.faultPhaseUs - 1,
        target: hosts(...serversNamed(context, only)),
        args: { amount: drawWhole(amount, context.random) },
      },
    ],
  });
  return { hits: any, make, isSteady: true };
}

/** The same faults, with these arguments in their episodes. */
function withArgs({ faults, drawEpisodes }: Nemesis, argsOf: (random: Random) => Episode['args']): Nemesis {
  return {
    faults,
    drawEpisodes: (context) =>
      drawEpisodes(context).map((one) => ({ ...one, args: { ...one.args, ...argsOf(context.random) } })),
  };
}

/** Each storm has the name of the function that makes the same faults. */
export const storms = {
  deployments: {
    hits: own,
    // Without a hook that waits, Kubernetes sends SIGTERM while requests are in flight.
    make: (only) =>
      withArgs(deployments({ only, everyMs: [2_000, 5_000] }), (random) =>
        random.below(3) === 0 ? {} : { drainUs: 0 },
      ),
  },
  lostAnswers: { hits: any, make: (only) => lostAnswers({ only, everyMs: [500, 2_500] }) },
  lateAnswers: {
    hits: any,
    make: (only, isLong) =>
      lateAnswers({ only, everyMs: times(isLong).everyMs, lateMs: times(isLong).lastMs }),
  },
  repeatedCalls: { hits: any, make: () => repeatedCalls() },
  crashes: {
    hits: mayCrash,
    make: (only, isLong) =>
      crashes({ only, everyMs: times(isLong).everyMs, downMs: times(isLong).lastMs, aimedAtFsync: 0 }),
  },
  outages: { hits: (one, _, all) => (all.some(isDatabase) ? isDatabase(one) : own(one)), make: longOutages },
  pauses: { hits: mayCrash, make: (only, isLong) => pauses({ only, ...times(isLong) }) },
  partitions: { hits: mayCrash, make: isolations },
  // Delays widen the few round trips of a reconnect, and jitter lets answers arrive together.
  slowLinks: steady(slow, [20_000, 60_000]),
  reorderingLinks: steady(reordering, 500_000),
  resets: { hits: any, make: (only) => resets({ only }) },
  silentConnections: {
    hits: mayCrash,
    // The clients of a test seldom set time limits. That their calls would hang says nothing of the system.
    make: (only) =>
      withArgs(silentConnections({ only, everyMs: [1_500, 5_000] }), () => ({ sparesClients: 1 })),
  },
  splitWrites: { hits: any, make: (only) => splitWrites({ only }) },
  startTrouble: { hits: isDatabase, make: (only) => startTrouble({ only }) },
  newAddresses: { hits: movable, make: (only) => newAddresses({ only }) },
  dnsFailures: { hits: own, make: (only) => dnsFailures({ only }) },
  fullDisks: { hits: own, make: (only) => fullDisks({ only, restart: false }) },
  hiccups: { hits: own, make: (only) => hiccups({ only }) },
  jumpingWallClocks: { hits: own, make: (only) => jumpingWallClocks({ only }) },
} satisfies { readonly [name: string]: Storm };

export type StormName = keyof typeof storms;

export type Theme = readonly StormName[];

/**
 * The first runs try every fault between them. A restart heals much, so crashes and deployments stay apart
 * from faults that leave something behind.
 */
export const firstThemes: readonly Theme[] = [
  [
    'slowLinks',
    'reorderingLinks',
    'resets',
    'lostAnswers',
    'repeatedCalls',
    'splitWrites',
    'dnsFailures',
    'hiccups',
    'jumpingWallClocks',
    'partitions',
    'pauses',
  ],
  ['deployments'],
  ['silentConnections', 'lateAnswers'],
  ['startTrouble', 'crashes'],
  // Damage that a full disk has left in a file shows when the program starts again, as it does after a move.
  ['fullDisks', 'newAddresses'],
  ['outages'],
];

/** A run ends at its first violation. With few kinds of faults in a run, one finding hides few others. */
export const themes: readonly Theme[] = [
  ['deployments'],
  ['silentConnections', 'lateAnswers'],
  ['reorderingLinks', 'resets'],
  ['fullDisks', 'deployments'],
  ['crashes'],
  ['slowLinks', 'resets', 'lostAnswers', 'repeatedCalls', 'splitWrites'],
  ['hiccups', 'jumpingWallClocks'],
  ['slowLinks', 'crashes'],
  ['newAddresses', 'dnsFailures'],
  ['partitions', 'pauses'],
  ['startTrouble'],
  ['outages'],
];

/** A healthy network does this all the time, so it also belongs to runs with short delays. */
export const harmless: readonly StormName[] = ['splitWrites'];
