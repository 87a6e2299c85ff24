/** The examples of protocols, of the core and of histories in the manual print what their pages show. */
import { expect, test } from 'vitest';
import { expectExcerpt } from './captures.test-support.ts';
import { projectOf, readPage } from './manual.test-support.ts';

const project = projectOf([
  'protocols/first-protocol',
  'protocols/clients',
  'protocols/connections',
  'protocols/properties',
  'core/scenarios',
  'core/planted-bugs',
  'guides/check-a-history',
  'reference/models',
]);

test('a partition gives the election two leaders', () =>
  project.expectAsShown('run --scenario bully.ts --seed 1 --no-shrink', 1));

test('the register is not linearizable, and holds without the line of the mistake', async () => {
  await project.expectAsShown('run --scenario register.ts --seed 3 --no-shrink', 1);
  const fixed = project.files.get('register.ts')!.replace(/^.*\/\/ The mistake\.\n/m, '');
  // Coverage is judged, too.
  project.write('fixed.ts', fixed.replace('export default scenario({', '$& minSeeds: 10,'));
  await project.expectToHold('fixed.ts', 10);
});

test('the log arrives without a gap, unless the primary forgets what it has not sent', async () => {
  await project.expectToHold('log.ts', 10);
  project.change('log.ts', 'log.slice(length as number)', 'log.slice(-1)', 'forgetful.ts');
  const { out } = await project.run('run --scenario forgetful.ts --seeds 5 --fail-fast --no-shrink');
  expect(out).toContain('no-gap violated');
});

test('the scenario of the built-in Raft holds, and reaches what it names', async () => {
  project.change('kv.ts', 'minSeeds: 50', 'minSeeds: 20', 'kv-soon.ts');
  await project.expectToHold('kv-soon.ts', 20);
});

test('early acknowledgements are caught, and their repro replays', async () => {
  await project.expectAsShown('run --scenario early-acks.ts --seed 1 --no-shrink', 1);
  await project.expectToReplay('early-acks-1.json');
});

test('check judges the history of the page by its model', async () => {
  const command = 'check tickets.jsonl --model tickets.ts';
  const { code, out } = await project.run(command);
  const timeless = (text: string): string => text.replace(/ {2}cost .*/, '');
  expectExcerpt(timeless(out), timeless(project.captures.get(`npx stormglass ${command}`)!));
  expect(code).toBe(1);
});

test('check uses the model of the reference', async () => {
  const check = async (answer: number): Promise<number | null> => {
    project.write(
      'raised.jsonl',
      `{"id":0,"process":0,"op":{"f":"raise","to":3},"invokedAt":1,"completedAt":2,"value":3}
       {"id":1,"process":1,"op":{"f":"read"},"invokedAt":3,"completedAt":4,"value":${answer}}`,
    );
    return (await project.run('check raised.jsonl --model highest.ts')).code;
  };
  expect([await check(3), await check(2)]).toEqual([0, 1]);
});

// It comes last, because its file replaces the configuration of the project.
test('the configuration of the reference finds a scenario', async () => {
  const [, configuration] = /```js\n([^]*?)```/.exec(readPage('reference/configuration'))!;
  project.write('stormglass.config.js', configuration!);
  project.write('scenarios/bully.ts', project.files.get('bully.ts')!);
  expect((await project.run('list')).out.trimStart()).toMatch(/^bully/);
});
