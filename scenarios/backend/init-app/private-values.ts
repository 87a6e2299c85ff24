/** Makes up values for the secrets and outside addresses that only the user's own files have. */
import { isSecret, looksRandom } from '../../engine/secrets/signs.ts';
import { hostVariable, local, urlParts } from './addresses.ts';
import { merged, parsed, type Variables } from './env-files.ts';
import { madeUp, madeUpKey } from './made-up.ts';
import type { Project } from './project.ts';
import { dialectVariable, schemeOf, serverOfUrl, serverOfVariable } from './server-kinds.ts';

/** Only the kind of a real value reaches the result. Other variables get null. */
export function madeUpFor(project: Project, privateFiles: readonly string[]): Variables {
  const all = privateFiles.map((path) => [...parsed(path, project.read(path))]);
  return merged(...all.map((file) => new Map(file.map(([name, value]) => [name, standIn(name, value)]))));
}

/**
 * A few settings of servers are no secret, and a run needs them: a dialect, the number of a database, and
 * whether there is a replica set. Other variables get null.
 */
export function plainSettings(real: Variables): Variables {
  return new Map([...real].map(([name, value]) => [name, plainSetting(name, value ?? '')]));
}

function plainSetting(name: string, value: string): string | null {
  const server = serverOfUrl(value);
  const { rest } = urlParts(value);
  if (server?.holds === 'keys' && /^\/\d{1,2}$/.test(rest)) return `${server.name}://localhost${rest}`;
  if (server?.holds === 'documents' && /[?&]replicaSet=/.test(rest))
    return `${server.name}://localhost/?replicaSet=`;
  const kind = serverOfVariable(name);
  const isNumber = kind?.holds === 'keys' && /(DB|DATABASE|INDEX)$/.test(name) && /^\d{1,2}$/.test(value);
  const isDialect =
    kind?.holds === 'tables' && dialectVariable.test(name) && kind.scheme.test(value.replace(/db$/, ''));
  return isNumber || isDialect ? value : null;
}

/** The addresses of servers stay, because they are pointed at the simulated hosts later. */
export function withMadeUpAddresses(variables: Variables): Variables {
  const changed = (name: string, value: string | null): string | null => {
    if (value === null || (serverOfUrl(value) ?? serverOfVariable(name)) !== undefined) return value;
    return madeUpAddress(name, value) ?? value;
  };
  return new Map([...variables].map(([name, value]) => [name, changed(name, value)]));
}

/** The URL's host is a valid name for a `stub()`, which speaks no TLS. */
export function madeUpUrl(name: string, scheme = 'http'): string {
  return `${scheme === 'https' ? 'http' : scheme}://${madeUpHost(name)}`;
}

export function isMadeUpAddress(value: string): boolean {
  return urlParts(value).host.startsWith('made-up-');
}

function madeUpHost(name: string): string {
  const words = name.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return ['made-up', ...words.filter((word) => !/^(url|uri|host(name)?)$/.test(word))].join('-');
}

/** Null: the value is no outside address. */
function madeUpAddress(name: string, value: string): string | null {
  const { login, host } = urlParts(value);
  const scheme = schemeOf(value);
  if (scheme !== '')
    return (host !== '' && !local.test(host)) || login !== '' ? madeUpUrl(name, scheme) : null;
  // A list of brokers or nodes becomes one address.
  const [, first, port] = /^([\w-]+(?:\.[\w-]+)+)(:\d+)?(?:, ?[\w.:-]+)*$/.exec(value) ?? [];
  if (first === undefined || local.test(first)) return null;
  if (hostVariable.test(name)) return madeUpHost(name);
  return port === undefined ? null : madeUpHost(name) + port;
}

function standIn(name: string, value: string): string | null {
  const address = madeUpAddress(name, value);
  if (address !== null || schemeOf(value) !== '') return address;
  if (value.includes('-----BEGIN')) return madeUpKey(name, value) ?? madeUp(name, '');
  const words = value.match(/[\w+/.-]{16,}/g) ?? [];
  return isSecret(name, value) || words.some(looksRandom) ? madeUp(name, '') : null;
}
