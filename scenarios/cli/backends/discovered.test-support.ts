/** Projects whose scenario has the workload `discovered()`. */
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { smallDriver } from '../../backends/discovered/small-driver.test-support.ts';
import { installPackage } from '../tests/installed-package.test-support.ts';

export const RUN = ['run', '--scenario', 'club.mjs', '--seeds', '1', '--workers', '1'];

/**
 * With a `seed`, the scenario has that set-up, and tries races. Without one, it only makes a few calls, and
 * the program gets a small driver in place of the package `mongodb`.
 */
export function projectOf(server: string, seed?: string, options = ''): string {
  const [setup, rest] =
    seed === undefined
      ? ['[]', 'durationMs: 500, properties: []']
      : ["['./seed.mjs']", 'properties: [atomicCalls()]'];
  const folder = folderWith({
    'package.json': '{}',
    'server.cjs': server,
    'seed.mjs': seed ?? '',
    ...(seed === undefined && { 'node_modules/mongodb/index.js': smallDriver }),
    'club.mjs': `import { atomicCalls, discovered, mongodb, scenario, services } from 'stormglass';
      const hosts = { mongo: mongodb(), api: { run: './server.cjs', ready: true } };
      export default scenario({ name: 'club', clients: 2, workload: discovered(${options}), ${rest},
        process: services(hosts, { setup: ${setup} }) });`,
  });
  installPackage(folder, 'express', seed === undefined ? 'bson' : 'mongodb');
  return folder;
}
