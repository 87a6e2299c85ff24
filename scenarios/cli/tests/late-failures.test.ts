import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const files = {
  'package.json': '{ "type": "module" }',
  'worker.js': `
    // Takes one job at its first start, and needs 8 s for it. After a crash, it does not take the job up
    // again.
    import { existsSync, writeFileSync } from 'node:fs';
    import { record } from 'stormglass/notes';
    
    if (existsSync('taken')) console.error('the job is gone');
    else {
      writeFileSync('taken', '');
      record('taken', { job: 'a' });
      setTimeout(() => record('finished', { job: 'a' }), 8_000);
    }
    setInterval(() => {}, 60_000);
  `,
  'late.scenario.js': `
    import { checkNotes, crashes, scenario, services } from 'stormglass';
    
    export default scenario({
      name: 'late',
      durationMs: 5_000,
      process: services({ worker: './worker.js' }),
      faults: [crashes({ power: 0 })],
      properties: [checkNotes('finishes', {
        end(all, fail) {
          if (!all.some((note) => note.name === 'finished')) fail('the job was never finished', all[0]);
        },
      })],
    });
  `,
  'store.js': `
    // Saves by writing a new file and renaming it, without fsync. At its start, it reads the file back.
    import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
    import { record } from 'stormglass/notes';
    
    if (existsSync('data.json')) {
      const text = readFileSync('data.json', 'utf8');
      if (text) try { JSON.parse(text); } catch (error) { console.error('cannot load', error.message); record('unreadable', {}); }
    }
    let n = 0;
    setInterval(() => {
      writeFileSync('data.tmp', JSON.stringify({ n: ++n, padding: 'x'.repeat(200) }));
      renameSync('data.tmp', 'data.json');
    }, 500);
  `,
  'torn.scenario.js': `
    import { checkNotes, crashes, scenario, services } from 'stormglass';
    
    export default scenario({
      name: 'torn',
      durationMs: 5_000,
      process: services({ store: './store.js' }),
      faults: [crashes({ power: 1 })],
      properties: [checkNotes('loads', { each: (note, all, fail) => fail('the store could not load its file', note) })],
    });
  `,
  'node_modules/retry/package.json': '{ "name": "retry" }',
  'node_modules/retry/index.js': `async function connect() { await null; throw new Error('refused'); }
    setTimeout(() => {
      connect();
    }, 100);`,
  'client.js': "import 'retry';",
  'rejection.scenario.js': `
    import { scenario, services } from 'stormglass';
    export default scenario({ name: 'rejection', process: services({ client: './client.js' }), properties: [] });`,
};

async function outputOf(line: string): Promise<string> {
  const folder = projectWith(files);
  installPackage(folder);
  const { out } = await runCommand(folder, `run --workers 1 --scenario ${line}`.split(' '));
  return out.replaceAll(/\s+/g, ' ');
}

test('the timeline of something that never happened reaches the end of the run, and its crash is the cause', async () => {
  expect(await outputOf('late.scenario.js --seed 1')).toMatch(
    /Cause: The run fails when worker crashes .* recorded taken.* > \S+ s worker crashed.* the job is gone .* the run ended/,
  );
});

test('a torn file is called torn, and is not blamed on its folder', async () => {
  const output = await outputOf('torn.scenario.js --seed 2 --no-shrink');
  expect(output).toMatch(
    /an earlier \/app\/data.json torn, without its last \d+ bytes: its data was not synced/,
  );
  expect(output).not.toContain('folder');
});

test("an unhandled rejection names the library's line that made the promise", async () => {
  expect(await outputOf('rejection.scenario.js --seed 1 --no-shrink')).toContain(
    'The rejected promise was made at retry/index.js:3',
  );
});
