/** The built-in scenarios on the command line. `npm test` builds first. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, runWarm, type Ran } from './installed-package.test-support.ts';
import { layOut } from './own-scenarios.test-support.ts';

let folder = '';

beforeAll(() => {
  folder = layOut();
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const stormglass = (line: string): Promise<Ran> => runWarm(folder, line.split(' '));
const printed = (label: string, { out }: Ran): string =>
  new RegExp(`${label}: +npx stormglass (.*)`).exec(out)![1]!;

test.each([
  ['election-safety', 'stale-vote-counted --seed 46 --no-shrink'],
  ['log-matching', 'old-leader-stamps-new-term --seed 40 --no-shrink'],
  ['fencing-monotonic', 'fence-unordered --seeds 2 --shrink-time 300ms'],
  ['no-stale-write', 'no-fence --seed 1 --no-shrink'],
  ['barrier-not-early', 'barrier-generation-ignored --seed 1 --no-shrink'],
])('run and replay print a failure of %s once, in 45 lines', async (property, bug) => {
  const ran = await stormglass(`run planted/${bug} --workers 1`);
  for (const { code, out } of [ran, await stormglass(printed('Replay', ran))]) {
    expect(code).toBe(1);
    expect(out.match(/^✗ \S+ —/gm)).toEqual([`✗ ${property} —`]);
    expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(45);
    // The model of a barrier names a participant with its session, after the client that has asked.
    expect(out).not.toMatch(/(?<!“p\d in )session \d+\b(?! of c)/);
  }
});

test('the repro and the printed commands keep --nodes, --duration and --faults', async () => {
  const ran = await stormglass(
    'run planted/fence-unordered --servers 7 --duration 5 --faults pauses --faults crash --seed 1 --workers 1 --no-shrink',
  );
  const name = 'planted/fence-unordered --nodes 7 --duration 5s --faults crashes,pauses';
  expect(printed('In full', ran)).toBe(`run ${name} --seed 1 --verbose`);
  expect(ran.out).toMatch(/crashes,pauses\n {34}1 seed /);
  const replay = printed('Replay', ran);
  expect((await stormglass(`${replay} --nodes 7`)).out).toMatch(/^Same run/);
  expect((await stormglass(`${replay} --nodes 3`)).err).toContain('a repro keeps the nodes');
  const { out } = await stormglass(`replay ${name} --seed 1 --verbose`);
  expect(out).toContain(/^✗ .*/m.exec(ran.out)![0]);
  expect(out).toMatch(/^ {2}about +lock /m);
});

test.each([
  ['run leader-crash --nodes five', 'BAD_NODES'],
  ['run leader-crash --duration long', 'BAD_DURATION'],
  ['run leader-crash --faults none,crashes', 'BAD_FAULTS'],
  ['replay leader-crash --seed 1 --nodes 1 --faults partitions', 'needs at least 2 nodes'],
  ['run --scenario own/violates.mjs --nodes 5', 'change only built-in scenarios'],
  ['explore leader-crash --nodes 9 --workers 1', 'servers, not 9'],
  ['run leader-crash --nodes 3 --servers=5', 'two names of one option'],
  ['replay lock-storm --nodes 5 --faults pauses', 'replay lock-storm --nodes 5 --faults pauses --seed 1'],
  ['replay lock-storm --nodes 5 --seed 2 --break', 'replay lock-storm --nodes 5 --seed 2 --until'],
  ['list leader-crush', 'nearest: leader-crash'],
])('%s is refused', async (line, reason) => {
  const { code, err } = await stormglass(line);
  expect(err).toContain(reason);
  expect(code).toBe(2);
});

test('list describes one scenario', async () => {
  const { out } = await stormglass('list standard-chaos');
  expect(out).toMatch(/nodes +5\n +clients +4\n +duration +30 s /);
  expect(out).toMatch(/^ {2}election-safety +At most one leader/m);
  expect(JSON.parse((await stormglass('list standard-chaos --json')).out)).toMatchObject({
    scenarios: [{ name: 'standard-chaos', nodes: 5, durationMs: 30_000 }],
  });
});
