/** How `init app` finds PostgreSQL in a project. */
import type { Detection } from '../detection.ts';

export const detection: Detection = {
  title: 'PostgreSQL',
  holds: 'tables',
  image: /^(postgres(ql)?(-\d+.*)?|postgis|pgvector|timescaledb(-ha)?|paradedb)$/,
  package:
    /^(pg|postgres|pg-promise|pg-boss|slonik|graphile-worker|@(mikro-orm|fastify|sequelize)\/postgres(ql)?|@prisma\/adapter-pg)$/,
  scheme: /^(postgres(ql|db)?|pg)$/,
  variable: /POSTGRES|^PG|(^|_)(PG|PSQL|DB|DATABASE|TYPEORM|SQL|RDS)(_|HOST|PORT|USER|PASS|NAME)/,
  host: 'db',
  port: 5432,
  ownVariable: /^POSTGRES/,
  // A schema of Prisma.
  inCode: /provider\s*=\s*"postgres/,
  missingError: /\b(?:relation|column) (\S+)(?: of relation \S+)? does not exist/,
  dropping: /^\s*DROP (TABLE|SCHEMA)\b/i,
  needs: ['@electric-sql/pglite@0.6'],
  login: 'user',
  program: /(^|\/)postgres$/,
  settingOption: '-c',
  argumentVariables: ['POSTGRESQL_EXTRA_FLAGS'],
  // The scenario points all variables at the usual port, so the server must not listen on another one.
  needlessArgument: /^(-[pDhk]|--port|--config[_-]file)$/,
  images: [
    { image: /^pgvector$/, adds: 'the extension vector', needs: '@electric-sql/pglite-pgvector@0.1' },
    { image: /^(postgis|timescaledb|paradedb)/, adds: 'its own extensions' },
  ],
  pool: {
    image: /pgbouncer|pgcat|pgpool|supavisor|odyssey/,
    hides: 'SET, LISTEN, advisory locks or prepared statements across transactions',
  },
  optionsOf({ take }) {
    // These need a library or a file, or may hold a password.
    const isLeftOut = /preload.libraries$|^--config.file$|conninfo$|command$/;
    // An empty value mostly comes from a variable without one, and most settings refuse it.
    const given = take(({ name, value }) => /^--[a-z]/i.test(name) && !isLeftOut.test(name) && value !== '');
    const settings = Object.fromEntries(given.map(({ name, value }) => [name.slice(2), value]));
    return given.length > 0 ? { settings } : {};
  },
  urlOf({ scheme, login, address, path, query }) {
    const user = /^[^:@]/.test(login) ? login : `app${login || '@'}`;
    const database = /^\/[\w.-]+$/.test(path) ? path : '/app';
    return `${scheme || 'postgres://'}${user}${address}${database}${query}`;
  },
  valueFor(name, value) {
    if (/_(DIALECT|TYPE|CLIENT|DRIVER)$/.test(name) && /^$|sqlite/.test(value ?? ''))
      return name.endsWith('CLIENT') ? 'pg' : 'postgres';
    return /(USER(_?NAME)?|(DB|DATABASE)(_?NAME)?)$/i.test(name) && !value ? 'app' : value;
  },
};
