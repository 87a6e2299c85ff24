/** Loads the state machine of `serve --machine`. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { requireStateMachine } from '../../../core/host/state-machine.ts';
import type { StateMachine } from '../../../core/machine/user/definition.ts';
import { InputError } from '../../engine/input/input-error.ts';

/**
 * Node itself imports the file, as it does for a program that calls `startReplica`. A compiler of ours would
 * give the same machine another fingerprint.
 * @throws InputError `BAD_MACHINE`
 */
export async function machineIn(file: string): Promise<StateMachine> {
  if (!existsSync(file)) {
    const advice = 'try: check the path; it is relative to the folder in which the command runs';
    throw new InputError('BAD_MACHINE', `there is no file ${file}.`, [advice]);
  }
  try {
    const { default: machine } = (await import(pathToFileURL(file).href)) as { readonly default?: unknown };
    requireStateMachine('Its default export', machine);
    return machine;
  } catch (error) {
    const { message, what = message, next, stack } = error as Error & { what?: string; next?: string };
    throw new InputError(
      'BAD_MACHINE',
      `${file} cannot be used: ${what}`,
      next === undefined ? [] : [next],
      stack,
    );
  }
}
