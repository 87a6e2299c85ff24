/** Decides whether a command can run now: changes must be stored, and a replica leaves them to its master. */
import type { Command } from './command.ts';
import { RedisError } from './errors.ts';
import type { Server } from './server.ts';
import { isWrite } from './writes.ts';

const readOnly = new RedisError("READONLY You can't write against a read only replica.");
const tooFewReplicas = new RedisError('NOREPLICAS Not enough good replicas to write.');
const masterDown = new RedisError(
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
);

/** Commands that a replica answers without its master, even if it must not serve old data. */
const stale = new Set([
  ...['auth', 'command', 'debug', 'discard', 'echo', 'eval', 'eval_ro', 'evalsha', 'evalsha_ro', 'exec'],
  ...['hello', 'info', 'lastsave', 'monitor', 'multi', 'psubscribe', 'publish', 'punsubscribe', 'quit'],
  ...['readonly', 'readwrite', 'replconf', 'replicaof', 'reset', 'role', 'select', 'shutdown', 'slaveof'],
  ...['spublish', 'ssubscribe', 'subscribe', 'sunsubscribe', 'time', 'unsubscribe', 'unwatch', 'watch'],
  // Redis allows the subcommands of these families.
  ...['client', 'config', 'pubsub', 'script', 'acl', 'latency', 'slowlog', 'module', 'memory'],
]);

/** @returns null if it can run */
export function refusalOf(server: Server, command: Command, name: string): RedisError | null {
  return refusalOfUse(server, () => isWrite(command, name), stale.has(name));
}

/**
 * Redis checks a script by the flags of its first line, whatever it would do.
 * @param flags null without such a line: then each command of the script is checked on its own
 * @returns null if it can run
 */
export function refusalOfScript(server: Server, flags: ReadonlySet<string> | null): RedisError | null {
  const writes = flags !== null && !flags.has('no-writes');
  return refusalOfUse(server, () => writes, flags?.has('allow-stale') === true);
}

function refusalOfUse(
  { replication, settings, journal, snapshots }: Server,
  writes: () => boolean,
  allowsOldData: boolean,
): RedisError | null {
  const { link, replicas } = replication;
  if (link !== null) {
    if (settings.get('replica-read-only') === 'yes' && writes()) return readOnly;
    const mayBeOld = link.state === 'connected' || settings.get('replica-serve-stale-data') === 'yes';
    return mayBeOld || allowsOldData ? null : masterDown;
  }
  const problem = journal?.problem ?? null;
  const unsaved = snapshots?.problem ?? null;
  const least = settings.get('min-replicas-to-write');
  if ((problem === null && unsaved === null && least === '0') || !writes()) return null;
  if (unsaved !== null) return unsaved;
  if (problem !== null) return new RedisError(`MISCONF Errors writing to the AOF file: ${problem}`);
  return settings.number('min-replicas-max-lag') > 0 && replicas.good < Number(least) ? tooFewReplicas : null;
}
