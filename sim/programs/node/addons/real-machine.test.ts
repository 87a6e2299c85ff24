import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { showRealMachine } from './real-machine.ts';

const files = {
  'node_modules/loader/index.js': `
    const { arch, platform } = require('node:os');
    const isMusl = !process.report.getReport().header.glibcVersionRuntime;
    module.exports = [platform(), arch(), process.arch, process.versions.modules, isMusl].join('-') + '.node';`,
  'program.cjs': `console.log(require('loader'), process.platform, require('node:os').arch());`,
};

test.each([
  [{ platform: 'darwin', arch: 'arm64', modules: '137', isMusl: false }, 'darwin-arm64-arm64-137-false.node'],
  [{ platform: 'linux', arch: 'x64', modules: '115', isMusl: true }, 'linux-x64-x64-115-true.node'],
])('only the file that chooses a build sees the real machine: %o', async (machine, build) => {
  const { lines } = await runProgram(files, {
    file: 'program.cjs',
    prepare: (guest) => showRealMachine(guest, machine),
  });
  expect(lines).toEqual([`${build} linux x64`]);
});
