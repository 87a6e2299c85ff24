import { expect, test } from 'vitest';
import { nodeOption } from './node-option.ts';

test.each([
  [undefined, '26.10.0'],
  [20, '20.19.0'],
  [22, '22.12.0'],
  ['v22.14', '22.14.0'],
  [23, '23.0.0'],
  ['24.3.1', '24.3.1'],
  [24, '24.11.0'],
])('node: %j is Node %s', (given, version) => {
  expect(nodeOption(given, '24.4.0').version).toBe(version);
});

test.each([
  [26, 'the programs are to see Node 26, but Stormglass runs on Node 24.4.0'],
  ['24.5', 'the programs are to see Node 24.5, but'],
  [18, 'programs cannot see Node 18; the oldest version is 20'],
  [22.1, 'node must be a version of Node; got 22.1'],
  ['lts', "node must be a version of Node; got 'lts'"],
])('node: %j is refused', (given, message) => {
  expect(() => nodeOption(given, '24.4.0')).toThrow(message);
});
