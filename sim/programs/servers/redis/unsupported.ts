/** Redis commands that this server does not support. They are refused with an alternative. */
import { simulator } from '../simulator.ts';
import type { Commands } from './command.ts';
import { RedisError } from './errors.ts';

const refused: { readonly [reason: string]: readonly string[] } = {
  'It has no cluster: connect to it as to a single Redis.': [
    ...['cluster', 'asking', 'readonly', 'readwrite', 'migrate', 'restore-asking'],
  ],
  'Ask a Sentinel for SENTINEL FAILOVER, or use REPLICAOF.': ['failover', 'sync'],
  'Use the fault pauses().': ['client|pause', 'client|unpause'],
  'Read the keys each time.': ['client|tracking', 'client|caching'],
  'Use EVAL.': ['function', 'fcall', 'fcall_ro', 'script|debug'],
  'Leave it out in simulated runs.': [
    ...['acl', 'command', 'latency', 'lcs', 'lolwut', 'memory', 'module', 'monitor', 'shutdown'],
    ...['slowlog'],
    ...['pfadd', 'pfcount', 'pfmerge', 'pfdebug', 'pfselftest'],
    ...['geoadd', 'geodist', 'geohash', 'geopos'],
    ...['georadius', 'georadius_ro'],
    ...['georadiusbymember', 'georadiusbymember_ro', 'geosearch', 'geosearchstore'],
  ],
};

export function notSimulated(command: string, instead: string): RedisError {
  const answer = `ERR ${command} is not supported by this server, which is simulated`;
  simulator()?.noteRefusal(answer, instead);
  return new RedisError(`${answer}. ${instead}`);
}

/** The commands of modules have a prefix, as in `JSON.SET`. Redis 8 includes the usual modules. */
const ofModule = /^\w+\.\w/;
/** CLIENT SETINFO is missing here, because clients send it unasked, and it changes nothing. */
const ofLaterRedis = new Set([
  ...['waitaof', 'client|no-touch', 'hexpire', 'hexpireat', 'hexpiretime', 'hpexpire', 'hpexpireat'],
  ...['hpexpiretime', 'hpersist', 'httl', 'hpttl', 'hgetdel', 'hgetex', 'hsetex', 'xackdel', 'xdelex'],
  ...['delex', 'digest', 'msetex', 'vadd', 'vcard', 'vdim', 'vemb', 'vgetattr', 'vinfo', 'vismember'],
  ...['vlinks', 'vrandmember', 'vrange', 'vrem', 'vsetattr', 'vsim'],
]);

/**
 * The user's Redis may have a command that 7.0 lacks. The answer stays the same, because clients test for it.
 * @param name in lower case: `hexpire`, `client|no-touch`
 */
export function noteUnknown(name: string, answer: string): void {
  const shown = name.toUpperCase().replace('|', ' ');
  if (ofLaterRedis.has(name))
    simulator()?.noteRefusal(answer, `${shown} needs a later Redis than the simulated 7.0. Do without it.`);
  else if (ofModule.test(name))
    simulator()?.noteRefusal(
      answer,
      `${shown} needs a module, and the simulated Redis has none. Do without it.`,
    );
}

/** A real server has more settings, and more values for them. */
export function refusedSetting(answer: string): RedisError {
  simulator()?.noteRefusal(answer, 'The simulated server cannot change that setting. Leave it out.');
  return new RedisError(answer);
}

/** @param first the first bytes of a connection, as Latin-1 */
export function noteTls(first: string): void {
  if (first.startsWith('\x16'))
    simulator()?.noteRefusal(
      'TLS is not simulated for Redis',
      'Connect with redis://, and without the option tls.',
    );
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
