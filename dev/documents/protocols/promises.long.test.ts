import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectOf, recipe } from '../manual.test-support.ts';

const project = projectOf([recipe('lost-jobs')]);
const run = 'run --scenario mailer.scenario.ts --seed 1 --no-shrink --no-what-if';

test('the mailer fails as its page shows', () => project.expectAsShown(run, 1));

test('a property whose notes never come has not held', async () => {
  const scenario = project.files.get('mailer.scenario.ts')!;
  project.write('typo.scenario.ts', scenario.replace('allDone()', "allDone({ accepted: 'acepted' })"));
  const { out } = await project.run('run --scenario typo.scenario.ts --seed 1');
  expect(out).not.toContain('Passed');
  expect(out.replaceAll(/\s+/g, ' ')).toContain("These did: accepted, done. Did you mean 'accepted'?");
});

test.each(['js', 'cjs'])('a copy of notes.%s needs no other file', (ending) => {
  const folder = mkdtempSync(join(tmpdir(), 'notes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const copy = ending === 'js' ? 'notes.mjs' : 'notes.cjs';
  copyFileSync(join(import.meta.dirname, `../../../dist/sim/notes.${ending}`), join(folder, copy));
  const program = `import('./${copy}').then(({ record }) => console.log(record('done', { job: 1 })))`;
  expect(execFileSync(process.execPath, ['-e', program], { cwd: folder, encoding: 'utf8' })).toBe(
    'undefined\n',
  );
});
