/** Makes up values for the secrets and outside addresses that only the user's own files have. */
import { isSecret, looksRandom } from '../../engine/secrets/signs.ts';
import { hostVariable, local, urlParts } from './addresses.ts';
import { merged, parsed, type Variables } from './env-files.ts';
import { madeUp, madeUpKey } from './made-up.ts';
import type { Project } from './project.ts';
import { schemeOf } from './server-kinds.ts';

/** Only the kind of a real value reaches the result. A name that is neither of the two gets null. */
export function madeUpFor(project: Project, privateFiles: readonly string[]): Variables {
  const all = privateFiles.map((path) => [...parsed(path, project.read(path))]);
  return merged(...all.map((file) => new Map(file.map(([name, value]) => [name, standIn(name, value)]))));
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

function standIn(name: string, value: string): string | null {
  const { login, host } = urlParts(value);
  const scheme = schemeOf(value);
  const isOutside = host !== '' && !local.test(host);
  if (scheme !== '') return isOutside || login !== '' ? madeUpUrl(name, scheme) : null;
  if (hostVariable.test(name) && isOutside && /^[\w-]+(\.[\w-]+)+(:\d+)?$/.test(value))
    return madeUpHost(name);
  if (value.includes('-----BEGIN')) return madeUpKey(name, value) ?? madeUp(name, '');
  const words = value.match(/[\w+/.-]{16,}/g) ?? [];
  return isSecret(name, value) || words.some(looksRandom) ? madeUp(name, '') : null;
}
