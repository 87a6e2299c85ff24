import {
  atomicCalls,
  calls,
  healthy,
  lostUpdates,
  production,
  redis,
  scenario,
  services,
  stub,
} from 'stormglass';

const input = ({ unique }) => ({ name: unique() });

const shop = (name, routes, more, hosts) =>
  scenario({
    name,
    process: services(
      { cache: redis(), shop: { run: './server.mjs', replicas: 2, ready: true }, ...hosts },
      { client: './client.mjs' },
    ),
    workload: calls(Object.fromEntries(routes.split(' ').map((route) => [route, input]))),
    ...more,
  });

export const races = shop('races', 'invite book count visit cancel redeem enter', {
  properties: [atomicCalls()],
});
export const halves = shop('halves', 'publish order look', { properties: [atomicCalls()] });
export const updates = shop('updates', 'count visit', {
  faults: production(),
  properties: [lostUpdates(), ...healthy({ leaks: false })],
});
export const errors = shop('errors', 'price parties rename look', {
  durationMs: 8_000,
  properties: healthy({ leaks: false }),
});
export const labels = shop('labels', 'label look', {
  durationMs: 8_000,
  properties: healthy({ leaks: false }),
});
// With this setting, Express logs no errors.
export const silent = shop(
  'silent',
  'price stock tax look',
  { durationMs: 8_000, properties: healthy({ leaks: false }) },
  { shop: { run: './server.mjs', ready: true, env: { NODE_ENV: 'test' } } },
);
export const hangs = shop('hangs', 'forget', {
  durationMs: 2_000,
  clients: 1,
  properties: healthy({ leaks: false }),
});
export const charges = shop(
  'charges',
  'charge',
  { faults: production(), properties: healthy({ leaks: false }) },
  { bank: stub('./bank.mjs') },
);
