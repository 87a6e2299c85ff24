/**
 * `stormglass list --all`: every name that reports, repros and scenarios use, with a sentence from its
 * definition.
 */
import { barrierProperties, lockProperties, raftSafety } from '../../../properties/index.ts';
import { columns, hanging, wrap } from '../../../reports/words/figures.ts';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import { connectionsCut } from '../../../sim/faults/nemesis/connections.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import { bugs } from '../../bugs/all.ts';
import { catalogue } from '../../catalogue/index.ts';
import { builtInGoals } from '../../coverage-goals/built-in.ts';
import { coordinationSelectors } from '../../replica/coordination-selectors.ts';
import { raftSelectors } from '../../replica/raft-selectors.ts';
import { loadBugs } from '../../layer.ts';
import { paddedCells } from '../../../core/text/table.ts';

interface Named {
  readonly name: string;
  readonly sentence: string;
}

export interface NameTables {
  readonly properties: readonly Named[];
  /** The function that creates the fault; `null` for faults that every plan has. */
  readonly faults: readonly (Named & { readonly constructor: string | null })[];
  readonly reaches: readonly Named[];
  readonly selectors: readonly Named[];
  readonly bugs: readonly (Named & { readonly breaks: readonly string[]; readonly source: string })[];
}

export async function nameTables(): Promise<NameTables> {
  const ofLayers = await loadBugs();
  const ofCatalogue = catalogue.flatMap(({ scenario }) => scenario.properties);
  const properties = new Map(
    [
      ...raftSafety,
      ...lockProperties,
      ...barrierProperties,
      ...ofCatalogue,
      ...ofLayers.flatMap((one) => one.properties),
    ].map((one) => [one.id, one]),
  );
  const drawn = Object.entries(builtInFaults).flatMap(([constructor, faults]) =>
    faults.map(({ id, sentence = '' }) => ({ name: id, sentence, constructor })),
  );
  const withoutFunction = [restCutOff, connectionsCut].map(({ id, sentence = '' }) => ({
    name: id,
    sentence,
    constructor: null,
  }));
  return {
    properties: [...properties.values()].map(({ id, sentence }) => ({ name: id, sentence })),
    faults: [...drawn, ...withoutFunction],
    reaches: builtInGoals.map(({ name, sentence }) => ({ name, sentence })),
    selectors: Object.entries({ ...raftSelectors, ...coordinationSelectors }).map(([name, sentence]) => ({
      name,
      sentence,
    })),
    bugs: [...bugs, ...ofLayers.flatMap((one) => one.all)].map(({ id, mistake, breaks, source }) => ({
      name: id,
      sentence: mistake,
      breaks,
      source,
    })),
  };
}

export const goalsIntroduction =
  'A coverage goal is a situation that at least one seed must reach, so that a scenario cannot pass only because nothing interesting happened.';

const bugsIntroduction =
  'These bugs can be put into the built-in Raft or its client on purpose, to show that the checkers find them: npx stormglass run planted/ID. The properties in parentheses can report the bug. A server "sleeps" when its Raft group is idle and has stopped its heartbeats and election timers.';

/** The tables as text, 80 columns wide. */
export function formatTables({
  properties,
  faults,
  reaches: goals,
  selectors,
  bugs: planted,
}: NameTables): string[] {
  const constructors = [...new Set(faults.map((fault) => fault.constructor))];
  return [
    ...table('Properties: the rules that a run is checked against', properties),
    ...constructors.flatMap((constructor) =>
      table(
        constructor === null ? 'Faults that every run may have' : `Faults of ${constructor}()`,
        faults.filter((fault) => fault.constructor === constructor),
      ),
    ),
    ...table('Selectors: the roles at which a fault can be aimed', selectors),
    ...table('Coverage goals', goals, goalsIntroduction),
    ...table(
      'Planted bugs',
      planted.map(({ name, sentence, breaks }) => ({ name, sentence: `${sentence} (${breaks.join(', ')})` })),
      bugsIntroduction,
    ),
  ];
}

export function table(title: string, rows: readonly Named[], introduction?: string): string[] {
  if (rows.length === 0) return [];
  const names = paddedCells(rows.map(({ name }) => [name])).flat();
  const introduced = introduction === undefined ? [] : [...wrap(introduction, columns), ''];
  return [
    '',
    title,
    ...introduced,
    ...rows.flatMap(({ sentence }, i) => hanging(`  ${names[i]}  `, sentence)),
  ];
}
