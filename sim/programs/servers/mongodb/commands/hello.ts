/** The server describes itself as the primary of a replica set with one member. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ObjectId } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import { MESSAGE_BYTES_MAX } from '../messages.ts';
import type { Server } from '../server.ts';
import { compare } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import { MECHANISM } from './login.ts';
import type { Commands, Request } from './request.ts';
import { NOTHING } from './request.ts';
import { DOC_BYTES_MAX } from './statements.ts';
import { BATCH_MAX } from './writes.ts';

const VERSION = [8, 0, 0];
const WIRE_VERSION = 25;
/** Four fifths of the usual limit of open files. */
const CONNECTIONS_MAX = 51_200;
const ELECTION = new ObjectId('7fffffff0000000000000001');
const version = VERSION.join('.');
const buildInfo = docOf({
  version,
  versionArray: [...VERSION, 0].map(int),
  modules: [],
  maxBsonObjectSize: int(DOC_BYTES_MAX),
});

export const greetings: Commands = {
  hello: { run: hello },
  isMaster: { run: hello },
  ismaster: { run: hello },
};

export const aboutServer: Commands = {
  ping: { run: () => NOTHING },
  buildInfo: { run: () => buildInfo },
  buildinfo: { run: () => buildInfo },
  serverStatus: {
    run: ({ server }) =>
      docOf({
        host: server.address,
        version,
        process: 'mongod',
        uptime: Math.floor(performance.now() / 1_000),
        localTime: new Date(),
        connections: connectionsOf(server),
      }),
  },
  connectionStatus: {
    run: ({ client: { user } }) =>
      docOf({
        authInfo: docOf({
          authenticatedUsers: user === undefined ? [] : [docOf({ user, db: 'admin' })],
          // Nobody's rights are checked.
          authenticatedUserRoles: user === undefined ? [] : [docOf({ role: 'root', db: 'admin' })],
        }),
      }),
  },
  getCmdLineOpts: {
    run: ({ server: { settings } }) =>
      docOf({
        argv: ['mongod', '--replSet', settings.replicaSet],
        parsed: docOf({ replication: docOf({ replSet: settings.replicaSet }) }),
      }),
  },
  replSetInitiate: {
    run() {
      throw new MongoError('AlreadyInitialized', 'already initialized');
    },
  },
  getParameter: { run: getParameter },
  setParameter: { run: setParameter },
};

async function hello({ name, fields, server, client }: Request): Promise<Doc> {
  const { address, processId, settings } = server;
  const topologyVersion = docOf({ processId, counter: 0n });
  // A monitor that knows this version waits for news, and there are none.
  if (compare(fields.get('topologyVersion') ?? null, topologyVersion) === 0)
    await sleep(fields.milliseconds('maxAwaitTimeMS'));
  return docOf({
    topologyVersion,
    hosts: [address],
    setName: settings.replicaSet,
    setVersion: int(1),
    [name === 'hello' ? 'isWritablePrimary' : 'ismaster']: true,
    secondary: false,
    primary: address,
    me: address,
    electionId: ELECTION,
    helloOk: fields.flag('helloOk') || undefined,
    maxBsonObjectSize: int(DOC_BYTES_MAX),
    maxMessageSizeBytes: int(MESSAGE_BYTES_MAX),
    maxWriteBatchSize: int(BATCH_MAX),
    localTime: new Date(),
    logicalSessionTimeoutMinutes: int(30),
    connectionId: int(client.id),
    minWireVersion: int(0),
    maxWireVersion: int(WIRE_VERSION),
    readOnly: false,
    saslSupportedMechs: fields.get('saslSupportedMechs') === undefined ? undefined : [MECHANISM],
  });
}

function connectionsOf({ connections: { open, created } }: Server): Doc {
  return docOf({ current: int(open), available: int(CONNECTIONS_MAX - open), totalCreated: int(created) });
}

function getParameter({ fields }: Request): Doc {
  const name = fields.get('getParameter') === '*' ? '*' : [...fields.all.keys()][1];
  if (name !== 'featureCompatibilityVersion') throw new Unsupported(`the parameter ${name}`);
  return docOf({ [name]: docOf({ version: VERSION.slice(0, 2).join('.') }) });
}

function setParameter({ fields, server }: Request): Doc {
  const seconds = fields.count('ttlMonitorSleepSecs', 86_400);
  if (!seconds) throw new Unsupported(`the parameter ${[...fields.all.keys()][1]}`);
  server.expireEvery(seconds);
  return NOTHING;
}
