/** The command line of the built package. `npm test` builds first. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runDocument } from '../../../reports/result/result.ts';
import { freePorts } from '../../../dev/bench/host/free-ports.ts';
import { installPackage, program, runCommand, runNode, runWarm } from './installed-package.test-support.ts';
import type { Ran } from './installed-package.test-support.ts';
import { layOut } from './own-scenarios.test-support.ts';

let folder = '';

beforeAll(() => {
  folder = layOut();
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const stormglass = (...words: readonly string[]): Promise<Ran> => runWarm(folder, words);
/** Runs the command in a process of its own, as users do. */
const started = (...words: readonly string[]): Ran => runNode(folder, [program, ...words]);

describe('list', () => {
  test('prints the scenarios as text or as one document', async () => {
    expect((await stormglass('list')).out).toContain('leader-crash');
    const document = JSON.parse((await stormglass('list', '--json')).out) as {
      scenarios: { name: string }[];
    };
    expect(document.scenarios.map((s) => s.name)).toEqual(
      expect.arrayContaining(['standard-chaos', 'serve']),
    );
  });
});

describe('replay and diff', () => {
  const seed = (n: string): readonly string[] => ['replay', 'leader-crash', '--seed', n];

  test('replay stops after an event and shows the last events of one host, and its state', async () => {
    const { code, out } = await stormglass(...seed('1'), '--until', '3905', '--focus', 'n2', '--dump', 'n2');
    expect(out).toMatch(/^ +3,\d{3} .* n2 /m);
    expect(out).not.toMatch(/ n[013] {2}(deliver|fsynced) /);
    expect(out).toMatch(/^n2 {2}up, boot \d+$/m);
    expect(out).toMatch(/role follower, term \d+/);
    expect(out).toContain('Stopped after event 3,905');
    expect(code).toBe(0);
  });

  test('diff finds the first event that differs between two traces', async () => {
    for (const n of ['7', '8']) await stormglass(...seed(n), '--until', '500', '--out', 'traces');
    const [a, b] = ['traces/leader-crash-7.trace.jsonl', 'traces/leader-crash-8.trace.jsonl'];
    expect(await stormglass('diff', a, a)).toMatchObject({ code: 0, out: 'Same: 500 events.\n' });
    const parted = started('diff', a, b);
    expect(parted.out).toMatch(/^They differ from event [\d,]+ on; [\d,]+ events before it are the same\./);
    expect(parted.out).toMatch(/^A {3}\d+ .*\nB {3}\d+ /m);
    expect(parted.code).toBe(1);
    writeFileSync(join(folder, 'traces/cut.jsonl'), readFileSync(join(folder, a), 'utf8').slice(0, 900));
    expect((await stormglass('diff', a, 'traces/cut.jsonl')).err).toContain('error BAD_TRACE');
  });
});

describe('run', () => {
  test('a scenario file that holds gives exit code 0 and leaves no files', async () => {
    const { code, out } = await stormglass('run', '--scenario', 'own/holds.mjs', '--seeds', '3');
    expect(out).toContain('✓ own/holds');
    expect(out).toContain('Passed: 3 runs');
    expect(code).toBe(0);
    expect(existsSync(join(folder, 'stormglass-out'))).toBe(false);
  });

  test('--json prints one document only, with the same hash for 1 and 2 workers', async () => {
    const run = async (workers: string) => {
      const words = ['run', '--scenario', 'own/holds.mjs', '--seeds', '6', '--workers', workers, '--json'];
      return runDocument.parse(JSON.parse((await stormglass(...words)).out));
    };
    const [one, two] = [await run('1'), await run('2')];
    expect(one.hash).toMatch(/^(?!0{12})[0-9a-f]{12}$/);
    expect(two.hash).toBe(one.hash);
  });

  test('a violation in a TypeScript file leaves a repro, which another process replays to the same run', async () => {
    const { code, out } = await stormglass(
      'run',
      '--scenario',
      'own/typed.ts',
      '--seeds',
      '2',
      '--out',
      'found',
    );
    expect(code).toBe(1);
    expect(out).toContain('✗ seen — own/typed, seed 1');
    expect(out).toContain('npx stormglass replay found/own-typed-1.json');
    expect(readdirSync(join(folder, 'found'))).toEqual([
      '.last-run.json',
      'own-typed-1.json',
      'own-typed-1.shrunk.json',
      'own-typed-2.json',
      'result.json',
    ]);
    const again = started('replay', 'found/own-typed-1.json');
    expect(again.out).toMatch(
      /^Same run: [\d,]+ events?, hash [0-9a-f]{12} as recorded. seen violated again/,
    );
    expect(again.code).toBe(1);
  });

  test('a process that throws is a violation of process-alive', async () => {
    const { code, out } = await stormglass(
      'run',
      '--scenario',
      'own/throws.mjs',
      '--seeds',
      '1',
      '--no-shrink',
      '--out',
      'threw',
    );
    expect(out).toContain('✗ process-alive');
    expect(out).toContain('out of ideas');
    expect(out).toMatch(/at .*own\/throws\.mjs:\d+/);
    expect(code).toBe(1);
  });

  test('--verify finds a process that uses randomness from outside the simulation', async () => {
    const words = ['run', '--scenario', 'own/outside.mjs', '--seeds', '1', '--verify', '1/1', '--json'];
    const { code, out, err } = await stormglass(...words);
    expect(JSON.parse(out)).toMatchObject({ verdict: 'nondeterministic' });
    expect(err).toContain('✗ own/outside');
    expect(err).toMatch(/own\/outside, seed 1, is not deterministic\n\n {2}event \d+/);
    expect(code).toBe(3);
  });

  // SIGHUP comes from a terminal that is closed.
  test.each(['SIGINT', 'SIGHUP'] as const)(
    'prints what was done until a %s, and exits with 130',
    async (signal) => {
      const words = ['run', '--scenario', 'own/loud.mjs', '--seeds', '9007199254740991', '--workers', '1'];
      const child = spawn(process.execPath, [program, ...words], { cwd: folder });
      let [out, err] = ['', ''];
      let interrupted = false;
      child.stdout.on('data', (chunk: Uint8Array) => (out += String(chunk)));
      child.stderr.on('data', (chunk: Uint8Array) => {
        err += String(chunk);
        // Two hosts start in each run: the first run has ended.
        if (interrupted || err.split('started').length <= 3) return;
        interrupted = true;
        child.kill(signal);
      });
      const code = await new Promise((resolve) => child.on('close', resolve));
      expect(out).toContain('Interrupted: what was run passed');
      expect(code).toBe(130);
    },
  );
});

describe('a repro whose scenario no longer exists', () => {
  const recorded = (): { scenario: { name: string; file: string } } =>
    JSON.parse(readFileSync(join(folder, 'found/own-typed-1.json'), 'utf8')) as never;

  test('the error names the file that had it, and how to name another one', async () => {
    const repro = recorded();
    writeFileSync(
      join(folder, 'renamed.json'),
      JSON.stringify({ ...repro, scenario: { ...repro.scenario, name: 'own/old' } }),
    );
    expect((await stormglass('replay', 'renamed.json')).err).toMatch(
      /^error SCENARIO_GONE {2}there is no scenario "own\/old" in own\/typed\.ts any more\.\n {2}it holds: own\/typed /,
    );
    writeFileSync(
      join(folder, 'moved.json'),
      JSON.stringify({ ...repro, scenario: { ...repro.scenario, file: 'own/moved.ts' } }),
    );
    const { code, err } = await stormglass('replay', 'moved.json');
    expect(err).toMatch(/^error SCENARIO_GONE .*own\/moved\.ts.*\n {2}try: .*--scenario FILE/);
    expect(code).toBe(2);
    expect((await stormglass('replay', 'moved.json', '--scenario', 'own/typed.ts')).out).toMatch(
      /^Same run: /,
    );
  });
});

describe('bugs', () => {
  test('tells after how many seeds a planted bug is caught, as text and as one document', async () => {
    const { code, out, err } = await stormglass('bugs', 'truncate-on-match', '--json');
    expect(err).toContain(
      'Every bug was caught in every range of seeds, and the same seeds pass without it.',
    );
    const { hunts } = JSON.parse(out) as { hunts: { bug: string; caught: { property: string } | null }[] };
    expect(hunts).toHaveLength(3);
    expect(hunts[0]).toMatchObject({ bug: 'truncate-on-match', withoutIt: [] });
    expect(JSON.parse(out).detections).toMatchObject([
      { bug: 'truncate-on-match', caught: { seed: 1 }, failsWithoutIt: false },
    ]);
    expect(err).toContain('In the whole catalogue, as with run --fail-fast --workers 1 --first 1:');
    expect(code).toBe(0);
  });
});

describe('serve', () => {
  /** Starts a group of one replica, and sends it the signal when it leads. */
  function served(signal: NodeJS.Signals, port: number): Promise<{ code: number | null; out: string }> {
    const words = ['serve', '--id', '0', '--peers', `127.0.0.1:${port}`, '--dir', 'served'];
    // On a busy machine, the fsync of the first vote can outlast the default timeout.
    words.push('--election-timeout', '1s');
    const child = spawn(process.execPath, [program, ...words], { cwd: folder });
    let out = '';
    child.stdout.on('data', (chunk: Uint8Array) => {
      out += String(chunk);
      if (out.includes(' leads')) child.kill(signal);
    });
    return new Promise((resolve) => child.on('close', (code) => resolve({ code, out })));
  }

  test('prints its address and the leader, and ends at a signal', async () => {
    const [port] = (await freePorts(1)) as [number];
    const first = await served('SIGTERM', port);
    expect(first.out).toMatch(
      /^\S+Z info {2}replica 0 listens on 127\.0\.0\.1:\d+; start 1 in served; .*\n[^]*Z info {2}term 1: replica 0 leads\n$/,
    );
    expect(first.code).toBe(0);
    const second = await served('SIGINT', port);
    expect(second.out).toContain('start 2 in served');
    expect(second.code).toBe(130);
  });
});

test('members, restore and serve --join change a real group and bring back a backup', async () => {
  const [one, two, three] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`) as [
    string,
    string,
    string,
  ];
  const children = new Map<string, ReturnType<typeof spawn>>();
  /** Starts a replica, and waits until its output matches. */
  const serve = (words: readonly string[], until: RegExp): Promise<void> =>
    new Promise((resolve, reject) => {
      const child = spawn(process.execPath, [program, 'serve', ...words], { cwd: folder });
      children.set(words.at(-1)!, child);
      let out = '';
      child.stderr.on('data', (chunk: Uint8Array) => (out += String(chunk)));
      child.on('close', () => reject(new Error(`serve ${words.join(' ')} ended: ${out}`)));
      child.stdout.on('data', (chunk: Uint8Array) => {
        out += String(chunk);
        if (until.test(out)) resolve();
      });
    });
  const end = (dir: string): Promise<void> =>
    new Promise((resolve) => {
      children.get(dir)!.on('close', () => resolve());
      children.get(dir)!.kill();
    });
  try {
    await serve(['--id', '0', '--peers', one, '--dir', 'm0'], / leads/);
    await serve(['--join', one, '--listen', two, '--dir', 'm1'], /waits until the group has a new member at/);
    const changed = await stormglass('members', '--peers', one, '--add', two);
    expect(changed).toMatchObject({ code: 0, out: `replica 0  ${one}  voter\nreplica 1  ${two}  voter\n` });
    const refused = await stormglass('members', '--peers', one, '--remove', '0,1');
    expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('NO_VOTERS') as string });
    await end('m1');
    const restored = await stormglass(
      ...['restore', '--from', 'm1', '--dir', 'm2', '--cluster', 'new', '--listen', three],
    );
    expect(restored.out).toContain(`serve --listen ${three} --dir m2 --cluster new`);
    await serve(['--listen', three, '--cluster', 'new', '--dir', 'm2'], / leads/);
    const { out } = await stormglass('members', '--peers', three, '--cluster', 'new', '--json');
    expect(JSON.parse(out)).toMatchObject({ members: [{ id: 1, address: three, role: 'voter' }] });
  } finally {
    for (const child of children.values()) child.kill();
  }
});

describe('bad input is one clear line with the next step, and exit code 2', () => {
  const refused: readonly (readonly [readonly string[], string])[] = [
    [
      ['run', 'leader-chrash'],
      'UNKNOWN_SCENARIO  there is no scenario "leader-chrash".\n  nearest: leader-crash',
    ],
    [['run', '--seeds', 'ten'], 'BAD_SEEDS'],
    [['run', '--seed', ''], 'BAD_SEED'],
    [['run', '--seeds'], 'BAD_OPTION'],
    [['run', '--workers', '-1'], 'BAD_WORKERS'],
    [['run', '--shard', '3/2'], 'BAD_SHARD'],
    [['run', '--sedes', '3'], 'BAD_OPTION'],
    [['run', '--no-out'], 'BAD_OPTION  an option that takes a value cannot be negated with --no-…'],
    [['run', '--out', ''], 'BAD_OPTION  --out takes a folder; got "".\n'],
    [['rum'], 'UNKNOWN_COMMAND'],
    [['replay', 'leader-crash', '--seed', '7', '--until', '0'], 'BAD_EVENT'],
    [
      ['replay', 'own/holds', '--scenario', 'own/holds.mjs', '--seed', '7', '--until', '99999999'],
      'BAD_EVENT',
    ],
    [['replay', 'leader-crash', '--seed', '7', '--dump', 'n9'], 'BAD_HOST'],
    [['replay', 'leader-crash', '--seed', '7', '--break'], 'BAD_OPTION'],
    [['diff', 'nowhere.json', 'nowhere.json'], 'REPRO_NOT_FOUND'],
    [
      ['bugs', 'vote-not-persistd'],
      'UNKNOWN_BUG  there is no planted bug "vote-not-persistd".\n  nearest: vote-not-persisted',
    ],
    [
      ['run', 'read-by-role'],
      'UNKNOWN_SCENARIO  there is no scenario "read-by-role".\n  nearest: planted/read-by-role',
    ],
    [
      ['run', 'planted/no-fense'],
      'UNKNOWN_SCENARIO  there is no scenario "planted/no-fense".\n  nearest: planted/no-fence',
    ],
    [['serve'], 'BAD_OPTION  Missing required arguments: id, peers, dir.'],
    [
      ['serve', '--listen', '127.0.0.1:1', '--id', '0', '--dir', 'd'],
      'BAD_OPTION  --listen does not go with --id',
    ],
    [['serve', '--listen', '127.0.0.1:1', '--dir', 'd'], 'BAD_PEERS  d is new.'],
    [['members', '--peers', '127.0.0.1:1', '--remove', 'x'], 'BAD_ID'],
    [['members', '--peers', '127.0.0.1'], 'BAD_ADDRESS'],
    [
      ['restore', '--from', 'none', '--dir', 'd', '--cluster', 'c', '--listen', '127.0.0.1:1'],
      'FOLDER_UNUSABLE',
    ],
    [['serve', '--id', 'x', '--peers', '127.0.0.1:7000', '--dir', 'd'], 'BAD_ID'],
    [['serve', '--id', '0', '--peers', '0.0.0.0:7000', '--dir', 'd'], 'BAD_ADDRESS'],
    [['serve', '--id', '3', '--peers', '127.0.0.1:7000', '--dir', 'd'], 'BAD_PEERS'],
    [['serve', '--id', '0', '--peers', '127.0.0.1:1', '--dir', 'bad/file'], 'FOLDER_UNUSABLE'],
    [['serve', '--id', '0', '--peers', '127.0.0.1:1', '--dir', 'd', '--observe', 'none/here'], 'BAD_FILE'],
    [['run', '--scenario', 'bad/none.mjs'], 'SCENARIO_FILE_NOT_FOUND'],
    [['run', '--scenario', 'bad/throws.mjs'], 'SCENARIO_FILE_THREW'],
    [['run', '--scenario', 'bad/empty.mjs'], 'SCENARIO_FILE_EMPTY'],
    [['run', '--scenario', 'bad/loads-for-ever.mjs', '--event-limit', '200ms'], 'SCENARIO_FILE_ENDLESS'],
    [['run', '--scenario', 'bad/waits.mjs', '--event-limit', '200ms'], 'SCENARIO_FILE_EMPTY'],
    [['run', '--scenario', 'own/holds.mjs', '--out', 'bad/file/out'], 'OUT_NOT_WRITABLE'],
    [['replay', 'bad/cut.json'], 'BAD_REPRO'],
    [['replay', 'bad/newer.json'], 'BAD_REPRO'],
    [['replay', 'bad/empty.json'], 'BAD_REPRO'],
    [['replay', 'bad/none.json'], 'REPRO_NOT_FOUND'],
    [
      ['replay', 'bad/cut.json', 'bad/empty.json'],
      'BAD_OPTION  replay takes one repro file, or one scenario; got 2.',
    ],
  ];
  test.each(refused)('%j', async (words, said) => {
    const { code, out, err } = await stormglass(...words);
    expect(err).toContain(`error ${said}`);
    expect(err).not.toContain('    at ');
    expect(err.trimEnd().split('\n')).toHaveLength(2);
    expect(out).toBe('');
    expect(code).toBe(2);
  });
});

test('runWarm keeps the worker of the last command, and runCommand does not', async () => {
  writeFileSync(
    join(folder, 'counts.mjs'),
    `import { appendFileSync } from 'node:fs';
    appendFileSync('loads', 'x');
    export { default } from './own/holds.mjs';`,
  );
  const loadsAfter = async (run: typeof runCommand): Promise<number> => {
    await run(folder, ['list', '--scenario', 'counts.mjs']);
    return readFileSync(join(folder, 'loads')).length;
  };
  expect([await loadsAfter(runWarm), await loadsAfter(runWarm), await loadsAfter(runCommand)]).toEqual([
    1, 1, 2,
  ]);
});
