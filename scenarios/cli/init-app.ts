/** `stormglass init app`: reads the project in the current folder, and writes its scenario. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { visibleInLine } from '../../core/text/visible.ts';
import { exitCodes } from '../../reports/result/verdict.ts';
import { wrap } from '../../reports/words/figures.ts';
import { slashed } from '../../sim/platform/real-paths.ts';
import { appFiles, nightlyFile, pullRequestFile, scenarioFile } from '../backend/init-app/app-files.ts';
import type { App } from '../backend/init-app/app.ts';
import { addCommand } from '../backend/init-app/manifest.ts';
import { Project } from '../backend/init-app/project.ts';
import { readApp, type Choices } from '../backend/init-app/read-app.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import { addAgentsSection, agentsFile, hasAgentsSection } from './init-agents.ts';
import { checkedFolder, writeNew } from './init-files.ts';
import { choosePackage } from './init-package.ts';

const column = 12;

interface Options extends Choices {
  /** Adds the section for coding agents to AGENTS.md. If the scenario exists, nothing else is written. */
  readonly agents?: boolean;
  /** The package of the workspace. */
  readonly member?: string | undefined;
}

/** @throws InputError those of `checkedFolder`, `choosePackage`, `writeScenario` and `addAgentsSection` */
export async function initApp(
  given: string,
  { member, ...options }: Options,
  outlet: Outlet,
): Promise<number> {
  const folder = checkedFolder(given);
  const { compose, entry, service } = options;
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
    return initHere(folder, { ...options, ...paths }, outlet);
  } finally {
    process.chdir(start);
  }
}

function initHere(folder: string, { agents = false, ...choices }: Options, outlet: Outlet): number {
  const scenario = `${folder}/${scenarioFile}`;
  if (agents && existsSync(scenario)) outlet.say([`Yours:      ${scenario} stays as it is`]);
  else writeScenario(folder, choices, outlet);
  if (agents) {
    const has = addAgentsSection(agentsFile) ? 'now has a' : 'already has its';
    outlet.say([`Agents:     ${agentsFile} ${has} section on Stormglass`]);
  } else if (!hasAgentsSection(agentsFile)) {
    const dir = folder === 'stormglass' ? '' : ` --dir ${folder}`;
    outlet.say([`Agents:     npx stormglass init app${dir} --agents adds a section to ${agentsFile}`]);
  }
  return exitCodes.held;
}

/** Writes all files or none. @throws InputError those of `readApp` and `writeNew` */
function writeScenario(folder: string, { compose, entry, service }: Choices, outlet: Outlet): void {
  const project = new Project(process.cwd());
  const local = (path: string): string => slashed(relative('.', path));
  const app = readApp(project, folder, {
    compose: compose?.map(local),
    entry: entry && local(entry),
    service,
  });
  const files = appFiles(app, folder, slashed(relative(project.top, project.root)));
  const { written, configured } = writeNew('app', folder, files, '*.scenario.mjs');
  const scenario = `${folder}/${scenarioFile}`;
  const install = app.missingPackages.length === 0 ? [] : [addCommand(app.manager, app.missingPackages)];
  const builds = app.builds.filter(({ isDone }) => !isDone).map(({ command }) => command);
  const calls = app.document === undefined ? ['# give the clients work: see "Calls:" above'] : [];
  outlet.say([
    ...paragraphs('Read:', [app.read.join(', ')]),
    ...paragraphs('Hosts:', hostsOf(app)),
    ...paragraphs('Set-up:', setupOf(app)),
    ...paragraphs('Calls:', [callsOf(app, folder), ...offerOf(app)]),
    ...paragraphs('Login:', loginOf(app, folder)),
    '',
    ...written,
    '',
    ...app.notes.flatMap((note) => [...paragraphs('Note:', [note]), '']),
    ...(configured === undefined
      ? []
      : paragraphs('Yours:', [`${configured} stays as it is; add '${scenario}' to its scenarios`])),
    ...[...install, ...builds, ...calls].map(
      (command, at) => (at === 0 ? 'First:' : '').padEnd(column) + command,
    ),
    `Then:       npx stormglass run${configured === undefined ? '' : ` --scenario ${scenario}`} --seeds 5`,
    files.some(({ path }) => path === nightlyFile)
      ? `In CI:      move ${folder}/${pullRequestFile} and ${nightlyFile} to .github/workflows/`
      : 'In CI:      no workflow was written, because the path of this folder has "${{"',
  ]);
}

function paragraphs(head: string, texts: readonly string[]): string[] {
  return texts
    .flatMap((text) => wrap(visibleInLine(text), 80 - column))
    .map((line, at) => (at === 0 ? head : '').padEnd(column) + line);
}

function hostsOf({ main, workers, servers, stubs }: App): string[] {
  return [
    `${main.host}: ${main.run} (found by ${main.from})${servers.length > 0 ? ', two replicas' : ''}`,
    ...workers.map(({ host, run }) => `${host}: ${run}`),
    ...servers.map(({ host, title }) => `${host}: ${title}`),
    ...stubs.map(({ host, variables }) => `${host}: a stub for ${variables.join(', ')}`),
  ];
}

function setupOf({ servers, upAndDown, setup }: App): string[] {
  const schema = servers.flatMap((server) => server.schema);
  return [
    ...(schema.length > 2 ? [`${schema.length} files of SQL, up to ${schema.at(-1)}`] : schema),
    ...(upAndDown === undefined ? [] : [`the files of SQL in ${upAndDown.folder}`]),
    ...setup.map(({ run, args, ready }) => [run, ...args].join(' ') + (ready ? ', until it listens' : '')),
  ];
}

function callsOf({ document, drafted, login, url, firstPath, apiTests }: App, folder: string): string {
  const record = `"npx stormglass record -- ${apiTests ?? 'COMMAND'}"`;
  if (document === undefined)
    return `only GET ${firstPath}, because no OpenAPI document was found, and your sources show the fields of no write. That tests little. Record your API tests with ${record}, or add what your users do to ${folder}/client.mjs.`;
  const where = 'file' in document ? document.file : url + document.path;
  const source =
    drafted.length > 0 && 'file' in document
      ? `from the routes in your sources, because no OpenAPI document was found. ${where} lists ${drafted.length}.${apiTests === undefined ? ` A recording of API tests has truer values: ${record}.` : ''}`
      : `from the OpenAPI document at ${where}.`;
  return login === undefined
    ? `${source} If the calls need a login, write it in ${folder}/client.mjs.`
    : source;
}

function offerOf({ document, apiTests }: App): string[] {
  if (document === undefined || apiTests === undefined) return [];
  return [
    `Your API tests have truer values. Record them with "npx stormglass record -- ${apiTests}". A comment in the scenario shows how to use both.`,
  ];
}

function loginOf({ document, login }: App, folder: string): string[] {
  if (document === undefined || login === undefined) return [];
  const { signUp, logIn } = login;
  return signUp === undefined
    ? [`POST ${logIn.path}. No sign-up was found, so put an account into ${folder}/client.mjs.`]
    : [`POST ${signUp.path}, then POST ${logIn.path}`];
}
