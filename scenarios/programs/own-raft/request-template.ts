/**
 * The HTTP requests of clients, as the user writes them: `PUT /kv/$key {"value":"$value"}`. A full URL or a
 * line of curl works, too.
 */
import { inspect } from 'node:util';
import { parsed } from '../messages/decoded.ts';
import { parseCurl, type CurlRequest } from './curl.ts';

export interface RequestTemplate {
  readonly method: string;
  readonly path: string;
  readonly body: string | null;
  readonly headers: CurlRequest['headers'];
  /** The port of its URL. Clients go to each replica in turn, so it only says which port to try first. */
  readonly port: number | null;
}

export interface TemplateValues {
  readonly key: string;
  readonly value?: string;
  readonly client: number;
  readonly serial: number;
}

const methodAndUrl = /^(?:([A-Z]+|get|put|post|patch|delete) +)?(\S+)(?: +HTTP\/[\d.]+)?(?:\s+(.+))?$/s;
/** The host may be a placeholder, as in `http://<leader>:3000/kv`. */
const urlParts =
  /^(?:(https?):\/\/[^/?]*?|localhost|[\d.]+|[\w.$-]+(?=:[\d$])|)(?::(\d+)|:\$\w+)?([/?]\S*)?$/;
const variable = /\$(key|value|client|serial)\b/g;
const JSON_TYPE = 'application/json';

export const examples = { write: 'PUT /kv/$key {"value":"$value"}', read: 'GET /kv/$key' } as const;

/** @returns the template, or what is wrong with it, as the rest of a sentence that begins with its name */
export function parseTemplate(kind: 'write' | 'read', given: unknown): RequestTemplate | string {
  const text =
    typeof given === 'string' ? given.trim().replace(/\$\{(key|value|client|serial)\}/g, '$$$1') : '';
  const isCurl = /^(\$ )?curl\s/.test(text);
  const request = isCurl ? parseCurl(text.replace(/^\$ /, '')) : parsePlain(text);
  const wrong = (what: string, next = ''): string => `${what}; got ${inspect(given)}${next && `. ${next}`}`;
  if (typeof request === 'string') return wrong(request);
  const { method, url, body, headers } = request;
  const parts = url === '' ? null : urlParts.exec(url);
  if (parts === null)
    return wrong('must be a method, a path that begins with / or a URL, and perhaps a body');
  const [, scheme, port, path = '/'] = parts;
  if (scheme === 'https')
    return wrong('uses HTTPS, but these clients speak plain HTTP', 'Use a client module');
  if (kind === 'write' && !/\$value\b/.test(`${path} ${body}`))
    return wrong(
      'has no $value',
      'Write $value in place of the value, within single quotes, or a shell replaces it',
    );
  if (kind === 'write' && method === '') return wrong('has no method, such as PUT or POST, before its path');
  if (body !== null && ['GET', 'HEAD', ''].includes(method))
    return wrong(`has a body, which a ${method === 'HEAD' ? method : 'GET'} cannot have`);
  const example = filled(body ?? '0', { key: 'k', value: '1', client: 1, serial: 1 });
  if (
    isCurl &&
    /^[[{]/.test(example) &&
    headers['content-type'] === JSON_TYPE &&
    parsed(example) === undefined
  )
    return wrong(`has the body ${body}, which is not JSON`, 'A shell may have removed its quotes');
  const ownPath = path.startsWith('?') ? `/${path}` : path;
  return {
    method: method === '' ? 'GET' : method,
    path: ownPath,
    body,
    headers,
    port: port === undefined ? null : Number(port),
  };
}

/** The method is empty if the text has none. */
function parsePlain(text: string): CurlRequest {
  const [, method = '', url = '', given = null] = methodAndUrl.exec(text) ?? [];
  const request = { method: method.toUpperCase(), url };
  if (given === null) return { ...request, body: null, headers: {} };
  const isText = given.startsWith('text ');
  const body = isText ? given.slice('text '.length) : given;
  return { ...request, body, headers: { 'content-type': isText ? 'text/plain' : typeOf(body) } };
}

function typeOf(body: string): string {
  if (/^[[{"]/.test(body)) return JSON_TYPE;
  return /^[\w$]+=/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain';
}

export function filled(text: string, values: TemplateValues): string {
  return text.replace(variable, (_, name: keyof TemplateValues) => String(values[name] ?? ''));
}

/** In `{"amount":$value}`, only a number is valid JSON. */
export function needsNumbers({ body, headers }: RequestTemplate): boolean {
  const isJson = headers['content-type']?.startsWith(JSON_TYPE) === true || body?.startsWith('{"') === true;
  return isJson && headers['content-type'] !== 'text/plain' && /[:,[]\s*\$value\b/.test(body ?? '');
}

/** Without `$key`, the Raft holds one value. */
export function hasKeys({ path, body }: RequestTemplate): boolean {
  return /\$key\b/.test(`${path} ${body}`);
}
