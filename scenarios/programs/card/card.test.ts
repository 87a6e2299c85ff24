import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { projectOf } from '../../../dev/documents/manual.test-support.ts';
import { barrierScenario, electionScenario, lockScenario, redis, sentinel } from '../../backends/index.ts';
import { cardOf } from '../../../reports/programs/card/cells.ts';

const adapter = './options.ts';

describe('the options', () => {
  test.each([
    [{ adapter }, 'ttlMs must be a whole number from 500 to 600000, or Infinity; got undefined'],
    [{ ttlMs: 2_000 }, 'adapter must be the path of a module; got undefined'],
    [{ adapter: './none.js', ttlMs: 2_000 }, 'lockScenario(): there is no file ./none.js for the adapter'],
    [{ adapter, ttlMs: 2_000, renews: 'yes' }, "renews must be true or false; got 'yes'"],
    [{ adapter, ttlMs: 2_000, permits: 0 }, 'permits must be a whole number from 1 to 8; got 0'],
    [{ adapter, ttlMs: 2_000, permits: 2, readers: true }, 'it has readers, and also 2 permits'],
    [{ adapter, ttlMs: 2_000, servers: redis() }, 'servers must give each server a host name'],
    [{ adapter, ttlMs: 2_000, majoritySuffices: true }, 'majoritySuffices needs 3 servers or more; got 0'],
    [{ adapter, ttlMs: 2_000, parties: 3 }, 'parties'],
  ])('%j are refused', (options, message) => expect(() => lockScenario(options as never)).toThrow(message));

  test('decide the rows and the columns', () => {
    const rowsOf = (servers: object) =>
      cardOf(electionScenario({ adapter, ttlMs: 2_000, servers: servers as never }))!.rows.map(
        ({ title }) => title,
      );
    const failover = { a: redis(), b: redis({ replicaOf: 'a' }), s: sentinel({ master: 'a' }) };
    expect(rowsOf({})).not.toContain('partitions');
    expect(rowsOf({ a: redis() })).toHaveLength(16);
    expect(rowsOf({ a: { ...redis(), replicas: 2 } })).not.toContain('minority of servers away');
    expect(rowsOf({ a: { ...redis(), replicas: 3 } })).toContain('minority of servers away');
    expect(rowsOf({ a: { ...redis(), replicas: 3 } })).toContain('some servers cut off');
    expect(rowsOf(failover)).toContain('failover');
    const columns = cardOf(barrierScenario({ adapter }))!.columns;
    expect(columns.map(({ id }) => id)).toEqual(['early', 'generations', 'progress', 'errors']);
  });
});

describe('on files', () => {
  const project = projectOf([]);
  const write = (kind: string, options: string, code: string): void => {
    const imports = `import * as fs from 'node:fs/promises';\nimport { setTimeout as sleep } from 'node:timers/promises';`;
    project.write('adapter.mjs', `${imports}\n${code}`);
    project.write(
      'card.mjs',
      `import { ${kind}Scenario } from 'stormglass';
      export default ${kind}Scenario({ adapter: './adapter.mjs', ${options} });`,
    );
  };
  const run = (flags: string) => project.run(`run --scenario card.mjs ${flags}`);
  const lock = (takes: string): string => `export async function withLock(name, work) {
    const path = '/tmp/' + name;
    ${takes}
    try { await work(); } finally { await fs.rm(path, { force: true }); }
  }`;

  test('a lock that looks before it writes has a mistake, which shrinks and replays', async () => {
    const takes = `while (await fs.stat(path).catch(() => null)) await sleep(100);
    await fs.writeFile(path, String(process.pid));`;
    write('lock', 'ttlMs: Infinity', lock(takes));
    const { code, out } = await run('--seeds 1');
    expect(out).toMatch(/^ {2}no faults +MISTAKE 1\/1 \[a\]/m);
    expect(out).toMatch(/^ {2}races of synchronous calls +not checked/m);
    expect(out).toMatch(/\/tmp\/orders.*\(adapter\.mjs:6\)/);
    expect(code).toBe(1);
    await project.expectToReplay('lock-1.shrunk.json');
  });

  test('a limit fails no run, is stored with the result, and has a repro', async () => {
    const takes = `while (await fs.writeFile(path, '', { flag: 'wx' }).then(() => false, () => true)) await sleep(100);`;
    write('lock', 'ttlMs: Infinity', lock(takes));
    const { code, out } = await run('--seeds 24 --reporter terminal,markdown --out stormglass-out');
    expect(out).toMatch(/^ {2}long pauses, up to 60 s +passed (\d+)\/\1 /m);
    expect(out).toMatch(/^ {2}worker killed .* limit \d+\/\d+ \[a/m);
    expect(out).toMatch(/^Not all was checked: 24 runs/m);
    expect(code).toBe(0);
    const [, repro] = /replay stormglass-out\/(\S+)/.exec(out)!;
    await project.expectToReplay(repro!);
    expect(readFileSync(join(project.folder, 'stormglass-out/summary.md'), 'utf8')).toMatch(
      /△ limit, at \d+ of \d+ steps \(a/,
    );
    expect((await project.run('report stormglass-out')).out).toContain(`replay stormglass-out/${repro}`);
  });

  test('two bugs are two findings, and accept splits the one entry that 0.8.0 had for both', async () => {
    const twoBugs = join(import.meta.dirname, '../../../dev/programs/cards/second-cause-hidden.mjs');
    write('lock', 'ttlMs: 2_000', '');
    project.write('adapter.mjs', readFileSync(twoBugs, 'utf8'));
    const found = await run('--seeds 18');
    expect(found.out.replace(/\s+/g, ' ')).toMatch(
      /\[a\] .* the unlink \(adapter.mjs:11\) .* \[b\] While taking the lock of a killed holder, caller 2 was paused between stat \(adapter.mjs:6\) .* Failed: 2 findings/,
    );
    await project.expectToReplay(
      /long pauses: +npx stormglass replay stormglass-out\/(\S+)/.exec(found.out)![1]!,
    );

    // Release 0.8.0 gave every overlap of a scenario named "lock" this fingerprint.
    const entry =
      'check: card-exclusion\n    scenario: lock\n    fingerprints: [31150107fad0]\n    fingerprintFormat: 2';
    project.write('stormglass-known.yaml', `findings:\n  - ${entry}\n    ticket: LOCK-7 # ours\n`);
    onTestFinished(() => rmSync(join(project.folder, 'stormglass-known.yaml')));
    expect(await run('--seeds 18')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/stands\s+for\s+2\s+causes/),
    });
    expect((await project.run('accept')).out).toContain('nothing was written');
    await run('');
    expect((await project.run('accept')).out).toContain('into its 2 causes');
    const known = readFileSync(join(project.folder, 'stormglass-known.yaml'), 'utf8');
    expect(known).toMatch(/# ours[^]*place: adapter.mjs:11[^]*place: adapter.mjs:8/);
    expect(known.match(/LOCK-7/g)).toHaveLength(2);
    expect(readdirSync(join(project.folder, 'stormglass-known'))).toHaveLength(2);

    // The entry of one cause no longer hides the other.
    project.write('stormglass-known.yaml', known.slice(0, known.lastIndexOf('  - ')));
    expect((await run('--seeds 18')).out).toContain('1 new finding, 1 known');
  });

  test('a plain run gives each card its own seeds, also in shards, and compares the cards', async () => {
    const takes = `while (await fs.mkdir(path).then(() => false, () => true)) await sleep(500);`;
    write('lock', '', lock(takes).replace('fs.rm(path, { force: true })', 'fs.rmdir(path)'));
    project.write('free.mjs', 'export const withLock = (_, work) => work();');
    project.write(
      'card.mjs',
      `import { lockScenario } from 'stormglass';
      export const folder = lockScenario({ name: 'folder', adapter: './adapter.mjs', ttlMs: Infinity });
      export const free = lockScenario({ name: 'free', adapter: './free.mjs', ttlMs: 2_000 });`,
    );
    for (const shard of [1, 2]) await run(`--first 500 --no-shrink --shard ${shard}/2 --out shards`);
    const { out } = await project.run('report shards');
    expect(out).not.toMatch(/not tried|Cut short/);
    expect(out).toMatch(/^ {2}mistakes found +0 +1$/m);
    expect(out).toMatch(/^ {2}worker killed +limit: waiting +MISTAKE: two holders$/m);
  });

  test('an adapter whose first loads fail gets its card, whose mistakes replay', async () => {
    const loads = `await fs.appendFile('/tmp/loads-' + process.env.WORKER, 'x');
    const { size } = await fs.stat('/tmp/loads-' + process.env.WORKER);
    if (size <= (process.env.WORKER === '1' ? 1 : 14)) throw new Error('not yet');`;
    const takes = `while (await fs.mkdir(path).then(() => false, () => true)) await sleep(100);`;
    const expires = `setTimeout(() => fs.rmdir(path).catch(() => {}), 500);`;
    const adapterCode = lock(takes + expires).replace(/fs\.rm\(.*\);/, 'fs.rmdir(path).catch(() => {});');
    write('lock', 'ttlMs: 500', `${loads}\n${adapterCode}`);
    const { code, out } = await run('--seeds 12 --no-shrink');
    expect([code, out]).toEqual([1, expect.stringMatching(/^ {2}long pauses.* MISTAKE/m)]);
    await project.expectToReplay(/long pauses: +npx stormglass replay stormglass-out\/(\S+)/.exec(out)![1]!);
  });

  test('a barrier that is never reset mixes its generations', async () => {
    const wait = `export async function wait(name, { parties, participant }) {
      await fs.mkdir('/tmp/' + name + '/' + participant, { recursive: true });
      while ((await fs.readdir('/tmp/' + name)).length < parties) await sleep(100);
    }`;
    write('barrier', 'reusable: true', wait);
    expect((await run('--seeds 1 --no-shrink')).out).toContain('✗ card-generations');
    write('barrier', '', wait);
    expect((await run('--seeds 7')).code).toBe(0);
  });

  test.each([
    ['export const lock = 1;', './adapter.mjs exports no function "withLock"'],
    [
      'throw new Error("no config");',
      './adapter.mjs ends each time that it is loaded, with Error: no config',
    ],
    ['export const withLock = (_, work) => work({ token: "a1" });', "the token 'a1'"],
  ])('%s is an error of the input', async (adapterCode, message) => {
    write('lock', 'ttlMs: 2_000', adapterCode);
    const { code, out } = await run('--seeds 1');
    expect(out.replace(/\s+/g, ' ')).toContain(message);
    expect(code).toBe(2);
  });
});
