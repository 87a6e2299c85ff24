/**
 * The faults around the public client. A campaign has time for few seeds of a scenario of programs, so each
 * seed gets faults of most kinds. They leave quiet times, in which the checkers demand promptness.
 */
import type { DrawContext, Fault, Nemesis } from '../../../sim/faults/faults.ts';
import { clientCrash, clientPause } from '../../../sim/faults/nemesis/clients.ts';
import { connectionReset } from '../../../sim/faults/nemesis/connections.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { slow } from '../../../sim/faults/nemesis/links.ts';
import { partition, partitionOneWay } from '../../../sim/faults/nemesis/partitions.ts';
import { pause } from '../../../sim/faults/nemesis/pauses.ts';
import { drawUs, type Span } from '../../../sim/faults/nemesis/storm.ts';
import { hosts } from '../../../sim/faults/targets.ts';
import { oneOf } from '../../../sim/random/distributions.ts';

type Episode = ReturnType<Nemesis['drawEpisodes']>[number];

/** A fault, how long it lasts, and its arguments. */
type Kind = readonly [fault: Fault, lastMs: Span, args?: Episode['args']];

function episodeOf(
  { random }: DrawContext,
  [fault, lastMs, args = {}]: Kind,
  atUs: number,
  on: number[],
): Episode {
  return { fault: fault.id, when: { atUs }, durationUs: drawUs(lastMs, random), target: hosts(...on), args };
}

/** One fault after another, with these gaps, within that part of the run. */
function series(
  context: DrawContext,
  { fromMs, toMs, gapMs }: { fromMs: Span; toMs: number; gapMs: Span },
  kinds: readonly Kind[],
  targets: () => number[],
): Episode[] {
  const { random } = context;
  const episodes: Episode[] = [];
  for (let atUs = drawUs(fromMs, random); atUs < toMs * 1_000; atUs += drawUs(gapMs, random)) {
    episodes.push(episodeOf(context, oneOf(kinds, random), atUs, targets()));
    atUs += episodes.at(-1)!.durationUs;
  }
  return episodes;
}

/** The requests of the host arrive, and their answers do not. So the client cannot know what has happened. */
const deaf = (lastMs: Span): Kind => [partitionOneWay, lastMs, { outward: 0 }];

const shortFaults: readonly Kind[] = [
  [partition, [300, 3_000]],
  deaf([300, 3_000]),
  deaf([1_500, 3_000]),
  [clientPause, [300, 3_000]],
  [slow, [1_000, 3_000], { amount: 150_000 }],
  [connectionReset, 1],
];

/** A session lasts 10 s. */
const longerThanSession: Span = [10_500, 12_000];

/** The leader passes over a waiter that is silent for 2.5 s, and most clients give up after 5 s. */
const longFaults: readonly Kind[] = [
  [partition, [4_000, 7_000]],
  [clientPause, [4_000, 6_000]],
  deaf([3_000, 7_000]),
];

/** Hosts with an even number end their clients often (workload.ts), so short faults meet many ends. */
export const faultsOfClients: Nemesis = {
  faults: [partition, partitionOneWay, clientPause, clientCrash, slow, connectionReset],
  drawEpisodes(context) {
    const { servers, clients } = context;
    const fromMs = [2_500, 5_000] as const;
    const once = { fromMs, toMs: 5_001, gapMs: 5_000 };
    const often = { fromMs, toMs: 20_000, gapMs: [200, 2_500] } as const;
    const seldom = { fromMs, toMs: 14_000, gapMs: [1_500, 3_000] } as const;
    const byClient = [
      [once, []],
      [once, [[partition, longerThanSession]]],
      [often, shortFaults],
      [seldom, longFaults],
      [seldom, [...shortFaults, ...longFaults, [clientCrash, [500, 2_000]]]],
      [once, [[clientPause, longerThanSession], deaf(longerThanSession), ...longFaults]],
    ] as const;
    return byClient
      .slice(0, clients)
      .flatMap(([times, kinds], client) =>
        kinds.length === 0 ? [] : series(context, times, kinds, () => [servers + client]),
      );
  },
};

/** Single replicas fail again and again, and then all at once, for longer than some clients try. */
export const faultsOfReplicas: Nemesis = {
  faults: [crash, pause, partition],
  drawEpisodes(context) {
    const { servers, random } = context;
    const all = Array.from({ length: servers }, (_, server) => server);
    const kinds: readonly Kind[] = [
      [crash, [300, 2_000]],
      [pause, [500, 2_000]],
      [partition, [500, 2_000]],
    ];
    const times = { fromMs: [3_000, 5_000], toMs: 11_000, gapMs: [100, 1_000] } as const;
    const single = series(context, times, kinds, () => [random.below(servers)]);
    const down = oneOf([all, all.slice(1)], random);
    return [...single, episodeOf(context, [crash, [1_000, 6_000]], drawUs([13_000, 14_000], random), down)];
  },
};
