import { expect, test } from 'vitest';
import { slashed } from '../../../platform/real-paths.ts';
import { folderWith } from '../../harness.test-support.ts';
import { toolInScripts } from './commands.ts';

test.each<[object, object | null]>([
  [{ start: 'node dist/main.js', test: 'mocha -r ts-node/register', seed: 'tsx seed.ts' }, null],
  [
    { start: 'tsx migrate.ts && node dist/main.js', build: 'tsc' },
    { name: 'tsc', isOnlyBuild: false },
  ],
  [{ build: 'tsc --noEmit && babel src -d dist --env-name ci' }, { name: 'babel', envName: 'ci' }],
  [{ test: 'jest', compile: 'tsc' }, { name: 'tsc' }],
  [{ check: 'tsc --noEmit' }, null],
  [{ dev: 'tsx watch src/main.ts', build: 'tsc', start: 'node dist/main.js' }, { name: 'tsc' }],
  [{ dev: 'tsx watch src/main.ts', build: 'tsc' }, { name: 'tsc' }],
  [{ debug: 'tsx src/main.ts', compile: 'tsc', start: 'node .' }, { name: 'tsc' }],
  [{ worker: 'tsx src/main.ts', build: 'tsc', start: 'node dist/api.js' }, { name: 'tsx' }],
  [{ build: 'tsc && esbuild web/app.ts --bundle' }, { name: 'tsc' }],
  [{ build: 'tsc && babel web -d public' }, { name: 'tsc' }],
  [{ build: 'esbuild src/main.ts --bundle' }, { name: 'tsx' }],
  [{ lint: 'node lint.js src/main.ts' }, null],
  [{ build: 'webpack' }, { name: 'tsc', isOnlyBuild: true }],
  [{ start: 'npm run serve -- --port 1', serve: 'node --import=tsx src/other.ts' }, { name: 'tsx' }],
  [{ start: 'tsx src/api.ts', worker: 'ts-node src/main' }, { name: 'ts-node' }],
  [{ dev: 'node --watch src/main.ts' }, { name: 'node' }],
  [{ dev: 'NODE_OPTIONS="--import tsx" node src/main.ts' }, { name: 'tsx' }],
  [{ dev: 'nodemon --exec "babel-node -x .ts" src/main.ts' }, { name: 'babel' }],
  [{ dev: 'nodemon' }, { name: 'ts-node', project: expect.stringMatching(/\/server\.json$/) }],
  [{ start: `ts-node -O '{"module": "commonjs"}' src/main.ts` }, { optionsOfFlag: { module: 'commonjs' } }],
  [{ start: 'cross-env TS_NODE_SKIP_PROJECT=true ts-node src/main.ts' }, { project: null }],
  [{ start: 'npm run dev', dev: 'npm start ${' }, null],
])('the scripts %j show the tool %j', (scripts, expected) => {
  const folder = slashed(
    folderWith({ 'nodemon.json': '{ "exec": "ts-node --project=server.json src/main.ts" }' }),
  );
  const tool = toolInScripts(folder, { scripts }, `${folder}/src/main.ts`, {});
  expect(tool).toEqual(expected && expect.objectContaining(expected));
});
