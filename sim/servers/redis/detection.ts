/** How `init app` finds Redis in a project. */
import type { Detection } from '../detection.ts';

export const detection: Detection = {
  title: 'Redis',
  holds: 'keys',
  image: /^(redis(-stack(-server)?)?|valkey|keydb|dragonfly)$/,
  package:
    /^((io)?redis|iovalkey|bull(mq)?|bee-queue|@[\w-]+\/(io)?redis|@redis\/client|cache-manager-.*redis.*)$/,
  scheme: /^(rediss?|valkeys?)$/,
  variable: /REDIS|VALKEY|(^|_)(CACHE|QUEUE|BULL(MQ)?|KV)_/,
  host: 'redis',
  port: 6379,
  ownVariable: /^REDIS/,
  unwantedVariable: /SENTINEL/,
  urlInCode: /\bnew (?:IO)?Redis\(\s*(?:(?:process\.)?env\.)?([A-Z][A-Z\d_]+)(?<!PORT|HOST)\b/g,
  addons: { optional: ['hiredis'] },
  login: 'one-password',
  argumentVariables: ['REDIS_ARGS', 'REDIS_EXTRA_FLAGS'],
  // The simulated Redis has no other users.
  valueFor: (name, value) => (/USER(_?NAME)?$/i.test(name) ? value && 'default' : value),
  optionsOf({ argument, password }) {
    const appendfsync = argument(/^--appendfsync$/) ?? '';
    const notifyKeyspaceEvents = argument(/^--notify-keyspace-events$/) ?? '';
    return {
      ...(argument(/^--appendonly$/) === 'yes' && { appendonly: true }),
      ...(/^(always|everysec|no)$/.test(appendfsync) && { appendfsync }),
      ...(/^[KEg$lshzxetmdnA]+$/.test(notifyKeyspaceEvents) && { notifyKeyspaceEvents }),
      ...(password !== undefined && { requirepass: password }),
    };
  },
};
