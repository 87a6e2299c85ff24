/**
 * Fault model: a cut link silently loses what is sent, in one direction. Messages in flight still arrive, so
 * the last messages of a deposed leader come late. Overlapping episodes may cut the same link, which works
 * again when the last of them ends. Clients are on one side or the other. An isolated leader keeps some of
 * them, and must refuse or forget what it can no longer commit.
 */
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import {
  afterElection,
  atChange,
  atElection,
  atTransfer,
  drawTrigger,
  hosts,
  matched,
  selected,
} from '../targets.ts';
import type { Moment } from '../targets.ts';
import { frequency } from './number-rules.ts';
import type { Only } from './only.ts';
import { serversNamed } from './only.ts';
import { BadFaultError, drawOrder, startsAt, stormOfChecked, withDefaults } from './storm.ts';
import type { Span, StormKind } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** A list in an episode's arguments; empty if it is missing. */
export function listOf(episode: Episode, name: string): readonly number[] {
  const value = episode.args[name];
  return typeof value === 'number' ? [value] : (value ?? []);
}

type Change = (from: number, to: number) => void;
type Hosts = Pick<FaultControl, 'hosts'>;
/** Calls `change` for each one-way link of an episode. */
type Links = (control: Hosts, targets: readonly number[], episode: Episode, change: Change) => void;

/** The links that each fault cuts. */
const linksOf = new WeakMap<Fault, Links>();

/** Every one-way link from `side` to a host that is in neither list. */
export function outward(
  control: Hosts,
  side: readonly number[],
  spared: readonly number[],
  change: Change,
): void {
  for (const from of side) {
    for (let to = 0; to < control.hosts; to += 1) {
      if (!side.includes(to) && !spared.includes(to)) change(from, to);
    }
  }
}

/** Every one-way link to `side` from a host that is in neither list. */
export function inward(
  control: Hosts,
  side: readonly number[],
  spared: readonly number[],
  change: Change,
): void {
  outward(control, side, spared, (from, to) => change(to, from));
}

/** A fault that cuts the given links, and restores them at its end. */
function cutting(id: string, sentence: string, links: Links): Fault {
  const fault: Fault = {
    id,
    sentence,
    start: (control, targets, episode) =>
      links(control, targets, episode, (from, to) => control.cut(from, to)),
    stop: (control, targets, episode) =>
      links(control, targets, episode, (from, to) => control.mend(from, to)),
  };
  linksOf.set(fault, links);
  return fault;
}

/**
 * The one-way links that an episode cuts for its whole length, as `[from, to]`; null if the fault cuts no
 * fixed list of links.
 * @param targets hosts that the episode hit
 * @param hosts number of hosts, clients included
 */
export function linksCut(
  fault: Fault,
  targets: readonly number[],
  episode: Episode,
  hosts: number,
): readonly (readonly [from: number, to: number])[] | null {
  const links = linksOf.get(fault);
  if (links === undefined) return null;
  const cut: (readonly [number, number])[] = [];
  links({ hosts }, targets, episode, (from, to) => cut.push([from, to]));
  return cut;
}

/** The target is one side. Only hosts in `spared` can still talk to it. */
function bothWays(id: string, sentence: string): Fault {
  return cutting(id, sentence, (control, side, episode, change) => {
    const spared = listOf(episode, 'spared');
    outward(control, side, spared, change);
    inward(control, side, spared, change);
  });
}

export const partition = bothWays(
  'partition',
  'The hosts, including the clients, are split into two sides that cannot reach each other.',
);
export const isolated = bothWays(
  'isolated',
  'One server is cut off from the other servers. Some clients may still reach it.',
);
export const isolatedLeader = bothWays(
  'isolated-leader',
  'The leader is cut off from the other servers. Some clients may still reach it.',
);
export const isolatedAtElection = bothWays(
  'isolated-at-election',
  'A leader is cut off just after its election, when few servers have its first entry.',
);
export const isolatedAtTransfer = bothWays(
  'isolated-at-transfer',
  'A leader is cut off while it hands over its leadership.',
);
export const isolatedAtChange = bothWays(
  'isolated-at-change',
  'A server is cut off just after it adopts a new list of members. Usually it is the leader that makes the change.',
);

export const partitionOneWay = cutting(
  'partition-one-way',
  'A server can only send messages, or only receive them.',
  (control, side, episode, change) => {
    const spared = listOf(episode, 'spared');
    if (episode.args['outward'] === 1) outward(control, side, spared, change);
    else inward(control, side, spared, change);
  },
);

export const bridge = cutting(
  'bridge',
  'Two halves of the servers cannot reach each other, but both can reach one server in the middle.',
  (_control, _target, episode, change) => {
    for (const a of listOf(episode, 'left')) {
      for (const b of listOf(episode, 'right')) {
        change(a, b);
        change(b, a);
      }
    }
  },
);

/**
 * While a quorum is healed, the targets are all other servers. One of them could otherwise lead, receive
 * requests of healed clients, and be unable to answer them, since Raft does not forward requests. Either no
 * messages pass (`passing` 0), or only those that the targets send (1), or only those that they receive (2).
 */
export const restCutOff = cutting(
  'rest-cut-off',
  'After the fault phase, only a majority of the servers recovers at first. The other hosts are cut off from it, in one or both directions, to test that a majority is enough.',
  (control, rest, episode, change) => {
    if (episode.args['passing'] !== 1) outward(control, rest, [], change);
    if (episode.args['passing'] !== 2) inward(control, rest, [], change);
  },
);

/**
 * The targets form a ring in their order, and each sees only its neighbours: a majority, but another one for
 * each. Fewer than three servers have no two different majorities, so nothing is cut.
 */
export const majoritiesRing = cutting(
  'majorities-ring',
  'The servers form a ring in which each reaches only its nearest neighbours, so each sees a different majority.',
  (_control, ring, _episode, change) => {
    const n = ring.length;
    if (n < 3) return;
    // Neighbours on both sides: together with the server itself they are a quorum.
    const radius = ((n >>> 1) + 1) >>> 1;
    for (let i = 0; i < n; i += 1) {
      for (let j = i + 1; j < n; j += 1) {
        const apart = Math.min(j - i, n - (j - i));
        // With three servers one cut pair is enough: each of the two still has a majority with the third.
        if (n === 3 ? i === 0 && j === 1 : apart > radius) {
          change(ring[i] as number, ring[j] as number);
          change(ring[j] as number, ring[i] as number);
        }
      }
    }
  },
);

/** The plan cannot know the leader, so `follower` counts among the other `replicas`. */
export const leaderLinkCut = cutting(
  'leader-link-cut',
  'The link from a new leader to one follower is cut, sometimes in both directions.',
  (_control, [leader], episode, change) => {
    const [position = 0] = listOf(episode, 'follower');
    const follower = listOf(episode, 'replicas').filter((host) => host !== leader)[position];
    if (leader === undefined || follower === undefined) return;
    change(leader, follower);
    if (episode.args['both'] === 1) change(follower, leader);
  },
);

/** The faults that cut links. A run counts them as partitions. */
export const partitionFaults: readonly string[] = [
  partition,
  isolated,
  isolatedLeader,
  isolatedAtElection,
  isolatedAtTransfer,
  isolatedAtChange,
  partitionOneWay,
  bridge,
  majoritiesRing,
  leaderLinkCut,
].map((fault) => fault.id);

/** Each client with a probability of one half. */
export function someClients(context: DrawContext): number[] {
  const chosen: number[] = [];
  for (let client = 0; client < context.clients; client += 1) {
    if (context.random.below(2) === 0) chosen.push(context.servers + client);
  }
  return chosen;
}

/** At least one server but not all, and some clients. */
function drawSide(context: DrawContext, only: Only | undefined): number[] {
  const named = serversNamed(context, only);
  const order = drawOrder(context).filter((host) => named.includes(host));
  const count = context.random.between(1, Math.max(1, Math.min(order.length, context.servers - 1)));
  return [...order.slice(0, count), ...someClients(context)];
}

function drawOne(context: DrawContext, only: Only | undefined): number {
  return oneOf(serversNamed(context, only), context.random);
}

export function partitionKind(weight: number, only?: Only): StormKind {
  return startsAt(partition, weight, (context) => ({ target: hosts(...drawSide(context, only)) }));
}

export function isolatedKind(weight: number, only?: Only): StormKind {
  return startsAt(isolated, weight, (context) => ({
    target: hosts(drawOne(context, only)),
    args: { spared: someClients(context) },
  }));
}

/** The host whose event is the moment is cut off. */
function isolatedAtMoment(fault: Fault, weight: number, moment: Moment): StormKind {
  return {
    fault,
    weight,
    draft: (context, atUs, durationUs) => ({
      when: drawTrigger(moment, atUs, context.random),
      durationUs,
      target: matched,
      args: { spared: someClients(context) },
    }),
  };
}

const partitionKinds = {
  split: withDefault(0, frequency),
  isolated: withDefault(0, frequency),
  isolatedLeader: withDefault(0, frequency),
  isolatedAtElection: withDefault(0, frequency),
  isolatedAtTransfer: withDefault(0, frequency),
  isolatedAtChange: withDefault(0, frequency),
  oneWay: withDefault(0, frequency),
  bridge: withDefault(0, frequency),
  ring: withDefault(0, frequency),
};

/** Relative frequencies: integers ≥ 0. A kind that is left out does not occur. */
export interface PartitionKinds extends OptionsOf<typeof partitionKinds> {}

const partitionsOptions = {
  /** Start to start (default 1–3 s). */
  everyMs: withDefault<Span>([1_000, 3_000]),
  /** How long each lasts (default 0.3–1.5 s). */
  lastMs: withDefault<Span>([300, 1_500]),
  /**
   * The relative frequencies of the shapes `split`, `isolated`, `oneWay`, `bridge`, `ring`, `isolatedLeader`,
   * `isolatedAtElection`, `isolatedAtTransfer` and `isolatedAtChange`. Only the first three work with `only`.
   */
  kinds: withDefault<PartitionKinds>({ split: 1, isolated: 1 }),
  /** The services that are cut off, by the kinds `split`, `isolated` and `oneWay` (default: all servers). */
  only: optional<Only | undefined>(),
};

/** The options of `partitions()`. */
export interface PartitionsOptions extends OptionsOf<typeof partitionsOptions> {}

/**
 * `isolatedLeader` and `oneWay` need the system's selector `leader`, `isolatedAtElection` its observation
 * `leaderElected`, `isolatedAtTransfer` its observation `transferStarted`, and `isolatedAtChange` its
 * observation `membersChanged`.
 * @throws BadFaultError if every frequency is 0, or if `only` comes with another kind
 */
export function partitions(options: PartitionsOptions = {}): Nemesis {
  const { kinds, only, ...times } = withDefaults('partitions()', options, partitionsOptions);
  const weights = withDefaults('partitions()', kinds, partitionKinds, 'kinds');
  const [unaimed] =
    Object.entries(weights).find(([kind, weight]) => weight > 0 && !/^(split|isolated|oneWay)$/.test(kind)) ??
    [];
  if (only !== undefined && unaimed !== undefined) {
    throw new BadFaultError(
      `partitions() has only, but the kind ${unaimed} chooses its own hosts.`,
      'leave out only, or use the kinds split, isolated and oneWay',
    );
  }
  return stormOfChecked({
    ...times,
    kinds: [
      partitionKind(weights.split, only),
      isolatedKind(weights.isolated, only),
      startsAt(isolatedLeader, weights.isolatedLeader, (context) => ({
        target: selected('leader'),
        args: { spared: someClients(context) },
      })),
      {
        fault: isolatedAtElection,
        weight: weights.isolatedAtElection,
        draft: (context, atUs, durationUs) => ({
          // In half of the cases only the leader has its first entry. In the others, entries of earlier terms
          // have begun to spread.
          when: drawTrigger(context.random.below(2) === 0 ? atElection : afterElection, atUs, context.random),
          durationUs,
          target: matched,
          args: { spared: someClients(context) },
        }),
      },
      isolatedAtMoment(isolatedAtTransfer, weights.isolatedAtTransfer, atTransfer),
      isolatedAtMoment(isolatedAtChange, weights.isolatedAtChange, atChange),
      startsAt(partitionOneWay, weights.oneWay, (context) => {
        const outwards = context.random.below(2);
        // Half of them hit the leader, because that is the hard case.
        const isLeader = only === undefined && context.random.below(2) === 0;
        const target = isLeader ? selected('leader') : hosts(drawOne(context, only));
        return { target, args: { outward: outwards, spared: someClients(context) } };
      }),
      startsAt(bridge, weights.bridge, (context) => {
        const [middle = 0, ...rest] = drawOrder(context);
        const half = (rest.length + context.random.below(2)) >>> 1;
        return { target: hosts(middle), args: { left: rest.slice(0, half), right: rest.slice(half) } };
      }),
      startsAt(majoritiesRing, weights.ring, (context) => ({ target: hosts(...drawOrder(context)) })),
    ],
  });
}
