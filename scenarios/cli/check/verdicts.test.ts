/** What the command `check` concludes from hard, empty and unusual histories. `npm test` builds first. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cellName, gridHistory, type GridCell } from '../../../dev/bench/checker/grid-history.ts';
import { installPackage, program, runCommand } from '../tests/installed-package.test-support.ts';
import { checkStream } from './check-stream.test-support.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-verdicts-'));
  cpSync(new URL('inputs', import.meta.url), folder, { recursive: true });
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function check(...words: string[]) {
  const ran = await runCommand(folder, ['check', ...words]);
  return { ...ran, text: ran.out.replace(/\s+/g, ' ') };
}

const entryOf = async (...words: string[]) => JSON.parse((await check(...words, '--json')).out).histories[0];

function saved(name: string, text: string | Uint8Array): string {
  writeFileSync(join(folder, name), text);
  return name;
}

/** One operation after another, each as `f asked -> answered`. */
const edn = (...calls: string[]): string =>
  calls
    .map((call) => /^(\w+) (.*?)(?: -> (.*))?$/.exec(call)!)
    .flatMap(([, f, asked, answered = asked]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${asked}}\n`,
      `{:process 0, :type :ok, :f :${f}, :value ${answered}}\n`,
    ])
    .join('');

const hard: GridCell[] = [
  { workload: 'cas', operations: 2_000, clients: 5, unknownPercent: 5 } as const,
  { workload: 'register', operations: 1_000, clients: 100, unknownPercent: 0 } as const,
  { workload: 'kv', operations: 6_000, clients: 20, unknownPercent: 20 } as const,
].flatMap((cell) => [false, true].map((hasStaleRead) => ({ ...cell, hasStaleRead })));

async function* inParts(text: string) {
  for (let at = 0; at < text.length; at += 4096)
    yield await Promise.resolve(Buffer.from(text.slice(at, at + 4096)));
}
const options = { named: null, maxStates: undefined, howFar: false, onProgress() {} };
const going = new AbortController().signal;

describe.each(hard.map((cell) => [cellName(cell), cell] as const))('the history %s', (name, cell) => {
  test('is decided as a file', async () => {
    const { code, out } = await check(saved(`${name}.edn`, gridHistory(cell)));
    expect([code, /^ {4}✗ .* (read|get)/m.test(out)]).toEqual([Number(cell.hasStaleRead), cell.hasStaleRead]);
  });

  test('is decided as a stream', async () => {
    const { result } = await checkStream('-', inParts(gridHistory(cell)), options, () => {}, going);
    expect(result.verdict).toBe(cell.hasStaleRead ? 'violation' : 'ok');
  });
});

test('a hard stream that stays open ends at its violation', async () => {
  async function* open() {
    yield* inParts(gridHistory(hard[3]!));
    await new Promise(() => {});
  }
  const checked = await checkStream('-', open(), options, () => {}, going);
  expect(checked).toMatchObject({ cut: 'violation', result: { verdict: 'violation' } });
});

test('a hard stream that outgrows the memory is checked event by event after all', async () => {
  const limited = { ...options, maxStates: 1_000 };
  const checked = await checkStream(
    '-',
    inParts(gridHistory(hard[2]!)),
    limited,
    () => {},
    going,
    10,
    () => true,
  );
  expect(checked).toMatchObject({ counts: { total: 1_000 }, streamed: {}, result: { verdict: 'undecided' } });
});

describe('the weaker levels', () => {
  test('refute a history that the search has left undecided', async () => {
    expect((await check('unwritten-value.jsonl', '--max-states', '1')).code).toBe(1);
    const file = saved('repeated.edn', edn('write 1', 'write 2', 'write 1', 'read nil -> 7'));
    const { code, text } = await check(file, '--max-states', '1');
    expect(code).toBe(1);
    expect(text).toContain('✗ Not linearizable');
    expect(text).toContain('The history violates a weaker level than linearizability');
    expect((await check(file, 'cas-with-key.edn', '--max-states', '1')).code).toBe(1);
  });

  test('have a small budget, which --max-states raises', async () => {
    const cell = {
      workload: 'kv',
      operations: 400,
      clients: 10,
      unknownPercent: 0,
      hasStaleRead: true,
    } as const;
    const file = saved('stale.edn', gridHistory(cell));
    expect((await entryOf(file)).howFar.sequential.states).toBeLessThan(6_000);
    expect((await entryOf(file, '--max-states', '40000')).howFar.sequential.states).toBeGreaterThan(9_999);
  });

  test('of a long history are left out, and the output says how to get them', async () => {
    const { text } = await check(
      saved('long.edn', gridHistory({ ...hard[3]!, operations: 20_001, clients: 2 })),
    );
    expect(text).toMatch(/consistency not checked, because .* Add --max-states 8000400 /);
  });
});

describe('the faults of a history', () => {
  test('are in the text, between the operations', async () => {
    const { out, text } = await check('partition.edn');
    expect(text).toContain('came after the nemesis’s “start-partition”, and before its “stop-partition”');
    expect(out).toMatch(/write = 1\n +! 0\.003 s +nemesis +start-partition \[:isolated .*\n.*write = 2\n/);
  });

  test('are in the JSON and on the page', async () => {
    expect((await entryOf('partition.edn', '--out', 'out')).faults).toMatchObject([
      { name: 'start-partition', after: 2, us: 3_000 },
      { name: 'stop-partition', detail: ':network-healed', after: 6 },
    ]);
    expect(readFileSync(join(folder, 'out/partition.edn.html'), 'utf8')).toContain('start-partition');
  });

  test.each([
    [
      'faults.jsonl',
      '{"process":"nemesis","type":"info","f":"kill","value":["n1"]}\n{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","value":null}\n',
    ],
    [
      'faults.log',
      'INFO  jepsen.util - :nemesis\t:info\t:kill\t["n1"]\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n',
    ],
  ])('are read from %s', async (name, text) => {
    const { faults } = await entryOf(saved(name, text), '--model', 'cas-register');
    expect(faults).toEqual([{ name: 'kill', detail: '["n1"]', after: 0 }]);
  });
});

test('two faults of one name in JSON Lines stay two', async () => {
  const kill = (value: string) => JSON.stringify({ type: 'info', process: 'nemesis', f: 'kill', value });
  const read = '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","value":null}';
  const file = saved('kills.jsonl', `${kill('n1')}\n${read}\n${kill('n2')}\n`);
  expect((await entryOf(file, '--model', 'cas-register')).faults).toMatchObject([
    { detail: 'n1', after: 0 },
    { detail: 'n2', after: 2 },
  ]);
});

describe('a history in which no response could have been wrong', () => {
  test('is not called linearizable, as a file, in a table or as a stream', async () => {
    const { code, text } = await check('no-read.edn');
    expect([code, text.startsWith('? Nothing tested')]).toEqual([4, true]);
    expect(await entryOf('no-read.edn')).toMatchObject({
      verdict: 'untested',
      untested: true,
      warning: expect.stringContaining('Any system would pass'),
    });
    expect(await check('no-read.edn', 'cas-with-key.edn', '--out', 'untested')).toMatchObject({
      code: 4,
      text: expect.stringContaining('1 linearizable, 0 not linearizable, 1 in which nothing was tested'),
    });
    expect(readFileSync(join(folder, 'untested/junit.xml'), 'utf8')).toContain('<error type="untested"');
    expect(readFileSync(join(folder, 'untested/report.html'), 'utf8')).toContain(
      '1 untested, 1 linearizable',
    );
    const stream = inParts(readFileSync(join(folder, 'no-read.edn'), 'utf8'));
    expect((await checkStream('-', stream, options, () => {}, going)).result).toHaveProperty('isUntested');
  });

  test.each([
    ['empty.jsonl', ''],
    ['only-failed-cas.edn', edn('write 1', 'cas [1 2]').replace(':ok, :f :cas', ':fail, :f :cas')],
  ])('may be %s', async (name, text) => {
    const { code, out } = await check(saved(name, text), '--json');
    expect([code, JSON.parse(out).verdict]).toEqual([4, 'untested']);
  });

  test.each([
    ['queue', ['enqueue 1', 'enqueue 2'], 'dequeue nil -> 1'],
    ['counter', ['add 1', 'add 2'], 'read nil -> 3'],
    ['kv', ['put "a"', 'append "b"'], 'get nil -> "ab"'],
    ['cas-register', ['write 1'], 'cas [1 2]'],
  ])('is recognised for the model %s', async (model, blind, telling) => {
    expect((await entryOf(saved('blind.edn', edn(...blind)), '--model', model)).untested).toBe(true);
    expect(
      (await entryOf(saved('telling.edn', edn(...blind, telling)), '--model', model)).untested,
    ).toBeUndefined();
  });
});

describe("Jepsen's histories get the verdict of Knossos", () => {
  test.each([
    [0, ['write nil -> 5', 'read nil -> 5'], []],
    [1, ['write 1', 'write 2 -> 3', 'read nil -> 2'], ['--model', 'cas-register']],
    [0, ['enqueue nil -> 5', 'dequeue nil -> 5'], ['--model', 'queue']],
    [0, ['acquire 7', 'release 7', 'acquire 7'], []],
    [0, ['acquire nil -> 7', 'release nil -> 7', 'acquire nil -> 7'], ['--model', 'mutex']],
    [0, ['acquire nil -> 7', 'release nil -> 7', 'acquire nil -> 8'], []],
    [1, ['acquire nil -> 7', 'release nil', 'acquire nil -> 7'], []],
  ])('%i for %j %j', async (code, calls, words) => {
    expect((await check(saved('knossos.edn', edn(...calls)), ...words)).code).toBe(code);
  });

  test('also in a stream that is not kept', async () => {
    const text = edn(...Array(300).fill(['write nil -> 5', 'read nil -> 5']).flat());
    const { result } = await checkStream('-', inParts(text), options, () => {}, going, 0);
    expect(result.verdict).toBe('ok');
  });

  test('except for a read of nil, of which the report says so', async () => {
    const { code, text } = await check(saved('nil.edn', edn('write 1', 'read nil')));
    expect([code, text]).toEqual([1, expect.stringContaining('Knossos allows this read')]);
  });

  test('also as JSON, whose register may start with 0', async () => {
    const calls = [
      ['read', null, 'ok', 0],
      ['cas', [0, 2], 'fail', [0, 2]],
    ] as const;
    const events = calls.flatMap(([f, asked, type, value]) => [
      { type: 'invoke', process: 0, f, value: asked },
      { type, process: 0, f, value },
    ]);
    const { code, text } = await check(saved('history.json', JSON.stringify(events)));
    expect([code, text]).toEqual([0, expect.stringMatching(/starting with 0.*--strict-cas.*Jepsen's JSON/)]);
  });
});

describe('a verdict that would rest on a guess is a question', () => {
  const granted = (fields: object, clients: number): string =>
    Array.from({ length: clients }, (_, process) => [
      JSON.stringify({ type: 'invoke', process, f: 'acquire', ...fields }),
      JSON.stringify({ type: 'ok', process, value: true }),
    ])
      .flat()
      .join('\n');

  test('a lease does not expire in a history without times', async () => {
    expect((await check(saved('lease.jsonl', granted({ leaseUs: 9 }, 1)))).code).toBe(0);
    expect((await entryOf(saved('lease.jsonl', granted({ leaseUs: 9 }, 2)))).error.code).toBe(
      'BAD_OPERATION',
    );
  });

  test('a semaphore may have more than two permits', async () => {
    const file = saved('permits.jsonl', granted({ permits: 1 }, 3));
    expect((await entryOf(file)).error.code).toBe('WHICH_MODEL');
    expect((await check(file, '--model', 'semaphore')).code).toBe(1);
  });
});

test('a history that cannot be read leaves no earlier pass in --out', async () => {
  await check(saved('twice.edn', edn('write 1', 'read nil -> 1')), '--out', 'twice');
  expect((await check(saved('twice.edn', '{:process 0'), '--out', 'twice')).code).toBe(2);
  expect(readdirSync(join(folder, 'twice'))).toEqual(['junit.xml']);
  expect(readFileSync(join(folder, 'twice/junit.xml'), 'utf8')).toContain('<error type="bad-input"');
});

describe('a gzipped history', () => {
  const stale = gzipSync(edn('write 1', 'write 2', 'read nil -> 1'));
  /** The checksum is in the eighth byte from the end and the three after it. */
  const damaged = stale.map((byte, at) => (at === stale.length - 8 ? byte ^ 1 : byte));
  const streamed = (...chunks: Uint8Array[]) =>
    checkStream('-', Readable.from(chunks), options, () => {}, new AbortController().signal);

  test('is recognised by its content, also if that arrives byte by byte', async () => {
    expect((await check(saved('packed.edn', stale))).code).toBe(1);
    expect((await check(saved('plain.gz', edn('write 1', 'read nil -> 1')))).code).toBe(0);
    const { result } = await streamed(...[...stale].map((byte) => Uint8Array.of(byte)));
    expect(result.verdict).toBe('violation');
  });

  test.each([
    ['CUT_HISTORY', 'ends before its data does', stale.subarray(0, -4)],
    ['BAD_GZIP', 'incorrect data check', damaged],
    ['BAD_GZIP', 'over 200 times', Buffer.concat(Array(300).fill(gzipSync(Buffer.alloc(2 ** 20))))],
  ])('gets no verdict, but %s: %s', async (code, words, bytes) => {
    const problem = { code, message: expect.stringContaining(words) };
    const ran = await check(saved('bad.gz', bytes));
    expect([ran.code, ran.err.replace(/\s+/g, ' ')]).toEqual([
      2,
      expect.stringMatching(`${code} .*${words}`),
    ]);
    await expect(streamed(bytes)).rejects.toMatchObject({ problem });
  });

  test('is not refuted before its checksum has arrived', async () => {
    const long = gzipSync(edn('write 1', 'read nil -> 2', ...Array(300).fill('write 3')));
    await expect(streamed(long.subarray(0, -8), Buffer.alloc(8))).rejects.toThrow('damaged');
  });
});

describe('a long search', () => {
  test('decides a history that needs 35 million states', async () => {
    expect((await check('refused-cas.jsonl.gz')).text).toMatch(/^✓ Linearizable .* 34,502,184 states/);
  });

  test('is undecided before it would fill the heap', () => {
    const pushes = Array.from({ length: 24 }, (_, id) => ({
      id,
      process: id,
      op: `${id}`.padEnd(200),
      invokedAt: 0,
      completedAt: 1,
      value: null,
    }));
    const last = { id: 24, process: 0, op: 'impossible', invokedAt: 2, completedAt: 3, value: null };
    saved('orders.jsonl', [...pushes, last].map((one) => JSON.stringify(one)).join('\n'));
    saved(
      'list.mjs',
      `export default { name: 'list', init: () => [], step: (all, op) => op === 'impossible' ? null : [...all, op] }`,
    );
    const words = ['--max-old-space-size=160', program, 'check', 'orders.jsonl', '--model', 'list.mjs'];
    const { status, stdout } = spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' });
    expect([status, stdout.replace(/\s+/g, ' ')]).toEqual([
      4,
      expect.stringContaining("has filled Node's heap"),
    ]);
  });
});

describe('values', () => {
  test('1 and "1" are two states of a versioned register', async () => {
    expect((await check('number-and-text.jsonl')).code).toBe(0);
  });

  test.each([
    ['#{1 2 :a}', '#{:a 2 1}', 0],
    ['{:a #{[1 2] "x"}, :b 1}', '{:b 1, :a #{"x" [1 2]}}', 0],
    ['#{{:a 1, :b 2} {:a 2}}', '#{{:a 2} {:b 2, :a 1}}', 0],
    ['{#{1 2} 3}', '{#{2 1} 3}', 0],
    ['[1 2 3]', '(1 2 3)', 0],
    ['#uuid "F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6"', '#uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"', 0],
    ['[1 2 3]', '[2 1 3]', 1],
    ['#{1 2 3}', '#{1 2 4}', 1],
  ])('of EDN: a write of %s and a read of %s end with exit code %i', async (written, read, code) => {
    const file = saved('values.edn', edn(`write ${written}`, `read nil -> ${read}`));
    expect((await check(file, '--model', 'cas-register')).code).toBe(code);
  });

  test('of a cas may be [key from to]', async () => {
    expect((await check('cas-with-key.edn')).text).toMatch(/^✓ Linearizable .* values read as \[key value\]/);
    expect(
      (await check(saved('wrong.edn', edn('write ["x" 1]', 'cas ["y" 1 2]', 'read ["x" nil] -> ["x" 1]'))))
        .code,
    ).toBe(1);
    const { err } = await check(saved('bad.edn', edn('cas [1 2 3 4]')));
    expect(err.replace(/\s+/g, ' ')).toContain('[from to], or with a key [key [from to]] or [key from to]');
    expect(err).not.toContain('remove');
  });

  test.each([
    ['correct-end', 0],
    ['correct-lease', 0],
    ['correct-revision', 0],
    ['stale-end', 1],
    ['stale-revision', 1],
  ])('that are etcd’s defaults mean what they mean there: %s', async (name, code) => {
    expect((await check(`${name}.jsonl`, '--model', 'etcd')).code).toBe(code);
  });
});
