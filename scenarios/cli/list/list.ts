/** `stormglass list`: prints one line for each scenario, with its name and the start of its summary. */
import { seedCommand } from '../../../reports/words/commands.ts';
import { counted, hanging } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { describeSources } from '../../engine/campaign/describe-sources.ts';
import { defaultWatchdogMs } from '../../engine/campaign/replies.ts';
import { loadConfig } from '../../engine/project/config.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { ArgumentsOf } from '../commands.ts';
import { pick, selectScenarios, userSources } from '../select.ts';
import type { ScenarioDescription } from '../../engine/project/scenario-ref.ts';
import { Outlet } from '../../engine/output/outlet.ts';
import { masked } from '../../engine/secrets/mask.ts';
import { scenariosOfLayers } from '../../layer.ts';

export async function list(args: ArgumentsOf<'list'>): Promise<number> {
  const outlet = new Outlet(args.color, args.json);
  const config = await loadConfig(process.cwd());
  const watchdogMs = config.config.eventLimitMs ?? defaultWatchdogMs;
  if (args.name !== undefined) {
    const one = (await selectScenarios([args.name], args.scenario, config, acquireWorker, watchdogMs))[0]!;
    const { nodes, clients, durationMs } = one.details ?? {};
    if (args.json)
      outlet.document({ schema: 1, scenarios: [{ ...toDocument(one), nodes, clients, durationMs }] });
    else outlet.say((await import('./list-details.ts')).formatOne(one));
    return 0;
  }
  const sources = userSources(args.scenario, config);
  // The user's scenarios come first; those of the catalogue can always be run by name.
  if (args.scenario === undefined)
    sources.push({
      from: 'catalogue',
      names: scenariosOfLayers().map(({ name }) => name),
    });
  const scenarios = pick([], await describeSources(sources, acquireWorker, watchdogMs));
  // Loaded only on demand, because loading every planted bug takes a while.
  const names = args.all ? await import('./list-details.ts') : null;
  const tables = await names?.nameTables();
  if (args.json) outlet.document({ schema: 1, scenarios: scenarios.map(toDocument), ...tables });
  else {
    // A pipe has no columns, and some terminals report 0.
    outlet.say(formatList(scenarios, args.scenario ?? null, process.stdout.columns || defaultColumns));
    if (tables !== undefined) outlet.say(names!.formatTables(tables));
  }
  return 0;
}

function toDocument({
  name,
  summary,
  minSeeds,
  properties,
  faults,
  goals,
  ref,
}: ScenarioDescription): object {
  return {
    name,
    summary,
    minSeeds,
    properties,
    faults,
    goals,
    from: ref.from,
    file: ref.file,
  };
}

/** Columns of the list where it does not go to a terminal. */
const defaultColumns = 100;
/** Columns that a summary gets at least, however long the names are and however narrow the terminal is. */
const summaryColumnsMin = 20;

/** Fits a summary into one line, and ends it with an ellipsis after the last whole word if it is too long. */
function summaryLine(summary: string, width: number): string {
  // A secret that is cut in two would no longer be recognised.
  const line = oneLine(masked(summary), width);
  return line === '' ? '—' : line.replace(/[,.:;]? \S*…$/, '…');
}

/** @param file the value of `--scenario`, which the suggested commands must repeat */
function formatList(scenarios: readonly ScenarioDescription[], file: string | null, width: number): string[] {
  const nameWidth = Math.max(0, ...scenarios.map((scenario) => scenario.name.length)) + 4;
  const summaryWidth = Math.max(summaryColumnsMin, width - nameWidth);
  const lineOf = ({ name, summary }: ScenarioDescription): string =>
    `  ${name}`.padEnd(nameWidth) + summaryLine(summary, summaryWidth);
  const own = scenarios.filter(({ ref }) => ref.from === 'file');
  const builtIn = scenarios.filter(({ ref }) => ref.from === 'catalogue');
  const isMixed = own.length > 0 && builtIn.length > 0;
  const first = scenarios[0]?.name ?? 'NAME';
  return [
    ...own.map(lineOf),
    ...(isMixed ? ['', 'Scenarios of the built-in Raft core'] : []),
    ...builtIn.map(lineOf),
    '',
    // The long catalogue has pushed them off the screen.
    ...(isMixed ? hanging('Yours: ', own.map(({ name }) => name).join(', ')) : []),
    `${counted(scenarios.length, 'scenario')}. Run one:  ${seedCommand('run', first, file)} --seeds 20`,
    `See one in full, with its faults and checks:  ${seedCommand('list', first, file)}`,
  ];
}
