/**
 * Finds the values in a request or a response, and replaces them. One walk serves to link a recording, to
 * clean it and to replay it, so all three see the same fields.
 */
import { mapValues } from '../response-values.ts';

export type Header = readonly [name: string, value: string];

/** A request or a response. Names of headers are in lower case. */
export interface Message {
  /** The path with its query. A response has none. */
  readonly target: string;
  readonly headers: readonly Header[];
  /** With `isBinary`, each character is one byte. */
  readonly body: string;
  readonly isBinary?: true;
}

export interface Field {
  readonly place: 'path' | 'query' | 'header' | 'cookie' | 'body';
  /** The names that lead to it, its own last: `['data', 'user', 'id']`. In a path: the segment before it. */
  readonly names: readonly string[];
  readonly value: string;
}

/** Returns the new value of a field, or its old one. */
export type Replace = (field: Field) => string;

/** The same within one part of a message. */
type Walk = (text: string, names: readonly string[], place?: Field['place']) => string;

const DEPTH_MAX = 20;
/** These headers describe the transport, and hold no value of the application. */
const plainHeader = /^(accept.*|content-.*|user-agent|origin|referer|date|vary|cache-control)$/;

export function fieldsOf(message: Message): readonly Field[] {
  const fields: Field[] = [];
  withFields(message, (field) => {
    fields.push(field);
    return field.value;
  });
  return fields;
}

/** What `replace` leaves alone keeps its spelling. */
export function withFields<M extends Message>(message: M, replace: Replace): M {
  const at = (usual: Field['place']): Walk => {
    const walk: Walk = (value, names, place = usual) => {
      const whole = replace({ place, names, value });
      return whole !== value || names.length > DEPTH_MAX ? whole : inNested(value, names, walk);
    };
    return walk;
  };
  const type = message.headers.find(([name]) => name === 'content-type')?.[1].toLowerCase() ?? '';
  return {
    ...message,
    target: inUrl(message.target, [], at('query')),
    headers: message.headers.map(([name, value]) => [name, inHeader(name, value, at('header'))]),
    body: inBody(message, type, at('body')),
  };
}

/** A text may itself be JSON as with tRPC, a URL, or a document of GraphQL. */
function inNested(text: string, names: readonly string[], walk: Walk): string {
  if (/^[[{]/.test(text) && parsed(text) !== undefined) return inJson(text, names, walk);
  if (names.at(-1) === 'query' && text.includes('{')) return inGraphQl(text, walk);
  return /^(\/|\w+:\/\/|[\w.-]+\?\w+=)\S*$/.test(text) ? inUrl(text, names, walk) : text;
}

function inUrl(url: string, names: readonly string[], walk: Walk): string {
  const [, origin = '', path = '', rest = ''] = /^(\w+:\/\/[^/?#]*)?([^?#]*)(.*)$/s.exec(url)!;
  const segments = path
    .split('/')
    .map((one, i, all) =>
      one === '' ? one : encoded(one, (text) => walk(text, [...names, all[i - 1] ?? ''], 'path')),
    );
  // OAuth puts a form into the fragment, too.
  return origin + segments.join('/') + rest.replace(/(?<=[?#])[^#]+/g, (form) => inForm(form, names, walk));
}

function inForm(form: string, names: readonly string[], walk: Walk): string {
  return form.replace(/(?<=^|&)([^&=]+)=([^&]*)/g, (pair, name: string, value: string) => {
    const spaced = value.replaceAll('+', '%20');
    const own = decoded(name)
      .split(/[[\]]+/)
      .filter(Boolean);
    const result = encoded(spaced, (text) => walk(text, [...names, ...own]));
    return result === spaced ? pair : `${name}=${result}`;
  });
}

function inHeader(name: string, value: string, walk: Walk): string {
  if (plainHeader.test(name)) return value;
  if (name === 'cookie' || name === 'set-cookie') {
    const cookies = name === 'cookie' ? /(?<=^|; ?)([^=; ]+)=([^;]*)/g : /^([^=; ]+)=([^;]*)/g;
    return value.replace(cookies, (_, key: string, text: string) => `${key}=${inCookie(key, text, walk)}`);
  }
  const hasScheme = name.endsWith('authorization') || /^bearer /i.test(value);
  const [, scheme, credential] = /^(\w+) (\S+)$/.exec(hasScheme ? value : '') ?? [];
  if (credential === undefined) return walk(value, [name]);
  const [, user, password] = /^([^:]*):(.*)$/s.exec(Buffer.from(credential, 'base64').toString()) ?? [];
  if (!/^basic$/i.test(scheme!) || user === undefined)
    return `${scheme} ${walk(credential, ['authorization'])}`;
  // Some APIs take their key in place of the user.
  const login = `${walk(user, [name, password === '' ? 'apiKey' : 'username'])}:${walk(password!, [name, 'password'])}`;
  return `${scheme} ${Buffer.from(login).toString('base64')}`;
}

/** Servers differ in whether they decode a cookie, so only what a cookie cannot hold is escaped. */
function inCookie(name: string, text: string, walk: Walk): string {
  const value = decoded(text);
  const result = walk(value, [name], 'cookie');
  return result === value ? text : result.replace(/[^!-~]|[",;\\%]/gu, encodeURIComponent);
}

function inBody({ body, isBinary }: Message, type: string, walk: Walk): string {
  if (type.startsWith('multipart/form-data')) {
    const part =
      /(content-disposition: form-data; name="([^"]*)"\r\n(?:[^\r\n]+\r\n)*\r\n)([^]*?)(?=\r\n--)/gi;
    return body.replace(part, (_, head: string, name: string, value: string) => head + walk(value, [name]));
  }
  if (isBinary === true) return body;
  if (type.includes('x-www-form-urlencoded')) return inForm(body, [], walk);
  if (type.includes('graphql') && !type.includes('json')) return inGraphQl(body, walk);
  if (parsed(body) !== undefined) return inJson(body, [], walk);
  if (type.includes('html')) return inHtml(body, walk);
  return /^\S{1,2000}$/.test(body) ? walk(body, ['']) : body;
}

function inJson(text: string, outer: readonly string[], walk: Walk): string {
  let isChanged = false;
  const data = mapValues(parsed(text), (value, at) => {
    const result = walk(String(value), [...outer, ...at.filter((name) => typeof name === 'string')]);
    if (result === String(value)) return value;
    isChanged = true;
    return typeof value === 'number' && /^-?\d+$/.test(result) ? Number(result) : result;
  });
  return isChanged ? JSON.stringify(data) : text;
}

/** Finds the literals among the arguments. Each belongs to the field whose arguments began last. */
function inGraphQl(text: string, walk: Walk): string {
  let field = '';
  const part = /\b(\w+)\s*\(|\b(\w+)(\s*:\s*)("(?:\\.|[^"\\])*"|\d+\b)/g;
  return text.replace(part, (whole, called?: string, name?: string, colon?: string, literal?: string) => {
    field = called ?? field;
    const isValue = literal !== undefined && parsed(literal) !== undefined;
    return isValue ? name! + colon! + inJson(literal, [field, name!], walk) : whole;
  });
}

/** A page gives values in its hidden inputs, its `meta` tags, and the targets of its links and forms. */
function inHtml(page: string, walk: Walk): string {
  return page.replace(/<(?:input|meta|a|form)\s[^<>]*>/gi, (tag) => {
    const name = /\sname=["']?([^"'\s>]+)/.exec(tag)?.[1] ?? 'link';
    const attribute = /(\s(?:value|content|href|action)=)(["'])(.*?)\2/g;
    return tag.replace(attribute, (whole, key: string, quote: string, written: string) => {
      const value = written.replaceAll('&amp;', '&');
      const result = walk(value, [name]);
      return result === value ? whole : key + quote + result.replaceAll('&', '&amp;') + quote;
    });
  });
}

function encoded(written: string, change: (text: string) => string): string {
  const text = decoded(written);
  const result = change(text);
  return result === text ? written : encodeURIComponent(result);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function parsed(text: string): unknown {
  // Most texts are no JSON, and an error with its stack is slow.
  if (!/^\s*([[{"\d-]|true|false|null)/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
