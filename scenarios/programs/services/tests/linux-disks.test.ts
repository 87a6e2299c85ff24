/** Where the disks of programs follow Linux: a full disk, write-back, names and errors. */
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { withWorld } from '../../../engine/author/plan-parts.ts';
import type { Scenario } from '../../../backends/index.ts';
import {
  crashes,
  damage,
  diskStalls,
  fullDisks,
  readErrors,
  redis,
  scenario,
  services,
  writeErrors,
} from '../../../backends/index.ts';
import { observedRun } from './machines.test-support.ts';

function worldOf(app: string, spec: Partial<Parameters<typeof scenario>[0]>): Scenario {
  const from = folderWith({ 'app.mjs': `import fs from 'node:fs';\n${app}` });
  const process = services({ app: { run: './app.mjs', restartMs: 100 } }, { from });
  return scenario({ name: 'disks', durationMs: 3_000, process, properties: [], ...spec });
}

describe('a full disk', () => {
  const faults = [fullDisks({ restart: false, everyMs: 2_000, lastMs: 500, roomBytes: 8_192 })];
  const steps = `
    const at = (name) => (process.argv[2] ?? '/data') + '/' + name;
    const free = () => fs.statfsSync(at('')).bavail;
    const tried = (work) => { try { return work() ?? 'ok'; } catch ({ code }) { return code; } };
    for (const name of ['removed', 'open', 'cut', 'replaced', 'linked']) fs.writeFileSync(at(name), Buffer.alloc(4_096));
    fs.linkSync(at('linked'), at('link'));
    setTimeout(() => {
      const [log, open] = [fs.openSync(at('log'), 'a'), fs.openSync(at('open'))];
      const write = () => tried(() => fs.writeSync(log, Buffer.alloc(20_000)));
      console.log('full', free(), write(), write(), free());
      console.log('new file', tried(() => fs.writeFileSync(at('new'), 'x')), fs.statSync(at('new')).size);
      for (const [what, work] of Object.entries({
        removed: () => fs.rmSync(at('removed')),
        'removed while open': () => fs.rmSync(at('open')),
        closed: () => fs.closeSync(open),
        truncated: () => fs.truncateSync(at('cut')),
        replaced: () => fs.renameSync(at('new'), at('replaced')),
        'one of two names': () => fs.rmSync(at('link')),
      })) console.log(what, tried(work), free(), write());
    }, process.argv[2] ? 0 : 2_100);`;
  const expected = [
    'full 2 8192 ENOSPC 0',
    'new file ENOSPC 0',
    'removed ok 1 4096',
    'removed while open ok 0 ENOSPC',
    'closed ok 1 4096',
    'truncated ok 1 4096',
    'replaced ok 1 4096',
    'one of two names ok 0 ENOSPC',
  ];

  test('takes what fits, and gets room from files that are gone', async () => {
    expect((await observedRun(worldOf(steps, { faults }))).lines).toEqual(expected);
  });

  test('does the same on Linux', ({ skip }) => {
    const cwd = folderWith({ 'app.mjs': `import fs from 'node:fs';\n${steps}`, 'small/.keep': '' });
    const mounted = (command: string) =>
      spawnSync('unshare', ['-Urm', 'sh', '-c', `mount -t tmpfs -o size=28k none small && ${command}`], {
        cwd,
      });
    skip(mounted('test $(getconf PAGESIZE) = 4096').status !== 0, 'no tmpfs can be mounted here');
    expect(
      String(mounted(`'${process.execPath}' app.mjs small`).stdout)
        .trim()
        .split('\n'),
    ).toEqual(expected);
  });

  test('gets room from a file that a dead program had open', async () => {
    const app = `
      fs.rmSync('/data/log', { force: true });
      const log = fs.openSync('/data/log', 'a');
      fs.writeSync(log, 'x');
      console.log('started');
      setTimeout(() => fs.writeFileSync(log, Buffer.alloc(20_000)), 2_100);`;
    const { of } = await observedRun(worldOf(app, { faults }));
    expect(of('exited')).toHaveLength(1);
  });

  test('does not restart the program, also if healing finds it full', async () => {
    const long = [fullDisks({ restart: false, everyMs: 2_000, lastMs: 9_000 })];
    const three = services(
      { app: { run: './app.mjs', replicas: 3 } },
      { from: folderWith({ 'app.mjs': '' }) },
    );
    const world = worldOf('', {
      faults: long,
      process: three,
      durationMs: 20_000,
      healMs: { quorum: 500, all: 500 },
    });
    expect((await observedRun(world)).of('crashed')).toEqual([]);
  });

  test('glues a record to half of another, unless the program cuts that off', async () => {
    const app = (onError: string): string => `
      let size = 0;
      setInterval(() => {
        try { fs.appendFileSync('/data/log', '[1234567]\\n'); size += 10; } catch { ${onError}; return; }
        fs.readFileSync('/data/log', 'utf8').trim().split('\\n').forEach((line) => JSON.parse(line));
      }, 100);`;
    const spec = { faults: [fullDisks({ restart: false, everyMs: 2_000, lastMs: 500, roomBytes: 15 })] };
    expect((await observedRun(worldOf(app(''), spec))).of('exited')).not.toEqual([]);
    expect(
      (await observedRun(worldOf(app("fs.truncateSync('/data/log', size)"), spec))).of('exited'),
    ).toEqual([]);
  });
});

describe('write-back', () => {
  const app = `
    const read = (name) => (fs.existsSync('/data/' + name) ? fs.readFileSync('/data/' + name, 'utf8') : 'gone');
    if (Date.now() > 1_700_000_010_000) console.log(read('a/id'), read('new'), read('old'), read('log').slice(0, 3));
    else {
      fs.mkdirSync('/data/a');
      for (const name of ['a/id', 'new', 'old']) fs.writeFileSync('/data/' + name, 'first', { flush: name !== 'a/id' });
      fs.writeFileSync('/data/a/id', 'second');
      fs.writeFileSync('/data/new', 'F', { flag: 'r+' });
      fs.rmSync('/data/old');
      setInterval(() => fs.appendFileSync('/data/log', 'x'), 100);
    }`;
  const outcomes = async (cutMs: number, isOldPlan = false): Promise<Set<string>> => {
    const faults = [crashes({ everyMs: cutMs, downMs: 100, power: 1 })];
    const world = worldOf(app, { faults, durationMs: cutMs + 1_000 });
    const all = new Set<string>();
    for (const seed of [1, 2, 3]) {
      const plan = world.plan(seed);
      const old = withWorld(plan, { disk: { fsync: plan.world.disk.fsync, tears: 'ends' } });
      all.add((await observedRun(world, seed, isOldPlan ? old : plan)).lines.join());
    }
    return all;
  };

  test('keeps data and names that are 30 s old, also of a file that is written all the time', async () => {
    expect(await outcomes(31_000)).toEqual(new Set(['second First gone xxx']));
  });

  test('does not keep them earlier, or in a plan without it', async () => {
    expect((await outcomes(29_000)).size).toBeGreaterThan(1);
    expect((await outcomes(31_000, true)).size).toBeGreaterThan(1);
  });
});

describe('the option disk', () => {
  const app = (syncs: boolean): string => `
    const numbers = fs.readdirSync('/data').map(Number).filter((n) => n > 0);
    if (fs.existsSync('/data/begun') && numbers.length === 0) console.log('lost');
    const folder = await fs.promises.open('/data');
    for (let n = Math.max(0, ...numbers) + 1; ; n += 1) {
      fs.writeFileSync('/data/new', 'state', { flush: true });
      await fs.promises.rename('/data/new', '/data/' + n);
      if (${syncs}) await folder.sync();
      await fs.promises.rm('/data/' + (n - 1), { force: true });
      await folder.sync();
      fs.writeFileSync('/data/begun', '');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }`;
  const faults = [crashes({ everyMs: 100, downMs: 5, power: 1, aimedAtRename: 1 })];

  test.each([
    ['reordering', false, true],
    ['reordering', true, false],
    ['ordered', false, false],
  ] as const)('%s, with an fsync before the old state is removed: %s', async (disk, syncs, loses) => {
    const { lines, findings } = await observedRun(worldOf(app(syncs), { disk, faults }));
    expect(findings).toEqual([]);
    expect(lines.includes('lost')).toBe(loses);
  });

  test('is checked', () => {
    expect(() => worldOf('', { disk: 'posix' as never })).toThrow("disk must be 'ordered' or 'reordering'");
  });
});

test('a program that reads its state only at its start meets read errors and damage', async () => {
  const from = folderWith({
    'app.mjs': `import fs from 'node:fs';
      try { console.log(fs.readFileSync('state', 'latin1') === 'good' ? 'good' : 'damaged'); }
      catch ({ code }) { console.log(code); }
      fs.writeFileSync('new', 'good', { flush: true });
      fs.renameSync('new', 'state');
      setInterval(() => {}, 1_000);`,
  });
  const process = services({ app: { run: './app.mjs', replicas: 3 } }, { from });
  const faults = [readErrors({ everyMs: 200, lastMs: 50 }), damage({ everyMs: 500, downMs: 10 })];
  const { lines } = await observedRun(worldOf('', { process, faults }));
  expect(new Set(lines)).toEqual(new Set(['ENOENT', 'good', 'EIO', 'damaged']));
});

test('no read or write of a built-in server fails', async () => {
  const from = folderWith({
    'app.mjs': `import net from 'node:net';
      setInterval(() => net.connect(6379, 'cache').on('error', () => {}).end('INCR n\\r\\n').resume(), 50);`,
  });
  const process = services({ app: './app.mjs', cache: redis({ appendonly: true }) }, { from });
  const faults = [readErrors, writeErrors, diskStalls].map((make) =>
    make({ everyMs: 400, lastMs: 200, only: 'cache' }),
  );
  const run = await observedRun(worldOf('', { process, faults }));
  expect([...run.findings, ...run.of('diskRefused')]).toEqual([]);
});
