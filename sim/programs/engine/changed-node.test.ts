/**
 * Programs on a Node whose library is not the one that we know. The tests change its sources before a program
 * loads them.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, runProgram } from '../harness.test-support.ts';
import { internals } from './internals.ts';

const sources = internals().sources as Record<string, string>;
sources['dgram'] += "\nmodule.exports.createSocket = require('internal/new_helper');";
sources['internal/new_helper'] = "module.exports = require('internal/new_calls');";
sources['internal/new_calls'] = 'module.exports = (call) => call((name) => internalBinding(name));';
sources['child_process'] = sources['child_process']!.replace(
  "'NODE_V8_COVERAGE', options",
  "'OTHER', options",
);

const linesOf = async (text: string) => (await runProgram(text, { file: 'program.cjs' })).lines;

/** Node's library makes the call, and the program catches what it throws. */
const inLibrary = (call: string): Promise<readonly string[]> =>
  linesOf(`try { console.log(require('dgram').createSocket((binding) => ${call})); } catch {}`);

const refusal = (words: string): unknown =>
  expect.objectContaining({ code: 'UNSUPPORTED_NODE', message: expect.stringContaining(words) as string });

test('new modules get the simulated bindings', async () => {
  const real = folderWith({});
  const folder = join(real, 'made');
  const call = `(binding('fs').mkdir(${JSON.stringify(folder)}, 0o777, true), require('fs').readdirSync(${JSON.stringify(real)}))`;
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
