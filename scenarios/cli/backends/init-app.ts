/** `stormglass init app`: writes the scenario of the project in the current folder, and tries it. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { isAdviceForEnding } from '../../../sim/programs/index.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { appFiles, nightlyFile, pullRequestFile, scenarioFile } from '../../backends/init-app/app-files.ts';
import type { App } from '../../backends/init-app/app.ts';
import { whyCannotRun } from '../../backends/init-app/cannot-run.ts';
import { firstGuess, makeApp } from '../../backends/init-app/make-app.ts';
import { addCommand, installedFor } from '../../programs/project/manifest.ts';
import { onDocument } from '../../backends/init-app/notes.ts';
import { Project } from '../../programs/project/project.ts';
import { readProject, type Choices, type Reading } from '../../backends/init-app/read-app.ts';
import { scenarioText } from '../../backends/init-app/scenario-text.ts';
import { maskFor } from '../../backends/init-app/tries/private-mask.ts';
import { failureOf, lineToEdit, successOf } from '../../backends/init-app/tries/result-words.ts';
import type { Tried } from '../../backends/init-app/tries/tried.ts';
import { isPackageName } from '../../programs/services/module-options.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { addAgentsSection, agentsFile, hasAgentsSection } from './init-agents.ts';
import { AppFolder } from './init-app-folder.ts';
import { prepareFirstRun, tryCandidates } from './init-app-tries.ts';
import { headed, paragraphs, summaryOf } from './init-app-words.ts';
import { checkedFolder } from '../init/init-files.ts';
import { choosePackage } from './init-package.ts';

interface Options extends Choices {
  /** Adds the section for coding agents to AGENTS.md. If the scenario exists, nothing else is written. */
  readonly agents?: boolean;
  /** False: it runs nothing, and writes the first candidates. */
  readonly start?: boolean;
  /** The packages whose addons may load, besides those that are known to work. */
  readonly addons?: readonly string[] | undefined;
  /** The package of the workspace. */
  readonly package?: string | undefined;
}

/** @throws InputError those of `checkedFolder`, `choosePackage`, `writeScenario` and `addAgentsSection` */
export async function initApp(
  given: string,
  { package: member, ...options }: Options,
  outlet: Outlet,
): Promise<number> {
  const folder = checkedFolder(given);
  const { compose, entry, service } = options;
  const wrong = options.addons?.find((name) => !isPackageName(name));
  if (wrong !== undefined)
    throw new InputError('BAD_OPTION', `--addons takes the name of one package; got "${wrong}".`, [
      'try: npx stormglass init app --addons re2 --addons snappy',
    ]);
  const chosen = await choosePackage(member, entry !== undefined || service !== undefined);
  if (chosen === undefined) return initHere(folder, options, outlet);
  const start = process.cwd();
  const paths = {
    compose: compose?.map((path) => resolve(path)),
    entry: entry && resolve(existsSync(entry) ? '.' : chosen.folder, entry),
  };
  const path = slashed(relative(start, chosen.folder)) || '.';
  outlet.say(
    paragraphs('Package:', [`${chosen.name}. The paths and commands below are for its folder: cd ${path}`]),
  );
  // Programs start in the folder of the command, as they do with `npm start`.
  process.chdir(chosen.folder);
  try {
    return await initHere(folder, { ...options, ...paths }, outlet);
  } finally {
    process.chdir(start);
  }
}

async function initHere(folder: string, options: Options, outlet: Outlet): Promise<number> {
  const scenario = `${folder}/${scenarioFile}`;
  const command = `npx stormglass init app${folder === 'stormglass' ? '' : ` --dir ${folder}`}`;
  const last =
    options.agents && existsSync(scenario)
      ? [`Yours:      ${scenario} stays as it is`]
      : await writeScenario(folder, options, command, outlet);
  if (options.agents) {
    const has = addAgentsSection(agentsFile) ? 'now has a' : 'already has its';
    outlet.say([`Agents:     ${agentsFile} ${has} section on Stormglass`]);
  } else if (!hasAgentsSection(agentsFile)) {
    outlet.say([`Agents:     ${command} --agents adds a section to ${agentsFile}`]);
  }
  outlet.say(last);
  return exitCodes.held;
}

/** @returns the last lines to print. @throws InputError those of `readProject` and `AppFolder` */
async function writeScenario(
  folder: string,
  options: Options,
  command: string,
  outlet: Outlet,
): Promise<string[]> {
  const project = new Project(process.cwd());
  const local = (path: string): string => slashed(relative('.', path));
  const { service, addons, start = true } = options;
  const choices = {
    compose: options.compose?.map(local),
    entry: options.entry && local(options.entry),
    service,
  };
  const reading = readProject(project, folder, choices);
  const filesOf = (app: App) => appFiles(app, folder, slashed(relative(project.top, project.root)));
  const first = firstGuess(reading, addons);
  const firstApp = makeApp(reading, first);
  const target = new AppFolder(folder, filesOf(firstApp));
  const refusal = whyCannotRun(reading, first.start.given);
  if (refusal !== undefined) outlet.say([...paragraphs('Cannot run:', [refusal]), '']);
  const canTry = start && refusal === undefined && preparationsOf(reading, firstApp).length === 0;
  const { guess, tried, notes } = canTry
    ? await tryCandidates(reading, first, (app) => target.write(filesOf(app)), outlet)
    : { guess: first, tried: null, notes: [] };
  const app = makeApp(reading, guess);
  const files = filesOf(app);
  const scenario = `${folder}/${scenarioFile}`;
  const { configured } = target;
  const ofDocument = tried?.router?.routes === 0 ? onDocument(project, folder, app.url) : [];
  outlet.say([
    ...summaryOf(app, guess, tried?.router),
    '',
    ...target.write(files),
    '',
    ...[...notes, ...app.notes, ...ofDocument].flatMap((note) => [...paragraphs('Note:', [note]), '']),
    ...paragraphs(
      'Yours:',
      configured ? [`${configured} stays as it is; add '${scenario}' to its scenarios`] : [],
    ),
    files.some(({ path }) => path === nightlyFile)
      ? `In CI:      move ${folder}/${pullRequestFile} and ${nightlyFile} to .github/workflows/`
      : 'In CI:      no workflow was written, because the path of this folder has "${{"',
  ]);
  const run = `npx stormglass run${configured === undefined ? '' : ` --scenario ${scenario}`} --seeds 5`;
  if (tried !== null) return resultOf(reading, tried, notes, run);
  if (refusal !== undefined) return ['', ...paragraphs('Not tried:', [refusal])];
  const flags = Object.entries({ ...choices, addons }).flatMap(([name, values = []]) =>
    [values].flat().map((value) => `--${name} ${value}`),
  );
  return [
    '',
    `Not tried:  ${start ? 'the application cannot start before these commands.' : 'the scenario has the first guess for each setting.'}`,
    ...headed('First:', preparationsOf(reading, app)),
    ...headed('Then:', [start ? [command, ...flags].join(' ') : run]),
  ];
}

/** The commands that the owner must run, because `init app` installs and builds nothing. */
function preparationsOf({ project, manifest }: Reading, { manager, missingPackages, builds }: App): string[] {
  const dependencies = Object.keys(manifest.dependencies);
  const isBare = dependencies.length > 0 && !dependencies.some((name) => installedFor(project, name));
  const install = isBare ? [`${manager.name} install`] : [];
  return [
    ...(missingPackages.length > 0 ? [addCommand(manager, missingPackages)] : install),
    ...builds.filter(({ isDone }) => !isDone).map(({ command }) => command),
  ];
}

async function resultOf(
  { project, folder }: Reading,
  tried: Tried,
  notes: readonly string[],
  run: string,
): Promise<string[]> {
  const scenario = `${folder}/${scenarioFile}`;
  const hasSetUp = tried.failure === null && tried.app.setup.length > 0;
  const ofSetUp = hasSetUp ? (await prepareFirstRun(scenario)).map(maskFor(project)) : [];
  const errors = [...ofSetUp.filter((line) => !isAdviceForEnding(line)), ...failureOf(tried, notes)];
  if (errors.length === 0)
    return [...headed('Then:', [run]), '', ...paragraphs('Result:', [successOf(tried)])];
  const text = scenarioText(tried.app, folder);
  const line = lineToEdit(tried, text);
  const edit =
    line === undefined ? [] : [`${scenario}:${line}`, text.split('\n')[line - 1]!.trim().slice(0, 68)];
  return ['', ...paragraphs('Failed:', errors), ...headed('Edit:', edit)];
}
