/** Finds the servers that an application needs. */
import type { Container } from './compose.ts';
import type { Variables } from './env-files.ts';
import type { Project } from './project.ts';
import {
  serverKinds,
  serverOfContainer,
  serverOfUrl,
  serverOfVariable,
  type ServerKind,
} from './server-kinds.ts';
import { simpleCommands } from './shell.ts';
import type { Sources } from './sources.ts';

const maxNameLength = 40;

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
      .slice(0, maxNameLength) || 'host';
  let name = plain;
  for (let number = 2; taken.has(name); number += 1) name = `${plain}${number}`;
  taken.add(name);
  return name;
}

const order: readonly ServerKind['holds'][] = ['tables', 'documents', 'keys', 'mail'];

/** The kinds of servers for which the project has a client. */
export function kindsWithClient(packages: readonly string[], sources: Sources): ReadonlySet<ServerKind> {
  const hasClient = ({ package: client, inCode }: ServerKind): boolean =>
    packages.some((name) => client.test(name)) ||
    (inCode !== undefined && sources.first(inCode) !== undefined);
  return new Set(serverKinds.filter(hasClient));
}

export function findServers(
  containers: readonly Container[],
  withClient: ReadonlySet<ServerKind>,
  variables: Variables,
  taken: Set<string>,
): Server[] {
  const servers = serverKinds.flatMap((kind): Server[] => {
    const declared = containers.filter((one) => serverOfContainer(one) === kind);
    // Tools such as Graylog bring a server with documents of their own.
    if (declared.length > 0 && (kind.holds !== 'documents' || isUsed(kind, withClient, variables)))
      return declared.map((container) => ({ kind, container, host: hostName(container.name, taken) }));
    return isUsed(kind, withClient, variables) ? [{ kind, host: hostName(kind.host, taken) }] : [];
  });
  return servers.sort((a, b) => order.indexOf(a.kind.holds) - order.indexOf(b.kind.holds));
}

/**
 * Code may use a server only if a variable names it. If the compose file runs the application without that
 * server, the scenario does so, too.
 * @param given the variables of the project's files
 */
export function deployedServers(
  project: Project,
  found: readonly Server[],
  own: Container | undefined,
  given: Variables,
): { readonly servers: readonly Server[]; readonly notes: readonly string[] } {
  if (found.every(({ container }) => container === undefined)) return { servers: found, notes: [] };
  const undeclared = found.filter(({ container, kind }) => container === undefined && kind.holds !== 'mail');
  const knowsAllVariables = own?.envFiles.every((file) => project.has(file)) ?? false;
  const isNamed = ({ kind }: Server): boolean =>
    [...given].some(([name, value]) => (serverOfUrl(value) ?? serverOfVariable(name)) === kind);
  const unused = undeclared.filter((server) => knowsAllVariables && !isNamed(server));
  const noteOn = (server: Server): string =>
    unused.includes(server)
      ? `${server.kind.title} is left out, because the compose file runs the application without it. If you deploy it, add ${server.kind.name}() and its variable.`
      : `The compose file has no ${server.kind.title}, but the project's packages or variables name it, so the scenario has it. If you deploy none, remove "${server.host}" and its variables.`;
  return { servers: found.filter((server) => !unused.includes(server)), notes: undeclared.map(noteOn) };
}

function isUsed(kind: ServerKind, withClient: ReadonlySet<ServerKind>, variables: Variables): boolean {
  const own = [...variables].filter(([name]) => serverOfVariable(name) === kind);
  if (own.some(([name, value]) => /^[A-Z]+_ENABLED?$/.test(name) && /^(false|0|no|off)$/i.test(value ?? '')))
    return false;
  if ([...variables.values()].some((value) => serverOfUrl(value) === kind)) return true;
  const hasAddress = own.some(([name]) => /HOST|URL|URI|SERVER/.test(name));
  // A template may have drivers for both kinds of databases, and use one.
  if (kind.holds === 'documents' && [...withClient].some(({ holds }) => holds === 'tables'))
    return hasAddress;
  if (kind.holds === 'mail') return withClient.has(kind) && hasAddress;
  return (
    withClient.has(kind) ||
    own.some(([name]) => kind.ownVariable?.test(name) === true && /HOST|URL/.test(name))
  );
}

/** The words of the command of a server's container. */
export function commandWords({ kind, container }: Server): string[] {
  const { command = [], env = new Map<string, string | null>() } = container ?? {};
  const more = (kind.argumentVariables ?? []).map((name) => env.get(name) ?? '');
  return [command, ...more].flat().flatMap((text) => simpleCommands(text, env).flat());
}
