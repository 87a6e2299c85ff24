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
import { checkAmounts, drawServer, drawWhole, onEachHost, startsAt, storm, stormOfChecked } from './storm.ts';
import type { Span } from './storm.ts';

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

/**
 * @param options.everyMs start to start (default 1.5–5 s)
 * @param options.lastMs until the server is started again (default 0.1–1.5 s)
 * @param options.only the services or replicas that it may hit (default: all)
 */
export function fsyncErrors(
  options: { readonly everyMs?: Span; readonly lastMs?: Span; readonly only?: Only } = {},
): Nemesis {
  const defaults = { everyMs: [1_500, 5_000], lastMs: [100, 1_500] } as const;
  const kinds = [startsAt(fsyncError, 1, (context) => ({ target: hosts(drawServer(context)) }))];
  return limitable('fsyncErrors()', options, defaults, (times) => storm({ ...times, kinds }));
}

/** So little that a write soon fails, and often in its middle. */
const LITTLE_ROOM = [0, 300] as const;

/**
 * @param options.everyMs start to start (default 1.5–5 s)
 * @param options.lastMs until there is room again (default 0.3–2 s)
 * @param options.restart whether the server is started again when there is room (default true)
 * @param options.roomBytes how many more bytes fit on the disk (default 0–20,000; without a restart 0–300)
 * @param options.only the services or replicas that it may hit (default: all)
 */
export function fullDisks(
  options: {
    readonly everyMs?: Span;
    readonly lastMs?: Span;
    readonly restart?: boolean;
    readonly roomBytes?: Span;
    readonly only?: Only;
  } = {},
): Nemesis {
  const roomBytes = options.restart === false ? LITTLE_ROOM : ([0, 20_000] as const);
  const defaults = { everyMs: [1_500, 5_000], lastMs: [300, 2_000], restart: true, roomBytes } as const;
  checkAmounts('fullDisks()', options, { roomBytes: orRange(count(0, 300)) });
  return limitable('fullDisks()', options, defaults, ({ everyMs, lastMs, ...chosen }) => {
    const kind = startsAt(chosen.restart ? diskFull : diskFullForAWhile, 1, (context) => ({
      target: hosts(drawServer(context)),
      args: { roomBytes: drawWhole(chosen.roomBytes, context.random) },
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

/**
 * Damage to durable data, on a minority of the servers that is drawn for each run (the fault atlas).
 * @param options.everyMs start to start (default 1–3 s)
 * @param options.downMs how long the server stays down (default 0.1–1 s)
 * @param options.misdirected the share of cases in which a write has landed in the wrong place; the others
 *   are bit rot (default 0.3)
 */
export function damage(
  options: {
    readonly everyMs?: Span;
    readonly downMs?: Span;
    readonly misdirected?: number;
    readonly only?: Only;
  } = {},
): Nemesis {
  const defaults = { everyMs: [1_000, 3_000], downMs: [100, 1_000], misdirected: 0.3 } as const;
  checkAmounts('damage()', options, { misdirected: fraction });
  return limitable('damage()', options, defaults, ({ everyMs, downMs, misdirected }) => {
    const weight = Math.round(misdirected * 1_000);
    return stormOfChecked({
      everyMs,
      lastMs: downMs,
      kinds: [startsAt(rotted, 1_000 - weight, drawDamaged), startsAt(misdirectedWrite, weight, drawDamaged)],
    });
  });
}

/**
 * Snapshots of servers in the fault atlas rot while those servers run.
 * @param options.everyMs start to start (default 0.5–2 s)
 */
export function rottingSnapshots(options: { readonly everyMs?: Span; readonly only?: Only } = {}): Nemesis {
  const kinds = [startsAt(snapshotRotted, 1, (context) => ({ target: drawAtlas(context) }))];
  return limitable('rottingSnapshots()', options, { everyMs: [500, 2_000] }, ({ everyMs }) =>
    storm({ everyMs, lastMs: [1, 1], kinds }),
  );
}
