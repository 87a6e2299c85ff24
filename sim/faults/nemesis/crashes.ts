/**
 * Fault model: after a crash of the *process*, what it had written is still in the page cache, unsynced.
 * A *power cut* loses or tears all that no fsync had covered. Durable data stays undamaged. Other hosts are
 * not told: links to a host that is down lose their messages. Only connections tell them, if just the process
 * died: its machine closes them, and refuses new ones.
 *
 * Crashes at random instants seldom hit an fsync (0.1–1 ms), so some are aimed at an fsync in flight, or at
 * the vote that it covers. Unless `downMax` says otherwise, a quorum may be down at times: safety must hold
 * without one.
 */
import type { Fault, Nemesis } from '../faults.ts';
import {
  afterElection,
  atElection,
  atRename,
  atTermChange,
  atVote,
  drawTrigger,
  hosts,
  inChange,
  inFsync,
  matched,
  selected,
} from '../targets.ts';
import type { Moment } from '../targets.ts';
import type { Episode, Target } from '../../plan.ts';
import { minorityOf } from '../../readiness.ts';
import { fraction, overlap } from './number-rules.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import {
  BadFaultError,
  drawOrder,
  drawServer,
  drawUs,
  onEachHost,
  startsAt,
  storm,
  stormOfChecked,
} from './storm.ts';
import type { Span, StormKind } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** Takes each host down until the fault ends. */
export function down(id: string, sentence: string, power: boolean): Fault {
  return onEachHost(
    { id, sentence },
    (control, host) => control.crash(host, power),
    (control, host) => control.restart(host),
  );
}

export const crash = down(
  'crash',
  "A server's process dies and restarts. What it had written to its files survives, even without an fsync.",
  false,
);
export const powerCut = down(
  'power-cut',
  'A server loses its power. Writes that were not synced are lost or torn.',
  true,
);
export const powerCutInFsync = down(
  'power-cut-in-fsync',
  'A server loses its power while an fsync is in flight.',
  true,
);
export const powerCutInVote = down(
  'power-cut-in-vote',
  'A server loses its power while it stores its vote, or just after it has sent the vote.',
  true,
);
export const crashAtElection = down(
  'crash-at-election',
  "A leader's process dies just after its election.",
  false,
);
export const powerCutInChange = down(
  'power-cut-in-change',
  'A server loses its power just after it adopts a new list of members, during a membership change.',
  true,
);
export const crashAtRename = down(
  'crash-at-rename',
  "A server's process dies just after it has renamed or removed a file.",
  false,
);
export const powerCutAtRename = down(
  'power-cut-at-rename',
  'A server loses its power just after it has renamed or removed a file.',
  true,
);
export const leaderCrash = down('leader-crash', "The leader's process dies.", false);
export const minorityRestart = down(
  'minority-restart',
  'Fewer than half of the servers restart together.',
  false,
);
export const majorityRestart = down(
  'majority-restart',
  'A majority of the servers, and sometimes all, lose their power together.',
  true,
);
export const outage = down('outage', 'One server is down for a very long time.', false);

/** Whether an episode of a built-in fault may cost this host the writes that no fsync has covered. */
export function mayCutPower({ fault, when, target }: Episode, host: number): boolean {
  const cutting = [
    powerCut,
    powerCutInFsync,
    powerCutInVote,
    powerCutInChange,
    powerCutAtRename,
    majorityRestart,
  ];
  if (!cutting.some(({ id }) => id === fault)) return false;
  return 'hosts' in target
    ? target.hosts.includes(host)
    : 'atUs' in when || (when.match.host ?? host) === host;
}

/** A random server goes down, unless there is a target. */
export function crashKind(fault: Fault, weight: number, target?: Target): StormKind {
  return startsAt(fault, weight, (context) => ({ target: target ?? hosts(drawServer(context)) }));
}

/** The host whose event is the moment goes down. */
export function aimedKind(fault: Fault, weight: number, moments: readonly Moment[]): StormKind {
  return {
    fault,
    weight,
    draft: (context, atUs, durationUs) => ({
      when: drawTrigger(moments[context.random.below(moments.length)] as Moment, atUs, context.random),
      durationUs,
      target: matched,
      args: {},
    }),
  };
}

const part = { ...fraction, accepts: (ratio: number) => ratio >= 0 && ratio <= 1 };

const crashesOptions = {
  /** Start to start (default 1–4 s). */
  everyMs: withDefault<Span>([1_000, 4_000]),
  /** How long each stays down (default 0.2–2 s). */
  downMs: withDefault<Span>([200, 2_000]),
  /** The share of crashes at random moments that are power cuts, from 0 to 1 (default 0.5). */
  power: withDefault(0.5, part),
  /** The share of crashes that are power cuts during an fsync (default 0). */
  aimedAtFsync: withDefault(0, part),
  /** The share that come just after a file is renamed or removed (default 0). */
  aimedAtRename: withDefault(0, part),
  /** The share that are power cuts while a server votes (default 0). */
  aimedAtVote: withDefault(0, part),
  /** The share that hit a leader just after its election (default 0). */
  aimedAtElection: withDefault(0, part),
  /** The share that are power cuts during a membership change (default 0). */
  aimedAtChange: withDefault(0, part),
  /** The share that hit the current leader (default 0). */
  leader: withDefault(0, part),
  /**
   * How many of these crashes may overlap, or `'minority'`. A server whose process says that it is not ready
   * counts as down. Other faults can take down more hosts (default: no limit).
   */
  downMax: withDefault<number | 'minority'>(Infinity, overlap),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `crashes()`. */
export interface CrashesOptions extends OptionsOf<typeof crashesOptions> {}

/** Single servers crash and restart. */
export function crashes(options: CrashesOptions = {}): Nemesis {
  const isMinority = options.downMax === 'minority';
  const numbers = isMinority ? { ...options, downMax: 1 } : options;
  return limitable('crashes()', numbers, crashesOptions, ({ everyMs, downMs, downMax: most, ...shares }) => {
    const downMax = Number(most);
    const limitedTo = (atOnceMax: number): Nemesis =>
      stormOfChecked({ everyMs, lastMs: downMs, atOnceMax, kinds: crashKinds(shares) });
    const awayMax = isMinority ? minorityOf : () => downMax;
    return {
      ...limitedTo(downMax),
      ...(isMinority && {
        drawEpisodes: (context) => limitedTo(awayMax(context.servers)).drawEpisodes(context),
      }),
      awayMax,
    };
  });
}

type Share =
  | 'power'
  | 'aimedAtFsync'
  | 'aimedAtRename'
  | 'aimedAtVote'
  | 'aimedAtElection'
  | 'aimedAtChange'
  | 'leader';

function crashKinds(shares: Readonly<Record<Share, number>>): StormKind[] {
  const inFsyncShare = share(shares.aimedAtFsync);
  const inVoteShare = share(shares.aimedAtVote);
  const atElectionShare = share(shares.aimedAtElection);
  const inChangeShare = share(shares.aimedAtChange);
  const leaderShare = share(shares.leader);
  const atRenameShare = share(shares.aimedAtRename);
  const cutsAtRename = Math.round(atRenameShare * shares.power);
  const rest = Math.max(
    0,
    1_000 - inFsyncShare - inVoteShare - atElectionShare - inChangeShare - leaderShare - atRenameShare,
  );
  const cuts = Math.round((rest * share(shares.power)) / 1_000);
  return [
    crashKind(crash, rest - cuts),
    crashKind(powerCut, cuts),
    aimedKind(powerCutInFsync, inFsyncShare, [inFsync]),
    aimedKind(powerCutInVote, inVoteShare, [atTermChange, atVote]),
    aimedKind(crashAtElection, atElectionShare, [atElection, afterElection]),
    aimedKind(powerCutInChange, inChangeShare, [inChange]),
    crashKind(leaderCrash, leaderShare, selected('leader')),
    aimedKind(crashAtRename, atRenameShare - cutsAtRename, [atRename]),
    aimedKind(powerCutAtRename, cutsAtRename, [atRename]),
  ];
}

/** Thousandths of a share of 0 … 1. */
function share(ratio: number): number {
  return Math.round(ratio * 1_000);
}

function restarts(
  fault: Fault,
  { everyMs, downMs }: { readonly everyMs: Span; readonly downMs: Span },
  majority: boolean,
): Nemesis {
  return storm({
    everyMs,
    lastMs: downMs,
    atOnceMax: 1,
    kinds: [
      startsAt(fault, 1, (context) => {
        const quorum = (context.servers >>> 1) + 1;
        const order = drawOrder(context);
        const count = majority
          ? context.random.between(quorum, context.servers)
          : context.random.between(1, Math.max(1, context.servers - quorum));
        return { target: hosts(...order.slice(0, count)) };
      }),
    ],
  });
}

const minorityRestartsOptions = {
  everyMs: withDefault<Span>([1_500, 4_000]),
  downMs: withDefault<Span>([200, 1_500]),
  only: optional<Only>(),
};

/** The options of `minorityRestarts()`. */
export interface MinorityRestartsOptions extends OptionsOf<typeof minorityRestartsOptions> {}

/** A minority of the servers restarts together (default every 1.5–4 s, down 0.2–1.5 s). */
export function minorityRestarts(options: MinorityRestartsOptions = {}): Nemesis {
  return limitable('minorityRestarts()', options, minorityRestartsOptions, (times) =>
    restarts(minorityRestart, times, false),
  );
}

const majorityRestartsOptions = {
  everyMs: withDefault<Span>([2_000, 5_000]),
  downMs: withDefault<Span>([100, 1_000]),
  only: optional<Only>(),
};

/** The options of `majorityRestarts()`. */
export interface MajorityRestartsOptions extends OptionsOf<typeof majorityRestartsOptions> {}

/** A majority of the servers, sometimes all, loses power together (default every 2–5 s, down 0.1–1 s). */
export function majorityRestarts(options: MajorityRestartsOptions = {}): Nemesis {
  return limitable('majorityRestarts()', options, majorityRestartsOptions, (times) =>
    restarts(majorityRestart, times, true),
  );
}

const outagesOptions = {
  /** Each period of this length has one outage (default 100 s). */
  perMs: withDefault(100_000),
  /** (default 25–35 s). */
  lastMs: withDefault<Span>([25_000, 35_000]),
  /** When the outage starts within its period (default: anywhere in the first half). */
  atMs: optional<Span>(),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `outages()`. */
export interface OutagesOptions extends OptionsOf<typeof outagesOptions> {}

/**
 * One server goes down in each `perMs`. The phases of healing end an outage that would last longer than the
 * faults.
 */
export function outages(options: OutagesOptions = {}): Nemesis {
  return limitable('outages()', options, outagesOptions, ({ perMs, lastMs, atMs }) =>
    outagesIn(perMs, lastMs, atMs ?? [0, perMs / 2]),
  );
}

function outagesIn(perMs: number, lastMs: Span, atMs: Span): Nemesis {
  if (!(perMs >= 1)) {
    throw new BadFaultError(`perMs is ${perMs}, and must be at least 1 ms.`, 'perMs: 100_000');
  }
  return {
    faults: [outage],
    drawEpisodes(context) {
      const drafts = [];
      for (let fromUs = 0; fromUs < context.faultPhaseUs; fromUs += perMs * 1_000) {
        const atUs = fromUs + drawUs(atMs, context.random);
        const durationUs = drawUs(lastMs, context.random);
        const target = hosts(drawServer(context));
        if (atUs < context.faultPhaseUs) {
          drafts.push({ when: { atUs }, durationUs, target, args: {}, fault: outage.id });
        }
      }
      return drafts;
    },
  };
}
