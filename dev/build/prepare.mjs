/**
 * Builds the package when npm prepares it: after `npm ci`, before `npm pack`, and when it is installed from
 * git. Where the compiler is not installed (`npm ci --omit=dev`), what was built earlier is kept.
 *
 * package.json must have no script named `prepare`, because npm 11 warns everyone who installs a tarball that
 * has one. Two other scripts run this file instead. npm runs `postprepare` after `npm ci` and `npm install`,
 * even if there is no `prepare`. That includes the `npm install` in the temporary clone from which it
 * installs a git dependency. It runs `prepack` before `npm pack` and `npm publish`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const isThere = (path) => existsSync(new URL(`../../${path}`, import.meta.url));
const missing = ['typescript-native', 'esbuild'].filter((name) => !isThere(`node_modules/${name}`));

if (missing.length === 0) {
  process.exitCode = spawnSync('npm run --silent build', { shell: true, stdio: 'inherit' }).status ?? 1;
} else if (!isThere('dist/scenarios/cli/main.js')) {
  console.error(`stormglass cannot be built: ${missing.join(' and ')} is not installed.`);
  console.error('try: npm ci --include=dev');
  process.exitCode = 1;
}
