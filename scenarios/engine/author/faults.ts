/** Flattens the faults of a scenario to one list of fault classes, and draws their episodes. */
import type { DrawContext, EpisodeDraft, Fault, Nemesis } from '../../../sim/faults/faults.ts';
import { powerCut } from '../../../sim/faults/nemesis/crashes.ts';
import { microseconds } from '../../../sim/faults/nemesis/number-rules.ts';
import { partition, partitionOneWay, restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { checkNumbers } from './check-numbers.ts';

function isNemesis(item: Fault | Nemesis): item is Nemesis {
  return 'drawEpisodes' in item;
}

/** Whether it is a ready-made mix, such as `raftFaults()`, which chooses among its classes by itself. */
export function isMix(item: Fault | Nemesis): boolean {
  return 'counter' in item || 'choosesFaults' in item;
}

/**
 * The fault classes of a scenario, each once. If a quorum is healed first, the class that cuts off the other
 * hosts is included.
 * @throws ScenarioError if an item is not a fault, if two classes have the same id, or if nothing draws a
 *   class
 */
export function flattenFaults(
  scenario: string,
  items: readonly (Fault | Nemesis)[],
  healsQuorum: boolean,
): readonly Fault[] {
  if (!Array.isArray(items as unknown)) {
    throw new ScenarioError(
      `scenario "${scenario}": faults takes an array; got ${typeof items === 'function' ? 'a function' : typeof items}.`,
      'Write faults: [crashes()], or faults: production().',
    );
  }
  const byId = new Map<string, Fault>();
  if (healsQuorum) byId.set(restCutOff.id, restCutOff);
  for (const item of items) {
    if (typeof item !== 'object' || item === null) {
      throw new ScenarioError(
        `scenario "${scenario}": faults holds ${item === null ? 'null' : `a ${typeof item}`}.`,
        'Write faults: [partitions()], with the brackets of the call.',
      );
    }
    if (Array.isArray(item)) {
      throw new ScenarioError(
        `scenario "${scenario}": faults holds an array.`,
        'Spread it: faults: [...production(), childKills()].',
      );
    }
    if (!isNemesis(item) && item.draw === undefined) {
      throw new ScenarioError(
        `scenario "${scenario}": fault "${item.id}" has no draw().`,
        'Add a draw() that returns its episodes, or put the fault into a nemesis.',
      );
    }
    for (const fault of isNemesis(item) ? item.faults : [item]) {
      checkNumbers(`the fault "${fault.id}"`, fault, { tickEveryUs: microseconds });
      const known = byId.get(fault.id);
      if (known !== undefined && known !== fault) {
        throw new ScenarioError(
          `scenario "${scenario}": two fault classes are called "${fault.id}".`,
          'Give each fault class its own id.',
        );
      }
      byId.set(fault.id, fault);
    }
  }
  return [...byId.values()];
}

/** A second run adds these to the plan of a seed, whichever faults the scenario has. */
const finishing = [partition, partitionOneWay, powerCut];

interface HasFaults {
  readonly faults: readonly Fault[];
  readonly extraFaults?: readonly Fault[];
}

/** The fault classes that a plan of the scenario may name. */
export function knownFaults({ faults, extraFaults = [] }: HasFaults): readonly Fault[] {
  const others = [...new Set([...finishing, ...extraFaults])];
  return [...faults, ...others.filter(({ id }) => !faults.some((own) => own.id === id))];
}

/** False if a fault class of the user has taken the id of one that second runs need. */
export function canFinish({ faults }: HasFaults): boolean {
  return faults.every((own) =>
    finishing.every(({ id, sentence }) => own.id !== id || own.sentence === sentence),
  );
}

/** @throws ScenarioError if a time of the episode is not a whole number of microseconds */
function checkTimes({ fault, when, durationUs }: EpisodeDraft & { readonly fault: string }): void {
  const times = 'atUs' in when ? { atUs: when.atUs } : { afterUs: when.afterUs, delayUs: when.delayUs };
  for (const [name, us] of Object.entries({ ...times, durationUs })) {
    if (Number.isSafeInteger(us) && us >= 0) continue;
    throw new ScenarioError(
      `fault "${fault}" drew an episode whose ${name} is ${us}.`,
      'Draw whole microseconds, 0 or more.',
    );
  }
}

/**
 * Draws the episodes of one item of a scenario's faults.
 * @throws ScenarioError if an episode has an invalid time
 */
export function drawFrom(
  item: Fault | Nemesis,
  context: DrawContext,
): readonly (EpisodeDraft & { readonly fault: string })[] {
  const drafts = isNemesis(item)
    ? item.drawEpisodes(context)
    : (item.draw?.(context) ?? []).map((draft) => ({ ...draft, fault: item.id }));
  for (const draft of drafts) checkTimes(draft);
  return drafts;
}

/**
 * By fault class: how many servers may be down or not ready once it has struck. A plan does not say which
 * entry of `faults` has drawn an episode, so of several entries the one with the highest limit counts.
 */
export function awayLimits(
  items: readonly (Fault | Nemesis)[],
  servers: number,
): ReadonlyMap<string, number> {
  const limits = new Map<string, number>();
  for (const item of items) {
    const limit = (isNemesis(item) ? item.awayMax?.(servers) : undefined) ?? Infinity;
    for (const { id } of isNemesis(item) ? item.faults : [item])
      limits.set(id, Math.max(limit, limits.get(id) ?? 0));
  }
  return new Map([...limits].filter(([, limit]) => limit < Infinity));
}
