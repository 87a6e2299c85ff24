/** Loads the state machine of `serve --machine`, and lets `run` find out whether that would succeed. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ownFile } from '../../engine/input/own-files.ts';
import { requireStateMachine } from '../../../core/host/state-machine.ts';
import type { StateMachine } from '../../../core/machine/user/definition.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { failureOf, refusalOf, type ImportFailure } from './machine-refusal.ts';

/** A module may wait for ever while it loads. */
const trialMsMax = 60_000;

/**
 * Node itself imports the file, as it does for a program that calls `startReplica`. A compiler of ours would
 * give the same machine another fingerprint.
 */
export async function importMachine(file: string): Promise<StateMachine> {
  const { default: machine } = (await import(pathToFileURL(file).href)) as { readonly default?: unknown };
  requireStateMachine('Its default export', machine);
  return machine;
}

/** @throws InputError `BAD_MACHINE` */
export async function machineIn(file: string): Promise<StateMachine> {
  if (!existsSync(file)) {
    const advice = 'try: check the path; it is relative to the folder in which the command runs';
    throw new InputError('BAD_MACHINE', `there is no file ${file}.`, [advice]);
  }
  try {
    return await importMachine(file);
  } catch (error) {
    // Node tells the line of some syntax errors only when they end a process.
    if (error instanceof SyntaxError) requireServable(file);
    throw refusalOf(file, failureOf(error));
  }
}

/**
 * A scenario gets its machine through a compiler, which accepts more than Node does, such as an enum. So a
 * new process imports the file as `serve` would. What the module prints or starts stays in that process.
 * @throws InputError `BAD_MACHINE`
 */
export function requireServable(file: string): void {
  const trial = fileURLToPath(ownFile('scenarios/cli/group/machine-trial'));
  const { status, signal, error, output } = spawnSync(process.execPath, [trial, file], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    maxBuffer: Infinity,
    timeout: trialMsMax,
    killSignal: 'SIGKILL',
  });
  if (status === 0) return;
  const [, , printed, reported] = output ?? [];
  if (reported) throw refusalOf(file, JSON.parse(reported) as ImportFailure, printed ?? '');
  const message = `Node did not finish importing it (${error?.message ?? signal ?? `exit code ${status}`})`;
  throw refusalOf(file, { message, stack: printed ?? '' });
}
