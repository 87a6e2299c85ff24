/** Reads a project, and decides what its scenario has. */
import { posix } from 'node:path';
import { projectNode } from '../project/project-node.ts';
import { findAddons } from './addons.ts';
import type { App, AppProgram, AppServer } from './app.ts';
import { chooseCompose } from './choose-compose.ts';
import { exampleFile, merged, privateFiles, readEnvFile, type Variables } from './env-files.ts';
import { environmentOf, neededByCode, unreachedNote, type Environment } from './environment.ts';
import { installed, packageManagerOf, packagesOf, readManifest, type Manifest } from './manifest.ts';
import { findMigrations } from './migrations.ts';
import { fileOfTool, plainTool, sourceOf } from './program-files.ts';
import { findPrograms, type Programs } from './programs.ts';
import type { Project } from './project.ts';
import { checkedPath, findApiDocument, findPort, healthPath } from './routes.ts';
import { Secrets } from './secrets.ts';
import { simulated } from './server-kinds.ts';
import { findServers, hostName, notesOnServers, redisOptions, redisWords, type Server } from './servers.ts';
import { Sources } from './sources.ts';
import { StepFinder, type Step } from './steps.ts';

/** What the user has named on the command line. */
export interface Choices {
  readonly compose?: readonly string[] | undefined;
  readonly entry?: string | undefined;
}

const none: Variables = new Map();

/** @throws InputError NO_PACKAGE, BAD_PACKAGE, BAD_PROJECT_FILE, NO_ENTRY_FILE, NO_SUCH_FILE */
export function readApp(project: Project, choices: Choices = {}): App {
  const manifest = readManifest(project);
  const packages = packagesOf(manifest);
  const example = exampleFile(project);
  const examples = example === undefined ? none : readEnvFile(project, example);
  const compose = chooseCompose(project, examples, choices.compose ?? []);
  const finder = new StepFinder(project, manifest, examples);
  const programs = findPrograms(project, manifest, compose.containers, finder, choices.entry);
  const sources = new Sources(project);

  const personal = privateFiles(project);
  const given = givenVariables(
    examples,
    programs,
    personal.map((file) => readEnvFile(project, file)),
  );
  const hosts = new Set(['localhost', 'client', 'api']);
  const servers = findServers(compose.containers, packages, merged(sources.variables, given), hosts);
  const { port, variable } = findPort(programs, given, sources);
  const { container } = programs.main;
  const published =
    container?.ports.filter(({ target }) => target === port).map((one) => one.published) ?? [];
  const self = { host: 'api', port, aliases: container?.aliases ?? [], ports: [port, ...published] };
  const document = findApiDocument(project, sources, given);
  const all = merged(
    given,
    neededByCode(sources.variables, given, servers),
    new Map(variable === undefined ? [] : [[variable, port]]),
    document !== undefined && 'path' in document ? documentSwitches(given) : none,
  );

  const secrets = new Secrets(hosts);
  const environment = environmentOf(all, servers, self, secrets);
  // They may stand in an argument as well.
  for (const { env } of compose.containers)
    for (const [name, value] of env) if (value) secrets.concealed(name, value);
  for (const server of servers) secrets.concealedArguments(redisWords(server.container));
  const uninstalled: string[] = [];
  const programOf = (step: Step, own: Variables = none): AppProgram => {
    const { values } = environmentOf(
      merged(step.loaded, all, own, step.env, preloading(step, all)),
      servers,
      self,
      secrets,
    );
    const file = step.file ?? fileOfTool(project, manifest, step.tool!);
    if (file === undefined) uninstalled.push(step.tool!);
    return {
      run: file ?? `node_modules/.bin/${plainTool(step.tool!)}`,
      args: secrets.concealedArguments(argumentsOf(project, step)),
      env: new Map(
        [...values].filter(([name, value]) => name !== 'NODE_ENV' && environment.values.get(name) !== value),
      ),
    };
  };

  const database = servers.find(({ kind }) => kind === 'postgres');
  const migrations =
    database && findMigrations({ project, manifest, sources, finder }, programs.steps, database.container);
  const addons = findAddons(project, manifest, sources);
  const driver = packages.includes('postgres') && !packages.includes('pg') ? 'postgres' : 'pg';
  const needed = [
    ...servers.flatMap(({ kind }) => simulated[kind].packages),
    ...addons.packages,
    ...(migrations?.upAndDown === undefined ? [] : [driver]),
  ];
  const main = { ...programOf(programs.main.step), host: self.host, from: programs.main.from };
  const workers = programs.workers.map(({ name, step, container }) => ({
    ...programOf(step, container?.env),
    host: hostName(name, hosts),
  }));
  const setup = (migrations?.jobs ?? []).map((step) => programOf(step));
  const ready = checkedPath(container?.healthcheck ?? programs.image.healthcheck);
  const node = nodeOf(project, programs);
  const foreign = compose.containers.filter((one) => !programs.own.includes(one));
  // Next.js compiles such a file with SWC when it starts.
  const compilesSettings =
    isNext(programs) && project.files.some((file) => /^next\.config\.m?ts$/.test(file));
  const namesLocalhost = sources.first(
    /\bhost['"]?: ['"](localhost|127\.0\.0\.1)['"]|[@/]localhost:(5432|6379)/,
  )?.file;
  return {
    name: hostName(posix.basename(manifest.name) || 'app', new Set()),
    read: [
      'package.json',
      ...compose.files,
      programs.dockerfile,
      example,
      ...personal.map((file) => `${file} (names only)`),
    ].filter((file) => file !== undefined),
    env: environment.values,
    open: environment.open,
    servers: servers.map((server) =>
      serverOf(server, environment, server === database ? migrations!.schema : []),
    ),
    main,
    workers,
    url: `http://${self.host}:${port}`,
    ready: ready ?? true,
    firstPath: ready ?? healthPath(sources) ?? '/',
    document: document !== undefined && 'unknownIn' in document ? undefined : document,
    upAndDown:
      migrations?.upAndDown === undefined
        ? undefined
        : { folder: migrations.upAndDown, driver, host: database!.host },
    setup,
    modules: addons.modules,
    addons: [...addons.allowed, ...(compilesSettings ? ['next'] : [])],
    node: node.major,
    manager: packageManagerOf(project, manifest),
    missingPackages: [...new Set(needed)].filter((name) => !isThere(project, manifest, name)),
    builds: [
      ...(packages.includes('@prisma/client') ? ['npx prisma generate'] : []),
      ...(isNext(programs) ? ['npx next build'] : []),
    ],
    notes: [
      ...notesOnServers(foreign, Object.keys(manifest.dependencies), given),
      ...addons.notes,
      ...servers
        .filter((server) => !environment.reached.has(server) && server.kind !== 'smtp')
        .map((server) => unreachedNote(server, namesLocalhost)),
      ...(migrations?.notes ?? []),
      ...[...new Set(uninstalled)].map(
        (tool) =>
          `The command ${tool} is not installed. Install the project's packages, and check its path in the scenario.`,
      ),
      ...(document !== undefined && 'unknownIn' in document
        ? [
            `${document.unknownIn} offers an OpenAPI document, but does not show its address. To make calls from it, write workload: openApi('http://api:${port}/ITS-PATH').`,
          ]
        : []),
      ...(environment.open.length === 0
        ? []
        : [
            `These variables have no known value: ${environment.open.join(', ')}. Give those that the application needs in env.`,
          ]),
      ...node.notes,
    ],
  };
}

function givenVariables(examples: Variables, programs: Programs, personal: readonly Variables[]): Variables {
  const { image, main } = programs;
  const all = merged(
    main.step.loaded,
    examples,
    image.env,
    main.container?.env ?? none,
    main.step.env,
    ...personal,
  );
  if (isNext(programs)) return all.set('NODE_ENV', 'production').set('NEXT_TELEMETRY_DISABLED', '1');
  // A run is like a developer's machine: it has the sources, and no TLS. Production often differs in both.
  return all.set('NODE_ENV', examples.get('NODE_ENV') || 'development');
}

const isNext = ({ main }: Programs): boolean => main.step.tool === 'next';

function documentSwitches(variables: Variables): Variables {
  const switches = [...variables.keys()].filter((name) =>
    /^(ENABLE_)(SWAGGER|DOC\w*|OPENAPI)$|^(SWAGGER|(API_)?DOCS?|OPENAPI)_ENABLED?$/.test(name),
  );
  return new Map(switches.map((name) => [name, 'true']));
}

function preloading({ preloads }: Step, variables: Variables): Variables {
  const options = [variables.get('NODE_OPTIONS'), ...preloads].filter(Boolean).join(' ');
  return new Map(preloads.length === 0 ? [] : [['NODE_OPTIONS', options]]);
}

function argumentsOf(project: Project, { tool, args }: Step): string[] {
  if (tool === 'next' && args[0] === 'dev') return ['start'];
  const own = args.filter((word) => !/^(--watch|-w)$/.test(word));
  const words = own.map((word) =>
    /^[^-].*\.[cm]?js$/.test(word) ? (sourceOf(project, word) ?? word) : word,
  );
  // Its default is localhost, which no other host reaches.
  return tool === 'fastify' ? [words[0]!, '--address', '0.0.0.0', ...words.slice(1)] : words;
}

function serverOf(server: Server, { passwords }: Environment, schema: readonly string[]): AppServer {
  const { kind, host } = server;
  const requirepass = passwords.get(server);
  const options = {
    postgres: {},
    redis: { ...redisOptions(server), ...(requirepass !== undefined && { requirepass }) },
    smtp: { port: simulated.smtp.port },
  }[kind];
  return { kind, host, options, schema };
}

function isThere(project: Project, manifest: Manifest, wanted: string): boolean {
  const name = wanted.replace(/(.)@.*/, '$1');
  return packagesOf(manifest).includes(name) && installed(project.root, name) !== undefined;
}

function nodeOf(project: Project, { image }: Programs): { major: number; notes: string[] } {
  const running = parseInt(process.versions.node, 10);
  const said = projectNode(project.root);
  const wanted = said.file === null ? Math.max(20, image.node ?? running) : said.major;
  const major = Math.min(wanted, running);
  const note = `The project asks for Node ${wanted}, but this is Node ${running}, so its programs see ${running}. To change that, run on Node ${wanted} and write node: ${wanted}.`;
  // Odd versions are not simulated.
  return { major: major - (major % 2), notes: wanted > running ? [note] : [] };
}
