/** Finds what a project with Prisma needs before it can start. */
import { existsSync, realpathSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { z } from 'zod';
import {
  blocksIn,
  findSchemaEngine,
  providerIn,
  schemaEngineFor,
  settingIn,
} from '../../programs/services/prisma-schema.ts';
import { installedFor, type Manifest } from '../../programs/project/manifest.ts';
import type { Project } from '../../programs/project/project.ts';

export interface PrismaNeeds {
  /** Candidates for the option `schema` of `postgres()`, the best first. */
  readonly schemas: string[];
  /** What the first candidate needs and is not installed, as `name@version`. */
  readonly packages: string[];
  readonly generate: { readonly command: string; readonly isDone: boolean };
  /** One sentence: why the project cannot run. */
  readonly refusal?: string;
}

interface Schema {
  /** A file, or the folder of several. */
  readonly path: string;
  readonly files: readonly string[];
  /** Whether the command `prisma` finds it without an option. */
  readonly isDefault: boolean;
  /** The folder of its package. In a workspace, that one has the command and its settings. */
  readonly owner: string;
}

const TITLES: { readonly [provider: string]: string } = {
  mysql: 'MySQL',
  sqlite: 'SQLite',
  mongodb: 'MongoDB',
  sqlserver: 'SQL Server',
  cockroachdb: 'CockroachDB',
};

/** Undefined: the project has no client of Prisma, or no schema. */
export function prismaNeeds(project: Project, manifest: Manifest): PrismaNeeds | undefined {
  const wanted = manifest.dependencies['@prisma/client'] ?? manifest.devDependencies['@prisma/client'];
  const schema = wanted === undefined ? undefined : findSchema(project, manifest);
  if (wanted === undefined || schema === undefined) return undefined;
  const text = schema.files.map((file) => project.peek(file)).join('\n');
  const generate = { command: commandFor(schema), isDone: isGenerated(project, schema) };
  const version = installedFor(project, '@prisma/client')?.manifest.version ?? wanted;
  const refusal = refusalOf(providerIn(text), version);
  if (refusal !== undefined) return { schemas: [], packages: [], generate, refusal };
  const migrations = migrationsOf(project, schema);
  const isCurrent = migrations.some((folder) => hasAllNames(project, folder, text));
  const path = resolve(project.root, schema.path);
  const hasEngine = (findSchemaEngine(path) ?? findSchemaEngine(project.root)) !== undefined;
  return {
    schemas: isCurrent ? [...migrations, schema.path] : [schema.path, ...migrations],
    packages: isCurrent || hasEngine ? [] : [schemaEngineFor(path, version)],
    generate,
  };
}

/** @param version a range, if the client is not installed */
function refusalOf(provider = 'postgresql', version: string): string | undefined {
  if (!provider.startsWith('postgres'))
    return `This project uses Prisma with ${TITLES[provider] ?? provider}, and Stormglass runs Prisma only with PostgreSQL.`;
  return /^([~^]?[1-4]\.|~?5\.\d\.)/.test(version)
    ? `This project uses Prisma ${version}, and Stormglass needs 5.10 or later to run it without its native engine.`
    : undefined;
}

function findSchema(project: Project, manifest: Manifest): Schema | undefined {
  const all = project.files.filter((file) => file.endsWith('.prisma') && !file.includes('/migrations/'));
  const filesAt = (path: string): string[] => all.filter((file) => `${file}/`.startsWith(`${path}/`));
  const owners = ['.', ...project.used.map(({ folder }) => project.shortest(folder))];
  const inManifest = z.object({ schema: z.string() }).safeParse(manifest['prisma']).data?.schema;
  for (const owner of owners) {
    const named = pathInConfig(project, owner, 'schema') ?? inManifest;
    const path = [named ?? [], 'prisma/schema.prisma', 'schema.prisma', 'prisma/schema']
      .flat()
      .map((one) => project.shortest(posix.join(owner, one)))
      .find((one) => filesAt(one).length > 0);
    if (path !== undefined) return { path, files: filesAt(path), isDefault: true, owner };
  }
  const mains = all.filter((file) => providerIn(project.peek(file)) !== undefined);
  const main = mains.find((file) => providerIn(project.peek(file)) === 'postgresql') ?? mains[0];
  if (main === undefined) return undefined;
  const hasParts = filesAt(posix.dirname(main)).some((file) => !mains.includes(file));
  const path = hasParts ? posix.dirname(main) : main;
  const owner = owners.find((one) => main.startsWith(`${one}/`)) ?? '.';
  return { path, files: filesAt(path), isDefault: false, owner };
}

/** Reads `name: 'a/b'` and `name: join('a', 'b')`. */
function pathInConfig(project: Project, owner: string, name: string): string | undefined {
  const config = project.files.find((file) => file.startsWith(posix.join(owner, 'prisma.config.')));
  const setting = new RegExp(String.raw`\b${name}:\s*([\w.]+\(.*\)|[^,\n]*)`);
  const [, value = ''] = setting.exec(config === undefined ? '' : project.peek(config)) ?? [];
  return [...value.matchAll(/['"`](.+?)['"`]/g)].map(([, part]) => part).join('/') || undefined;
}

function migrationsOf(project: Project, { path, owner }: Schema): string[] {
  const folders = [
    posix.join(owner, pathInConfig(project, owner, 'path') ?? posix.relative(owner, `${path}/migrations`)),
    posix.join(path, '../migrations'),
    posix.join(owner, 'prisma/migrations'),
  ];
  return folders
    .filter((folder) => project.filesIn(folder).some((file) => file.endsWith('/migration.sql')))
    .slice(0, 1);
}

/** After `prisma db push`, the migrations lack tables or columns. A start alone would not show that. */
function hasAllNames(project: Project, folder: string, schema: string): boolean {
  const sql = project
    .filesIn(folder)
    .map((file) => project.peek(file))
    .join('\n');
  const statements = sql.split(';').map((one) => new Set(one.split(/[\s"(),.]+/)));
  const models = blocksIn(schema, 'model');
  const mapped = (text: string, mark: string): string | undefined => text.split(mark)[1]?.split('"')[1];
  return models.every(({ name, body }) => {
    const table = mapped(body, '@@map(') ?? name;
    const own = statements.filter((words) => words.has(table));
    // A table that was renamed got its columns under another name.
    const searched = own.some((words) => words.has('RENAME') && words.has('TABLE')) ? statements : own;
    return [...body.matchAll(/^\s*(\w+) +(\w+).*/gm)]
      .filter(([, , type]) => !models.some((model) => model.name === type))
      .every(([line, field = '']) => searched.some((words) => words.has(mapped(line, '@map(') ?? field)));
  });
}

function commandFor({ path, isDefault, owner }: Schema): string {
  const isPlain = /^[\w./@-]+$/.test(path);
  const command = `npx prisma generate${isDefault || !isPlain ? '' : ` --schema ${posix.relative(owner, path)}`}`;
  return owner === '.' || !isPlain ? command : `(cd ${owner} && ${command})`;
}

function isGenerated(project: Project, { files }: Schema): boolean {
  const client = installedFor(project, '@prisma/client');
  if (client === undefined) return false;
  const usual = join(realpathSync(client.folder), '../../.prisma/client');
  const outputs = files.flatMap((file) =>
    blocksIn(project.peek(file), 'generator')
      .filter(({ body }) => settingIn(body, 'provider')?.startsWith('prisma-client'))
      .map(({ body }) => resolve(project.root, file, '..', settingIn(body, 'output') ?? usual)),
  );
  // The installation leaves an `index.js` there that only throws.
  return outputs.every((folder) =>
    ['schema.prisma', 'internal', 'client.ts'].some((name) => existsSync(join(folder, name))),
  );
}
