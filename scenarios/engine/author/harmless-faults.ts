/** The faults that `vary: true` adds in some seeds. They take no host and no message away. */
import type { Random } from '../../../core/ports.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { wallJump } from '../../../sim/faults/nemesis/clocks.ts';
import { duplicatingLinks, reorderingLinks } from '../../../sim/faults/nemesis/links.ts';
import { startsAt, storm, type StormKind } from '../../../sim/faults/nemesis/storm.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import type { NetworkPlan } from '../../../sim/plan.ts';
import { drawTrigger, matched, type Moment } from '../../../sim/faults/targets.ts';
import type { ExtraFault } from './scenario.ts';

function drawJump(random: Random): { readonly deltaUs: number } {
  const mostMs = oneOf([2_000, 60_000, 3_600_000], random);
  return { deltaUs: random.between(-mostMs, mostMs) * 1_000 };
}

/** Half of all hosts jump at once, so that it also hits whoever leads or holds a lock just then. */
const jumpsAtAnyTime = startsAt(wallJump, 1, ({ servers, clients, random }) => ({
  target: { hosts: [...Array(servers + clients).keys()].filter(() => random.below(2) === 0) },
  args: drawJump(random),
}));

const afterFault: Moment = {
  match: { on: 'observation', kind: 'faultStarted' },
  delayUs: [0, 50_000],
  nthMax: 1,
};

/** A clock matters most while a timeout runs, and that is when another fault has just hit its host. */
const jumpsAfterFaults: StormKind = {
  fault: wallJump,
  weight: 1,
  draft: ({ random }, atUs, durationUs) => ({
    when: drawTrigger(afterFault, atUs, random),
    durationUs,
    target: matched,
    args: drawJump(random),
  }),
};

const jumps = (kind: StormKind): Nemesis =>
  storm({ everyMs: [200, 1_200], lastMs: [300, 2_000], kinds: [kind] });

const copies: ExtraFault = { nemesis: duplicatingLinks(), percent: 20 };
const reorderings: ExtraFault = { nemesis: reorderingLinks(), percent: 20 };

export const harmlessFaults: readonly ExtraFault[] = [
  { nemesis: jumps(jumpsAtAnyTime), percent: 25 },
  { nemesis: jumps(jumpsAfterFaults), percent: 45 },
  copies,
  reorderings,
];

/** A system may rely on it if its scenario has turned copies or reordering off. */
export function harmlessFaultsOn({
  duplicationPpm,
  reorderPpm,
}: Partial<NetworkPlan>): readonly ExtraFault[] {
  return harmlessFaults.filter(
    (one) => !(one === copies && duplicationPpm === 0) && !(one === reorderings && reorderPpm === 0),
  );
}
