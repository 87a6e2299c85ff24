/** Finds the servers that an application needs. */
import type { Container } from './compose.ts';
import type { Variables } from './env-files.ts';
import {
  serverKinds,
  serverOfContainer,
  serverOfUrl,
  serverOfVariable,
  simulated,
  type ServerKind,
} from './server-kinds.ts';
import { optionIn, simpleCommands } from './shell.ts';

export interface Server {
  readonly kind: ServerKind;
  readonly host: string;
  readonly container?: Container;
}

/** A name that `services()` takes, and that is not among the taken ones. It is added to them. */
export function hostName(wanted: string, taken: Set<string>): string {
  const plain =
    wanted
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .replace(/^[^a-z]+|-$/g, '')
      .slice(0, 40) || 'host';
  let name = plain;
  for (let number = 2; taken.has(name); number += 1) name = `${plain}${number}`;
  taken.add(name);
  return name;
}

export function findServers(
  containers: readonly Container[],
  packages: readonly string[],
  variables: Variables,
  taken: Set<string>,
): Server[] {
  const servers = serverKinds.flatMap((kind): Server[] => {
    const { host } = simulated[kind];
    const declared = containers.filter((one) => serverOfContainer(one) === kind);
    // Tools such as Graylog bring a MongoDB of their own.
    if (declared.length > 0 && (kind !== 'mongodb' || isUsed(kind, packages, variables)))
      return declared.map((container) => ({ kind, container, host: hostName(container.name, taken) }));
    return isUsed(kind, packages, variables) ? [{ kind, host: hostName(host, taken) }] : [];
  });
  const order: readonly ServerKind[] = ['postgres', 'mongodb', 'redis', 'smtp'];
  return servers.sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
}

function isUsed(kind: ServerKind, packages: readonly string[], variables: Variables): boolean {
  const own = [...variables].filter(([name]) => serverOfVariable(name) === kind);
  if (own.some(([name, value]) => /^[A-Z]+_ENABLED?$/.test(name) && /^(false|0|no|off)$/i.test(value ?? '')))
    return false;
  if ([...variables.values()].some((value) => serverOfUrl(value) === kind)) return true;
  const hasAddress = own.some(([name]) => /HOST|URL|URI|SERVER/.test(name));
  const hasClient = packages.some((name) => simulated[kind].package.test(name));
  // A template may have drivers for both, and use one.
  if (kind === 'mongodb' && packages.some((name) => simulated.postgres.package.test(name))) return hasAddress;
  if (kind === 'smtp') return hasClient && hasAddress;
  return hasClient || own.some(([name]) => /^(REDIS|POSTGRES).*(HOST|URL)/.test(name));
}

/** The options of `redis()` that the command of its container sets, without the password. */
export function redisOptions({ container }: Server): {
  appendonly?: true;
  appendfsync?: string;
  notifyKeyspaceEvents?: string;
} {
  const words = redisWords(container);
  const appendfsync = optionIn(words, /^--appendfsync$/) ?? '';
  const notifyKeyspaceEvents = optionIn(words, /^--notify-keyspace-events$/) ?? '';
  return {
    ...(optionIn(words, /^--appendonly$/) === 'yes' && { appendonly: true }),
    ...(/^(always|everysec|no)$/.test(appendfsync) && { appendfsync }),
    ...(/^[KEg$lshzxetmdnA]+$/.test(notifyKeyspaceEvents) && { notifyKeyspaceEvents }),
  };
}

export function redisWords(container: Container | undefined): string[] {
  const { command = [], env = new Map<string, string | null>() } = container ?? {};
  return [command, env.get('REDIS_ARGS') ?? '', env.get('REDIS_EXTRA_FLAGS') ?? '']
    .flat()
    .flatMap((text) => simpleCommands(text, env).flat());
}
