/** `stormglass shrink` with repros that it cannot shrink, and with interruptions. `npm test` builds first. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Repro } from '../../reports/result/repro.ts';
import { program, runCommand, runOnFullDisk } from './tests/installed-package.test-support.ts';
import type { Ran } from './tests/installed-package.test-support.ts';
import { failingSeed, ticketsFolder } from './tests/tickets.test-support.ts';

let folder = '';
let original = '';
const stormglass = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);
const whole = `stormglass-out/tickets-${failingSeed}.json`;
const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
/** Text without its line breaks. */
const flat = (text: string): string => text.replaceAll(/\s+/g, ' ');

beforeAll(async () => {
  folder = ticketsFolder();
  await stormglass(
    'run',
    '--scenario',
    'twice.mjs',
    '--seed',
    String(failingSeed),
    '--workers',
    '1',
    '--no-shrink',
  );
  original = read(whole);
});
afterAll(() => {
  expect(read(whole)).toBe(original);
  rmSync(folder, { recursive: true, force: true });
});

describe('a smaller repro', () => {
  beforeAll(async () => {
    expect((await stormglass('shrink', whole, '--out', 'shrunk')).code).toBe(1);
  });

  test('is the same each time, also at the end of a run with several workers', async () => {
    await stormglass('shrink', whole, '--out', 'again');
    const name = `tickets-${failingSeed}.shrunk.json`;
    expect(read(`again/${name}`)).toBe(read(`shrunk/${name}`));
    const run = ['run', '--scenario', 'twice.mjs', '--seeds', '4', '--shrink'];
    const [one, two] = await Promise.all(
      ['1', '2'].map(async (workers) => {
        await stormglass(...run, '--workers', workers, '--out', `run-${workers}`);
        return read(`run-${workers}/${name}`).replaceAll(`run-${workers}`, 'run');
      }),
    );
    expect(two).toBe(one);
  });

  test('is not written again if nothing more can be removed', async () => {
    const name = `shrunk/tickets-${failingSeed}.shrunk.json`;
    const { code, out } = await stormglass('shrink', name, '--out', 'shrunk');
    expect(code).toBe(1);
    expect(out).toContain(`npx stormglass replay ${name}`);
    expect(out).toContain(`Whole run:   npx stormglass replay ${whole}`);
    expect(readdirSync(join(folder, 'shrunk'))).toHaveLength(1);
  });

  test('can be made from the page of a run', async () => {
    await stormglass('replay', whole, '--report', 'page/report.html', '--no-what-if');
    expect((await stormglass('shrink', 'page/report.html', '--out', 'page')).code).toBe(1);
    expect(readdirSync(join(folder, 'page')).sort()).toEqual([
      'report.html',
      `tickets-${failingSeed}.shrunk.json`,
    ]);
  });

  test('is the smallest one before a run that never ends', async () => {
    await stormglass(
      'run',
      '--scenario',
      'spins.mjs',
      '--seed',
      '2',
      '--event-limit',
      '500ms',
      '--no-shrink',
      '--out',
      'spins',
    );
    writeFileSync(join(folder, 'stormglass.config.mjs'), 'export default { eventLimitMs: 500 };');
    const { code, out } = await stormglass('shrink', 'spins/tickets-2.json', '--out', 'spins');
    rmSync(join(folder, 'stormglass.config.mjs'));
    expect(flat(out)).toContain('4 servers. The search ended early, so a smaller one may exist.');
    expect(code).toBe(1);
    expect(read('spins/tickets-2.shrunk.json')).toContain('"shrunkFrom"');
  });
});

describe('limits of time', () => {
  /** Waits in its first runs without using a processor, as on a busy machine. */
  const busy = ['--scenario', 'busy.mjs', '--out', 'busy'];

  test.each([
    ['shrink', whole],
    ['run', '--seed', String(failingSeed), '--verbose'],
  ])('--shrink-time of %s counts processor time', async (...command) => {
    const { out } = await stormglass(...command, ...busy, '--shrink-time', '2s');
    expect(flat(out)).toMatch(/This is the smallest run|Nothing can be left out|smaller runs? passed/);
    expect(flat(out)).not.toContain('limit');
  });

  test('--time-limit counts wall time', async () => {
    const { out } = await stormglass('shrink', whole, ...busy, '--time-limit', '200ms');
    expect(out).toContain('No smaller run was found in this time.');
  });

  test('a run that is slow in all, but in no event, is shrunk', async () => {
    writeFileSync(join(folder, 'stormglass.config.mjs'), 'export default { eventLimitMs: 400 };');
    const heavy = ['--scenario', 'heavy.mjs', '--out', 'heavy'];
    const { out } = await stormglass('shrink', whole, ...heavy, '--shrink-time', '1ms');
    rmSync(join(folder, 'stormglass.config.mjs'));
    expect(flat(out)).toContain('The search ended early');
  });
});

describe('nothing to shrink', () => {
  test.each([
    ['mended.mjs', 0, /passes now\. To check that sold-once is fixed/],
    ['other.mjs', 1, /now violates never-sold, not sold-once as recorded/],
    ['random.mjs', 3, /^Not deterministic: event \d+: .*\. Shrinking needs a run that repeats exactly\./],
  ])('%s: exit code %i', async (version, expected, reason) => {
    const { code, out } = await stormglass('shrink', whole, '--scenario', version, '--out', 'nothing');
    expect(flat(out)).toMatch(reason);
    expect(code).toBe(expected);
    expect(readdirSync(folder)).not.toContain('nothing');
  });
});

describe('bad input', () => {
  type Edit = (repro: Repro) => void;
  const episode = {
    id: 1,
    fault: 'meteor',
    when: { atUs: 5 },
    durationUs: 5,
    target: { hosts: [0] },
    args: {},
  };
  test.each<[string, Edit, string]>([
    ['a host that does not exist', ({ plan }) => (plan.world.phases.quorum = [9]), 'refers to host 9'],
    ['a fault class that is gone', ({ plan }) => plan.world.episodes.push(episode), 'class "meteor"'],
    [
      'clients without loads',
      ({ plan }) => {
        plan.world.clients = 2;
        plan.world.clocks.push(...plan.world.clocks);
      },
      '0 loads for 2 clients',
    ],
    [
      'a negative time',
      ({ plan }) => (plan.world.phases.faultPhaseUs = -5),
      'plan.world.phases.faultPhaseUs',
    ],
    [
      'a delay that ends before it begins',
      ({ plan }) => (plan.world.network.delay.minUs = 1e9),
      'network.delay',
    ],
    [
      'a decision on a missing link',
      ({ decisions }) => decisions.push({ link: '0>9', n: 1, drop: true }),
      'the link "0>9"',
    ],
  ])('%s', async (_, edit, reason) => {
    const repro = JSON.parse(original) as Repro;
    edit(repro);
    writeFileSync(join(folder, 'edited.json'), JSON.stringify(repro));
    const { code, err } = await stormglass('shrink', 'edited.json');
    expect(err).toContain('BAD_REPRO');
    expect(err).toContain(reason);
    expect(code).toBe(2);
  });

  test.each([
    [['missing.json'], 'REPRO_NOT_FOUND'],
    [[whole, '--time-limit', '0s'], 'BAD_TIME_LIMIT'],
    [[whole, '--out', 'tickets.mjs'], 'OUT_NOT_WRITABLE'],
  ])('%j', async (words, error) => {
    const { code, err } = await stormglass('shrink', ...words);
    expect(err).toContain(error);
    expect(code).toBe(2);
  });
});

describe('half way', () => {
  /** Sends a signal when some smaller runs have been tried. */
  function interrupted(signal: NodeJS.Signals, out: string): Promise<Ran> {
    rmSync(join(folder, 'slow'), { force: true });
    const words = [program, 'shrink', whole, '--scenario', 'slow.mjs', '--out', out];
    const child = spawn(process.execPath, words, { cwd: folder });
    const look = setInterval(() => {
      if (!existsSync(join(folder, 'slow'))) return;
      clearInterval(look);
      child.kill(signal);
    }, 50);
    let printed = '';
    child.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    return new Promise((resolve) =>
      child.on('close', (code) => {
        clearInterval(look);
        resolve({ code, out: printed, err: '' });
      }),
    );
  }

  test('Ctrl-C writes the smallest run so far, whole', async () => {
    const { code, out } = await interrupted('SIGINT', 'stopped');
    expect(out).toMatch(/^Interrupted/m);
    expect(flat(out)).toContain('The search ended early');
    expect(code).toBe(130);
    const replayed = await stormglass('replay', `stopped/tickets-${failingSeed}.shrunk.json`);
    expect(replayed.out).toContain('Same run');
    expect(replayed.out).toContain(`, seed ${failingSeed}, at `);
  });

  test('SIGKILL leaves no file', async () => {
    await interrupted('SIGKILL', 'killed');
    expect(readdirSync(folder)).not.toContain('killed');
  });

  test('a full disk leaves no part of a file, and the violation is told', () => {
    const { code, out, err } = runOnFullDisk(folder, 1, ['shrink', whole, '--out', 'full']);
    expect(err).toContain('OUT_NOT_WRITABLE');
    expect(out).toContain('✗ sold-once');
    expect(out).not.toContain('Replay:');
    expect(code).toBe(1);
    expect(readdirSync(join(folder, 'full'))).toEqual([]);
  });
});
