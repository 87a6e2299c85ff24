import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { installPackage, program, runNode } from './installed-package.test-support.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-unsupported-'));
  installPackage(folder);
  // The cache holds the results of the self-test, so each test needs its own.
  unlinkSync(join(folder, 'node_modules/.cache'));
  writeFileSync(
    join(folder, 'a.scenario.mjs'),
    `import { scenario, services } from 'stormglass';
     export default scenario({ name: 'a', durationMs: 500, properties: [], process: services({ app: './app.mjs' }) });`,
  );
});
afterEach(() => rmSync(folder, { recursive: true }));

/** @param preload changes Node before Stormglass is loaded, in each thread and process */
function run(app: string, preload = '') {
  writeFileSync(join(folder, 'app.mjs'), app);
  writeFileSync(join(folder, 'preload.cjs'), preload);
  const env = {
    ...process.env,
    NO_COLOR: '1',
    NODE_DEBUG: 'app',
    TZ: 'America/Los_Angeles',
    NODE_OPTIONS: '--require ./preload.cjs',
  };
  const { code, out, err } = runNode(
    folder,
    [program, 'run', '--scenario', 'a.scenario.mjs', '--seeds', '2', '--workers', '1'],
    env,
  );
  const said = (out + err).replaceAll(/\s+/g, ' ');
  return { code, said, hasRepro: existsSync(join(folder, 'stormglass-out/a-1.json')) };
}

/** A later release of the running Node, which no list knows. */
const version = `${parseInt(process.versions.node, 10)}.99.99`;
const unknown = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
  require('fs').appendFileSync('started', /self-test/.test(process.argv[1]) ? 'x' : '');`;
const changed = (module: string, change: string) =>
  `const { binding } = process;
   process.binding = (name) => name !== 'natives' ? binding(name) : { ...binding(name), '${module}': binding(name)['${module}']${change} };`;
const selfTests = () =>
  readdirSync(join(folder, 'node_modules/.cache/stormglass')).filter((name) => name.startsWith('self-test'));

test('a refusal ends with exit code 2, and without a repro', () => {
  const { code, said, hasRepro } = run(`import vm from 'node:vm';\nvm.measureMemory();`);
  expect([code, hasRepro]).toEqual([2, false]);
  expect(said).toMatch(
    /error UNSUPPORTED app \(.*app\.mjs:2\): node:vm\.measureMemory cannot be simulated\. try: Leave/,
  );
});

test('an error in the code of Stormglass ends with exit code 3, and without a repro', () => {
  const broken = `require('crypto').createSign = () => undefined;`;
  const { code, said, hasRepro } = run(
    `import crypto from 'node:crypto'; crypto.createSign('sha256');`,
    broken,
  );
  expect([code, hasRepro]).toEqual([3, false]);
  expect(said).toContain('Stormglass failed in app');
});

test('a Node whose library misses a patch is refused before the first seed', () => {
  const { code, said, hasRepro } = run(
    `console.log('uses no files');`,
    changed('fs', `.replaceAll(/truncate|readdir/gi, 'other')`),
  );
  expect([code, hasRepro]).toEqual([2, false]);
  expect(said).toMatch(
    /UNSUPPORTED_NODE Node [\d.]+ is not supported: the patch ".+" does not match its module node:\S+ try: Use an official build of Node 26\.10 to/,
  );
});

test('an unknown Node is tested once, and then runs programs', () => {
  const app = `console.log('hello');`;
  expect([run(app, unknown).code, run(app, unknown).code]).toEqual([0, 0]);
  expect(selfTests()).toHaveLength(1);
  expect(readFileSync(join(folder, 'started'), 'utf8')).toBe('x');
});

test('an unknown Node that fails the test is refused by name, each time', () => {
  const preload = unknown + changed('timers/promises', ` + ';module.exports.setTimeout = async () => {};'`);
  for (const { code, said, hasRepro } of [run('', preload), run('', preload)]) {
    expect([code, hasRepro]).toEqual([2, false]);
    expect(said).toMatch(
      /Node \d+\.99\.99 is not supported: the self-test of Stormglass failed: AssertionError.* try: Use an official/,
    );
  }
  expect(readFileSync(join(folder, 'started'), 'utf8')).toBe('x');
});

test('what Node has added, and nobody has checked, is absent', () => {
  const added = `const now = () => process.hrtime.bigint();
    for (const holder of [globalThis, require('util'), require('zlib'), require('crypto'), require('events'), require('path'), Blob.prototype, Math, Date.prototype]) holder.realClock = now;
    ${changed('net', ` + ';module.exports.realClock = () => 1;'`)}`;
  const app = `import assert from 'node:assert';
    const holders = [globalThis, Function('return this')(), new Blob([]), Math, new Date()];
    for (const name of ['util', 'zlib', 'crypto', 'events', 'path', 'net']) holders.push((await import('node:' + name)).default);
    assert.deepEqual(holders.map((holder) => typeof holder.realClock), holders.map(() => 'undefined'));
    assert.equal(typeof realClock + ('realClock' in globalThis), 'undefinedfalse');
    assert.equal((await import('node:util')).debuglog('app').enabled, false);
    Blob.prototype.realClock = 7;
    assert.equal(new Blob([]).realClock, 7);`;
  expect(run(app, added)).toMatchObject({ code: 0, said: expect.stringContaining('Passed') });
  expect(run(`import util from 'node:util'; util.realClock();`, added)).toMatchObject({
    code: 2,
    said: expect.stringContaining('Stormglass does not know node:util.realClock'),
  });
});
