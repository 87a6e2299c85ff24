/** What a user's code prints appears once for each seed, and stays text. */
import { expect, test } from 'vitest';
import { packageWith } from '../../../dev/build/folders.ts';
import { installPackage, runCommand, runNode } from './installed-package.test-support.ts';

const files = {
  'stormglass.config.mjs': "console.log('::error::config'); export default { scenarios: 'print.mjs' };",
  'print.mjs': `import { crashes, inRounds, invariant, scenario } from 'stormglass';
    import fs from 'node:fs';
    const { log } = console;
    const server = ({ node }) => ({
      start() {
        if (node > 0) return;
        log('::error::log');
        console.table(['table']);
        fs.writeSync(1, '::error::descriptor\\n');
        process.emitWarning('a warning');
        for (const piece of [':', ':error::pieces', '\\u001b[2J\\n']) process.stdout.write(piece);
      },
      wake() {}, receive() {}, describe: () => ({}),
    });
    const usual = { nodes: 3, durationMs: 100, process: server };
    export const fails = scenario({ ...usual, name: 'fails', faults: [crashes()], properties: [invariant('never', () => false)] });
    export const deep = inRounds(scenario({ ...usual, name: 'passes', properties: [invariant('always', () => true)] }));`,
  'test.mjs': `import { expectHolds } from 'stormglass';
    import { fails } from './print.mjs';
    await expectHolds(fails, { seeds: 1 }).catch(() => console.log('rejected'));`,
};

function newProject(): string {
  const project = packageWith(files);
  installPackage(project);
  return project;
}

function expectOnce(output: string): void {
  for (const text of [
    '\\u003a:error::log',
    "'table'",
    '\\u003a:error::descriptor',
    'a warning',
    '\\u003a:error::pieces\\u001b[2J',
  ])
    expect(output.split(text), text).toHaveLength(2);
  expect(output).not.toMatch(/^::/m);
}

test('shrinking, pages and verification print nothing, and --json stays one document', async () => {
  const words = ['run', 'fails', '--seeds', '1', '--verify', '1/1', '--reporter', 'terminal,html', '--json'];
  const { code, out, err } = await runCommand(newProject(), words);
  expect([code, typeof JSON.parse(out)]).toEqual([1, 'object']);
  expectOnce(err);
});

test('a replay prints once, and so does a scenario whose pace is measured first', async () => {
  for (const name of ['fails', 'passes-rounds'])
    expectOnce((await runCommand(newProject(), ['replay', name, '--seed', '1'])).err);
});

test('a test runner prints the failing run once', () => {
  const { out, err } = runNode(newProject(), ['test.mjs']);
  expect(out).toContain('rejected');
  expectOnce(out + err);
});
