import { expect, test } from 'vitest';
import { faultsAround, faultsInForce } from './history-fault.ts';

/** One action after each event of the clients. A name may have a detail after a colon. */
const faultsOf = (names: string) =>
  names.split(' ').map((text, after) => {
    const [name = '', detail = ''] = text.split(':');
    return { name, detail, after };
  });

test.each([
  ['start-partition kill start', 'start-partition'],
  ['start-partition kill stop-partition', 'kill'],
  ['start-partition start-clock stop-clock', 'start-partition'],
  ['stop start stop start', 'start'],
  ['start kill stop', 'kill'],
  ['start kill restart', 'start'],
  ['start pause kill start', 'pause'],
  ['pause kill resume', 'kill'],
  ['bump-clock strobe-clock partition reset-clock', 'partition'],
  ['partition isolate heal', ''],
  ['killNode pauseNode startNode', 'pauseNode'],
  ['stop-node start-partition start-node', 'start-partition'],
  ['kill:n1 kill:n2 kill:n2', 'kill kill'],
  ['bump:1 bump:2 bump:3 bump:4 bump:5 bump:6', 'bump bump bump bump bump'],
])('after %s, "%s" is in force', (actions, expected) => {
  const inForce = faultsInForce(faultsOf(actions), Infinity);
  expect(inForce.map(({ name }) => name).join(' ')).toBe(expected);
});

test('a fault in force is shown, however many actions of other nemeses came after it', () => {
  const faults = faultsOf(`start-partition ${'kill start '.repeat(10)}stop-partition`);
  const shown = (from: number, most: number) =>
    faultsAround(faults, from, 20.5, most).map(({ name, endedBy }) => `${name} ${endedBy}`);
  const expected = ['start-partition 2', 'start 1', 'stop-partition 2'];
  expect(shown(20.2, 6)).toEqual(expected);
  expect(shown(0, 3)).toEqual(expected);
});
