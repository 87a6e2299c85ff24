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
  loginError: /\b(NOAUTH|WRONGPASS)\b/,
  login: 'one-password',
  argumentVariables: ['REDIS_ARGS', 'REDIS_EXTRA_FLAGS'],
  program: /(redis|valkey|keydb)-server$/,
  needlessArgument: /^--(requirepass|masterauth|port|bind|dir|protected-mode|log.*|daemonize)$/,
  images: [{ image: /^redis-stack/, adds: 'modules such as JSON and search' }],
  // The simulated Redis has no other users.
  valueFor: (name, value) => (/USER(_?NAME)?$/i.test(name) ? value && 'default' : value),
  optionsOf({ take, password }) {
    const last = (option: string, valid: RegExp): string | undefined =>
      take(({ name, value }) => name === option && valid.test(value)).at(-1)?.value;
    const appendfsync = last('--appendfsync', /^(always|everysec|no)$/);
    const notifyKeyspaceEvents = last('--notify-keyspace-events', /^[KEg$lshzxetmdnA]*$/);
    // The simulated Redis never evicts.
    last('--maxmemory-policy', /^noeviction$/);
    return {
      ...(last('--appendonly', /^(yes|no)$/) === 'yes' && { appendonly: true }),
      ...(appendfsync && { appendfsync }),
      ...(last('--save', /^$/) === '' && { save: '' }),
      ...(notifyKeyspaceEvents && { notifyKeyspaceEvents }),
      ...(password !== undefined && { requirepass: password }),
    };
  },
};
