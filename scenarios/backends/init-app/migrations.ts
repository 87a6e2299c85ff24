/** For `init app`: lists the migrations and seed scripts that may set up the database. */
import { posix } from 'node:path';
import { z } from 'zod';
import type { SetUpPart } from './app.ts';
import type { Container } from '../../programs/project/compose.ts';
import { applying, isMigration, isSeed, undoing } from './job-kinds.ts';
import { looseSeeds } from './loose-seeds.ts';
import { plainTool, fileOfTool } from '../../programs/project/program-files.ts';
import type { Programs } from './programs.ts';
import type { Reading } from './read-app.ts';
import type { Step } from '../../programs/project/steps.ts';

export interface SetUpCandidates {
  /** The database's image runs these at its first start. */
  readonly initial: readonly SetUpPart[];
  readonly likely: readonly SetUpPart[];
  /** These get a try only while tables are missing. */
  readonly others: readonly SetUpPart[];
  readonly seeds: readonly SetUpPart[];
  /** Scripts that no command names. They get a try only if no other one adds rows. */
  readonly looseSeeds: readonly SetUpPart[];
}

const migrationScript = /migrat|schema|(db|database).*(init|setup|sync|\bup)|(init|setup).?db/i;
const makesTables = /CREATE TABLE|\.(sync|createTable)\(/i;

/** @param database undefined: no server has tables */
export function setUpCandidates(
  reading: Reading,
  { steps: started, main }: Programs,
  database: { readonly container?: Container } | undefined,
): SetUpCandidates {
  const { project, manifest, sources, finder, prisma } = reading;
  const titles = new Set([jobOf(main.step).title]);
  const distinct = (parts: readonly SetUpPart[]): SetUpPart[] =>
    parts.filter(({ title }) => !titles.has(title) && titles.add(title));
  const isJob = (step: Step): boolean =>
    step.file !== undefined || isMigration(step) || isSeed(step) || step.tool === main.step.tool;
  const scripts = (isWanted: (name: string) => boolean): Step[] =>
    Object.keys(manifest.scripts)
      .filter(isWanted)
      .sort((a, b) => rankOf(a) - rankOf(b))
      .flatMap((name) => finder.stepsOf(['npm', 'run', name]).map(withVerb).filter(isJob));
  const named = (hint: RegExp): Step[] => scripts((name) => hint.test(name) && !undoing.test(name));
  const usual = usualCommands(reading);
  const orUsual = (steps: Step[], isWanted: (step: Step) => boolean): SetUpPart[] => {
    const tools = steps.map(({ tool = '' }) => plainTool(tool));
    return [...steps, ...usual.filter((step) => isWanted(step) && !tools.includes(step.tool!))].map(jobOf);
  };
  const sql = database === undefined ? [] : project.files.filter((path) => /\.(pg|p)?sql$/.test(path));
  const folders = sql.flatMap(
    (path) => /^(.*\/)?migrations?(?=\/)|^.+(?=\/V?\d[^/]*$)/.exec(path)?.[0] ?? [],
  );
  const loose = sql.filter((path) => !folders.some((folder) => path.startsWith(`${folder}/`)));
  const having = (pattern: RegExp, files: string[]): SetUpPart[] =>
    files.filter((path) => pattern.test(project.peek(path))).map(sqlOf);
  const mounted = (database?.container?.mounts ?? [])
    .filter(({ target }) => target.includes('docker-entrypoint-initdb.d'))
    .sort((a, b) => (a.target < b.target ? -1 : 1))
    .map(({ source }) => posix.join(source, '.'))
    .filter((source) => sql.some((path) => `${path}/`.startsWith(`${source}/`)));
  const migrations = [
    ...started.filter(isMigration),
    ...named(migrationScript).filter((one) => !isSeed(one)),
  ];
  const seeds = [...started.filter(isSeed), ...named(/seed/i), ...prismaSeed(reading)];
  const unscripted = [...sources.texts]
    .filter(([file, text]) => makesTables.test(text) && !/\d{3}/.test(file))
    .slice(0, 3);
  return {
    initial: distinct(mounted.map(sqlOf)),
    likely: distinct([
      ...(prisma?.schemas.slice(0, 1) ?? []).map(sqlOf),
      ...orUsual(migrations, isMigration),
      ...folders.map(sqlOf),
      ...having(/CREATE (TABLE|UNIQUE|TRIGGER)|ALTER TABLE/i, loose),
    ]),
    seeds: distinct([...orUsual(seeds, isSeed), ...having(/INSERT INTO/i, loose)]),
    // They may also make the tables, so they stay among the others.
    looseSeeds: looseSeeds(sources)
      .flatMap((file) => finder.stepsOf(['node', file]).map(jobOf))
      .filter(({ title }) => !titles.has(title)),
    others: distinct([
      ...[...unscripted.flatMap(([file]) => finder.stepsOf(['node', file])), ...scripts(() => true)].map(
        jobOf,
      ),
      ...having(makesTables, sql),
    ]),
  };
}

export function sqlOf(path: string): SetUpPart {
  return { title: path, schema: path };
}

function jobOf(step: Step): SetUpPart {
  return { title: [step.file ?? step.tool, ...step.args].join(' '), step };
}

/** A short name comes first. With Kysely and knex, `up` applies only the next migration. */
function rankOf(script: string): number {
  return script.length + (script.endsWith(':up') ? 50 : 0) + (script.includes('prod') ? 100 : 0);
}

/** A script such as `"migrate": "node-pg-migrate"` leaves the verb to its caller. */
function withVerb(step: Step): Step {
  const [verb] = applying.get(plainTool(step.tool ?? '')) ?? [];
  const hasVerb = step.args.some((word, at) => !word.startsWith('-') && !step.args[at - 1]?.startsWith('-'));
  return verb === undefined || hasVerb || isMigration(step) ? step : { ...step, args: [...step.args, verb] };
}

/** The commands of the installed tools, for projects that have no script for them. */
function usualCommands({ project, manifest, sources, finder }: Reading): Step[] {
  const has = (part: string): string | undefined => project.files.find((path) => path.includes(part));
  const knexfile = ['--knexfile', has('knexfile.') ?? 'knexfile.js'];
  const options = new Map([
    ['knex', knexfile],
    ['typeorm', ['-d', sources.first(/export[^]*new DataSource\(|new DataSource\([^]*export/)?.file ?? '']],
  ]);
  const migrations = [...applying].map(([tool, [verb]]) => [tool, verb!, ...(options.get(tool) ?? [])]);
  return [
    ...(has('migration') ? [...migrations, ['node', 'ace', 'migration:run', '--force']] : []),
    ...(has('seeds/') ? [['knex', 'seed:run', ...knexfile]] : []),
    ...(has('seeders/') ? ['sequelize db:seed:all', 'node ace db:seed'] : []),
  ]
    .flatMap((command) => finder.stepsOf(command))
    .filter(({ file, tool, args }) => !args.includes('') && (file ?? fileOfTool(project, manifest, tool!)));
}

function prismaSeed({ manifest, finder, project }: Reading): Step[] {
  const inManifest = z.object({ seed: z.string() }).safeParse(manifest['prisma']).data?.seed;
  const command = inManifest ?? /seed: ['"`](.+)['"`]/.exec(project.peek('prisma.config.ts'))?.[1];
  return finder.stepsOf(command ?? '').filter(({ file }) => file !== undefined);
}
