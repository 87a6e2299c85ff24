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
  loginError: /Authentication failed/,
  dropping: /^([^(]*\.)?drop(Database)?(?![\w.-])/,
  migrationTools: { 'migrate-mongo': ['up'] },
  urlOf({ address, path, query, words }) {
    // A driver refuses a replica set of another name.
    const name = /--replSet[= ]([\w.-]+)/.exec(words.join(' '))?.[1] ?? 'rs0';
    // Nobody must log in there.
    return `mongodb://${address}${path || (query && '/')}${query.replace(/(?<=[?&]replicaSet=)[^&]*/, name)}`;
  },
  valueFor: (name, value) => (/(DB|DATABASE|USER)(_?NAME)?$/i.test(name) && !value ? 'app' : value),
  program: /mongod$/,
  argumentVariables: ['MONGODB_EXTRA_FLAGS'],
  needlessArgument: /^--(bind_ip(_all)?|port|dbpath|log.*|quiet|(no)?auth|keyFile|config)$/,
  images: [{ image: /atlas/, adds: 'Atlas Search' }],
  optionsOf({ take, users }) {
    const replicaSet = take(({ name, value }) => name === '--replSet' && value !== '').at(-1)?.value ?? 'rs0';
    return { ...(replicaSet !== 'rs0' && { replicaSet }), ...(Object.keys(users).length > 0 && { users }) };
  },
};
