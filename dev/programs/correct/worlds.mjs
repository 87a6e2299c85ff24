/** The scenarios of this folder, right or with their mistakes. */
import {
  atEnd,
  atomicCalls,
  balancer,
  calls,
  crashes,
  healthy,
  lossyLinks,
  lostUpdates,
  mongodb,
  partitions,
  pauses,
  postgres,
  production,
  redis,
  scenario,
  sentinel,
  services,
  stub,
} from 'stormglass';

const durable = redis({ appendonly: true, appendfsync: 'always' });

const worlds = {
  transfers: {
    host: 'bank',
    others: { db: postgres({ schema: './transfers.sql' }) },
    check: 'moneyIsKept',
    functions: {
      transfer: ({ client, calls, random }) => {
        const from = random.between(1, 2);
        return { id: `${client}-${calls}`, from, to: 3 - from, amount: random.between(30, 100) };
      },
    },
    thinkMs: 80,
  },
  seats: {
    host: 'box',
    others: { redis: durable },
    check: 'eachSeatIsSoldOnce',
    functions: { buy: ({ client, calls }) => ({ seat: calls, person: `person-${client}` }) },
    thinkMs: 100,
  },
  parcels: {
    host: 'post',
    others: { redis: durable },
    check: 'eachParcelIsSentOnce',
    functions: { order: ({ client, calls }) => ({ parcel: `${client}-${calls}` }) },
  },
  reservations: {
    host: 'desk',
    others: {
      redis: redis(),
      replica: redis({ replicaOf: 'redis' }),
      sentinel: sentinel({ master: 'redis', downAfterMilliseconds: 1_000, failoverTimeout: 5_000 }),
      store: durable,
    },
    check: 'eachSeatIsReservedOnce',
    // After a failover, the old master goes on for ten seconds. Then its locks are lost.
    durationMs: 40_000,
    functions: {
      reserve: ({ client, calls, random }) => ({
        seat: random.between(1, 50),
        person: `person-${client}-${calls}`,
      }),
    },
    thinkMs: 300,
  },
  shares: {
    host: 'desk',
    others: { db: postgres({ schema: './shares.sql' }), redis: durable },
    check: 'sharesAddUp',
    functions: {
      add: ({ random, unique }) => ({
        key: unique(),
        way: random.below(8),
        id: random.between(1, 2),
        n: random.between(1, 9),
      }),
    },
    thinkMs: 30,
  },
  chat: {
    host: 'chat',
    others: { db: postgres({ schema: './chat.sql' }) },
    check: 'everybodyReadsAll',
    functions: { say: ({ client, calls }) => ({ key: `${client}-${calls}`, text: 'hello' }) },
  },
  orders: {
    host: 'shop',
    others: {
      db: postgres({ schema: './orders.sql' }),
      payments: stub('./orders-payments.mjs'),
      front: balancer({ to: 'shop', healthPath: '/health' }),
    },
    check: 'eachOrderIsChargedOnce',
    functions: { order: ({ unique, random }) => ({ key: unique(), cents: random.between(1, 999) }) },
    thinkMs: 500,
  },
  prices: {
    host: 'quotes',
    others: { supplier: stub('./prices-supplier.mjs'), front: balancer({ to: 'quotes' }) },
    check: 'pricesAreFreshAgain',
    functions: { quote: ({ random }) => ({ article: random.between(1, 8) }) },
    thinkMs: 300,
  },
  notes: {
    host: 'notes',
    settings: { replicas: 1, restartMs: 1_000 },
    check: 'noNoteIsLost',
    functions: {
      save: ({ client, calls, random }) => ({
        id: `note-${random.below(3)}`,
        version: calls * 3 + client + 1,
      }),
      load: ({ random }) => ({ id: `note-${random.below(3)}` }),
    },
    thinkMs: 300,
  },
  renders: {
    host: 'api',
    settings: { restartMs: 1_000 },
    worker: './renders-worker.mjs',
    others: { redis: durable, front: balancer({ to: 'api' }) },
    check: 'eachJobIsReportedOnce',
    functions: { submit: ({ unique }) => ({ job: unique() }) },
    thinkMs: 500,
  },
};

/** The parts that the scenarios of a service share. */
function partsOf(name, isMistaken) {
  const { host, settings, worker, others, check, durationMs = 15_000 } = worlds[name];
  const program = (run) => ({ run, replicas: 2, env: { MISTAKE: isMistaken ? 'yes' : '' }, ...settings });
  const own = { [host]: program(`./${name}.mjs`), ...(worker && { worker: program(worker) }) };
  const process = services({ ...others, ...own }, { client: `./${name}-client.mjs` });
  return { name, clients: 3, durationMs, process, properties: [atEnd(check)] };
}

export function worldOf(name, isMistaken) {
  const parts = partsOf(name, isMistaken);
  const { functions, thinkMs = [10, 200] } = worlds[name];
  return scenario({
    ...parts,
    name: isMistaken ? `${name}-mistaken` : name,
    workload: calls(functions, { thinkMs }),
    faults: [crashes(), pauses(), partitions(), lossyLinks()],
    properties: isMistaken ? parts.properties : [...parts.properties, lostUpdates()],
  });
}

export function withAtomicCalls(name) {
  return scenario({
    ...partsOf(name, false),
    workload: calls(worlds[name].functions),
    properties: [atomicCalls()],
  });
}

/** With the faults and the checks that need no knowledge of the service. */
export function inProduction(name) {
  const parts = partsOf(name, false);
  return scenario({
    ...parts,
    // These faults are aimed, so few calls are enough.
    workload: calls(worlds[name].functions, { thinkMs: 500 }),
    faults: production(),
    properties: [...healthy(), ...parts.properties],
  });
}

const serversOfJourneys = {
  checkout: { db: postgres({ schema: './checkout.sql' }) },
  accounts: { mongo: mongodb() },
  uploads: { redis: durable },
};

/** A service whose clients make several requests in each call. */
export function withJourneys(name) {
  const api = { run: `./${name}.mjs`, replicas: 2, restartMs: 1_000 };
  return scenario({
    name,
    durationMs: 15_000,
    process: services({ ...serversOfJourneys[name], api }, { client: './journeys-client.mjs' }),
    workload: calls({ [name]: ({ unique }) => ({ id: unique() }) }, { thinkMs: 1_500 }),
    faults: production(),
    properties: healthy(),
  });
}
