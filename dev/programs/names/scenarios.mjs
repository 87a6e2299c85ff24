import { atomicCalls, calls, postgres, redis, scenario, services, stub } from 'stormglass';

const fresh = ({ unique }) => ({ id: unique() });
const freshHandle = ({ unique }) => ({ handle: unique() });
const user = ({ client }) => ({ user: `person${client}` });
const db = { db: postgres({ schema: './schema.sql' }) };
const keys = { redis: redis() };
const bank = { ...keys, bank: stub('./bank.mjs') };

/** By name: the servers, the calls, and further settings of the program. */
const programs = {
  charge: [bank, { add: fresh }],
  'plain-charge': [bank, { add: fresh }, { file: 'charge', env: { API: 'plain' } }],
  webhook: [keys, { deliver: ({ unique }) => ({ purchase: unique(), tickets: 2 }), look: {} }],
  handle: [keys, { add: freshHandle, change: freshHandle }],
  profile: [keys, { look: user, change: {} }],
  voucher: [keys, { add: {} }],
  'single-flight': [keys, { look: {} }],
  editor: [keys, { change: user, look: {} }],
  'clean-error': [keys, { add: fresh, look: fresh }],
  leftover: [keys, { add: fresh, look: fresh }],
  'two-inserts': [keys, { add: fresh, look: fresh }],
  marked: [keys, { add: fresh, look: fresh }],
  gap: [keys, { add: fresh, look: {} }, { skip: [] }],
  retry: [keys, { add: {}, look: {} }],
  fallback: [keys, { add: {}, look: {} }, { skip: [] }],
  'second-connection': [db, { add: fresh }],
  service: [db, { add: fresh }],
};

function scenarioOf(name, isMended) {
  const [servers, workload, { file = name, env, skip = ['half-done'] } = {}] = programs[name];
  const program = { run: `./${file}.mjs`, env: { ...env, MENDED: isMended ? 'yes' : 'no' }, ready: true };
  return scenario({
    name: isMended ? 'mended' : 'mistaken',
    clients: 2,
    process: services({ ...servers, api: { ...program, replicas: 2 } }, { client: './client.mjs' }),
    workload: calls(workload),
    properties: [atomicCalls({ skip })],
  });
}

const { PROGRAM = 'charge' } = process.env;

export const mistaken = scenarioOf(PROGRAM, false);
export const mended = scenarioOf(PROGRAM, true);
