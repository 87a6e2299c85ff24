/** The HTTP requests of clients, as the user writes them: `PUT /kv/$key {"value":"$value"}`. */
import { inspect } from 'node:util';

export interface RequestTemplate {
  readonly method: string;
  readonly path: string;
  readonly body: string | null;
  readonly contentType: string;
}

export interface TemplateValues {
  readonly key: string;
  readonly value?: string;
  readonly client: number;
  readonly serial: number;
}

const form = /^([A-Z]+) (\/\S*)(?: +(.+))?$/s;
const variable = /\$(key|value|client|serial)\b/g;

export const examples = { write: 'PUT /kv/$key {"value":"$value"}', read: 'GET /kv/$key' } as const;

/** @returns the template, or what is wrong with it, as the rest of a sentence that begins with its name */
export function parseTemplate(kind: 'write' | 'read', given: unknown): RequestTemplate | string {
  const [, method, path = '', body = null] = (typeof given === 'string' && form.exec(given.trim())) || [];
  if (method === undefined)
    return `must be a method, a path that begins with /, and perhaps a body; got ${inspect(given)}`;
  if (kind === 'write' && !/\$value\b/.test(`${path} ${body}`))
    return `has no $value; got ${inspect(given)}. A shell replaces it unless it stands in single quotes`;
  if (body === null) return { method, path, body, contentType: '' };
  if (method === 'GET' || method === 'HEAD')
    return `has a body, which a ${method} cannot have; got ${inspect(given)}`;
  if (body.startsWith('text '))
    return { method, path, body: body.slice('text '.length), contentType: 'text/plain' };
  const contentType = /^[[{"]/.test(body)
    ? 'application/json'
    : /^[\w$]+=/.test(body)
      ? 'application/x-www-form-urlencoded'
      : 'text/plain';
  return { method, path, body, contentType };
}

export function filled(text: string, values: TemplateValues): string {
  return text.replace(variable, (_, name: keyof TemplateValues) => String(values[name] ?? ''));
}

/** In `{"amount":$value}`, only a number is valid JSON. */
export function needsNumbers({ body, contentType }: RequestTemplate): boolean {
  return contentType === 'application/json' && /[:,[]\s*\$value\b/.test(body ?? '');
}

/** Without `$key`, the Raft holds one value. */
export function hasKeys({ path, body }: RequestTemplate): boolean {
  return /\$key\b/.test(`${path} ${body}`);
}
