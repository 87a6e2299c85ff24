/**
 * Fault model: an fsync may take seconds and then succeed (a full queue, a failing drive). Until then nothing
 * that it covers is durable, and the term may change. A stall longer than an election shows whether a replica
 * trusts a late completion although other entries were written since. Durable data is not damaged; for power
 * cuts see crashes.ts.
 */
import type { Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import { atTermChange, drawTrigger, hosts, matched, selected } from '../targets.ts';
import { fraction } from './number-rules.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import { inward, listOf, outward, someClients } from './partitions.ts';
import { drawOrder, drawUs, startsAt, storm, withDefaults } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

function stall(control: FaultControl, targets: readonly number[], episode: Episode): void {
  // Healing ends stalls on healed hosts only, so a random stall must end with the faults of the run.
  const untilUs = episode.args['untilUs'];
  const leftUs = (typeof untilUs === 'number' ? untilUs : Infinity) - control.nowUs();
  const durationUs = Math.min(episode.durationUs, leftUs);
  if (durationUs <= 0) return;
  for (const host of targets) control.stallFsync(host, durationUs);
}

function stalling(id: string, sentence: string): Fault {
  return {
    id,
    sentence,
    excuses: 'host-delay',
    start: stall,
    // The stall ends by itself.
    stop() {},
  };
}

export const fsyncStall = stalling('fsync-stall', 'Fsyncs of some servers hang for 0.2 to 5 s.');
export const leaderFsyncStall = stalling('fsync-stall-leader', 'Fsyncs of the leader hang.');
/**
 * Fsyncs wait from the moment at which a server takes over a higher term. The fsync of the term and the vote
 * is in flight then and waits too, so the vote is not durable for long.
 */
export const fsyncStallInVote = stalling(
  'fsync-stall-in-vote',
  'The fsyncs of a server start to hang when its term changes, so its vote takes long to reach the disk.',
);

/**
 * The current leader is cut off while its writes are stuck, and comes back before its disk does. So its
 * entries are replaced while their fsync is in flight.
 */
export const isolatedStalledLeader: Fault = {
  id: 'isolated-stalled-leader',
  sentence:
    'The leader is cut off from the network while its fsyncs hang. Its network recovers before its disk does.',
  start(control, targets, episode) {
    // A run that is written with exactly() may lack this argument. Its stall then has no valid length.
    const [longerUs = NaN] = listOf(episode, 'longerUs');
    stall(control, targets, { ...episode, durationUs: episode.durationUs + longerUs });
    const spared = listOf(episode, 'spared');
    outward(control, targets, spared, (from, to) => control.cut(from, to));
    inward(control, targets, spared, (from, to) => control.cut(from, to));
  },
  stop(control, targets, episode) {
    const spared = listOf(episode, 'spared');
    outward(control, targets, spared, (from, to) => control.mend(from, to));
    inward(control, targets, spared, (from, to) => control.mend(from, to));
  },
};

const isolatedStalledLeadersOptions = {
  /** Start to start (default 2–5 s). */
  everyMs: withDefault<Span>([2_000, 5_000]),
  /** How long they are cut off (default 0.5–1.2 s, so that the others elect a new leader). */
  lastMs: withDefault<Span>([500, 1_200]),
  /** How much longer their disk stalls (default 0.1–1.5 s). */
  longerMs: withDefault<Span>([100, 1_500]),
};

/** The options of `isolatedStalledLeaders()`. */
export interface IsolatedStalledLeadersOptions extends OptionsOf<typeof isolatedStalledLeadersOptions> {}

/** Leaders that are cut off with a stalled disk. */
export function isolatedStalledLeaders(options: IsolatedStalledLeadersOptions = {}): Nemesis {
  const { longerMs, ...times } = withDefaults(
    'isolatedStalledLeaders()',
    options,
    isolatedStalledLeadersOptions,
  );
  return storm({
    ...times,
    kinds: [
      startsAt(isolatedStalledLeader, 1, (context) => ({
        target: selected('leader'),
        args: {
          longerUs: drawUs(longerMs, context.random),
          untilUs: context.faultPhaseUs,
          spared: someClients(context),
        },
      })),
    ],
  });
}

const fsyncStallsOptions = {
  /** Start to start (default 1–4 s). */
  everyMs: withDefault<Span>([1_000, 4_000]),
  /** How long a stall lasts (default 0.2–5 s). */
  lastMs: withDefault<Span>([200, 5_000]),
  /** The share of stalls that hit the current leader (default 0.3). Set it to 0 if there is no leader. */
  leader: optional<number>(fraction),
  /** The share that begin with a change of term (default 0.2). Set it to 0 for Node programs. */
  inVote: optional<number>(fraction),
  /**
   * The services or replicas that it may hit (default: all). With it, the two shares are 0 by default,
   * because services have no leader and no terms.
   */
  only: optional<Only>(),
};

/** The options of `fsyncStalls()`. */
export interface FsyncStallsOptions extends OptionsOf<typeof fsyncStallsOptions> {}

/**
 */
export function fsyncStalls(options: FsyncStallsOptions = {}): Nemesis {
  const shares = options.only === undefined ? { leader: 0.3, inVote: 0.2 } : { leader: 0, inVote: 0 };
  return limitable(
    'fsyncStalls()',
    options,
    fsyncStallsOptions,
    ({ leader = shares.leader, inVote = shares.inVote, ...times }) => {
      const leaderWeight = Math.round(leader * 1_000);
      const inVoteWeight = Math.round(inVote * 1_000);
      return storm({
        ...times,
        kinds: [
          startsAt(fsyncStall, Math.max(0, 1_000 - leaderWeight - inVoteWeight), (context) => {
            const order = drawOrder(context);
            const count = context.random.between(1, Math.max(1, context.servers >>> 1));
            return { target: hosts(...order.slice(0, count)), args: { untilUs: context.faultPhaseUs } };
          }),
          startsAt(leaderFsyncStall, leaderWeight, (context) => ({
            target: selected('leader'),
            args: { untilUs: context.faultPhaseUs },
          })),
          {
            fault: fsyncStallInVote,
            weight: inVoteWeight,
            draft: (context, atUs, durationUs) => ({
              when: drawTrigger(atTermChange, atUs, context.random),
              durationUs,
              target: matched,
              args: { untilUs: context.faultPhaseUs },
            }),
          },
        ],
      });
    },
  );
}
