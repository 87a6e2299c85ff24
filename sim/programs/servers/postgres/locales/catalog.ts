/** Gives new databases the locale of the official image, and the usual names of collations. */
import type { InDatabase } from '../own-session.ts';
import { DEFAULT_NAME } from '../processes/login.ts';
import { DEFAULT_LOCALE } from './names.ts';

const icuLocales = 'en en-US en-GB de de-DE de-AT de-CH fr fr-FR it it-IT nl nl-NL pt pt-BR pt-PT'.split(' ');

/** No index needs to be built anew: those of the catalogs use the collation `C`. */
export function addLocales(inDatabase: InDatabase): void {
  const run = (database: string, text: string): unknown =>
    inDatabase(database, (query) => query(`BEGIN READ WRITE; ${text}; COMMIT`));
  const collations = icuLocales
    .map((name) => `CREATE COLLATION pg_catalog."${name}-x-icu" (provider = icu, locale = '${name}')`)
    .join(';');
  run(DEFAULT_NAME, `${collations}; UPDATE pg_database SET datallowconn = true`);
  for (const template of ['template0', 'template1']) run(template, collations);
  run(
    DEFAULT_NAME,
    `UPDATE pg_database
     SET datcollate = '${DEFAULT_LOCALE}', datctype = '${DEFAULT_LOCALE}', datallowconn = datname <> 'template0'`,
  );
}
