/** The steps that all commands share that talk to a group. */
import { once } from 'node:events';
import { GroupClient, HostError, OperationError } from '../../../core/host/index.ts';
import type { ConnectOptions } from '../../../core/host/index.ts';
import { isAboutSecret } from '../../../core/host/client/operation-error.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { parseDigits } from '../../engine/input/whole-number.ts';
import { networkOf } from './network-flags.ts';
import type { NetworkArguments } from './network-flags.ts';

export interface GroupArguments extends NetworkArguments {
  readonly peers: string;
  readonly cluster?: string | undefined;
}

export const groupExitCodes = { done: 0, refused: 1, noAnswer: 4 } as const;

export function groupOf(
  args: GroupArguments,
): Pick<ConnectOptions, 'peers' | 'cluster' | 'tls' | 'insecure'> {
  const { peers, cluster } = args;
  return { peers: peers.split(','), ...networkOf(args), ...(cluster !== undefined && { cluster }) };
}

export function complain(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** An address, a certificate or a folder that cannot be used is bad input. */
export function asInputError(error: unknown): unknown {
  return error instanceof HostError ? new InputError(error.code, error.what, [error.next]) : error;
}

/**
 * Runs `work` with a client, and prints why an operation has failed.
 * @returns the exit code
 */
export async function withClient(
  args: GroupArguments,
  work: (client: GroupClient) => Promise<number>,
  options: Pick<ConnectOptions, 'sessionTtlUs'> = {},
): Promise<number> {
  let client: GroupClient | null = null;
  try {
    client = new GroupClient({ ...groupOf(args), ...options, onNotice: complain });
    return await work(client);
  } catch (error) {
    if (!(error instanceof OperationError)) throw asInputError(error);
    complain(error.message);
    return ['FAILED', 'UNKNOWN'].includes(error.code) ? groupExitCodes.noAnswer : groupExitCodes.refused;
  } finally {
    client?.close();
  }
}

/**
 * Waits until the group has answered once, or a signal has come. Without this, a command that may wait for
 * ever would be silent about a wrong address.
 * @throws OperationError
 */
export async function reach(client: GroupClient, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  await Promise.race([client.get('stormglass'), once(signal, 'abort')]).catch((error: unknown) => {
    if (!(error instanceof OperationError) || isAboutSecret(error.code)) throw error;
    const next = 'Check --peers; stormglass status shows the group.';
    throw new OperationError('FAILED', 'fail', `the group did not answer a first read. ${next}`);
  });
}

/**
 * Parses an id, a version or a duration, which may all be 0.
 * @throws InputError
 */
export function wholeNumber(text: string, option: string): number {
  const value = parseDigits(text);
  if (value !== null) return value;
  throw new InputError('BAD_OPTION', `${option} takes a whole number; got "${text}".`, [
    'Write digits only, such as 1000.',
  ]);
}
