/** `stormglass list`: prints the scenarios, what each one tries, and what it must reach. */
import { columns, counted, hanging, wrap } from '../../reports/words/figures.ts';
import { describeSources } from '../engine/campaign/describe-sources.ts';
import { defaultWatchdogMs } from '../engine/campaign/replies.ts';
import { loadConfig } from '../engine/project/config.ts';
import { acquireWorker } from '../engine/campaign/worker-thread.ts';
import type { ArgumentsOf } from './commands.ts';
import { pick, selectScenarios, userSources } from './select.ts';
import { serveName } from '../engine/project/scenario-ref.ts';
import type { ScenarioDescription } from '../engine/project/scenario-ref.ts';
import { Outlet } from '../engine/output/outlet.ts';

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
  // The user's scenarios come first; those of the catalogue can always be run by name. Bun runs no programs.
  if (args.scenario === undefined)
    sources.push({ from: 'catalogue', names: process.versions['bun'] === undefined ? [serveName] : [] });
  const scenarios = pick([], await describeSources(sources, acquireWorker, watchdogMs));
  // Loaded only on demand, because loading every planted bug takes a while.
  const names = args.all ? await import('./list-details.ts') : null;
  const tables = names?.nameTables();
  if (args.json) outlet.document({ schema: 1, scenarios: scenarios.map(toDocument), ...tables });
  else {
    outlet.say(formatList(scenarios));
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
  return { name, summary, minSeeds, properties, faults, reach: goals, from: ref.from, file: ref.file };
}

const goalsHint =
  'A coverage goal is a situation that at least one seed must reach. To see the goals, faults and properties of a scenario explained, run: npx stormglass list NAME';

function formatList(scenarios: readonly ScenarioDescription[]): string[] {
  const width = Math.max(0, ...scenarios.map((scenario) => scenario.name.length)) + 4;
  const linesOf = (scenario: ScenarioDescription): string[] => [
    ...hanging(`  ${scenario.name}`.padEnd(width), scenario.summary === '' ? '—' : scenario.summary),
    ...(scenario.goals.length === 0
      ? []
      : hanging(`${' '.repeat(width)}coverage goals: `, scenario.goals.map((goal) => goal.name).join(', '))),
  ];
  const own = scenarios.filter(({ ref }) => ref.from === 'file');
  const builtIn = scenarios.filter(({ ref }) => ref.from === 'catalogue');
  const isMixed = own.length > 0 && builtIn.length > 0;
  const hasGoals = scenarios.some(({ goals }) => goals.length > 0);
  return [
    ...own.flatMap(linesOf),
    ...(isMixed ? ['', 'Scenarios of the built-in Raft core'] : []),
    ...builtIn.flatMap(linesOf),
    '',
    ...(hasGoals ? [...wrap(goalsHint, columns), ''] : []),
    // The long catalogue has pushed them off the screen.
    ...(isMixed ? hanging('Yours: ', own.map(({ name }) => name).join(', ')) : []),
    `${counted(scenarios.length, 'scenario')}. Run one:  npx stormglass run ${scenarios[0]?.name ?? 'NAME'} --seeds 20`,
  ];
}
