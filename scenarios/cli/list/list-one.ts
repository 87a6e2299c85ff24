/** `stormglass list NAME`: describes one scenario. */
import { seedCommand } from '../../../reports/words/commands.ts';
import { columns, duration, hanging, label, wrap } from '../../../reports/words/figures.ts';
import type { Range } from '../../engine/author/scenario.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { plantedId, type ScenarioDescription } from '../../engine/project/scenario-ref.ts';
import { noFaults, splitName } from '../../engine/project/variation.ts';
import { knownSeedOf } from '../../bugs/known-seeds.ts';
import { namedFaults } from '../../catalogue/named-faults.ts';
import { goalsIntroduction, table } from './list-all.ts';

const rangeWords = (range: Range): string =>
  typeof range === 'number' ? String(range) : `${range[0]} to ${range[1]}, chosen by the seed`;

/** Explains the names of `--faults` that do not speak for themselves. */
const faultHints: Readonly<Record<string, string>> = {
  bridges: 'only one server connects two halves',
  damage: 'corrupted data on disk',
  'leader-churn': 'each new leader is soon cut off',
};

function howToChange(): string {
  const names = [...namedFaults.keys()].map((name) =>
    name in faultHints ? `${name} (${faultHints[name]})` : name,
  );
  return [
    'Add these flags to the command below.',
    '--nodes N sets the number of servers.',
    '--duration TIME sets how long faults may start, such as 60s.',
    `--faults ${noFaults} turns the faults off.`,
    `--faults A,B replaces the faults with those that you list. Choose from this scenario's own faults, or from these: ${names.join(', ')}. The names crash and crashes mean the same.`,
  ].join('\n');
}

export function formatOne({ ref, name, summary, goals, traits, details }: ScenarioDescription): string[] {
  const { nodes, clients, durationMs, properties, faults, addedFaults = [] } = details!;
  const file = ref.from === 'file' ? shownPath(ref.file) : null;
  const bug = file === null && splitName(name).base === name ? plantedId(name) : undefined;
  const seeds = bug === undefined ? '--seeds 20' : `--seed ${knownSeedOf(bug).seed}`;
  return [
    ...wrap(summary === '' ? name : `${name}: ${summary}`, columns),
    '',
    ...(file === null ? [] : [label('file') + file]),
    label('nodes') + rangeWords(nodes),
    label('clients') + rangeWords(clients),
    ...(durationMs === undefined
      ? []
      : [`${label('duration')}${duration(durationMs * 1_000)} of virtual time in which faults may start`]),
    ...table('Faults', faults),
    ...(addedFaults.length === 0
      ? []
      : ['', ...hanging('  ', `Some seeds also add these faults: ${addedFaults.join(', ')}.`)]),
    ...table('Properties', properties),
    ...table('Coverage goals', goals, goalsIntroduction),
    '',
    ...(file === null && !traits.isAsynchronous ? hanging('Change it:  ', howToChange()) : []),
    `Run it:     ${seedCommand('run', name, file)} ${seeds}`,
  ];
}
