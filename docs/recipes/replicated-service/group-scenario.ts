import { fileURLToPath } from 'node:url';
import { calls, healthy, linearizable, majorityRestarts, production, scenario, services } from 'stormglass';

const commandLine = new URL('dist/scenarios/cli/main.js', import.meta.resolve('stormglass/package.json'));
const peers = 'replica-1:7000,replica-2:7000,replica-3:7000';

export default scenario({
  name: 'group',
  process: services(
    {
      replica: {
        run: fileURLToPath(commandLine),
        replicas: 3,
        args: ['serve', '--insecure', '--bind=0.0.0.0:7000', '--dir=/data', `--peers=${peers}`],
        replicaArgs: (n) => [`--id=${n - 1}`],
        // `serve` locks its folder with this command.
        commands: { flock: () => '' },
      },
    },
    { client: './group-client.ts' },
  ),
  workload: calls({ get: { key: 'x' }, put: ({ unique }) => ({ key: 'x', value: unique() }) }),
  faults: [...production({ without: ['sweep'] }), majorityRestarts({ everyMs: [5_000, 40_000] })],
  properties: [...healthy(), linearizable('register')],
});
