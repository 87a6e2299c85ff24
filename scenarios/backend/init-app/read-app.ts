/** Reads a project, and decides what its scenario has. */
import { posix } from 'node:path';
import { isEnvFile } from '../../../sim/platform/env-files.ts';
import { projectNode } from '../../engine/project/project-node.ts';
import { findAddons } from './addons.ts';
import { urlOf } from './addresses.ts';
import { findApiDocument, lacksFields } from './api-document.ts';
import { apiTestCommand } from './api-tests.ts';
import type { App, AppProgram } from './app.ts';
import { chooseCompose } from './choose-compose.ts';
import { draftFile, routesToDraft } from './code-routes/draft.ts';
import { findRoutes } from './code-routes/find-routes.ts';
import {
  committedVariables,
  exampleFile,
  merged,
  parsed,
  privateFiles,
  readEnvFile,
  type Grammar,
  type Variables,
} from './env-files.ts';
import { grammarOfEnv } from './env-loader.ts';
import { givenVariables } from './given-variables.ts';
import { Launcher } from './launcher.ts';
import { quote } from './literals.ts';
import { findLogin } from './login.ts';
import { installed, packageManagerOf, packagesOf, readManifest, type Manifest } from './manifest.ts';
import { findMigrations, jobsWithoutTables } from './migrations.ts';
import {
  notesOnBuild,
  notesOnCode,
  notesOnDocument,
  notesOnImage,
  notesOnNode,
  notesOnServers,
  notesOnSize,
} from './notes.ts';
import { generateCommand } from './prisma.ts';
import { madeUpFor, plainSettings, withMadeUpAddresses } from './private-values.ts';
import { findPrograms, isNext, type Programs } from './programs.ts';
import type { Project } from './project.ts';
import { checkedPath, healthPath } from './routes.ts';
import { unsupportedContainer } from './server-kinds.ts';
import { packagesForImage, settingsOf } from './server-settings.ts';
import { deployedServers, findServers, hostName, kindsWithClient } from './servers.ts';
import { Sources } from './sources.ts';
import { findStarted, kindsOfStarted, variablesOfStarted } from './started-package.ts';
import { StepFinder } from './steps.ts';
import { findStubs } from './stubs.ts';

/** The user has made these choices on the command line. */
export interface Choices {
  readonly compose?: readonly string[] | undefined;
  readonly entry?: string | undefined;
  readonly service?: string | undefined;
}

/**
 * @param folder where the scenario will be
 * @throws InputError NO_PACKAGE, BAD_PACKAGE, BAD_PROJECT_FILE, NO_ENTRY_FILE, NO_COMPOSE_FILE, BAD_OPTION
 */
export function readApp(project: Project, folder: string, choices: Choices = {}): App {
  const manifest = readManifest(project);
  const packages = packagesOf(manifest);
  const example = exampleFile(project);
  const personal = privateFiles(project);
  let forCompose: Variables | undefined;
  const valueOf = (name: string): string | undefined =>
    (forCompose ??= exampleVariables(project, example, 'compose')).get(name) ?? undefined;
  const { files, containers } = chooseCompose(project, valueOf, choices.compose ?? []);
  const sources = new Sources(project);
  const grammar = grammarOfEnv(manifest, sources, containers);
  const examples = exampleVariables(project, example, grammar);
  const finder = new StepFinder(project, manifest, examples);
  const programs = findPrograms(project, manifest, containers, finder, choices);
  const names = personal.map((file) => readEnvFile(project, file, grammar));
  const mode = givenVariables(examples, programs, names).get('NODE_ENV')!;
  const committed = withMadeUpAddresses(committedVariables(project, mode, grammar));
  const real = merged(...personal.map((file) => parsed(file, project.read(file))));
  const plain = [...plainSettings(real)].filter(([, value]) => value !== null);
  const inFiles = givenVariables(merged(committed, examples), programs, names);
  const given = merged(inFiles, new Map(plain.filter(([name]) => inFiles.get(name) === null)));
  const standIns = madeUpFor(project, personal);

  const hosts = new Set(['localhost', 'client', 'api']);
  const started = findStarted(project, manifest, sources, programs);
  const clients = new Set([
    ...kindsWithClient(packages, sources),
    ...kindsOfStarted(started, project, merged(given, real), Object.keys(manifest.dependencies)),
  ]);
  const found = findServers(containers, clients, merged(sources.variables, given), hosts);
  const { servers, notes: onUndeclared } = deployedServers(project, found, programs.main.container, given);
  const routes = findRoutes(sources, given);
  const login = findLogin(routes, sources);
  const document = findApiDocument(project, sources, given, login?.logIn.module);
  const usable = document !== undefined && ('file' in document || 'path' in document) ? document : undefined;
  const needsDraft = usable === undefined || ('path' in usable && lacksFields(project, sources));
  const drafted = needsDraft ? routesToDraft(routes) : [];
  const launcher = new Launcher({
    project,
    manifest,
    sources,
    programs,
    containers,
    servers,
    given: merged(given, variablesOfStarted(started, given, servers)),
    standIns,
    folder,
  });
  const database = servers.find(({ kind }) => kind.holds === 'tables');
  const reading = { project, manifest, sources, finder, mode, product: programs.main.step.tool };
  const migrations = database && findMigrations(reading, programs.steps, database);
  const hasDocuments = servers.some(({ kind }) => kind.holds === 'documents');
  const jobs = migrations?.jobs ?? (hasDocuments ? jobsWithoutTables(reading, programs.steps) : []);
  const upAndDown =
    migrations?.upAndDown === undefined
      ? undefined
      : {
          folder: migrations.upAndDown,
          ...database!.kind.sqlClient!(packages, quote(urlOf(database!, ''))),
        };
  const addons = findAddons(project, manifest, sources, isNext(programs), started);
  const needed = [
    ...servers.flatMap(({ kind }) => kind.needs ?? []),
    ...servers.flatMap(packagesForImage),
    ...addons.packages,
    ...(upAndDown ? [upAndDown.driver] : []),
    // Logs in development often need it, and some developers have it only as a global package.
    ...(sources.first(/target: ['"]pino-pretty/) && !installed(project.root, 'pino-pretty')
      ? ['pino-pretty']
      : []),
  ];
  const ready = checkedPath(programs.main.container?.healthcheck ?? programs.image.healthcheck);
  const settings = servers.map((server) => settingsOf(server, launcher));
  const node = nodeOf(project, programs);
  // A product that keeps documents makes its indexes and its first data at its start, too.
  const needsStart = migrations?.needsStart ?? (hasDocuments && started.command !== undefined);
  const main = launcher.programOf(programs.main.step);
  const workers = programs.workers.map(({ name, step, container, stopping }) => ({
    ...launcher.programOf(step, container?.env),
    host: hostName(name, hosts),
    stopping: stopping?.options,
  }));
  const setup = [
    ...(needsStart ? [{ ...main, ready: true as const }] : []),
    ...jobs.map((step) => launcher.programOf(step)),
  ];
  const { values } = launcher.environment;
  const withOwnProtocol = containers.flatMap((one) =>
    unsupportedContainer(one) === undefined ? [] : one.aliases,
  );
  const outside = findStubs(
    [values, ...[main, ...workers, ...setup].map(({ env }) => env)],
    hosts,
    withOwnProtocol,
  );
  const withStubs = <P extends AppProgram>(one: P): P => ({ ...one, env: outside.pointed(one.env) });
  return {
    name: hostName(posix.basename(manifest.name) || 'app', new Set()),
    read: ['package.json', ...files, programs.dockerfile, example, ...personal]
      .filter((file): file is string => file !== undefined && project.has(file))
      .map((file) => (project.isPrivate(file) ? `${file} (names only)` : file)),
    env: outside.pointed(values),
    open: launcher.environment.open,
    servers: servers.map((server, i) => ({
      kind: server.kind.name,
      title: server.kind.title,
      host: server.host,
      options: settings[i]!.options,
      schema: server === database ? migrations!.schema : [],
    })),
    stubs: outside.stubs,
    main: {
      ...withStubs(main),
      host: 'api',
      from: programs.main.from,
      stopping: programs.main.stopping?.options,
    },
    workers: workers.map(withStubs),
    copies: launcher.copies,
    setup: setup.map(withStubs),
    upAndDown,
    forwarded: launcher.forwarded,
    url: launcher.url,
    ready: ready ?? true,
    firstPath: ready ?? healthPath(sources, routes) ?? '/',
    document: usable ?? (drafted.length > 0 ? { file: posix.join(folder, draftFile) } : undefined),
    drafted,
    apiTests: apiTestCommand(project, manifest),
    login,
    modules: new Map([...addons.modules, ...aliasStandIns(project, manifest, programs)]),
    addons: addons.allowed,
    otherAddons: addons.others,
    node: node.seen,
    manager: packageManagerOf(project, manifest),
    missingPackages: [...new Set(needed)].filter((name) => !packages.includes(name.replace(/(.)@.*/, '$1'))),
    builds: [
      ...(packages.includes('@prisma/client') ? [{ command: generateCommand(project), isDone: false }] : []),
      ...(isNext(programs) ? [{ command: 'npx next build', isDone: project.has('.next/BUILD_ID') }] : []),
    ],
    notes: [
      ...notesOnServers(
        containers.filter((one) => !programs.own.includes(one) && !outside.replaces(one.aliases)),
        manifest,
        given,
        database !== undefined,
      ),
      ...notesOnImage(programs),
      ...onUndeclared,
      ...settings.flatMap(({ notes }) => notes),
      ...[programs.main, ...programs.workers].flatMap(({ stopping }) => stopping?.notes ?? []),
      ...addons.notes,
      ...outside.notes,
      ...launcher.notes(),
      ...(migrations?.notes ?? []),
      ...notesOnBuild(project, sources, programs),
      ...notesOnCode(sources),
      ...notesOnDocument(document, launcher.url),
      ...notesOnSize(drafted.length),
      ...notesOnNode(node),
    ],
  };
}

/** The aliases of module-alias lead to the build, but a run has the sources. */
function aliasStandIns(project: Project, manifest: Manifest, { main }: Programs): [string, string][] {
  const leadsToBuild = /"(\.\/)?(dist|build|out|lib)["/]/.test(
    JSON.stringify(manifest['_moduleAliases'] ?? {}),
  );
  const hasPaths = /^[^/\n]*"paths"/m.test(project.peek('tsconfig.json'));
  return leadsToBuild && hasPaths && /ts$/.test(main.step.file ?? '')
    ? [['module-alias/register', './aliases.cjs']]
    : [];
}

/** Programs cannot see a newer Node than the one that runs, nor an odd one. */
function nodeOf(project: Project, { image }: Programs): { wanted: number; seen: number } {
  const running = parseInt(process.versions.node, 10);
  const said = projectNode(project.root);
  const even = (major: number): number => major - (major % 2);
  const wanted = even(said.file === null ? Math.max(20, image.node ?? running) : said.major);
  return { wanted, seen: Math.min(wanted, even(running)) };
}

/** Without an example file, a committed `.env.development` serves as one. Its addresses are real. */
function exampleVariables(project: Project, path: string | undefined, grammar: Grammar): Variables {
  if (path === undefined) return new Map();
  const variables = readEnvFile(project, path, grammar);
  return isEnvFile(path) ? withMadeUpAddresses(variables) : variables;
}
