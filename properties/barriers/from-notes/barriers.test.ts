import { expect, test } from 'vitest';
import { NotedRun } from '../../from-notes/noted-run.test-support.ts';

/** Two of three have arrived. */
const two = (name: string) => new NotedRun().note('a', name).note('b', name);
const [arriving, arrived, released] = ['barrier.arriving', 'barrier.arrived', 'barrier.released'];
const mixed = () => two(arriving).withLateNotesInCode();
const releasedFirst = () => new NotedRun().note('c', released);

test.each<[string, string[], () => NotedRun]>([
  ['all arrive', [], () => two(arriving).note('c', arriving).restart('c').note('a', released)],
  [
    'two participants share a process',
    [],
    () => two(arriving).note('b', arriving, { participant: 'x' }).note('a', released),
  ],
  ['one is missing', ['barrier-not-early'], () => two(arriving).note('a', released)],
  [
    'one arrives again after a restart',
    ['barrier-not-early'],
    () => two(arriving).restart('b').note('b', arriving).note('a', released),
  ],
  [
    'one arrives for another generation',
    ['barrier-not-early'],
    () => two(arriving).note('c', arriving, { generation: 1 }).note('a', released),
  ],
  [
    'one comes too late for a late note',
    ['barrier-not-early'],
    () => two(arrived).note('a', released).wait(1_100).note('c', arrived),
  ],
  ['a note is late', ['barrier-not-early?'], () => two(arrived).note('a', released).note('c', arrived)],
  [
    'a pause delays a note',
    ['barrier-not-early?'],
    () =>
      two(arrived)
        .pause('c', (run) => run.note('a', released).wait(3_000))
        .note('c', arrived),
  ],
  [
    'a crash loses a note',
    ['barrier-not-early?'],
    () => two(arrived).restart('c').wait(3_000).note('a', released),
  ],
  ['a release before all arrivals', ['barrier-not-early'], () => releasedFirst().note('a', arriving)],
  [
    'all notes are late',
    ['barrier-not-early?'],
    () => releasedFirst().note('a', arrived).note('b', arrived).note('c', arrived),
  ],
  [
    'only the last note is late',
    ['barrier-not-early?'],
    () => mixed().note('a', released).note('c', arrived),
  ],
  [
    'a crash loses the only late note',
    ['barrier-not-early?'],
    () => mixed().restart('c').note('a', released),
  ],
  ['the late note never comes', ['barrier-not-early'], () => mixed().note('a', released)],
  [
    'the missing note is an early one',
    ['barrier-not-early'],
    () => mixed().restart('c').note('a', released).note('c', arriving),
  ],
])('%s: %j', (_, verdicts, make) => {
  expect(make().verdicts()).toEqual(verdicts);
});

test('the run names an option that the notes may lack', () => {
  const twice = two(arriving).note('b', arriving).note('a', released).watchers;
  expect(twice.findings[0]?.message).toContain('add { participant }');
  const reused = two(arriving).note('c', arriving).note('a', released).note('a', released).watchers;
  expect([...reused.warnings.values()][0]?.toRule).toContain('{ generation }');
});

test('a release without any arrival is not checked, and gets a warning', () => {
  const run = releasedFirst();
  expect(run.verdicts()).toEqual(['barrier-not-early?']);
  expect(run.watchers.counters.taken()?.['checked']).toMatchObject({ 'barrier-not-early generations': 0 });
});
