import { fileURLToPath } from 'node:url';
import { barrierScenario, electionScenario, lockScenario } from 'stormglass';

const commandLine = new URL('dist/scenarios/cli/main.js', import.meta.resolve('stormglass/package.json'));
const peers = 'replica-1:7000,replica-2:7000,replica-3:7000';
const replica = {
  run: fileURLToPath(commandLine),
  replicas: 3,
  args: ['serve', '--insecure', '--bind=0.0.0.0:7000', '--dir=/data', `--peers=${peers}`],
  replicaArgs: (n: number) => [`--id=${n - 1}`, '--heartbeat=150ms', '--election-timeout=450ms'],
  commands: { flock: () => '' },
};
const common = { adapter: './core.ts', servers: { replica }, durable: true, dependsOnClocks: false };
const lease = { ttlMs: 2_000, renews: true, signalsInTime: true };

export const lock = lockScenario({ ...common, ...lease });
export const election = electionScenario({ ...common, ...lease });
export const barrier = barrierScenario({ ...common, reusable: true });
