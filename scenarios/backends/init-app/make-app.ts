/** For `init app`: turns one guess about how a project starts into the servers and programs of a scenario. */
import { posix } from 'node:path';
import { projectNode } from '../../programs/project/project-node.ts';
import { findStandIns, isUsed } from './addons.ts';
import { apiTestCommand } from './api-tests.ts';
import type { App, AppProgram, Guess } from './app.ts';
import { merged } from '../../programs/project/env-files.ts';
import { Launcher } from './launcher.ts';
import { mailboxOf, mailerFile, mailerPackage } from './mailer.ts';
import { installed, packageManagerOf, type Manifest } from '../../programs/project/manifest.ts';
import { setUpCandidates } from './migrations.ts';
import * as notes from './notes.ts';
import { isNext, type Programs } from './programs.ts';
import type { Project } from '../../programs/project/project.ts';
import type { Reading } from './read-app.ts';
import { checkedPath } from './routes.ts';
import { isDatabase, unsupportedContainer } from './server-kinds.ts';
import { packagesForImage, settingsOf } from './server-settings.ts';
import { findServers, hostName } from './servers.ts';
import { findStubs } from './stubs.ts';

/** The first candidate of each kind. @param addons the owner allows these */
export function firstGuess(reading: Reading, addons: readonly string[] = []): Guess {
  const start = reading.starts[0]!;
  // A program may load sharp only for an upload, which no try sends.
  const all = [...new Set([...addons, ...(isUsed(reading, 'sharp') ? ['sharp'] : [])])];
  const guess = { start, values: new Map(), kinds: [], leftOut: [], addons: all, setUp: [] };
  const databases = findServers(reading, guess).filter(({ kind }) => isDatabase(kind));
  const withTables = databases.find(({ kind }) => kind.holds === 'tables');
  const { initial, likely, seeds } = setUpCandidates(reading, start, withTables);
  const tables = [...initial, ...likely.slice(0, 1)];
  const own = withTables !== undefined && tables.length === 0 ? [{ title: 'the application' }] : [];
  return databases.length === 0 ? guess : { ...guess, setUp: [...tables, ...own, ...seeds.slice(0, 1)] };
}

export function makeApp(reading: Reading, guess: Guess): App {
  const { project, manifest, sources, containers, prisma } = reading;
  const { start, leftOut } = guess;
  const servers = findServers(reading, guess);
  const hosts = new Set(['localhost', 'client', 'api', ...servers.map(({ host }) => host)]);
  const launcher = new Launcher(reading, guess, servers);
  const { values, open, addresses } = launcher.environment;
  const database = servers.find(({ kind }) => kind.holds === 'tables');
  const standIns = findStandIns(reading);
  const mailbox = mailboxOf(reading, servers);
  const checked = checkedPath(start.main.container?.healthcheck ?? start.image.healthcheck);
  const ready = leftOut.includes(checked ?? '') ? undefined : checked;
  const settings = servers.map((server) => settingsOf(server, launcher));
  const node = nodeOf(project, start);
  const main = launcher.programOf(start.main.step);
  const workers = start.workers
    .map(({ name, step, container, stopping }) => ({
      ...launcher.programOf(step, container?.env),
      host: hostName(name, hosts),
      stopping: stopping?.options,
    }))
    .filter(({ host }) => !leftOut.includes(host));
  const setup = guess.setUp
    .filter(({ schema }) => schema === undefined)
    .map(({ step, env = [] }) =>
      step === undefined
        ? { ...main, env: new Map([...main.env, ...env]), ready: true as const }
        : launcher.programOf(step),
    );
  const unchosen = new Map([...values].filter(([name]) => !guess.values.has(name)));
  const outside = findStubs(
    [unchosen, ...[main, ...workers, ...setup].map(({ env }) => env)],
    hosts,
    containers.flatMap((one) => (unsupportedContainer(one) === undefined ? [] : one.aliases)),
  );
  const withStubs = <P extends AppProgram>(one: P): P => ({ ...one, env: outside.pointed(one.env) });
  const foreign = containers.filter((one) => !start.own.includes(one) && !outside.replaces(one.aliases));
  const needed = [
    ...servers.flatMap((server) => [...(server.kind.needs ?? []), ...packagesForImage(server)]),
    ...standIns.flatMap(({ needs }) => needs ?? []),
  ];
  return {
    name: hostName(posix.basename(manifest.name) || 'app', new Set()),
    read: reading.read,
    env: outside.pointed(values),
    open,
    servers: servers.map((server, i) => ({
      kind: server.kind.name,
      title: server.kind.title,
      host: server.host,
      options: settings[i]!.options,
      schema: server === database ? guess.setUp.flatMap(({ schema }) => schema ?? []) : [],
      variables: addresses.get(server) ?? [],
    })),
    stubs: outside.stubs,
    main: { ...withStubs(main), host: 'api', from: start.main.from, stopping: start.main.stopping?.options },
    // Without a server, the data is in files or in memory, and replicas would not share it.
    replicas: servers.length === 0 || guess.isSingle ? 1 : 2,
    workers: workers.map(withStubs),
    copies: launcher.copies,
    setup: setup.map(withStubs),
    setUpFiles: guess.setUp.flatMap(({ file }) => file ?? []),
    forwarded: launcher.forwarded,
    mailbox,
    url: launcher.url,
    ready: ready ?? true,
    apiTests: apiTestCommand(project, manifest),
    modules: new Map([
      ...standIns.map(({ name, module }) => [name, module] as const),
      ...(mailbox === undefined ? [] : [[mailerPackage, `./${mailerFile}`] as const]),
      ...aliasStandIns(project, manifest, start),
    ]),
    addons: guess.addons,
    node: node.seen,
    manager: packageManagerOf(project, manifest),
    missingPackages: [
      ...new Set(needed.filter((name) => isMissing(project, name))),
      ...(prisma?.packages ?? []),
    ],
    builds: [
      ...(prisma === undefined ? [] : [prisma.generate]),
      ...(isNext(start) ? [{ command: 'npx next build', isDone: project.has('.next/BUILD_ID') }] : []),
      ...(start.main.step.isBuild ? [{ command: 'npm run build', isDone: true }] : []),
    ],
    notes: [
      ...notes.onServers(foreign, manifest, merged(start.given, guess.values)),
      ...notes.onImage(start),
      ...settings.flatMap((one) => one.notes),
      ...[start.main, ...start.workers].flatMap(({ stopping }) => stopping?.notes ?? []),
      ...notes.onAddons(guess.addons),
      ...outside.notes,
      ...notes.onBuild(sources, start),
      ...notes.onCode(sources),
      ...notes.onNode(node),
    ],
  };
}

/** Prisma brings another version of PGlite. @param wanted `name`, or `name@version` */
function isMissing({ root }: Project, wanted: string): boolean {
  const [name = '', version = ''] = wanted.split(/\b@/);
  return installed(root, name)?.manifest.version.startsWith(version) !== true;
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
