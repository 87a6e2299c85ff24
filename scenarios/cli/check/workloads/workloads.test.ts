/** `stormglass check` on transactions, banks and counters. `npm test` builds first. */
import { spawnSync, type StdioOptions } from 'node:child_process';
import { mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installPackage, program } from '../../tests/installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-workloads-'));
installPackage(folder);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** @param words the file is `h`, and standard input has the same text */
function check(input: string, words = 'h') {
  writeFileSync(join(folder, 'h'), input);
  const command = [program, 'check', ...words.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd: folder,
    encoding: 'utf8',
    input,
  });
  return { code: status, text: (stdout + stderr).replace(/\s+/g, ' ') };
}
const says = (code: number, text: string) => ({ code, text: expect.stringContaining(text) });

const skew = `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :<y> 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :<y> nil] [:append :x 1]]}
{:process :nemesis, :type :info, :f :start-partition, :value nil}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:append :<y> 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :<y> []] [:append :x 1]]}
`;

test.each(['h', '-'])('write skew in %s breaks serializability, and keeps snapshot isolation', (file) => {
  const { code, text } = check(skew, file);
  expect(code).toBe(1);
  expect(text).toContain('Write skew (G2-item)');
  expect(text).toContain('T2 read :<y> as [], and so missed the 1 that T1 appended.');
  expect(text).toContain('still keeps strong snapshot isolation');
  expect(check(skew, `${file} --isolation snapshot-isolation`)).toEqual(says(0, 'Snapshot isolation holds'));
});

test('standard input may be a file', () => {
  writeFileSync(join(folder, 'h'), skew);
  const stdio = [openSync(join(folder, 'h'), 'r'), 'pipe', 'pipe'] as StdioOptions;
  const { status, stdout } = spawnSync(process.execPath, [program, 'check', '-', '--json'], {
    cwd: folder,
    stdio,
  });
  expect([status, JSON.parse(String(stdout)).verdict]).toEqual([1, 'not-linearizable']);
});

test('the page, JUnit and JSON have the cycle, and the small history fails again', () => {
  expect(check(skew, 'h --isolation serializable --out out').code).toBe(1);
  const files = readdirSync(join(folder, 'out'));
  const textOf = (name: RegExp) =>
    readFileSync(
      join(
        folder,
        'out',
        files.find((one) => name.test(one))!,
      ),
      'utf8',
    );
  for (const name of [/\.html$/, /junit/]) {
    expect(textOf(name)).toContain('and so missed the 1 that T2 appended');
    expect(textOf(name)).not.toContain('<y>');
  }
  expect(textOf(/\.html$/)).toContain('start-partition');
  expect(JSON.parse(textOf(/\.json$/)).histories[0]).toMatchObject({
    verdict: 'invalid',
    isolation: { checked: 'serializable', holding: ['snapshot-isolation', 'read-committed'] },
    anomaly: { name: 'write skew', code: 'G2-item', dependencies: [{ type: 'rw' }, { type: 'rw' }] },
  });
  expect(check(textOf(/\.(edn|jsonl)$/), 'h --isolation serializable')).toEqual(says(1, 'Write skew'));
});

test.each([
  [
    'typed by hand',
    `{:index 0, :type :invoke, :value [[:append 1 1]]} {:index 1, :type :ok, :value [[:append 1 1]]}
     {:index 1, :type :invoke, :value [[:r 1 nil]]} {:index 1, :type :ok, :value [[:r 1 nil]]}`,
  ],
  [
    "in Jepsen's JSON",
    JSON.stringify(
      [
        ['append', 1, 1],
        ['r', 1, null],
      ].flatMap((step, process) =>
        ['invoke', 'ok'].map((type) => ({ type, process, f: 'txn', value: [step] })),
      ),
    ),
  ],
  [
    'of registers, in JSON Lines',
    `{"type":"invoke","process":0,"f":"txn","value":[["w","x",1]]}\n{"type":"ok","process":0}
     {"type":"invoke","process":1,"f":"txn","value":[["r","x",null]]}
     {"type":"ok","process":1,"value":[["r","x",null]]}`,
  ],
])('a stale read %s is serializable, but not strictly', (_, history) => {
  expect(check(history)).toEqual(says(1, 'Stale read (G-single-'));
  expect(check(history, 'h --isolation serializable').code).toBe(0);
});

const sequential = (...calls: readonly (readonly [f: string, asked: string, answer?: string])[]) =>
  calls
    .map(
      ([f, asked, answer = asked]) =>
        `{:process 0 :type :invoke :f :${f} :value ${asked}} {:process 0 :type :ok :f :${f} :value ${answer}}\n`,
    )
    .join('');
const append = ['txn', '[[:append 1 1]]'] as const;
const read = (value: string) => ['txn', '[[:r 1 nil]]', `[[:r 1 ${value}]]`] as const;
const ends = (writer: number, reader: number) =>
  `{:process ${writer} :type :ok :value [[:append 1 1]]}\n{:process ${reader} :type :ok :value [[:r 1 []]]}\n`;
const bank = (last: string) =>
  sequential(['read', 'nil', '{0 5, 1 5}'], ['transfer', '{:from 0 :to 1 :amount 2}'], ['read', 'nil', last]);

test.each([
  [sequential(append), 'h', 4, 'No read has succeeded'],
  [sequential(append, append), 'h', 2, 'writes it, too'],
  [skew, 'h --isolation repeatable-read', 2, 'Most mean snapshot-isolation'],
  [skew, 'h --total 3', 2, 'are for a bank'],
  [skew, 'h --initial [0]', 2, '--initial is for registers'],
  [sequential(read('[]')), 'h', 0, '(list-append)'],
  [sequential(read('0')), 'h', 1, 'add --initial 0'],
  [sequential(read('0')), 'h --isolation serializable', 1, 'add --initial 0'],
  [sequential(read('0')), 'h --isolation serializable --initial 0', 0, 'holds'],
  [sequential(append, read('["1"]')), 'h', 1, 'read "1" in key 1'],
  [sequential(['txn', '[[:append 1 nil]]', '[[:append 1 5]]'], read('[5]')), 'h', 0, 'holds'],
  [ends(0, 1), 'h', 0, 'Strong session serializability holds'],
  [ends(0, 0), '-', 1, 'Stale read (G-single-process)'],
  [ends(0, 1), 'h --isolation strict-serializable', 2, 'has no invocations'],
  [ends(0, 1) + sequential(append), 'h', 2, 'NOT_INVOKED'],
  [skew.replace(':process 1', ':proces 1'), 'h', 2, 'names no process, but other events do'],
  [skew.replace(/:process \d, /g, ''), 'h', 2, 'names no process, and the operation of line 1 is still open'],
  [bank('{0 3, 1 5, 9 2}'), 'h', 1, 'Unexpected account'],
  [bank('{0 3, 1 5}') + sequential(['read', 'nil', '{0 3, 1 5}']), 'h', 1, 'add --total 8'],
  [bank('{0 3, 1 7}'), 'h', 0, 'less than linearizability'],
  [bank('{0 3, 1 5}'), '-', 1, 'add up to 8, instead of 10'],
  [bank('{0 3, 1 7}'), 'h --total 12', 1, 'add up to 10, instead of 12'],
  [bank('{0 -1, 1 11}'), 'h', 1, 'Negative balance'],
  [bank('{0 -1, 1 11}'), 'h --negative-balances', 0, 'holds'],
  [bank('{0 nil, 1 10}'), 'h', 1, 'Missing balance'],
  [sequential(['add', '2'], ['add', '3'], ['read', 'nil', '2']), 'h', 1, 'Not linearizable'],
])('%#: the exit code of %j with `%s` is %i', (history, words, code, text) => {
  expect(check(history, words)).toEqual(says(code, text));
});
