/** Programs on a Node whose library is not the one that we know. The tests change its sources before a program loads them. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { internals } from './internals.ts';
import { scenario } from '../../../scenarios/author/define.ts';
import { trustNode } from '../../../scenarios/runtimes/check-node.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../scenarios/run/run-seed.ts';
import { services } from '../../../scenarios/services/services.ts';

const from = mkdtempSync(join(tmpdir(), 'changed-node-'));
afterAll(() => rmSync(from, { recursive: true }));

// These tests are about what happens during a run, so the check before the first one is left out.
trustNode();
const sources = internals().sources as Record<string, string>;
sources['dgram'] += "\nmodule.exports.createSocket = require('internal/new_helper');";
sources['internal/new_helper'] = "module.exports = require('internal/new_calls');";
sources['internal/new_calls'] = 'module.exports = (call) => call((name) => internalBinding(name));';
sources['child_process'] = sources['child_process']!.replace(
  "'NODE_V8_COVERAGE', options",
  "'OTHER', options",
);

let programs = 0;
async function linesOf(text: string): Promise<string[]> {
  const file = `./${(programs += 1)}.cjs`;
  writeFileSync(join(from, file), text);
  const process = services({ program: file }, { from });
  const world = scenario({ name: 'changed', nodes: 1, durationMs: 100, properties: [], process });
  const lines: string[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  return lines;
}

/** Node's library makes the call, and the program catches what it throws. */
const inLibrary = (call: string): Promise<string[]> =>
  linesOf(`try { console.log(require('dgram').createSocket((binding) => ${call})); } catch {}`);

const refusal = (words: string): unknown =>
  expect.objectContaining({ code: 'UNSUPPORTED_NODE', message: expect.stringContaining(words) as string });

test('new modules get the simulated bindings', async () => {
  const folder = join(from, 'made');
  const call = `(binding('fs').mkdir(${JSON.stringify(folder)}, 0o777, false), require('fs').readdirSync(__dirname))`;
  expect((await inLibrary(call)).join()).toContain("'made'");
  expect(existsSync(folder)).toBe(false);
});

test.each([
  ["binding('os').getHostname({})", 'os.getHostname'],
  ["binding('fs').legacyMainResolve('.')", 'fs.legacyMainResolve'],
  ["new (binding('crypto').RandomPrimeJob)()", 'crypto.RandomPrimeJob'],
  ["new (binding('udp_wrap').UDP)().open(99)", 'udp_wrap.UDP.open'],
])('%s is not simulated, and ends the run without a verdict', async (call, name) => {
  await expect(inLibrary(call)).rejects.toEqual(refusal(`its library calls ${name}, which is not simulated`));
});

test('a patch that does not match ends the run without a verdict', async () => {
  await expect(linesOf("try { require('child_process'); } catch {}")).rejects.toEqual(
    refusal('the patch "no coverage" does not match its module node:child_process'),
  );
});
