/** The faults of production, and those that a storage system must survive as well. */
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { silentConnections } from '../../../sim/faults/nemesis/connections.ts';
import { crash, crashes, majorityRestarts, powerCut } from '../../../sim/faults/nemesis/crashes.ts';
import { diskFullForAWhile, fsyncErrors, fullDisks } from '../../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStall } from '../../../sim/faults/nemesis/disks.ts';
import { serversNamed } from '../../../sim/faults/nemesis/only.ts';
import { drawServer, drawUs, drawWhole } from '../../../sim/faults/nemesis/storm.ts';
import { drawTrigger, hosts, inFsync } from '../../../sim/faults/targets.ts';
import { production } from '../production/production.ts';

/** In a third of runs, the disk of the spare runs full at some write of its first start. */
const fullDiskAtJoin: Nemesis = {
  faults: [diskFullForAWhile],
  drawEpisodes(context) {
    const { random } = context;
    const episode = {
      fault: diskFullForAWhile.id,
      when: { atUs: 1 },
      durationUs: drawUs([4_000, 12_000], random),
      target: hosts(...serversNamed(context, 'spare')),
      args: { roomBytes: drawWhole([0, 700], random) },
    };
    return random.below(3) === 0 ? [episode] : [];
  },
};

/**
 * In a third of runs, all replicas go down while one of them syncs a write, and stay down until the clients
 * have given up. That write may or may not survive.
 */
const blackout: Nemesis = {
  faults: [crash, powerCut],
  drawEpisodes(context) {
    const { random } = context;
    const episode = {
      fault: (random.below(2) === 0 ? crash : powerCut).id,
      when: drawTrigger(inFsync, drawUs([1_000, 12_000], random), random),
      durationUs: drawUs([5_500, 8_000], random),
      target: hosts(...serversNamed(context, undefined)),
      args: {},
    };
    return random.below(3) === 0 ? [episode] : [];
  },
};

/**
 * In a third of runs, the disk of one replica stalls for seconds, and then its power fails. Otherwise data is
 * unsynced for milliseconds only, and a replica that acknowledges it too early is seldom caught.
 */
const powerCutInStall: Nemesis = {
  faults: [fsyncStall, powerCut],
  drawEpisodes(context) {
    const { random } = context;
    const target = hosts(drawServer(context));
    const atUs = drawUs([2_000, 12_000], random);
    const stalledUs = drawUs([1_000, 3_000], random);
    const downUs = drawUs([100, 1_000], random);
    const episodes = [
      { fault: fsyncStall.id, when: { atUs }, durationUs: stalledUs + downUs, target, args: {} },
      { fault: powerCut.id, when: { atUs: atUs + stalledUs }, durationUs: downUs, target, args: {} },
    ];
    return random.below(3) === 0 ? episodes : [];
  },
};

/** A restart hides a hang, so each of these faults is absent from more than half of the runs. */
const seldom = { everyMs: [1, 50_000] } as const;

export const faults = (): readonly Nemesis[] => [
  // The fault sweep does not know the protocol of the core.
  ...production({ without: ['sweep'] }),
  crashes({ ...seldom, power: 1, aimedAtFsync: 1 }),
  majorityRestarts(seldom),
  fullDisks(seldom),
  fsyncErrors(seldom),
  fullDiskAtJoin,
  blackout,
  powerCutInStall,
  // Those of `production()` spare the clients, but ours must notice the silence, too.
  silentConnections({ everyMs: [1, 20_000] }),
];
