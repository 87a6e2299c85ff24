/** The examples of protocols that explore a world or shrink a run. */
import { test } from 'vitest';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(['protocols/explore', 'core/planted-bugs']);
const options = '--scenario figure-8.ts --operations 0 --crashes 3 --deviations 0 --events 26';

test('figure 8 of the Raft paper is found in a world of three servers, and its repro replays', async () => {
  await project.expectAsShown(`explore mistaken ${options}`, 1);
  await project.expectToReplay('mistaken-explored.json');
});

test('with the right rule, the same space is covered without a violation', () =>
  project.expectAsShown(`explore right ${options}`, 0));

test('a change of the members in one step loses an entry', () =>
  project.expectAsShown('run --scenario one-step.ts --seed 17', 1));
