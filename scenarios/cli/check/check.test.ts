/**
 * `stormglass check`. Most tests call the command in this process, some run the built package. `npm test`
 * builds first.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { InputError } from '../../engine/input/input-error.ts';
import { installPackage, program, runCommand } from '../tests/installed-package.test-support.ts';
import type { Ran } from '../tests/installed-package.test-support.ts';
import { fileNames } from './check-files.ts';
import { check } from './check.ts';
import type { ArgumentsOf } from '../commands.ts';
import { historyFile } from '../replay/history-file.ts';
import { before, right, wrong, files } from './check.test-support.ts';

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-check-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  installPackage(folder);
  process.chdir(folder);
});
afterAll(() => {
  process.chdir(before);
  rmSync(folder, { recursive: true, force: true });
});

/** Runs the built package. */
const built = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);

/** Runs the built package with that on standard input. */
function fed(input: string, ...words: readonly string[]): Ran {
  const ran = spawnSync(process.execPath, [program, ...words], { cwd: folder, encoding: 'utf8', input });
  return { code: ran.status, out: ran.stdout, err: ran.stderr };
}

/**
 * Runs the command in this process, which is faster. In the text that it prints, line breaks become spaces.
 */
async function checked(
  files: readonly string[],
  options: Partial<ArgumentsOf<'check'>> = {},
  input = '',
): Promise<{ code: number; out: string; err: string }> {
  const written = { out: '', err: '' };
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(
    Readable.from([Buffer.from(input)]) as typeof process.stdin,
  );
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    written.out += String(text);
    return true;
  });
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    written.err += String(text);
    return true;
  });
  try {
    const usual = { json: false, color: false, debug: false };
    const code = await check({ ...usual, files: [...files], ...options });
    return {
      code,
      out: options.json === true ? written.out : written.out.replace(/\s+/g, ' '),
      err: written.err,
    };
  } finally {
    vi.restoreAllMocks();
  }
}

interface Document {
  readonly verdict: string;
  readonly histories: readonly { readonly verdict: string; readonly error?: { readonly code: string } }[];
}

describe('one history', () => {
  test('that is linearizable gives exit code 0, and the format and model that were used', async () => {
    const { code, out } = await checked(['right.edn']);
    expect(out).toMatch(/^✓ Linearizable — right\.edn, 2 operations \(cas-register\) /);
    expect(out).toContain('2 ok, 0 failed, 0 with an unknown outcome, by 2 processes');
    expect(out).toContain('Jepsen EDN; model cas-register, guessed from write, read');
    expect(code).toBe(0);
  });

  test('that is not gives exit code 1, the reason, the operations, and the next command', async () => {
    const { code, out } = await checked(['wrong.edn']);
    expect(out).toMatch(/^✗ Not linearizable — wrong\.edn/);
    expect(out).toContain(
      'Process 1’s “read” returned null, though it began 1.00 ms after process 0’s “write = 3” had returned ok.',
    );
    expect(out).not.toContain(' why ');
    expect(out).toContain('• 0.001–0.002 s process 0 write = 3');
    expect(out).toContain('✗ 0.003–0.004 s process 1 read → null');
    expect(out).toContain('npx stormglass check wrong.edn --out DIR');
    expect(code).toBe(1);
  });

  test('with a long name is reported in 80 columns', async () => {
    mkdirSync('a-folder-with-a-rather-long-name', { recursive: true });
    writeFileSync('a-folder-with-a-rather-long-name/and-a-history.edn', right);
    const { out } = await built('check', 'a-folder-with-a-rather-long-name/and-a-history.edn');
    expect(out.split('\n').slice(0, 2)).toEqual([
      '✓ Linearizable — a-folder-with-a-rather-long-name/and-a-history.edn,',
      '  2 operations (cas-register)',
    ]);
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('--out writes a smaller history, which is not linearizable either', async () => {
    expect((await checked(['wrong.edn'], { out: 'found' })).out).toContain(
      'Written: found/wrong.edn.html, found/wrong.edn.check.json, found/wrong.edn.smaller.jsonl, found/junit.xml',
    );
    const report = JSON.parse(readFileSync('found/wrong.edn.check.json', 'utf8')) as Document;
    expect(report.verdict).toBe('not-linearizable');
    const again = await checked(['found/wrong.edn.smaller.jsonl']);
    expect(again.out).toContain('JSON Lines; model cas-register, named by the file');
    expect(again.code).toBe(1);
  });

  test('--out writes a page with the violation or the figures, and JUnit', async () => {
    await checked(['wrong.edn'], { out: 'pages' });
    const page = readFileSync('pages/wrong.edn.html', 'utf8');
    expect(page.split('Process 1’s “read” returned null, though it began')).toHaveLength(2);
    expect(page).toContain('npx stormglass check wrong.edn');
    expect(readFileSync('pages/junit.xml', 'utf8')).toContain('<failure type="not-linearizable"');
    await checked(['right.edn'], { out: 'pages' });
    expect(readFileSync('pages/right.edn.html', 'utf8')).toContain('2 operations fit one order');
    expect(readFileSync('pages/junit.xml', 'utf8')).toContain('failures="0" errors="0"');
  });

  test('without answers is reported as such', async () => {
    expect((await checked(['failed.edn'])).out).toMatch(/^\? Nothing tested .* No operation got a response/s);
  });

  test('that is not decided within --max-states gives exit code 4, and a larger budget to try', async () => {
    const { code, out } = await checked(['hard.jsonl'], { 'max-states': '1' });
    expect(out).toMatch(/^\? Undecided — hard\.jsonl/);
    expect(out).toContain('npx stormglass check hard.jsonl --max-states 10000000');
    expect(code).toBe(4);
    expect((await checked(['hard.jsonl'])).code).toBe(0);
  });

  test('--json prints one document only', async () => {
    const { code, out, err } = await checked(['wrong.edn'], { json: true });
    expect(JSON.parse(out)).toMatchObject({
      schema: 1,
      verdict: 'not-linearizable',
      histories: [
        {
          file: 'wrong.edn',
          verdict: 'not-linearizable',
          format: 'jepsen-edn',
          model: { name: 'cas-register', from: 'guess', file: null },
          operations: { total: 2, ok: 2, failed: 0, unknown: 0, processes: 2, notJudged: 0 },
          violation: { operation: { process: 1, value: null }, history: [{ id: 0 }, { id: 1 }] },
        },
      ],
    });
    expect(err).toBe('');
    expect(code).toBe(1);
  });

  test('is checked by a model in a TypeScript file', async () => {
    const { code, out } = await checked(['votes.jsonl'], { model: 'votes.ts' });
    expect(out).toContain('Process 1’s “vote for a” returned 1');
    expect(out).toContain('model votes, from votes.ts');
    expect(code).toBe(1);
  });

  test('with decreasing times is read in the order of the file', async () => {
    expect((await checked(['back.edn'])).code).toBe(0);
  });
});

describe('several histories', () => {
  test('--out writes a page that links to the violations, and one JUnit report', async () => {
    const { out } = await checked(['right.edn', 'wrong.edn', 'cut.edn'], { out: 'all' });
    expect(out).toContain('Written: all/report.html, all/junit.xml');
    const page = readFileSync('all/report.html', 'utf8');
    expect(page).toContain('3 histories: 1 not linearizable, 1 not checked, 1 linearizable');
    expect(page).toContain('<a href="wrong.edn.html">');
    expect(readFileSync('all/wrong.edn.html', 'utf8')).toContain('<a href="report.html">');
    expect(readFileSync('all/junit.xml', 'utf8')).toContain('tests="3" failures="1" errors="1"');
  });

  test('with the same name in different folders do not overwrite each other', () => {
    expect(fileNames(['a/history.edn', 'b/history.edn', 'x.edn', '-'])).toEqual([
      ...['a-history.edn', 'b-history.edn', 'x.edn', 'standard-input'],
    ]);
    expect(fileNames(['x/a/h', 'y/a/H'])).toEqual(['x-a-h', 'y-a-H']);
    expect(fileNames(['/h', '/h', '/h'])).toEqual(['h', 'h-2', 'h-3']);
  });

  test('are one line each, followed by the errors', async () => {
    const { code, out } = await checked(['right.edn', 'wrong.edn', 'cut.edn']);
    expect(out).toContain('✓ right.edn linearizable 2 ops cas-register');
    expect(out).toContain('✗ wrong.edn not linearizable 2 ops');
    expect(out).toContain('! cut.edn CUT_HISTORY');
    expect(out).toContain('error CUT_HISTORY cut.edn, line 4, column 1: the text ends inside');
    expect(out).toContain('3 histories: 1 linearizable, 1 not linearizable, 1 not checked');
    expect(out).toContain('Why: npx stormglass check wrong.edn');
    expect(code).toBe(2);
    expect((await checked(['right.edn', 'wrong.edn'])).code).toBe(1);
    expect((await checked(['right.edn', 'right.edn'])).code).toBe(0);
  });

  test('are entries of one JSON document', async () => {
    const { code, out } = await checked(['right.edn', 'cut.edn'], { json: true });
    const { verdict, histories } = JSON.parse(out) as Document;
    expect(verdict).toBe('bad-input');
    expect(histories.map((one) => one.error?.code ?? one.verdict)).toEqual(['linearizable', 'CUT_HISTORY']);
    expect(code).toBe(2);
  });
});

test.each<readonly [string, Partial<ArgumentsOf<'check'>>, string]>([
  ['nowhere.edn', {}, 'HISTORY_NOT_FOUND'],
  ['.', {}, 'HISTORY_NOT_READABLE'],
  ['package.json', {}, 'BAD_EVENT'],
  ['votes.ts', {}, 'UNKNOWN_FORMAT'],
  ['cut.edn', {}, 'CUT_HISTORY'],
  ['votes.jsonl', {}, 'WHICH_MODEL'],
  ['right.edn', { format: 'porcupin' }, 'BAD_FORMAT'],
  ['right.edn', { format: 'jepsen-log' }, 'MIXED_FORMATS'],
  ['right.edn', { model: 'cas-registr' }, 'UNKNOWN_MODEL'],
  ['right.edn', { model: 'kv' }, 'UNFIT_MODEL'],
  ['failed.edn', { model: 'kv' }, 'UNFIT_MODEL'],
  ['right.edn', { model: 'nowhere.ts' }, 'MODEL_FILE_NOT_FOUND'],
  ['right.edn', { model: 'empty.mjs' }, 'MODEL_FILE_EMPTY'],
  ['right.edn', { model: 'throws.mjs' }, 'MODEL_THREW'],
  ['right.edn', { model: 'forgets.mjs' }, 'BAD_MODEL'],
  ['right.edn', { 'max-states': '0' }, 'BAD_MAX_STATES'],
  ['right.edn', { out: 'package.json/x' }, 'OUT_NOT_WRITABLE'],
])('%s with %j is bad input: %s, and what to do next', async (file, options, code) => {
  const error = await checked([file], options).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(InputError);
  const { problem } = error as InputError;
  expect(problem.code).toBe(code);
  expect(problem.message).not.toContain('\n');
  expect(problem.next.join()).toMatch(/^(try|nearest): ./);
});

test('standard input can be named only once', async () => {
  await expect(checked(['-', '/dev/stdin'])).rejects.toThrow('standard input can be read only once');
});

test.each([
  [undefined, 'run.xml', 'run.xml has no known file ending'],
  ['jepsen-log', 'run.edn', '--history-format takes jepsen-edn, porcupine, json-lines; got "jepsen-log"'],
])('replay --history-format %s --history %s is bad input', (format, file, message) => {
  expect(() => historyFile(file, format)).toThrow(message);
});

describe('the built package', () => {
  test('exits with the code of the verdict, and with 2 and one clear line for bad input', async () => {
    expect((await built('check', 'right.edn', 'wrong.edn')).code).toBe(1);
    const cut = await built('check', 'cut.edn', '--json');
    expect(cut.code).toBe(2);
    expect(JSON.parse(cut.out)).toMatchObject({
      verdict: 'bad-input',
      histories: [{ file: 'cut.edn', verdict: 'bad-input', error: { code: 'CUT_HISTORY' } }],
    });
    expect(cut.err).toMatch(/^error CUT_HISTORY {2}cut\.edn, line 4, column 1: .*\n {2}try: .*\n$/);
    expect(await built('check', 'cut.edn')).toMatchObject({ code: 2, out: '', err: cut.err });
    expect((await built('check')).err).toMatch(/^error BAD_OPTION/);
  });

  test('reads standard input, also as /dev/stdin', () => {
    const { code, out } = fed(right, 'check', '-');
    expect(out).toMatch(/^✓ Linearizable — standard input, 2 operations \(cas-register\)/);
    expect(code).toBe(0);
    const refused = fed(wrong, 'check', '-', 'right.edn', '--json');
    expect(refused.code).toBe(1);
    expect((JSON.parse(refused.out) as Document).histories.map(({ verdict }) => verdict)).toEqual([
      'not-linearizable',
      'linearizable',
    ]);
    const why = fed(wrong, 'check', '/dev/stdin').out;
    expect(why.replace(/\s+/g, ' ')).toContain(
      'though it began 1.00 ms after process 0’s “write = 3” had returned ok',
    );
    expect(why.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });
});

/** Writes a file of JSON Lines, and returns its name. */
function lines(name: string, ...events: readonly object[]): string {
  writeFileSync(name, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  return name;
}

describe('the model', () => {
  const call = (f: string, value?: unknown, answer?: unknown): readonly object[] => [
    { type: 'invoke', process: 0, f, value },
    { type: 'ok', process: 0, value: answer },
  ];

  test('is not needed if all models that fit agree', async () => {
    const inOrder = lines('in-order.jsonl', ...call('enqueue', 1), ...call('dequeue', undefined, 1));
    expect((await checked([inOrder])).out).toMatch(
      /^✓ Linearizable — in-order\.jsonl, 2 operations \(queue\)/,
    );
    const invented = lines('invented.jsonl', ...call('enqueue', 1), ...call('dequeue', undefined, 2));
    expect((await checked([invented])).code).toBe(1);
  });

  test('is needed if they disagree, or if there are only reads', async () => {
    const mixed = lines(
      'any-order.jsonl',
      ...[...call('enqueue', 1), ...call('enqueue', 2), ...call('dequeue', undefined, 2)],
    );
    await expect(checked([mixed])).rejects.toThrow('not linearizable as queue, linearizable as');
    expect((await checked([mixed], { model: 'unordered-queue' })).code).toBe(0);
    const accounts = lines('accounts.jsonl', ...call('read', undefined, { a: 10, b: 10 }));
    await expect(checked([accounts])).rejects.toThrow('it has only read, which many kinds of object have');
    // Standard input is checked while it is read.
    await expect(checked(['-'], {}, readFileSync(mixed, 'utf8'))).rejects.toThrow(
      'not linearizable as queue',
    );
  });

  test('a violation names operations that the model does not know, because they may explain it', async () => {
    const cleared = [
      ...call('enqueue', 1, undefined),
      ...call('clear', undefined, [1]),
      ...call('dequeue', undefined, null),
    ];
    const { code, out } = await checked([lines('cleared.jsonl', ...cleared)], { model: 'unordered-queue' });
    expect(code).toBe(1);
    expect(out).toContain('The state after that: a queue with one value');
    expect(out).toContain('ignores clear. If these operations change the object, the verdict may be wrong.');
  });
});

/** Writes sequential operations as EDN. */
function edn(
  name: string,
  ...calls: readonly (readonly [f: string, asked: string, answer?: string])[]
): string {
  const events = calls.flatMap(([f, asked, answer = asked]) => [
    `{:process 0, :type :invoke, :f :${f}, :value ${asked}}`,
    ['fail', 'info'].includes(answer)
      ? `{:process 0, :type :${answer}, :f :${f}, :value ${asked}}`
      : `{:process 0, :type :ok, :f :${f}, :value ${answer}}`,
  ]);
  writeFileSync(name, `${events.join('\n')}\n`);
  return name;
}

/** Checks the file, and the same text on standard input. */
async function expectBothWays(
  file: string,
  options: Partial<ArgumentsOf<'check'>>,
  code: number,
  text: RegExp,
): Promise<void> {
  const expected = { code, out: expect.stringMatching(text) };
  expect(await checked([file], options)).toMatchObject(expected);
  expect(await checked(['-'], options, readFileSync(file, 'utf8'))).toMatchObject(expected);
}

describe('a failed cas', () => {
  const failed = (value = '[1 2]'): string =>
    edn('cas.edn', ['write', '1'], ['cas', value, 'fail'], ['read', 'nil', '1']);

  test("proves nothing in Jepsen's EDN and logs, and a warning names the flag", async () => {
    writeFileSync(
      'cas.txt',
      '0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :cas [1 2]\n0 :fail :cas [1 2]\n0 :invoke :read nil\n0 :ok :read 1\n',
    );
    for (const file of [failed(), 'cas.txt']) {
      await expectBothWays(file, {}, 0, /warning .* add --strict-cas/);
      await expectBothWays(file, { 'strict-cas': true }, 1, /check \S+ --strict-cas --out/);
    }
  });

  test('gets no warning if both readings pass', async () => {
    const file = edn('cas.edn', ['write', '1'], ['cas', '[3 2]', 'fail'], ['read', 'nil', '1']);
    await expectBothWays(file, {}, 0, /^(?!.*warning)/);
  });

  test('has its warning in all reports', async () => {
    expect((await checked([failed(), 'right.edn'], { out: 'cas' })).out).toMatch(/warning cas.edn: /);
    for (const file of ['junit.xml', 'report.html', 'cas.edn.html', 'cas.edn.check.json'])
      expect(readFileSync(`cas/${file}`, 'utf8')).toContain('--strict-cas');
  });

  test('has compared in JSON and in our own EDN', async () => {
    writeFileSync('own.edn', `; stormglass history 2\n${readFileSync(failed(), 'utf8')}`);
    const cas = { process: 0, f: 'cas', value: [null, 2] };
    const read = { process: 0, f: 'read', value: null };
    for (const file of [
      'own.edn',
      lines(
        'cas.jsonl',
        { type: 'invoke', ...cas },
        { type: 'fail', ...cas },
        { type: 'invoke', ...read },
        { type: 'ok', ...read },
      ),
    ]) {
      await expectBothWays(file, {}, 1, /use --no-strict-cas/);
      await expectBothWays(file, { 'strict-cas': false }, 0, /warning/);
    }
  });
});

describe('transactions', () => {
  type Calls = Parameters<typeof edn>[1][];
  test.each<[string, (seen: number) => Calls]>([
    [
      'named read and write',
      (seen) => [
        ['write', '[[:w 0 1]]'],
        ['read', '[[:r 0 nil]]', `[[:r 0 ${seen}]]`],
      ],
    ],
    [
      'whose reads ask nil',
      (seen) => [
        ['update', '[[:w 0 1]]'],
        ['read', 'nil', `[[:r 0 ${seen}]]`],
      ],
    ],
    [
      'within keys',
      (seen) => [
        ['write', '[7 [[:w 0 1]]]', 'info'],
        ['write', '[8 [[:w 0 2]]]'],
        ['txn', '[7 [[:r 0 nil]]]', `[7 [[:r 0 ${seen}]]]`],
      ],
    ],
    [
      'of Knossos',
      (seen) => [
        ['txn', '[[:write :x 1]]'],
        ['txn', '[[:read :x nil] [:read :y nil]]', `[[:read :x ${seen}] [:read :y 0]]`],
      ],
    ],
  ])('%s are checked', async (_, calls) => {
    await expectBothWays(edn('txn.edn', ...calls(1)), {}, 0, /\(transactions\)/);
    for (const seen of [0, 2])
      await expectBothWays(edn('txn.edn', ...calls(seen)), {}, 1, /\(transactions\)/);
  });

  test('of Knossos begin with 0 or nil, unless --initial says more', async () => {
    const finds = (value: string): string =>
      edn('txn.edn', ['txn', '[[:read :x nil]]', `[[:read :x ${value}]]`]);
    await expectBothWays(finds('0'), {}, 0, /warning .* begin with 0/);
    await expectBothWays(finds('nil'), {}, 0, /^(?!.*warning)/);
    await expectBothWays(finds('5'), {}, 1, /add --initial/);
    await expectBothWays(finds('5'), { initial: '{"x":5}' }, 0, /Strict serializability holds/);
  });

  test('do not hide the lost write of a register', async () => {
    await expectBothWays(edn('list.edn', ['write', '[[:w 0 1]]'], ['read', 'nil']), {}, 1, /cas-register/);
  });

  test.each(['nil', '{0 1}', '[]', '[[:r 1 1]]'])('with the response %s are refused', async (answer) => {
    for (const f of ['read', 'write', 'txn']) {
      const file = edn('txn.edn', ['write', '[[:w 0 1]]'], [f, '[[:r 0 nil]]', answer]);
      await expectBothWays(file, { json: true }, 2, /line 4: \w+ ended ok/);
    }
  });

  test.each([
    ['0', 'nil', 'null'],
    ['nil', '0', '0'],
  ])('that find %s and then %s fail at the second, in the smaller file too', async (first, second, shown) => {
    const reads = [first, second].map((one) => ['txn', '[[:read :y nil]]', `[[:read :y ${one}]]`] as const);
    const blame = new RegExp(`:y → ${shown}\\b`);
    await expectBothWays(edn('y.edn', ...reads), { out: 'y' }, 1, blame);
    await expectBothWays('y/y.edn.smaller.jsonl', {}, 1, blame);
  });

  test('are not what a register merely holds', async () => {
    const file = edn('list.edn', ['write', '[[:w 0 1]]'], ['read', 'nil', '[[:w 0 1]]']);
    await expectBothWays(file, {}, 0, /\(cas-register\)/);
  });

  test.each<[string, Calls]>([
    ['list-append', [['txn', '[[:append 1 2] [:r 1 nil]]']]],
    [
      'bank',
      [
        ['transfer', '{:from 0, :to 1, :amount 2}'],
        ['read', 'nil', '{0 3, 1 7}'],
      ],
    ],
  ])('of %s are refused by a model that would misread them', async (name, calls) => {
    const options = { json: true, model: 'cas-register' };
    await expectBothWays(edn('other.edn', ...calls), options, 2, new RegExp(`--model ${name}`));
  });
});

test.each([
  ['[1 2]', 0, /Linearizable/],
  ['#{2 1}', 0, /Linearizable/],
  ['info', 0, /Linearizable/],
  ['fail', 1, /element 1 had not been taken out/],
  ['[2]', 1, /element 1 had not been taken out/],
  ['[1]', 1, /element 2 had not been taken out/],
  [':done', 2, /line 6: drain ended ok/],
])('a drain of 1 and 2 that ends with %s has the exit code %i', async (answer, code, text) => {
  const file = edn(
    'q.edn',
    ['enqueue', '1'],
    ['enqueue', '2'],
    ['drain', 'nil', answer],
    ['drain', 'nil', '[]'],
  );
  for (const named of [{}, { model: 'queue' }])
    await expectBothWays(file, { ...named, json: code > 0, out: 'q' }, code, text);
  if (code === 1) await expectBothWays('q/q.edn.smaller.jsonl', {}, 1, /Not linearizable/);
});

test('the page of a linearizable history draws it with its order, and says what it leaves out', async () => {
  await expectBothWays('right.edn', { out: 'drawn' }, 0, /Linearizable/);
  for (const name of ['right.edn', 'standard-input'])
    expect(readFileSync(`drawn/${name}.html`, 'utf8')).toMatch(
      /write = 3;[^<]*place 1[^]*read → 3;[^<]*place 2/,
    );
  const writes = Array.from({ length: 720 }, (_, i) => ['write', `[${i % 11} ${i}]`] as const);
  await checked([edn('many.edn', ...writes)], { out: 'drawn', keyed: true });
  expect(readFileSync('drawn/many.edn.html', 'utf8')).toMatch(
    /Left out: 1 more key[^]*Left out: 6 later operations/,
  );
});

describe('an operation without a field that its model needs', () => {
  const models: { readonly [f: string]: string } = {
    enqueue: 'queue',
    txn: 'transactions',
    acquire: 'fenced-mutex',
  };

  test.each([
    [{ f: 'cas' }, 'line 1: cas needs "from" and "to", and has no "from" nor "to"'],
    [{ f: 'cas', from: 1 }, 'line 1: cas needs "from" and "to", and has no "to"'],
    [{ f: 'write' }, 'line 1: write needs "value", and has no "value"'],
    [{ f: 'read' }, 'line 2: read ended ok and has no "value"'],
    [{ f: 'enqueue' }, 'line 1: enqueue needs "value"'],
    [{ f: 'txn', value: [['r', 'x', null]] }, 'line 2: txn ended ok with null, but a transaction returns'],
    [{ f: 'acquire' }, 'line 2: acquire ended ok without a token'],
  ])('is refused with line and field: %j', async (asked, message) => {
    const events = [
      { type: 'invoke', process: 0, ...asked },
      { type: 'ok', process: 0 },
    ];
    const model = models[asked.f] ?? 'cas-register';
    await expect(checked([lines('unsaid.jsonl', ...events)], { model })).rejects.toThrow(message);
    await expect(checked(['-'], { model }, readFileSync('unsaid.jsonl', 'utf8'))).rejects.toThrow(
      `standard input, ${message}`,
    );
  });
});

test('an answer that the model cannot give is bad input', async () => {
  const get = (value: unknown): readonly object[] => [
    { type: 'invoke', process: 0, f: 'get', key: 'a' },
    { type: 'ok', process: 0, value },
  ];
  const absent = lines('absent.jsonl', ...get(null));
  await expect(checked([absent], { model: 'kv' })).rejects.toThrow('line 2: get has the "value" null');
  expect((await checked([lines('empty.jsonl', ...get(''))], { model: 'kv' })).code).toBe(0);
});

describe('a register that held something before the first operation', () => {
  const begun = `{:process 0, :type :invoke, :f :read, :value nil}
{:process 0, :type :ok, :f :read, :value 88}
{:process 0, :type :invoke, :f :write, :value 90}
{:process 0, :type :ok, :f :write, :value 90}
`;
  const stale = `${begun}{:process 0, :type :invoke, :f :read, :value nil}
{:process 0, :type :ok, :f :read, :value 88}
`;

  test('is suggested if it would explain everything, and --initial sets it', async () => {
    writeFileSync('begun.edn', begun);
    writeFileSync('stale.edn', stale);
    const { code, out } = await checked(['begun.edn']);
    expect(code).toBe(1);
    expect(out).toContain('--initial 88');
    const reported = await checked(['begun.edn'], { initial: '88' });
    expect(reported.code).toBe(0);
    expect(reported.out).toContain('initial value 88');
    expect((await checked(['stale.edn'])).out).not.toContain('--initial');
  });

  test('is kept in the smaller history that --out writes', async () => {
    expect((await checked(['stale.edn'], { initial: '88', out: 'begun' })).code).toBe(1);
    const again = await checked(['begun/stale.edn.smaller.jsonl']);
    expect(again.out).toContain('initial value 88');
    expect(again.code).toBe(1);
  });

  test('is refused if the model cannot start with it', async () => {
    await expect(checked(['begun.edn'], { initial: '"x"', model: 'counter' })).rejects.toThrow(
      'the model counter cannot start with "x"',
    );
  });
});

test('a violation that depends on a failed cas says so', async () => {
  writeFileSync(
    'vain.edn',
    `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 0, :type :invoke, :f :cas, :value [1 2]}
{:process 0, :type :fail, :f :cas, :value [1 2]}
`,
  );
  const { code, out } = await checked(['vain.edn'], { 'strict-cas': true });
  expect(code).toBe(1);
  expect(out).toContain('If a failed cas may have compared nothing');
});

describe('"read as"', () => {
  const jepsen = (asked: unknown, answered: unknown): object[] => [
    { process: 0, type: 'invoke', f: 'read', value: asked, index: 0, time: 1 },
    { process: 0, type: 'ok', f: 'read', value: answered, index: 1, time: 2 },
  ];
  const apart = "Jepsen's JSON, with values read as";

  test.each([
    [jepsen(null, null), [], "Jepsen's JSON;"],
    [[{ history: 1 }, ...jepsen(null, null)], ['--keyed'], 'a JSON array;'],
    [jepsen(['a', null], ['a', null]), [], `${apart} [key value];`],
    [jepsen(['a', null], null), ['--no-keyed'], "Jepsen's JSON;"],
    [jepsen([null, null], [0, null]), [], `${apart} [version value];`],
    [jepsen(['a', [null, null]], ['a', [0, null]]), [], `${apart} [key [version value]];`],
  ])('says how %j was read, with %j', async (events, options, said) => {
    writeFileSync(join(folder, 'history.json'), JSON.stringify(events));
    const { out } = await runCommand(folder, ['check', 'history.json', ...options]);
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`read as ${said}`);
  });
});
