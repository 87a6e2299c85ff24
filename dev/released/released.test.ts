/** Files of earlier releases still open. README.md in this folder says what each is. `npm test` builds first. */
import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { GroupClient, startReplica } from '../../core/host/index.ts';
import { installPackage, runNode, runWarm } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { freePorts } from '../bench/host/free-ports.ts';

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-released-'));
  cpSync(fileURLToPath(new URL('./', import.meta.url)), folder, { recursive: true });
  renameSync(join(folder, 'bully.ts.txt'), join(folder, 'bully.ts'));
  for (const name of ['charges', 'shop', 'bank', 'customer'])
    renameSync(join(folder, `7ea3cc63/${name}.mjs.txt`), join(folder, `7ea3cc63/${name}.mjs`));
  for (const name of ['bal-s', 'plain', 'get-client'])
    renameSync(join(folder, `corrected/${name}.mjs.txt`), join(folder, `corrected/${name}.mjs`));
  writeFileSync(join(folder, 'package.json'), '{"private": true}');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function stormglass(...words: readonly string[]): Promise<{ code: number | null; out: string }> {
  const { code, out } = await runWarm(folder, words);
  return { code, out: out.replace(/\s+/g, ' ') };
}

test.each(['bully-1.json', 'bully-1.html'])('%s replays the same run', async (repro) => {
  const { code, out } = await stormglass('replay', repro);
  expect(out).toContain(
    'Same run: 50 events, hash 258a5d6a4efb as recorded. one-leader violated again at event 50.',
  );
  expect(code).toBe(1);
});

test('a result document gives the same report', async () => {
  const { code, out } = await stormglass('report', 'result.json');
  expect(out).toContain('Violated: 1 kind of violation in 3 of 3 runs');
  expect(out).toContain('n1 leads, and so does n2.');
  expect(out).toContain('hash e3b201f2835d');
  expect(code).toBe(1);
});

test.each(['edn', 'jsonl', 'txt'])('history.%s is checked as before', async (format) => {
  const { code, out } = await stormglass('check', `history.${format}`);
  expect(out).toContain(`✓ Linearizable — history.${format}, 6 operations`);
  expect(out).toContain('5 ok, 0 failed, 1 with an unknown outcome, by 2 processes');
  expect(code).toBe(0);
});

test('a program that takes the guessed model judges a history that fits several', () => {
  renameSync(join(folder, 'judge.mjs.txt'), join(folder, 'judge.mjs'));
  installPackage(folder);
  expect(runNode(folder, ['judge.mjs'])).toMatchObject({ code: 0, out: 'queue guess queue ok\n' });
});

test('check --keyed takes JSON Lines without keys', async () => {
  const { code, out } = await stormglass('check', '--keyed', 'register.jsonl');
  expect(out).toContain('✓ Linearizable — register.jsonl, 3 operations');
  expect(code).toBe(0);
});

test('a replica starts from the folder of a killed one, with everything that it had acknowledged', async () => {
  const [port] = await freePorts(1);
  const peers = [`127.0.0.1:${port}`];
  const replica = await startReplica({ id: 0, peers, folder: join(folder, 'replica-folder') });
  const client = new GroupClient({ peers });
  try {
    const values = [];
    for (let k = 0; k < 24; k += 1) values.push((await client.execute({ f: 'get', key: `k${k}` })).value);
    expect(values).toEqual([
      { value: null, version: 0 },
      { value: 'one', version: 28 },
      ...Array.from({ length: 22 }, (_, n) => ({ value: n + 2, version: n + 5 })),
    ]);
    // `keeper` held the lock with token 30. Its lease ends, and the next token is larger.
    const answer = await client.execute({
      f: 'acquire',
      lock: 'door',
      holder: 'another',
      waitUs: 60_000_000,
    });
    expect((answer.value as { token: number }).token).toBeGreaterThan(30);
  } finally {
    client.close();
    await replica.stop();
  }
  // After its first start here, the folder is refused without its log.
  rmSync(join(folder, 'replica-folder', '0'), { recursive: true });
  await expect(startReplica({ id: 0, peers, folder: join(folder, 'replica-folder') })).rejects.toThrow(
    'FOLDER_DAMAGED',
  );
});

test('if a correction has removed the violation, a replay says that Stormglass has changed', async () => {
  const { code, out } = await runWarm(join(folder, 'corrected'), ['replay', 'bal-1.shrunk.json', '--other-seeds', '0']);
  expect(out.replace(/\s+/g, ' ')).toMatch(
    /^Stormglass changed since the repro was made, and it passes now .* Your files are the same, .* this proves no fix/,
  );
  expect(code).toBe(0);
});

describe('0.4.0', () => {
  const inRelease = async (...words: readonly string[]): Promise<string> => {
    const { code, out } = await runWarm(join(folder, '7ea3cc63'), words);
    expect(code).toBe(1);
    return out.replace(/\s+/g, ' ');
  };

  test.each([
    ['charges-2.json', 'f07270b54e62'],
    ['charges-1.shrunk.json', '70768bffa93f'],
  ])('%s replays the same run of services', async (repro, hash) => {
    const out = await inRelease('replay', repro);
    expect(out).toContain(`Same run: 25 events, hash ${hash} as recorded. process-alive violated again at event 25.`);
    expect(out).toContain('was charged twice');
  });

  test('a result document gives the same report', async () => {
    const out = await inRelease('report', 'result.json', '--verbose');
    expect(out).toContain('Violated: 1 kind of violation in 2 of 3 runs');
    expect(out).toContain('cause It failed in 8 of 8 runs in which the answer of bank');
    expect(out).toContain('pay() 5 succeeded, 0 failed, 0 with an unknown outcome');
    expect(out).toContain('hash 6816459f9d30');
  });

  test('a replica starts from a folder of format 3, with its limits and its ephemeral keys', async () => {
    const [port] = await freePorts(1);
    const peers = [`127.0.0.1:${port}`];
    const movedFrom = ['127.0.0.1:42835'];
    const replica = await startReplica({ id: 0, peers, movedFrom, folder: join(folder, '7ea3cc63/replica-folder') });
    const client = new GroupClient({ peers });
    try {
      const { entries } = await client.list('');
      expect(Object.fromEntries(entries.map(({ key, value, version }) => [key, [value, version]]))).toEqual({
        ...Object.fromEntries(Array.from({ length: 15 }, (_, n) => [`k${n + 1}`, [n + 1, n + 6]])),
        'workers/a': ['before', 4],
        'workers/b': ['after', 21],
      });
      expect(await client.limits()).toMatchObject({ keys: 20_000, locksHeld: 500 });
      expect(await client.leader('door')).toEqual({ name: 'keeper', token: 24 });
    } finally {
      client.close();
      await replica.stop();
    }
  });
});
