/** `npm run upgrade -- FOLDER`: upgrades a group from the package in that folder. Exit code 1: it failed. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { machineUpgradeRun } from './machine-runs.ts';
import { mixedQuotaRun } from './mixed-quota-run.ts';
import { upgradeRun } from './upgrade-run.ts';

const [, , release, ...more] = process.argv;
if (release === undefined || more.length > 0 || !existsSync(join(release, 'dist/core/host/index.js'))) {
  process.stderr.write(
    'Give the folder of an installed package: npm run upgrade -- old/node_modules/stormglass\n',
  );
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), 'stormglass-upgrade-'));
const say = (line: string): void => void process.stdout.write(`${line}\n`);
let problems: readonly string[];
try {
  problems = [
    ...(await upgradeRun(resolve(release), folder, say)),
    ...(await machineUpgradeRun(resolve(release), mkdtempSync(join(folder, 'machine-')), say)),
    ...(await mixedQuotaRun(resolve(release), folder, say)),
  ];
} finally {
  rmSync(folder, { recursive: true, force: true });
}
say(problems.length === 0 ? 'the upgrade lost nothing' : problems.join('\n'));
process.exitCode = problems.length === 0 ? 0 : 1;
