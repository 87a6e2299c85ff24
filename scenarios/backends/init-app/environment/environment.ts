/** For `init app`: builds the programs' environment, with simulated addresses and made-up secrets. */
import { isSecretName } from '../../../engine/secrets/signs.ts';
import { isAddress, local, pointAtHosts, urlOf, urlParts, type Self } from './addresses.ts';
import type { Guess } from '../app.ts';
import { merged, type Variables } from '../../../programs/project/env-files.ts';
import type { Secrets } from './secrets.ts';
import { serverOfUrl, serverOfVariable } from '../server-kinds.ts';
import type { Server } from '../servers.ts';

export interface Environment {
  readonly values: ReadonlyMap<string, string>;
  /** Names for which no value is known. */
  readonly open: readonly string[];
  /** The password that the programs send to each server that has only one. */
  readonly passwords: ReadonlyMap<Server, string>;
  /** The users with which the programs log in at each server, if variables name one. */
  readonly users: ReadonlyMap<Server, { readonly [user: string]: string }>;
  /** The variables that hold the address of each server. */
  readonly addresses: ReadonlyMap<Server, readonly string[]>;
}

const password = /(PASS(WORD)?|PWD|AUTH)$/i;

/** The values that tries have chosen stay as they are, but for addresses of servers. */
export function environmentOf(
  given: Variables,
  servers: readonly Server[],
  self: Self,
  secrets: Secrets,
  { values: chosen, hasNoPasswords = false }: Guess,
): Environment {
  const { variables, described } = pointAtHosts(merged(given, chosen), servers, self);
  const namesOf = (server: Server): string[] =>
    [...variables.keys()].filter((name) => described.get(name) === server);
  const addresses = new Map<Server, string[]>();
  for (const server of servers) {
    const names = namesOf(server).filter((name) => isAddress(name, variables.get(name)!));
    if (names[0] === undefined) continue;
    addresses.set(server, names);
    // An empty URL that is the only way to name a server needs a value.
    if (server.kind.holds !== 'mail' && names.every((name) => variables.get(name) === ''))
      variables.set(names[0], urlOf(server, ''));
  }
  const values = new Map<string, string>();
  for (const [name, value] of variables) {
    const kind = described.get(name)?.kind ?? serverOfVariable(name);
    // Without a password, most clients do not log in. A key of a database is one for TLS.
    const staysUnset =
      kind !== undefined && !/API_?KEY|SECRET/i.test(name) && !(kind.login === 'user' && password.test(name));
    const own = chosen.get(name);
    if (own === null) continue;
    if (own !== undefined && !local.test(urlParts(own).host))
      values.set(name, kind?.valueFor?.(name, own) ?? own);
    else if (value) values.set(name, secrets.concealed(name, value));
    else if (isSecretName(name) && !staysUnset) values.set(name, secrets.concealed(name, ''));
  }
  const passwords = new Map<Server, string>();
  for (const server of servers.filter(({ kind }) => kind.login === 'one-password')) {
    const shared = sharePassword(namesOf(server), values, hasNoPasswords);
    if (shared) passwords.set(server, shared);
  }
  for (const [name, value] of values)
    if (!isAddress(name, value) || !described.has(name)) values.set(name, secrets.withoutKnown(value));
  const users = new Map(servers.map((server) => [server, usersIn(namesOf(server), values)]));
  return {
    users,
    values,
    open: [...variables.keys()].filter((name) => !values.has(name)),
    passwords,
    addresses,
  };
}

function usersIn(names: readonly string[], values: ReadonlyMap<string, string>): { [user: string]: string } {
  const [user, secret] = [/USER(_?NAME)?$/i, password].map((pattern) =>
    names.flatMap((name) => (pattern.test(name) && values.get(name)) || []).at(0),
  );
  return user === undefined || secret === undefined ? {} : { [user]: secret };
}

/** If one variable has a server's only password, all get it. */
function sharePassword(
  names: readonly string[],
  values: Map<string, string>,
  hasNoPasswords: boolean,
): string | undefined {
  const urls = names.filter((name) => serverOfUrl(values.get(name) ?? null));
  const plain = names.filter(
    (name) => password.test(name) && isSecretName(name) && !/^(true|false)$/i.test(values.get(name) ?? ''),
  );
  const inUrls = urls.map((name) => /:(.+)@$/.exec(urlParts(values.get(name)!).login)?.[1] ?? '');
  const shared = hasNoPasswords
    ? ''
    : [...plain.map((name) => values.get(name)), ...inUrls.map(decodeURIComponent)].find(Boolean);
  if (shared === undefined) return undefined;
  for (const name of plain) values.set(name, shared);
  for (const name of urls) {
    const { scheme, host, port, rest } = urlParts(values.get(name)!);
    values.set(name, `${scheme}${shared && `:${encodeURIComponent(shared)}@`}${host}:${port}${rest}`);
  }
  return shared;
}
