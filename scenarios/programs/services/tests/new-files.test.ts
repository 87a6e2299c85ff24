/** What a power cut does to a program's new file, and the warning for a program that syncs no folder. */
import { expect, test } from 'vitest';
import { unsyncedFolders } from '../../../../reports/result/counts/folder-syncs.ts';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { crashes, scenario, services } from '../../../backends/index.ts';
import { observedRun } from './machines.test-support.ts';

/** Saves a text in a new folder, and reads it after a power cut. */
async function afterPowerCut(save: string, disk?: 'reordering') {
  const app = `
    import fs from 'node:fs';
    const path = '/data/new/log';
    const syncFolders = () => ['/data', '/data/new'].forEach((one) => fs.fsyncSync(fs.openSync(one)));
    if (fs.existsSync('begun')) console.log(fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : 'lost');
    else {
      fs.writeFileSync('begun', '');
      fs.fsyncSync(fs.openSync('.'));
      fs.mkdirSync('/data/new');
      ${save}
    }
    setInterval(() => {}, 1_000);`;
  const process = services({ app: './app.mjs' }, { from: folderWith({ 'app.mjs': app, 'seed.txt': 'old' }) });
  const faults = [crashes({ everyMs: 500, downMs: 100, power: 1 })];
  const world = scenario({
    name: 'new-file',
    durationMs: 1_000,
    process,
    faults,
    properties: [],
    ...(disk && { disk }),
  });
  const runs = [];
  for (const seed of [1, 2, 3, 4, 5, 6]) runs.push(await observedRun(world, seed));
  return {
    read: [...new Set(runs.flatMap(({ lines }) => lines))],
    folders: [...new Set(runs.flatMap(({ counters }) => unsyncedFolders(counters)))],
  };
}

const withFsync = `fs.writeFileSync(path, 'saved', { flush: true });`;

test.each([
  withFsync,
  `const file = await fs.promises.open(path, 'w'); await file.write('saved'); await file.datasync();`,
  `fs.appendFileSync(path, 'saved', { flag: 'as' });`,
  `const { O_CREAT, O_DSYNC, O_WRONLY } = fs.constants; await fs.promises.writeFile(path, 'saved', { flag: O_CREAT | O_DSYNC | O_WRONLY });`,
  `fs.writeFileSync('/data/new/next', 'saved'); fs.renameSync('/data/new/next', path); fs.fsyncSync(fs.openSync(path));`,
])('the file stays, with a warning, after %s', async (save) => {
  expect(await afterPowerCut(save)).toEqual({ read: ['saved'], folders: ['/data', '/data/new'] });
});

test('a program that syncs its folders gets no warning', async () => {
  expect(await afterPowerCut(`${withFsync} syncFolders();`)).toEqual({ read: ['saved'], folders: [] });
});

test('neither does one that changes a file of its project, and that change stays', async () => {
  const save = `fs.writeFileSync('seed.txt', 'saved', { flush: true }); fs.symlinkSync(process.cwd() + '/seed.txt', path); syncFolders();`;
  expect(await afterPowerCut(save)).toEqual({ read: ['saved'], folders: [] });
});

test('a rename after the fsync can be lost', async () => {
  const save = `fs.writeFileSync('/data/new/next', 'saved', { flush: true }); fs.renameSync('/data/new/next', path);`;
  expect((await afterPowerCut(save)).read.sort()).toEqual(['lost', 'saved']);
});

test('the disk that reorders can lose the file, so nothing warns', async () => {
  const { read, folders } = await afterPowerCut(withFsync, 'reordering');
  expect([read.includes('lost'), folders]).toEqual([true, []]);
});

test('a crash between the two fsyncs of a correct program is no reason to warn', () => {
  const counters = { 'unsynced-names': { '/a': 2, '/b': 2 }, 'folder-syncs': { '/a': 40 } };
  expect(unsyncedFolders(counters)).toEqual(['/b']);
});
