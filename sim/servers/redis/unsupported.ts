/** Redis commands that this server does not support. They are refused with an alternative. */
import { simulator } from '../simulator.ts';
import type { Commands } from './command.ts';
import { RedisError } from './errors.ts';

const refused: { readonly [reason: string]: readonly string[] } = {
  'It has no cluster: connect to it as to a single Redis.': [
    ...['cluster', 'asking', 'readonly', 'readwrite', 'migrate'],
  ],
  'Ask a Sentinel for SENTINEL FAILOVER, or use REPLICAOF.': ['failover', 'sync'],
  'Use the fault pauses().': ['client|pause', 'client|unpause'],
  'Read the keys each time.': ['client|tracking', 'client|caching'],
  'Use EVAL.': ['function', 'fcall', 'fcall_ro', 'script|debug'],
  'Leave it out in simulated runs.': [
    ...['acl', 'command', 'latency', 'lcs', 'lolwut', 'memory', 'module', 'monitor', 'shutdown'],
    ...['slowlog'],
    ...['pfadd', 'pfcount', 'pfmerge', 'geoadd', 'geodist', 'geohash', 'geopos'],
    ...['georadius', 'georadius_ro'],
    ...['georadiusbymember', 'georadiusbymember_ro', 'geosearch', 'geosearchstore'],
  ],
};

export function notSimulated(command: string, instead: string): RedisError {
  const answer = `ERR ${command} is not supported by this server, which is simulated`;
  simulator()?.noteRefusal(answer, instead);
  return new RedisError(`${answer}. ${instead}`);
}

/** @param instead what to do in place of them */
export function refuse(instead: string, names: readonly string[]): Commands {
  return Object.fromEntries(
    names.map((name) => {
      const run = (): never => {
        throw notSimulated(name.toUpperCase().replace('|', ' '), instead);
      };
      return [name, { arity: -1, run }];
    }),
  );
}

export const unsupported: Commands = Object.assign(
  {},
  ...Object.entries(refused).map(([instead, names]) => refuse(instead, names)),
) as Commands;
