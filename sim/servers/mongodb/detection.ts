/** How `init app` finds MongoDB in a project. */
import type { Detection } from '../detection.ts';

export const detection: Detection = {
  title: 'MongoDB',
  holds: 'documents',
  image: /^mongo(db(-(community|enterprise)-server|-atlas-local)?)?$/,
  package:
    /^(mongodb|mongoose|agenda|connect-mongo|@(mikro-orm|fastify)\/mongodb|@(nestjs\/mongoose|typegoose\/typegoose))$/,
  scheme: /^mongodb(\+srv)?$/,
  variable: /MONGO(?!_?EXPRESS)/,
  host: 'mongo',
  port: 27_017,
  urlInCode:
    /\b(?:mongoose\.(?:connect|createConnection)|new MongoClient|MongoClient\.connect|MongooseModule\.forRoot)\(\s*(?:(?:process\.)?env\.)?([A-Z][A-Z\d_]+)\b/g,
  addons: { computing: ['@mongodb-js/zstd'] },
  migrationTools: { 'migrate-mongo': ['up'] },
  // Nobody must log in there.
  urlOf: ({ address, path, query }) => `mongodb://${address}${path || '/'}${query}`,
  valueFor: (name, value) =>
    /(DB|DATABASE)(_?NAME)?$/i.test(name) && !/USER/i.test(name) && !value ? 'app' : value,
  optionsOf: ({ users }) => (Object.keys(users).length > 0 ? { users } : {}),
};
