/** Jepsen prints whatever its nemesis returns, and whatever a client throws. None of that has to be EDN. */
import { expect, test } from 'vitest';
import { parseHistory } from './parse-history.ts';

const printed = [
  '{"n1" :killed, "n2" :killed}',
  '#:fault{:node "n1"}',
  '#object[java.lang.Thread 0x1f "Thread[main]"]',
  '#"n\\d+"',
  '##Inf',
  "#'example.nemesis/kill",
  '#<Socket n1:2379>',
  '^{:late true} [1]',
  '{:a 1, :a 2}',
  '#inst 5',
  '#error {\n :cause "refused"\n :via [{:type java.net.ConnectException}]}',
  '{:process 3, :type :ok}',
];
const names = [':kill', ':fault/kill', '[:kill :all]', '"kill all"', 'nil'];

/** A write of 1 by process 0 in each format, around a line of the nemesis. */
const formats: { readonly [title: string]: (f: string, value: string) => string } = {
  'history.txt': (f, value) => `0\t:invoke\t:write\t1\n:nemesis\t:info\t${f}\t${value}\n0\t:ok\t:write\t1\n`,
  'history.txt, first': (f, value) =>
    `:nemesis\t:info\t${f}\t${value}\n0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n`,
  'jepsen.log': (f, value) =>
    `jepsen.util: 0\t:invoke\t:write\t1\njepsen.util: :nemesis\t:info\t${f}\t${value}\njepsen.util: 0\t:ok\t:write\t1\n`,
  'EDN, process first': (f, value) => edn(`{:process :nemesis, :type :info, :f ${f}, :value ${value}}`),
  'EDN, process last': (f, value) =>
    edn(`#jepsen.history.Op{:type :info, :f ${f}, :value ${value}, :process :nemesis}`),
};

function edn(between: string): string {
  return `{:process 0, :type :invoke, :f :write, :value 1}\n${between}\n{:process 0, :type :ok, :f :write, :value 1}`;
}

const write = [{ process: 0, op: { f: 'write', value: 1 }, outcome: 'ok' }];

test.each(Object.entries(formats))('the nemesis is skipped in %s', (_, historyWith) => {
  for (const f of names) {
    for (const value of printed) {
      const text = historyWith(f, value);
      expect(parseHistory(text).operations, text).toMatchObject(write);
      expect(parseHistory([...text]).operations, text).toMatchObject(write);
    }
  }
});

test.each(['1767225600000000000', 'NaN', '{"process":3}', '['.repeat(99) + ']'.repeat(99)])(
  'the nemesis is skipped in JSON, case %#',
  (value) => {
    const events = [
      '{"process":0,"type":"invoke","f":"write","value":1}',
      `{"type":"info","f":"kill","value":${value},"process":"nemesis"}`,
      '{"process":0,"type":"ok","f":"write","value":1}',
    ];
    expect(parseHistory(events.join('\n')).operations).toMatchObject(write);
    expect(parseHistory(`[${events.join(',')}]`).operations).toMatchObject(write);
  },
);

test("a client's error may hold anything, and so may the value of an unknown outcome", () => {
  for (const value of printed.filter((text) => !/^(#<|\^)/.test(text))) {
    const invoke = '{:process 0, :type :invoke, :f :cas, :value [1 2]}\n';
    const failed = `${invoke}{:process 0, :type :fail, :f :cas, :value [1 2], :exception ${value}}`;
    expect(parseHistory(failed).operations, value).toMatchObject([{ outcome: 'fail' }]);
    const unknown = `${invoke}{:process 0, :type :info, :f :cas, :value ${value}}`;
    expect(parseHistory(unknown).operations, value).toMatchObject([{ outcome: 'info' }]);
  }
  const copied = '0 :invoke :cas [1 2]\n0 :fail :cas [1 2]   timed out (after "5 s\n';
  expect(parseHistory(copied).operations).toMatchObject([{ outcome: 'fail' }]);
});

test('the values of clients are still checked, and a broken line after the nemesis is not skipped', () => {
  expect(() => parseHistory('{:process 0, :type :invoke, :f :write, :value #:a{:b 1}}')).toThrow(
    '"#:a" is not',
  );
  expect(() => parseHistory('0\t:invoke\t:write\t[##Inf]\n')).toThrow('line 1, column 19: "##Inf" is not');
  expect(() => parseHistory(':nemesis\t:info\t:kill\tnil\n0\t:invoke\n')).toThrow('line 2');
});

test("a client's value may be a map with strings as keys, or name the nemesis", () => {
  expect(parseHistory('0\t:invoke\t:write\t{"a" 1}\n').operations).toMatchObject([
    { op: { value: { a: 1 } } },
  ]);
  expect(
    parseHistory('{:value {:process :nemesis}, :process 0, :type :invoke, :f :write}').operations,
  ).toHaveLength(1);
  const json = '{"value":{"process":"nemesis"},"process":0,"type":"invoke","f":"write"}';
  expect(parseHistory(json).operations).toHaveLength(1);
});

test('a log may have another encoding than UTF-8, except in the values of clients', () => {
  const log = (value: string): Uint8Array =>
    Buffer.from(
      `jepsen.util: 0\t:invoke\t:write\t1\ndb: läuft\njepsen.util: 0\t:ok\t:write\t${value}\n`,
      'latin1',
    );
  expect(parseHistory(log('1')).operations).toMatchObject(write);
  expect(() => parseHistory(log('"ä"'))).toThrow('line 3, column 14: it is not text');
});
