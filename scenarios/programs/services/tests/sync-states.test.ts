import { expect, test } from 'vitest';
import { calls, converges } from '../../../backends/index.ts';
import { noting, resultOf } from './noting.test-support.ts';

/** The verdict on two replicas that show these states. */
async function verdict(first: string, second: string): Promise<string> {
  const client = `import { syncReplica } from './notes.cjs'; import { hostname } from 'node:os';
    const state = () => (hostname().endsWith('1') ? ${first} : ${second});
    export const edit = syncReplica({ open() {}, edit() {}, state });`;
  const workload = calls({ edit: ({ unique }) => ({ id: unique() }) }, { thinkMs: 1_000 });
  const programs = { 'a.js': 'setInterval(() => {}, 1e6);', 'client.js': client };
  const world = noting(programs, [converges({ settleMs: 1_000 })], { clients: 2, workload });
  const { findings, undecided } = await resultOf(world);
  return [...findings, ...undecided][0]?.message ?? 'passes';
}

test.each([
  ['{ sum: NaN }', '{ sum: null }', 'at sum: client-1 has "NaN (number)", but client-2 has null'],
  ['[Infinity]', '[-Infinity]', 'client-2 has "-Infinity (number)"'],
  ['[1n]', '["1"]', 'client-1 has "1 (bigint)", but client-2 has "1"'],
  [
    'new Map([[1, "a"]])',
    'new Map([["1", "a"]])',
    'at 1 (number): client-1 has "a", but client-2 has nothing',
  ],
  ['[Uint8Array.of(1).buffer]', '[Uint8Array.of(2).buffer]', 'client-1 has 1, but client-2 has 2'],
  ['new Map([[1, "a"], ["1", "b"]])', 'new Map([["1", "b"], [1, "a"]])', 'passes'],
  ['new Set([NaN, 2n, null])', 'new Set([null, 2n, NaN])', 'passes'],
  ['[Uint8Array.of(1).buffer]', '[Buffer.of(1)]', 'passes'],
])('the states %s and %s, of which JSON loses a part', async (first, second, expected) => {
  expect(await verdict(first, second)).toContain(expected);
});
