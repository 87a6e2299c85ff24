/** Makes the variables of the scenario's programs from those that the project's files give. */
import {
  hostVariable,
  listenVariable,
  pointAtHosts,
  urlOf,
  urlParts,
  urlVariable,
  type Self,
} from './addresses.ts';
import { merged, type Variables } from './env-files.ts';
import { isSecretName, type Secrets } from './secrets.ts';
import { serverOfUrl, serverOfVariable, simulated } from './server-kinds.ts';
import type { Server } from './servers.ts';

export interface Environment {
  readonly values: ReadonlyMap<string, string>;
  /** Names for which no value is known. */
  readonly open: readonly string[];
  /** The password that the programs send to each Redis. */
  readonly passwords: ReadonlyMap<Server, string>;
  /** The servers whose address a variable holds. */
  readonly reached: ReadonlySet<Server>;
}

const signingSecret = /(JWT|SESSION|COOKIE|AUTH|TOKEN|APP|ENCRYPTION|CSRF).*_(SECRET|KEY)$|^SECRET(_KEY)?$/;
const connection = /(PORT|USER(NAME)?|PASS(WORD)?|DB|DATABASE|NAME)$/;
const isAddress = (name: string): boolean => hostVariable.test(name) || urlVariable.test(name);

/**
 * The names that the code reads and a run needs, although no file gives them. Others may turn features on.
 * @param read the variables of the code, with its defaults
 */
export function neededByCode(read: Variables, given: Variables, servers: readonly Server[]): Variables {
  const kindOf = (name: string) =>
    serverOfUrl(given.get(name) ?? read.get(name) ?? null) ?? serverOfVariable(name);
  const addressed = new Set(
    [...given].filter(([name, value]) => isAddress(name) && value !== '').map(([name]) => kindOf(name)),
  );
  const isNeeded = (name: string, fallback: string | null): boolean => {
    const kind = kindOf(name);
    if (given.has(name) || /TEST|REPLICA|SENTINEL|CLUSTER|SHADOW/.test(name)) return false;
    if (listenVariable.test(name)) return /^(localhost|127\.0\.0\.1)$/.test(fallback ?? '');
    if (kind === undefined) return fallback === null && signingSecret.test(name);
    if (addressed.has(kind) || !servers.some((server) => server.kind === kind)) return false;
    return (
      isAddress(name) ||
      name.endsWith('PORT') ||
      (kind === 'postgres' && fallback === null && connection.test(name))
    );
  };
  return new Map(
    [...read].filter(([name, fallback]) => isNeeded(name, fallback)).map(([name]) => [name, null]),
  );
}

export function environmentOf(
  given: Variables,
  servers: readonly Server[],
  self: Self,
  secrets: Secrets,
): Environment {
  const pointed = pointAtHosts(given, servers, self);
  const variables = merged(pointed.variables);
  const addresses = (server: Server): string[] =>
    [...pointed.servers]
      .filter(([name, one]) => one === server && (isAddress(name) || serverOfUrl(variables.get(name)!)))
      .map(([name]) => name);
  // An empty URL that is the only way to name a server needs a value.
  for (const server of servers) {
    const names = addresses(server);
    if (names[0] !== undefined && names.every((name) => variables.get(name) === ''))
      variables.set(names[0], urlOf(server, ''));
  }
  const values = new Map<string, string>();
  for (const [name, value] of variables) {
    const kind = pointed.servers.get(name)?.kind ?? serverOfVariable(name);
    // Without a password, a client of Redis or SMTP does not log in. A key of a database is one for TLS.
    const staysEmpty = kind !== undefined && !(kind === 'postgres' && /PASS|PWD/i.test(name));
    if (value) values.set(name, secrets.concealed(name, value));
    else if (isSecretName(name)) values.set(name, staysEmpty ? '' : secrets.concealed(name, ''));
    else if (value === '') values.set(name, '');
  }
  for (const [name, value] of values)
    if (!pointed.servers.has(name)) values.set(name, secrets.withoutKnown(value));
  const passwords = new Map<Server, string>();
  for (const [name, server] of pointed.servers) {
    if (server.kind !== 'redis') continue;
    const value = values.get(name) ?? '';
    const inUrl = serverOfUrl(value) && /:(.+)@$/.exec(urlParts(value).login)?.[1];
    const password = inUrl ? decodeURIComponent(inUrl) : /(PASS(WORD)?|PWD|AUTH)$/i.test(name) ? value : '';
    if (password !== '' && !passwords.has(server)) passwords.set(server, password);
  }
  return {
    values,
    open: [...variables.keys()].filter((name) => !values.has(name)),
    passwords,
    reached: new Set(servers.filter((server) => addresses(server).some((name) => values.get(name)))),
  };
}

export function unreachedNote({ kind, host }: Server, file: string | undefined): string {
  const { title, port } = simulated[kind];
  const where =
    file === undefined ? '' : ` ${file} names localhost, which is the program's own host in a run.`;
  return `No variable was found for the address of ${title}.${where} Make the application connect to ${host}:${port}.`;
}
