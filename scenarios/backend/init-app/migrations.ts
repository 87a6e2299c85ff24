/** Finds how the database gets its tables and its first rows. */
import { posix } from 'node:path';
import { z } from 'zod';
import type { Container } from './compose.ts';
import { applying, isMigration, isSeed, nativeTool, undoing } from './job-kinds.ts';
import { jsonIn, packagesOf, type Manifest } from './manifest.ts';
import { prismaSchema } from './prisma.ts';
import { plainTool } from './program-files.ts';
import type { Project } from './project.ts';
import { externalApi } from './server-kinds.ts';
import type { Server } from './servers.ts';
import { optionIn } from './shell.ts';
import type { Sources } from './sources.ts';
import type { Step, StepFinder } from './steps.ts';

export interface Migrations {
  /** Files of plain SQL, for the server's option `schema`. */
  readonly schema: readonly string[];
  /** A folder of SQL files that also have a part to undo them. */
  readonly upAndDown?: string;
  /** The application must start once before the jobs, because nothing else makes its tables. */
  readonly needsStart: boolean;
  readonly jobs: readonly Step[];
  readonly notes: readonly string[];
}

interface Reading {
  readonly project: Project;
  readonly manifest: Manifest;
  readonly sources: Sources;
  readonly finder: StepFinder;
  /** The `NODE_ENV` of the jobs. */
  readonly mode: string;
  /** The command of the package that starts the application, if one does. */
  readonly product: string | undefined;
}

const migrationScript = /migrat|schema|(db|database).*(init|setup|sync|up)|(init|setup).?db/i;
const makingTables =
  /\bmigrate\(\w+, ?\{\s*migrationsFolder|migrationsRun: true|\.runMigrations\(|\.migrate\.latest\(|migrateToLatest\(|sequelize\.sync\(|synchronize: true/;

/** @param started what the application's own commands run before it */
export function findMigrations(reading: Reading, started: readonly Step[], database: Server): Migrations {
  const { project, sources } = reading;
  const initial = initialFiles(project, database.container);
  const migrations = migrationJobs(reading, started);
  const selfMigrating = sources.first(makingTables);
  const files = migrations.length > 0 || selfMigrating !== undefined ? [] : sqlFiles(reading, initial.schema);
  const hasUndo = files.some((file) =>
    /^-- ?(migrate:down|\+(goose|migrate) down|down migration)/im.test(project.peek(file)),
  );
  const seeds = seedJobs(reading, started);
  const obstacle = seeds.map((seed) => obstacleOf(reading, seed)).find(Boolean);
  const usable = obstacle === undefined ? seeds : [];
  const hasTables =
    migrations.length + files.length + initial.schema.length > 0 ||
    usable.some(({ file = '' }) => makingTables.test(sources.texts.get(file) ?? ''));
  const generator = selfMigrating === undefined ? generatorOf(reading) : undefined;
  return {
    schema: [...initial.schema, ...(hasUndo ? [] : files)],
    ...(hasUndo && { upAndDown: posix.dirname(files[0]!) }),
    needsStart: !hasTables && generator === undefined,
    jobs: [...migrations, ...(hasTables || selfMigrating !== undefined ? usable : [])],
    notes: [
      ...initial.notes,
      ...(hasTables ? [] : [withoutTables(database, generator, selfMigrating?.file)]),
      ...(obstacle === undefined
        ? []
        : [`The seed script is left out, because ${obstacle}. To have first rows, add a script to setup.`]),
    ],
  };
}

/** Documents need no tables, so seeds may run without migrations. */
export function jobsWithoutTables(reading: Reading, started: readonly Step[]): readonly Step[] {
  const seeds = seedJobs(reading, started).filter((seed) => obstacleOf(reading, seed) === undefined);
  return [...migrationJobs(reading, started), ...seeds];
}

function migrationJobs(reading: Reading, started: readonly Step[]): Step[] {
  return firstFound(
    () => started.filter(isMigration).slice(0, 1),
    () => fromScripts(reading, migrationScript, isMigration),
    () => fromScripts(reading, migrationScript, (step) => isOfProduct(reading, step, /migrat/)),
    () => usualCommand(reading),
  );
}

function seedJobs(reading: Reading, started: readonly Step[]): Step[] {
  return firstFound(
    () => started.filter(isSeed).slice(0, 1),
    () => fromScripts(reading, /seed/i, isSeed),
    () => fromScripts(reading, /seed/i, (step) => isOfProduct(reading, step, /seed/)),
    () => prismaSeed(reading),
  );
}

/** Such as `shop db:migrate`, beside `shop start`. */
function isOfProduct({ product }: Reading, { tool, args }: Step, verb: RegExp): boolean {
  return tool !== undefined && tool === product && verb.test(args.join(' ')) && !undoing.test(args.join(' '));
}

function firstFound<T>(...searches: readonly (() => T[])[]): T[] {
  for (const search of searches) {
    const found = search();
    if (found.length > 0) return found;
  }
  return [];
}

/** The script with the shortest name wins, and these count as so many more characters. */
const penalty = { mayBeOneStep: 50, withoutVerb: 100, deployed: 200 };

function fromScripts({ manifest, finder }: Reading, name: RegExp, isWanted: (step: Step) => boolean): Step[] {
  const rank = (script: string): number => {
    let sum = script.length;
    if (!/run|up|latest|deploy|all/.test(script)) sum += penalty.withoutVerb;
    // With Kysely and knex, `up` applies only the next migration.
    if (/\bup$/.test(script)) sum += penalty.mayBeOneStep;
    if (/prod|docker/.test(script)) sum += penalty.deployed;
    return sum;
  };
  const scripts = Object.keys(manifest.scripts)
    .filter((script) => name.test(script) && !undoing.test(script) && !/^(pre|post)(?!gres)/.test(script))
    .sort((a, b) => rank(a) - rank(b));
  return firstFound(
    ...scripts.map((script) => () => finder.stepsOf(['npm', 'run', script]).map(withVerb).filter(isWanted)),
  );
}

/** A script such as `"migrate": "node-pg-migrate"` leaves the verb to its caller. */
function withVerb(step: Step): Step {
  const [verb] = applying.get(plainTool(step.tool ?? '')) ?? [];
  const hasVerb = step.args.some((word, at) => !word.startsWith('-') && !step.args[at - 1]?.startsWith('-'));
  return verb === undefined || hasVerb || isMigration(step) ? step : { ...step, args: [...step.args, verb] };
}

/** No script applies the migrations, but the project has a tool and files for it. */
function usualCommand({ project, manifest, sources, finder }: Reading): Step[] {
  if (!project.files.some((path) => /(^|\/)migrations?\/.*\.([cm]?[jt]s|sql)$/.test(path))) return [];
  const packages = packagesOf(manifest);
  const knexfile = project.files.find(
    (path) => /(^|\/)knexfile\.\w+$/.test(path) && !isOnlyForSqlite(project.peek(path)),
  );
  const dataSource = sources.first(/export (default|const \w+(: \w+)? =) new DataSource\(/)?.file;
  const commands = [
    ['@adonisjs/lucid', ['node', 'ace', 'migration:run', '--force']],
    ['knex', knexfile && ['knex', 'migrate:latest', '--knexfile', knexfile]],
    ['typeorm', dataSource && ['typeorm', 'migration:run', '-d', dataSource]],
    ['sequelize-cli', ['sequelize', 'db:migrate']],
    ['@mikro-orm/cli', ['mikro-orm', 'migration:up']],
    ['node-pg-migrate', ['node-pg-migrate', 'up']],
    ['db-migrate', ['db-migrate', 'up']],
    ['kysely-ctl', ['kysely', 'migrate:latest']],
  ] as const;
  const [, command] = commands.find(([name, words]) => words && packages.includes(name)) ?? [];
  return command ? finder.stepsOf(command) : [];
}

/** Such settings serve the developer's own database. */
function isOnlyForSqlite(settings: string): boolean {
  const clients = settings.match(/\bclient: .*/g) ?? [];
  return clients.length > 0 && clients.every((client) => /^client: ['"][\w-]*sqlite/.test(client));
}

function prismaSeed({ manifest, finder, project }: Reading): Step[] {
  const inManifest = z.object({ seed: z.string() }).safeParse(manifest['prisma']).data?.seed;
  const command = inManifest ?? /seed: ['"`](.+)['"`]/.exec(project.peek('prisma.config.ts'))?.[1];
  return finder.stepsOf(command ?? '').filter(({ file }) => file !== undefined);
}

/** Why a seed script cannot run. */
function obstacleOf(reading: Reading, seed: Step): string | undefined {
  const guard = /=== ?['"]production['"]\)\s*\{?[^}]{0,400}?(\bthrow |process\.exit\([1-9])/;
  if (reading.mode === 'production' && guard.test(reading.sources.texts.get(seed.file ?? '') ?? ''))
    return 'it refuses to run with NODE_ENV=production';
  const api = externalApiOf(reading, seed);
  return api && `it calls ${api}`;
}

function externalApiOf({ manifest, sources }: Reading, { file = '' }: Step): string | undefined {
  const imports = (sources.texts.get(file) ?? '').match(/(from |require\()['"].*['"]/g) ?? [];
  return packagesOf(manifest).find(
    (name) => externalApi.test(name) && imports.some((one) => one.includes(name)),
  );
}

/** Finds the files that the database's image runs at its first start. */
function initialFiles(project: Project, database?: Container): Pick<Migrations, 'schema' | 'notes'> {
  const mounted = (database?.mounts ?? [])
    .filter(({ target }) => target.includes('docker-entrypoint-initdb.d'))
    .sort((a, b) => (a.target < b.target ? -1 : 1))
    .flatMap(({ source }) => (project.has(source) ? [source] : project.filesIn(source)))
    .filter((file) => /\.(sql|sh)$/.test(file));
  const schema = mounted.filter((file) => isPlainSql(project, file));
  const notes = mounted
    .filter((file) => !schema.includes(file))
    .map(
      (file) =>
        `${file} is left out: schema takes plain SQL for the default database, and other users and databases stand for the defaults. If it makes tables or extensions, put those statements into a file for schema.`,
    );
  const passwords = schema
    .filter((file) => /\b(USER|ROLE)\b[^;]*\bPASSWORD\b/i.test(project.peek(file)))
    .map(
      (file) => `${file} gives a role a password. If the application logs in as that role, put it into env.`,
    );
  return { schema, notes: [...notes, ...passwords] };
}

/** Other files or variables of psql are not simulated. A new database would lack the tables of `schema`. */
function isPlainSql(project: Project, file: string): boolean {
  const needsMore = /^\\(ir?|include\w*|copy|if|gset|set(?! ON_ERROR_STOP))\s|\b(CREATE|DROP) DATABASE\b/im;
  return /\.(pg|p)?sql$/.test(file) && !needsMore.test(project.peek(file));
}

/** The migrations of Prisma, Drizzle, dbmate and their kind, or one file with all tables. */
function sqlFiles({ project, manifest, sources, finder }: Reading, taken: readonly string[]): string[] {
  const usable = (path: string): boolean =>
    path.endsWith('.sql') &&
    !taken.includes(path) &&
    !/(^|[._/-])(down|undo|rollback)\.sql$|\/U\d+__/.test(path);
  const [config = '', drizzle] =
    [...sources.texts].find(([file]) => /(^|\/)drizzle\.config\./.test(file)) ?? [];
  const commands = Object.keys(manifest.scripts)
    .filter((name) => migrationScript.test(name) && !undoing.test(name))
    .flatMap((name) => finder.stepsOf(['npm', 'run', name]))
    .filter(({ tool = '' }) => nativeTool.test(tool));
  const named = commands.map(({ tool, args }) =>
    tool === 'psql' ? undefined : optionIn(args, /^(-d|--migrations-dir|--dir)$/),
  );
  const ofPsql = commands
    .flatMap(({ tool, args }) => (tool === 'psql' && optionIn(args, /^(-f|--file)$/)) || [])
    .map((file) => posix.normalize(file))
    .filter((file) => project.has(file) && !taken.includes(file) && isPlainSql(project, file));
  const folders = [
    drizzle && posix.join(posix.dirname(config), /\bout: ['"`](.+?)['"`]/.exec(drizzle)?.[1] ?? 'drizzle'),
    ...named,
    ...project.files.filter(usable).map((path) => /^(.*\/)?migrations?(?=\/)/.exec(path)?.[0]),
  ].filter((folder): folder is string => Boolean(folder) && !/test|mysql|sqlite|clickhouse/.test(folder!));
  const whole = (path: string): boolean =>
    /(^|\/)[^/]*(schema|structure|init|tables|setup|database|db)[^/]*$/.test(path) &&
    !/test|mysql|sqlite/.test(path) &&
    isPlainSql(project, path) &&
    /CREATE TABLE/i.test(project.peek(path));
  return firstFound(
    ...[...new Set(folders)].map(
      (folder) => () => (journalOf(project, folder) ?? project.filesIn(folder)).filter(usable),
    ),
    () => [...new Set(ofPsql)],
    () => (taken.length > 0 ? [] : project.files.filter((path) => usable(path) && whole(path)).slice(0, 1)),
  );
}

const journal = z.object({ entries: z.array(z.object({ tag: z.string() })) });

/** Drizzle applies only the files that its journal lists, in that order. */
function journalOf(project: Project, folder: string): string[] | undefined {
  const { data } = journal.safeParse(jsonIn(project.peek(posix.join(folder, 'meta/_journal.json'))));
  const files = new Set(project.filesIn(folder));
  return data?.entries.map(({ tag }) => posix.join(folder, `${tag}.sql`)).filter((file) => files.has(file));
}

/** The command that writes the migrations which the project lacks. */
function generatorOf({ manifest, project }: Reading): string | undefined {
  if (packagesOf(manifest).includes('drizzle-kit')) return 'npx drizzle-kit generate';
  return prismaSchema(project) === undefined ? undefined : 'npx prisma migrate dev';
}

function withoutTables(
  { kind }: Server,
  generator: string | undefined,
  selfMigrating: string | undefined,
): string {
  const schema = `${kind.name}({ schema })`;
  if (generator !== undefined)
    return `No migrations were found, so the database begins empty. Write them as SQL with "${generator}", and name those files in ${schema}.`;
  return selfMigrating === undefined
    ? `No migrations were found, so the set-up starts the application once. If that makes no tables, name a file of SQL in ${schema}, or add a job to setup.`
    : `No command for migrations was found, but ${selfMigrating} makes the tables. So the set-up starts the application once. To test two replicas that migrate at once, remove that job.`;
}
