import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';

const files = {
  'package.json': '{}',
  'hook.cjs': `
    const Module = require('node:module');
    const load = Module._load;
    Module._load = (name, ...rest) => (name === './hasher' ? { name: 'stand-in' } : load(name, ...rest));`,
  'hasher.js': `exports.name = 'real';`,
  'order.ts': `import { user } from './user'; export const order = 'order'; export default () => user();`,
  'user.ts': `import { order } from './order'; export const user = () => 'user of ' + order;`,
  'server.ts': `
    import { name } from './hasher';
    import owner from './order';
    import path, { sep } from 'node:path';
    console.log(name, owner(), path.sep + sep);`,
};

test.each([
  ['commonjs', 'stand-in'],
  ['esnext', 'real'],
])('with module: %s, a hook of require gives TypeScript the %s module', async (module, name) => {
  const { lines } = await runProgram(
    { ...files, 'tsconfig.json': JSON.stringify({ compilerOptions: { module } }) },
    { file: 'server.ts', env: { NODE_OPTIONS: '--require ./hook.cjs' } },
  );
  expect(lines).toEqual([`${name} user of order //`]);
});
