/** The faults of `--faults`. */
import { nearest } from '../../core/text/nearest.ts';
import type { Nemesis } from '../../sim/faults/faults.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { driftingClocks, jumpingWallClocks } from '../../sim/faults/nemesis/clocks.ts';
import { crashes, majorityRestarts, minorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { diskStalls, readErrors, writeErrors } from '../../sim/faults/nemesis/disk-io.ts';
import { damage, fsyncErrors, fullDisks } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { leaderChurn } from '../../sim/faults/nemesis/leader-churn.ts';
import * as links from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { drawFrom } from '../engine/author/faults.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { noFaults } from '../engine/project/variation.ts';

/** A plan draws them in this order, whatever order the user wrote. So add new ones at the end. */
export const namedFaults: ReadonlyMap<string, Nemesis> = new Map([
  ['crashes', crashes({ power: 0 })],
  ['power-cuts', crashes({ power: 1 })],
  ['leader-crashes', crashes({ leader: 1, power: 0 })],
  ['minority-restarts', minorityRestarts()],
  ['majority-restarts', majorityRestarts()],
  ['pauses', pauses()],
  ['partitions', partitions()],
  ['one-way-partitions', partitions({ kinds: { oneWay: 1 } })],
  ['isolated-leaders', partitions({ kinds: { isolatedLeader: 1 } })],
  ['bridges', partitions({ kinds: { bridge: 1 } })],
  ['flapping-links', links.flappingLinks()],
  ['lossy-links', links.lossyLinks()],
  ['slow-links', links.slowLinks()],
  ['duplicating-links', links.duplicatingLinks()],
  ['reordering-links', links.reorderingLinks()],
  ['drifting-clocks', driftingClocks()],
  ['jumping-wall-clocks', jumpingWallClocks()],
  ['fsync-stalls', fsyncStalls()],
  ['fsync-errors', fsyncErrors()],
  ['full-disks', fullDisks()],
  ['damage', damage()],
  ['client-crashes', clientFaults({ crash: 1 })],
  ['client-pauses', clientFaults({ pause: 1 })],
  ['leader-churn', leaderChurn()],
  ['read-errors', readErrors()],
  ['write-errors', writeErrors()],
  ['disk-stalls', diskStalls()],
]);

/** Also takes the spelling of scenario files, `lossyLinks`, and that of reports, `lossy`. */
function faultName(given: string, own: readonly string[]): string {
  const dashed = given.replaceAll(/(?<=[a-z])[A-Z]/g, '-$&').toLowerCase();
  for (const [name, { faults }] of namedFaults) if (name === dashed || faults[0]?.id === dashed) return name;
  if (own.includes(dashed)) return dashed;
  const names = [...namedFaults.keys()];
  const [near] = nearest(dashed, [...names, ...own], 1);
  throw new ScenarioError(
    `--faults has no fault "${given}".${near === undefined ? '' : ` The nearest is ${near}.`}`,
    `${names.join(', ')}, a fault that list NAME shows, or ${noFaults} alone`,
  );
}

/** Each once: those of the table, then the scenario's own. @throws ScenarioError for an unknown name */
export function faultNames(given: readonly string[], base: Scenario): string[] {
  const own = base.faults.map(({ id }) => id);
  const names = given.map((name) => faultName(name, own));
  return [...new Set([...namedFaults.keys(), ...own])].filter((name) => names.includes(name));
}

/** A fault that the table lacks is drawn as the scenario draws it. */
export function faultNamed(name: string, { faults, spec }: Scenario): Nemesis {
  return (
    namedFaults.get(name) ?? {
      faults: faults.filter(({ id }) => id === name),
      drawEpisodes: (context) =>
        (spec?.faults ?? []).flatMap((one) => drawFrom(one, context)).filter(({ fault }) => fault === name),
    }
  );
}
