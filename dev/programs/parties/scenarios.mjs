import { atomicCalls, calls, postgres, redis, scenario, services, stub } from 'stormglass';

const fresh = ({ unique }) => ({ id: unique() });
const user = ({ client }) => ({ user: `user${client}` });
const toOther = ({ client }) => ({ user: `user${client}`, to: `user${1 - client}` });
const db = { db: postgres({ schema: './schema.sql' }) };
const keys = { redis: redis() };
const peer = { ...keys, peer: stub('./peer.mjs', { reads: ['POST /prices'] }) };

/** By name: the servers, the calls, and further settings of the program. */
const programs = {
  callback: [peer, { add: fresh, look: fresh }],
  branches: [db, { add: fresh, look: fresh }],
  results: [peer, { add: fresh, look: fresh }],
  job: [{ ...db, ...keys }, { add: fresh }],
  purge: [keys, { addAndChange: fresh }],
  schedule: [keys, { addAndChange: fresh }],
  sync: [
    { ...db, ...peer },
    { change: { id: 'user0' }, look: {} },
  ],
  billing: [keys, { add: fresh, look: {} }],
  report: [peer, { add: fresh }],
  seed: [keys, { add: {}, look: {} }],
  migrate: [db, { look: {} }],
  'migrate-in-set-up': [db, { look: {} }, { file: 'migrate', isInSetUp: true }],
  cache: [keys, { look: { id: 1 }, change: ({ random }) => ({ id: 1, price: random.below(1_000) }) }],
  users: [keys, { add: user, look: user }],
  routes: [keys, { add: user, look: user, change: user }],
  rights: [keys, { add: user, look: user }],
  pool: [db, { add: fresh }],
  limiter: [keys, { look: {} }],
  transfer: [db, { change: toOther }, { env: { STATUS: '500' } }],
  'transfer-503': [db, { change: toOther }, { file: 'transfer', env: { STATUS: '503' } }],
  admins: [keys, { add: {}, change: toOther }],
  middleware: [db, { add: user, change: user, look: user }],
  ledger: [db, { add: fresh, change: fresh, open: fresh, reward: fresh }],
  duration: [db, { add: {}, look: {} }, { file: 'values', env: { COLUMN: 'duration' } }],
  budget: [db, { add: {}, look: {} }, { file: 'values', env: { COLUMN: 'budget' } }],
  padded: [db, { add: fresh }, { file: 'values', env: { COLUMN: 'number' } }],
};

function scenarioOf(name, isMended, MENDED = isMended ? 'yes' : 'no') {
  const [servers, workload, { file = name, env, isInSetUp = false } = {}] = programs[name];
  const program = { run: `./${file}.mjs`, env: { ...env, MENDED }, ready: true };
  return scenario({
    name: isMended ? 'mended' : 'mistaken',
    clients: 2,
    process: services(
      { ...servers, api: { ...program, replicas: 2 } },
      { client: './client.mjs', setup: isInSetUp ? [program] : [] },
    ),
    workload: calls(workload),
    properties: [atomicCalls({ skip: ['half-done'] })],
  });
}

const { PROGRAM = 'callback' } = process.env;

export const mistaken = scenarioOf(PROGRAM, false);
export const mended = scenarioOf(PROGRAM, true);
/** Each route responds with 404. It is a function, so that `run` leaves it out. */
export const broken = () => scenarioOf(PROGRAM, true, 'broken');
