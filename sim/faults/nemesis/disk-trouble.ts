/**
 * Disks that fail: fsyncs that report an error, no room, and damage to durable bytes (sim/disk/disk.ts,
 * sim/disk/damage.ts).
 *
 * Fault model: a process whose disk has failed must stop, and its operator starts it again when the disk
 * works. So these faults end with a restart, unless the program is meant to live on. Only a minority of the
 * hosts, the plan’s fault atlas, gets damage to durable data. Damage shows at the next boot, so the host goes
 * down with it. A snapshot may be read earlier, so it also rots while the host runs. The other hosts lose
 * only what was not durable.
 */
import type { DrawContext, EpisodeDraft, Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Target } from '../../plan.ts';
import { hosts } from '../targets.ts';
import { count, fraction, orRange } from './number-rules.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import { drawServer, drawWhole, onEachHost, startsAt, storm, stormOfChecked } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

function restart(control: FaultControl, host: number): void {
  control.crash(host, false);
  control.restart(host);
}

export const fsyncError = onEachHost(
  {
    id: 'fsync-error',
    sentence: 'The fsyncs of a server fail for a while. The server is restarted when its disk works again.',
  },
  (control, host) => control.failFsyncs(host, true),
  (control, host) => {
    control.failFsyncs(host, false);
    restart(control, host);
  },
);

export const diskFull = onEachHost(
  {
    id: 'disk-full',
    sentence: "A server's disk is almost full. The server is restarted when there is room again.",
  },
  (control, host, episode) => control.fillDisk(host, Number(episode.args['roomBytes'] ?? 0)),
  (control, host) => {
    control.freeSpace(host);
    restart(control, host);
  },
);

export const diskFullForAWhile = onEachHost(
  {
    id: 'disk-full-for-a-while',
    sentence: "A server's disk is almost full for a while, and the server is not restarted.",
  },
  (control, host, episode) => control.fillDisk(host, Number(episode.args['roomBytes'] ?? 0), false),
  (control, host) => control.freeSpace(host),
);

function damaging(id: 'rot' | 'misdirected-write', sentence: string): Fault {
  return onEachHost(
    { id, sentence, damages: true },
    (control, host, episode) => {
      control.crash(host, episode.args['power'] === 1);
      control.damage(host, id);
    },
    (control, host) => control.restart(host),
  );
}

export const rotted = damaging(
  'rot',
  'A server goes down, and restarts with corrupted bytes on its disk (bit rot).',
);
export const misdirectedWrite = damaging(
  'misdirected-write',
  'A server goes down, and restarts with a disk on which a synced write has landed in the wrong place.',
);

export const snapshotRotted = onEachHost(
  { id: 'snapshot-rot', sentence: 'A snapshot file is corrupted while its server runs.', damages: true },
  (control, host) => control.damage(host, 'snapshot-rot'),
  // The damage stays.
  () => {},
);

const fsyncErrorsOptions = {
  /** Start to start (default 1.5–5 s). */
  everyMs: withDefault<Span>([1_500, 5_000]),
  /** Until the server is started again (default 0.1–1.5 s). */
  lastMs: withDefault<Span>([100, 1_500]),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `fsyncErrors()`. */
export interface FsyncErrorsOptions extends OptionsOf<typeof fsyncErrorsOptions> {}

/**
 */
export function fsyncErrors(options: FsyncErrorsOptions = {}): Nemesis {
  const kinds = [startsAt(fsyncError, 1, (context) => ({ target: hosts(drawServer(context)) }))];
  return limitable('fsyncErrors()', options, fsyncErrorsOptions, (times) => storm({ ...times, kinds }));
}

/** So little that a write soon fails, and often in its middle. */
const LITTLE_ROOM = [0, 300] as const;

const fullDisksOptions = {
  /** Start to start (default 1.5–5 s). */
  everyMs: withDefault<Span>([1_500, 5_000]),
  /** Until there is room again (default 0.3–2 s). */
  lastMs: withDefault<Span>([300, 2_000]),
  /** Whether the server is started again when there is room (default true). */
  restart: withDefault(true),
  /** How many more bytes fit on the disk (default 0–20,000; without a restart 0–300). */
  roomBytes: optional<Span>(orRange(count(0, 300))),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `fullDisks()`. */
export interface FullDisksOptions extends OptionsOf<typeof fullDisksOptions> {}

/**
 */
export function fullDisks(options: FullDisksOptions = {}): Nemesis {
  return limitable('fullDisks()', options, fullDisksOptions, ({ everyMs, lastMs, ...chosen }) => {
    const { roomBytes = chosen.restart ? [0, 20_000] : LITTLE_ROOM } = chosen;
    const kind = startsAt(chosen.restart ? diskFull : diskFullForAWhile, 1, (context) => ({
      target: hosts(drawServer(context)),
      args: { roomBytes: drawWhole(roomBytes, context.random) },
    }));
    return storm({ everyMs, lastMs, kinds: [kind] });
  });
}

/** One of the servers whose data may be damaged. A group of one or two has no minority, so it has none. */
function drawAtlas({ atlas, random }: DrawContext): Target {
  return atlas.length === 0 ? hosts() : hosts(atlas[random.below(atlas.length)] as number);
}

const drawDamaged = (context: DrawContext): Pick<EpisodeDraft, 'target' | 'args'> => ({
  target: drawAtlas(context),
  args: { power: context.random.below(2) },
});

const damageOptions = {
  /** Start to start (default 1–3 s). */
  everyMs: withDefault<Span>([1_000, 3_000]),
  /** How long the server stays down (default 0.1–1 s). */
  downMs: withDefault<Span>([100, 1_000]),
  /**
   * The share of cases in which a write has landed in the wrong place; the others are bit rot (default 0.3).
   */
  misdirected: withDefault(0.3, fraction),
  only: optional<Only>(),
};

/** The options of `damage()`. */
export interface DamageOptions extends OptionsOf<typeof damageOptions> {}

/** Damage to durable data, on a minority of the servers that is drawn for each run (the fault atlas). */
export function damage(options: DamageOptions = {}): Nemesis {
  return limitable('damage()', options, damageOptions, ({ everyMs, downMs, misdirected }) => {
    const weight = Math.round(misdirected * 1_000);
    return stormOfChecked({
      everyMs,
      lastMs: downMs,
      kinds: [startsAt(rotted, 1_000 - weight, drawDamaged), startsAt(misdirectedWrite, weight, drawDamaged)],
    });
  });
}

const rottingSnapshotsOptions = {
  /** Start to start (default 0.5–2 s). */
  everyMs: withDefault<Span>([500, 2_000]),
  only: optional<Only>(),
};

/** The options of `rottingSnapshots()`. */
export interface RottingSnapshotsOptions extends OptionsOf<typeof rottingSnapshotsOptions> {}

/** Snapshots of servers in the fault atlas rot while those servers run. */
export function rottingSnapshots(options: RottingSnapshotsOptions = {}): Nemesis {
  const kinds = [startsAt(snapshotRotted, 1, (context) => ({ target: drawAtlas(context) }))];
  return limitable('rottingSnapshots()', options, rottingSnapshotsOptions, ({ everyMs }) =>
    storm({ everyMs, lastMs: [1, 1], kinds }),
  );
}
