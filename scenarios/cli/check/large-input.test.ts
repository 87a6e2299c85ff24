/** Input that is too large for the heap never ends in V8's abort. `npm test` builds first. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateRawSync, gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { program } from '../tests/installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-large-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const call = (f: string, value: unknown, response?: unknown): string =>
  `${JSON.stringify({ type: 'invoke', process: 0, f, value })}\n${JSON.stringify({ type: 'ok', process: 0, value: response })}\n`;
const largeValues = (f: string, length: number): string =>
  Array.from({ length }, (_, i) => call(f, `${i}`.padEnd(100_000, 'x'))).join('');
const objects = (): object[] => Array<object>(2_000_000).fill({});
const document = (): string => JSON.stringify({ schema: 1, scenarios: objects() });
const page = (): string =>
  `<!doctype html><meta name="generator" content="Stormglass"><script type="application/json" id="repro">{"packed":"${deflateRawSync(document()).toString('base64')}"}</script></html>`;

const refusal = [2, 'INPUT_TOO_LARGE'] as const;
const violation = [1, 'Not linearizable'] as const;

test.each([
  ['check', 'register.jsonl', () => largeValues('write', 800) + call('read', undefined, 1), ...violation],
  ['check', 'states.jsonl', () => largeValues('enqueue', 50) + call('dequeue', undefined, 1), ...violation],
  ['check', 'queue.gz', () => gzipSync(largeValues('enqueue', 800), { level: 1 }), ...refusal],
  ['check', 'line.jsonl', () => call('write', objects()), ...refusal],
  ['replay', 'repro.json', document, ...refusal],
  ['shrink', 'page.html', page, ...refusal],
  ['report', 'result.json', document, ...refusal],
  [
    'report',
    'mistakes.json',
    () => `{"schema":1,"scenarios":[${Array(300_000).fill(0).join()}]}`,
    2,
    'BAD_RESULT',
  ],
] as const)('%s %s', (command, name, content, code, words) => {
  writeFileSync(join(folder, name), content());
  const args = ['--max-old-space-size=80', program, command, name];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect([status, stdout + stderr]).toEqual([code, expect.stringContaining(words)]);
});
