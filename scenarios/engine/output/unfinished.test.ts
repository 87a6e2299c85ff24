import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { markFinished, markUnfinished } from './unfinished.ts';

const result = (verdict: string): string =>
  `{\n "schema": 6,\n "version": "0.10.0",\n "verdict": "${verdict}"}`;
const junit = '<property name="campaign hash" value="1"/>';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-out-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

function afterStart(files: Record<string, string>, plan: { files: boolean; resultName?: string }): string[] {
  const out = folderWith(files);
  markUnfinished({ out, resultName: 'result.json', ...plan });
  return readdirSync(out).sort();
}

test('a campaign removes earlier verdicts, but no repro and no file of another tool', () => {
  const files = {
    'result.json': result('held'),
    'junit.xml': junit,
    'summary.md': '# Mine',
    'a-1.json': '{}',
  };
  for (const writes of [true, false])
    expect(afterStart(files, { files: writes })).toEqual(['a-1.json', 'summary.md', 'unfinished.txt']);
});

test('a look at one seed leaves the reports of a failure', () => {
  const files = { 'result.json': result('violated'), 'junit.xml': junit };
  expect(afterStart(files, { files: false })).toEqual(['junit.xml', 'result.json', 'unfinished.txt']);
});

test('a shard leaves the other shards of its campaign', () => {
  const names = ['result-1of2.json', 'result-2of2.json', 'result-2of3.json', 'result.json'];
  const files = Object.fromEntries(names.map((name) => [name, result('held')]));
  expect(afterStart(files, { files: true, resultName: 'result-1of2.json' })).toEqual([
    'result-2of2.json',
    'unfinished-1of2.txt',
  ]);
});

test('the mark goes when the campaign has finished', () => {
  const folder = { out: folderWith({}), files: true, resultName: 'result.json' };
  markUnfinished(folder);
  markFinished(folder);
  expect(readdirSync(folder.out)).toEqual([]);
});
