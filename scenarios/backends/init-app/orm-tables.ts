/** Lets the project's ORM make the tables of its models, for projects whose migrations lack some. */
import { posix } from 'node:path';
import type { SetUpPart } from './app.ts';
import { quote } from '../../programs/project/literals.ts';
import { packagesOf } from '../../programs/project/manifest.ts';
import { sqlOf } from './migrations.ts';
import type { Reading } from './read-app.ts';
import type { Step } from '../../programs/project/steps.ts';

const typeorm = `const { DataSource } = require('typeorm');

const { initialize } = DataSource.prototype;
DataSource.prototype.initialize = async function () {
  await initialize.call(this.setOptions({ migrationsRun: false, synchronize: false }));
  // It drops nothing, because an index that only a migration has may prevent a race.
  for (const { query, parameters } of (await this.driver.createSchemaBuilder().log()).upQueries)
    if (/^CREATE | ADD /.test(query)) await this.query(query, parameters).catch(console.error);
  process.exit(0);
};
`;

const sequelize = `const { Model, Sequelize } = require('sequelize');

const syncing = new (require('node:async_hooks').AsyncLocalStorage)();
const [{ init }, { query }] = [Model, Sequelize.prototype];
let timer;
Model.init = function (attributes, options) {
  const sync = () => options.sequelize.sync({ alter: { drop: false } }).then(() => process.exit(0));
  timer ??= setTimeout(() => syncing.run(true, sync), 1000);
  return init.call(this, attributes, options);
};
// The application waits, because its tables do not exist yet.
Sequelize.prototype.query = function (...args) {
  return timer && !syncing.getStore() ? new Promise(() => {}) : query.apply(this, args);
};
`;

const drizzle = (
  config: string,
  driver: string,
): string => `const { readdirSync, statSync } = require('node:fs');
const { resolve } = require('node:path');
const { generateDrizzleJson: describe, generateMigration } = require('drizzle-kit/api');

(async () => {
  const loaded = require(${quote(config)});
  const { schema, casing, dbCredentials } = loaded.default ?? loaded;
  const files = [schema].flat().flatMap((pattern) => {
    const [path, ...rest] = resolve(pattern).split(/\\/?\\*+/);
    const below = statSync(path).isFile() ? [''] : readdirSync(path, { recursive: true });
    return below.map((file) => resolve(path, file)).filter((file) => file.endsWith(rest.at(-1) ?? ''));
  });
  const models = files.filter((file) => /\\.[cm]?[jt]s$/.test(file)).flatMap((file) => Object.values(require(file)));
  const wanted = describe({ ...[...new Set(models)] }, undefined, undefined, casing);
  const database = require('drizzle-orm/${driver}').drizzle({ connection: dbCredentials.url ?? dbCredentials });
  for (const sql of await generateMigration(describe({}), wanted)) await database.execute(sql).catch(console.error);
  process.exit(0);
})();
`;

/** @param main the application, which loads the models of TypeORM and Sequelize */
export function ormTables({ project, manifest, prisma, folder }: Reading, main: Step): SetUpPart | undefined {
  const packages = packagesOf(manifest);
  const path = `${folder}/tables.cjs`;
  const preloading = { ...main, preloads: [...main.preloads, `--require ./${path}`] };
  const part = (orm: string, code: string, step: Step): SetUpPart => {
    const about = `adds the tables that your models of ${orm} need`;
    const text = `// In the set-up, this ${about}.\n${code}`;
    return { title: `${orm}'s schema`, step, file: { path: 'tables.cjs', about, text } };
  };
  if (packages.includes('typeorm')) return part('TypeORM', typeorm, preloading);
  if (packages.includes('sequelize')) return part('Sequelize', sequelize, preloading);
  const config = project.files.find((file) => file.includes('drizzle.config.'));
  const driver = packages.includes('pg') ? 'node-postgres' : 'postgres-js';
  if (config === undefined)
    return prisma?.schemas.map(sqlOf).find(({ title }) => !title.endsWith('migrations'));
  return part('Drizzle', drizzle(posix.relative(folder, config), driver), { ...main, file: path, args: [] });
}
