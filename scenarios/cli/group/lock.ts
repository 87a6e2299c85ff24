/** `stormglass lock NAME -- COMMAND`: runs a command under a lock of the group. */
import { leaseTtl, lockWait, sessionTtl } from '../../../core/errors.ts';
import { LockError, OperationError } from '../../../core/host/index.ts';
import type { GroupClient, Held } from '../../../core/host/index.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { wallTime } from '../arguments.ts';
import type { ArgumentsOf } from '../commands.ts';
import { complain, reach, withClient } from './connect.ts';
import { exitCodeAfter, Job } from './job.ts';

/** As with `timeout` and `env`, the codes from 124 on are not the command's own. */
const exitCodes = { notAcquired: 124, leaseLost: 125 } as const;
const forwarded = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR2'] as const;

/** @returns the command's exit code, if it ran and the lease lasted */
export function lock(
  args: ArgumentsOf<'lock'>,
  command: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<number> {
  const { name } = args;
  if (command.length === 0 || command[0] === '') {
    throw new InputError('BAD_OPTION', 'lock needs a command, after --.', [
      `try: npx stormglass lock ${name} --peers ${args.peers} -- ./deploy.sh`,
    ]);
  }
  const ttl = ttlOf(args.ttl);
  const killAfterMs = timeOrZero(args['kill-after'] ?? '2s', '--kill-after');
  const endMs = performance.now() + (args.wait === undefined ? Infinity : timeOrZero(args.wait, '--wait'));
  const waiting = new AbortController();
  let job: Job | null = null;
  for (const signal of forwarded)
    process.on(signal, () => (job === null ? waiting.abort(signal) : job.signal(signal)));
  // Ctrl-Z would stop the renewals of the lease, and not the command.
  process.on('SIGTSTP', () => {});

  const work = async ({ token, signal }: Held): Promise<number> => {
    const started = new Job(command, {
      ...environment,
      STORMGLASS_LOCK: name,
      STORMGLASS_TOKEN: String(token),
    });
    job = started;
    const stop = (): void => {
      complain(`the lease of ${name} is lost: the command is stopped`);
      started.stop(killAfterMs);
    };
    signal.addEventListener('abort', stop);
    return started.ended.finally(() => signal.removeEventListener('abort', stop));
  };

  const run = async (client: GroupClient): Promise<number> => {
    const reached = reach(client, waiting.signal);
    for (let waitMs = 0; ;) {
      try {
        await reached;
        waitMs = Math.round(Math.max(0, Math.min(lockWait.maxUs / 1_000, endMs - performance.now())));
        return await client.withLock(name, work, { waitMs, signal: waiting.signal, ...ttl });
      } catch (error) {
        if (!(error instanceof LockError || error instanceof OperationError)) throw error;
        if (waiting.signal.aborted) return exitCodeAfter(waiting.signal.reason as NodeJS.Signals);
        // One request may wait ten minutes at most.
        if (error.code === 'TIMEOUT' && waitMs === lockWait.maxUs / 1_000) continue;
        complain(error.message);
        return job === null ? exitCodes.notAcquired : exitCodes.leaseLost;
      }
    }
  };
  // A lease cannot be longer than its session.
  return withClient(args, run, { sessionTtlUs: Math.max(sessionTtl.defaultUs, (ttl.ttlMs ?? 0) * 1_000) });
}

function timeOrZero(text: string, option: string): number {
  return /^0(ms|s)?$/.test(text) ? 0 : wallTime(text, option, 'BAD_TIME')!;
}

function ttlOf(text: string | undefined): { readonly ttlMs?: number } {
  const ttlMs = wallTime(text, '--ttl', 'BAD_TIME');
  if (ttlMs === undefined) return {};
  if (ttlMs * 1_000 >= leaseTtl.minUs && ttlMs * 1_000 <= leaseTtl.maxUs) return { ttlMs };
  const bounds = `${leaseTtl.minUs / 1e6}s to ${leaseTtl.maxUs / 1e6}s`;
  throw new InputError('BAD_TIME', `--ttl takes ${bounds}; got "${text}".`, [
    'The lease is renewed while the command runs, so it need not be as long as the command.',
  ]);
}
