import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { measure } from './checker/recorded.ts';

/** Porcupine's text of a write of "a", and a later read. */
const history = (read: string): string =>
  [
    '{:process 0, :type :invoke, :f :put, :key "x", :value "a"}',
    '{:process 0, :type :ok, :f :put, :key "x", :value "a"}',
    '{:process 1, :type :invoke, :f :get, :key "x", :value nil}',
    `{:process 1, :type :ok, :f :get, :key "x", :value "${read}"}`,
    '',
  ].join('\n');

function measured(text: string, isLinearizable: boolean) {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-recorded-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'one.txt'), text);
  writeFileSync(join(folder, 'verdicts.tsv'), `file\tlinearizable\tus\none.txt\t${isLinearizable}\t7\n`);
  return measure({ folder, once: false });
}

test('measures histories that get their known verdicts', () => {
  expect(measured(history('a'), true).files).toMatchObject([{ file: 'one.txt', referenceUs: 7 }]);
  expect(measured(history('b'), false).files).toHaveLength(1);
});

test('fails if a history gets another verdict', () => {
  expect(() => measured(history('a'), false)).toThrow('one.txt: checked ok, but it is not linearizable.');
  expect(() => measured(history('b'), true)).toThrow('one.txt: checked violation, but it is linearizable.');
});

test("fails if Porcupine's text is not written as it was read", () => {
  expect(() => measured(history('a').replace(', ', ',  '), true)).toThrow('is not written as it was read');
});
