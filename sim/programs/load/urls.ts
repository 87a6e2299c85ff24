/**
 * URLs of modules, and their targets: the path of a file, or the name of one of Node's modules. Hooks may add
 * a query to both.
 */
import { isBuiltin } from 'node:module';
import { fileURLToPath, pathToFileURL } from '../linux/file-urls.ts';

/** By path. Each boot of a program asks for the URLs of all its files. */
const urls = new Map<string, string>();

export function urlOf(target: string): string {
  if (!target.startsWith('/')) return `node:${target}`;
  const path = fileOf(target);
  let url = urls.get(path);
  if (url === undefined) urls.set(path, (url = pathToFileURL(path).href));
  return url + target.slice(path.length);
}

export function targetOf(url: string): string {
  if (url.startsWith('node:')) return url.slice('node:'.length);
  if (isBuiltin(url)) return url;
  const [path = '', query] = url.split('?');
  return fileURLToPath(path) + (query === undefined ? '' : `?${query}`);
}

/** Without the query of a hook. */
export function fileOf(target: string): string {
  const at = target.indexOf('?');
  return at < 0 ? target : target.slice(0, at);
}
