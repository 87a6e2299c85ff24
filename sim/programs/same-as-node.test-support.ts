/** Real Node is the reference: it runs the same program as the simulated world, and must print the same. */
import { spawnSync } from 'node:child_process';
import { expect } from 'vitest';
import { waitMs } from '../../dev/build/time-limits.ts';
import { projectWith, runHosts } from './harness.test-support.ts';
import type { Files } from './harness.test-support.ts';

/**
 * Runs a program in both places, and expects the same lines.
 * @param program the text of `file`, or files among which that one is. It prints with `console.log`, connects
 *   only to `localhost`, and ends by itself. On a busy machine Node's timers are late, so it waits for
 *   events, not for a time.
 * @returns the lines
 */
export async function expectSameAsNode(program: string | Files, file?: string): Promise<readonly string[]> {
  const { node, simulated } = await outputsOf(program, file);
  expect(node).not.toEqual([]);
  expect(simulated).toEqual(node);
  return simulated;
}

/** For a test that compares only a part of the lines. */
export async function outputsOf(
  program: string | Files,
  file = 'program.mjs',
): Promise<{ readonly node: readonly string[]; readonly simulated: readonly string[] }> {
  const folder = projectWith(typeof program === 'string' ? { [file]: program } : program);
  const { lines: simulated } = await runHosts(folder, { program: file });
  // Node comes last, because it leaves files in the folder.
  return { node: linesOnNode(folder, file), simulated };
}

/** The output of a program on Node, without empty lines: standard output, then standard error. */
export function linesOnNode(folder: string, file: string, env = process.env): readonly string[] {
  const options = { cwd: folder, env, encoding: 'utf8', timeout: waitMs } as const;
  const { stdout, stderr, error } = spawnSync(process.execPath, [file], options);
  if (error !== undefined)
    throw new Error(`${file} did not end on Node:\n${stdout}${stderr}`, { cause: error });
  return [...stdout.split('\n'), ...stderr.split('\n')].filter((line) => line !== '');
}
