/**
 * Fault model: datagrams. A link may lose, repeat, delay and reorder messages at any rate, differently in
 * each direction, and change its rates many times a second. It never changes a message. A delayed message may
 * arrive in a later term, or at a later boot. Each fault adds to what the plan’s network does at all times,
 * and takes the same away when it ends.
 */
import type { FaultExcuse } from '../../../core/fault-excuse.ts';
import type { DrawContext, Fault, FaultControl, LinkQuality, Nemesis } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import { hosts } from '../targets.ts';
import { microseconds, orRange, rate } from './number-rules.ts';
import type { Only } from './only.ts';
import { limitable } from './only.ts';
import { inward } from './partitions.ts';
import { drawOrder, drawWhole, startsAt, storm } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** Every one-way link from or to a target, without duplicates. */
function touching(
  control: FaultControl,
  targets: readonly number[],
  change: (from: number, to: number) => void,
): void {
  for (let from = 0; from < control.hosts; from += 1) {
    for (let to = 0; to < control.hosts; to += 1) {
      if (from !== to && (targets.includes(from) || targets.includes(to))) change(from, to);
    }
  }
}

function inbound(
  control: FaultControl,
  targets: readonly number[],
  change: (from: number, to: number) => void,
): void {
  inward(control, targets, [], change);
}

function amountOf(episode: Episode): number {
  const amount = episode.args['amount'];
  return typeof amount === 'number' ? amount : 0;
}

/** A fault that changes the links of its targets by the episode's `amount`. */
function withLinkQuality(
  id: string,
  sentence: string,
  excuses: FaultExcuse,
  change: (amount: number) => LinkQuality,
  links = touching,
): Fault {
  return {
    id,
    sentence,
    excuses,
    start(control, targets, episode) {
      const worse = change(amountOf(episode));
      links(control, targets, (from, to) => control.degradeLink(from, to, worse));
    },
    stop(control, targets, episode) {
      const better = change(-amountOf(episode));
      links(control, targets, (from, to) => control.degradeLink(from, to, better));
    },
  };
}

export const lossy = withLinkQuality(
  'lossy',
  'The links of some servers lose more messages than usual.',
  'broken-connections',
  (lossPpm) => ({
    lossPpm,
  }),
);
export const slow = withLinkQuality(
  'slow',
  'Messages from and to some hosts are delayed.',
  'message-delay',
  (delayUs) => ({ delayUs }),
);
export const slowInbound = withLinkQuality(
  'slow-inbound',
  'Messages to a server are delayed, but those that it sends are not.',
  'message-delay',
  (delayUs) => ({ delayUs }),
  inbound,
);
export const duplicating = withLinkQuality(
  'duplicating',
  'The links of some servers deliver more messages twice than usual.',
  'nothing',
  (duplicationPpm) => ({ duplicationPpm }),
);
export const reordering = withLinkQuality(
  'reordering',
  'The links of some servers hold messages back, so that later ones overtake them.',
  'nothing',
  (reorderPpm) => ({ reorderPpm }),
);

/** The flapping episodes of each world whose links are currently cut. */
const cutNow = new WeakMap<FaultControl, Set<number>>();

function flapTo(control: FaultControl, targets: readonly number[], episode: Episode, cut: boolean): void {
  let episodes = cutNow.get(control);
  if (episodes === undefined) {
    episodes = new Set();
    cutNow.set(control, episodes);
  }
  if (episodes.has(episode.id) === cut) return;
  if (cut) {
    episodes.add(episode.id);
    touching(control, targets, (from, to) => control.cut(from, to));
  } else {
    episodes.delete(episode.id);
    touching(control, targets, (from, to) => control.mend(from, to));
  }
}

export const flapping: Fault = {
  id: 'flapping',
  sentence: 'Every 40 ms, the links of some servers are cut or restored at random.',
  tickEveryUs: 40_000,
  start(control, targets, episode) {
    flapTo(control, targets, episode, true);
  },
  tick(control, targets, episode) {
    flapTo(control, targets, episode, control.random.below(2) === 0);
  },
  stop(control, targets, episode) {
    flapTo(control, targets, episode, false);
  },
};

function drawSome(context: DrawContext): readonly number[] {
  const order = drawOrder(context);
  return order.slice(0, context.random.between(1, context.servers));
}

const linkOptions = {
  /** The interval between starts (default 1–4 s). */
  everyMs: withDefault<Span>([1_000, 4_000]),
  /** The length of each (default 0.5–3 s). */
  lastMs: withDefault<Span>([500, 3_000]),
  /** The services whose links are hit (default: all servers). */
  only: optional<Only>(),
};

/** How often links are bad, for how long, and how bad. */
export interface LinkOptions extends OptionsOf<typeof linkOptions> {}

function linkStorm(fault: Fault, times: Required<Omit<LinkOptions, 'only'>>, amount: Span): Nemesis {
  return storm({
    ...times,
    kinds: [
      startsAt(fault, 1, (context) => ({
        target: hosts(...drawSome(context)),
        args: { amount: drawWhole(amount, context.random) },
      })),
    ],
  });
}

const addedRate = orRange(rate);
const addedDelay = orRange(microseconds);

/** The links of one server, of several or of all fail and recover every 40 ms. */
export function flappingLinks(options: LinkOptions = {}): Nemesis {
  return limitable('flappingLinks()', options, linkOptions, (times) => linkStorm(flapping, times, 0));
}

const lossyLinksOptions = {
  ...linkOptions,
  /** How many more of a million messages are lost (default 5–40 %). */
  lossPpm: withDefault<Span>([50_000, 400_000], addedRate),
};

/** The options of `lossyLinks()`. */
export interface LossyLinksOptions extends OptionsOf<typeof lossyLinksOptions> {}

/** The links of one server, of several or of all lose messages. */
export function lossyLinks(options: LossyLinksOptions = {}): Nemesis {
  return limitable('lossyLinks()', options, lossyLinksOptions, ({ lossPpm, ...times }) =>
    linkStorm(lossy, times, lossPpm),
  );
}

const slowLinksOptions = {
  ...linkOptions,
  /** How many microseconds longer a message takes (default 1–80 ms). */
  delayUs: withDefault<Span>([1_000, 80_000], addedDelay),
};

/** The options of `slowLinks()`. */
export interface SlowLinksOptions extends OptionsOf<typeof slowLinksOptions> {}

/** The links of one server, of several or of all delay messages. */
export function slowLinks(options: SlowLinksOptions = {}): Nemesis {
  return limitable('slowLinks()', options, slowLinksOptions, ({ delayUs, ...times }) =>
    linkStorm(slow, times, delayUs),
  );
}

const duplicatingLinksOptions = {
  ...linkOptions,
  /** How many of a million messages arrive twice (default 10–60 %). */
  ppm: withDefault<Span>([100_000, 600_000], addedRate),
};

/** The options of `duplicatingLinks()`. */
export interface DuplicatingLinksOptions extends OptionsOf<typeof duplicatingLinksOptions> {}

/** The links of one server, of several or of all deliver messages twice. */
export function duplicatingLinks(options: DuplicatingLinksOptions = {}): Nemesis {
  return limitable('duplicatingLinks()', options, duplicatingLinksOptions, ({ ppm, ...times }) =>
    linkStorm(duplicating, times, ppm),
  );
}

const reorderingLinksOptions = {
  ...linkOptions,
  /** How many of a million messages are overtaken by later ones (default 10–60 %). */
  ppm: withDefault<Span>([100_000, 600_000], addedRate),
};

/** The options of `reorderingLinks()`. */
export interface ReorderingLinksOptions extends OptionsOf<typeof reorderingLinksOptions> {}

/** The links of one server, of several or of all reorder messages. */
export function reorderingLinks(options: ReorderingLinksOptions = {}): Nemesis {
  return limitable('reorderingLinks()', options, reorderingLinksOptions, ({ ppm, ...times }) =>
    linkStorm(reordering, times, ppm),
  );
}
