/**
 * Finds the values in a request or a response, and replaces them. One walk serves to link a recording, to
 * clean it and to replay it, so all three see the same fields.
 */
import { jsonIn, percentDecoded } from '../../../../core/text/plain-data.ts';
import { mapValues, valueAt, type Place } from '../clients/response-values.ts';
import { kindOfBase64, withEntities, withoutEntities } from './encodings.ts';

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
  /** `text`: it stands inside a text, and only `in-texts.ts` finds it. */
  readonly place: 'path' | 'query' | 'header' | 'cookie' | 'body' | 'text';
  /** The names that lead to it, its own last: `['data', 'user', 'id']`. In a path: the segment before it. */
  readonly names: readonly string[];
  readonly value: string;
  /** A name that stands beside it: `password` in `{ name: 'password', value: … }`. */
  readonly label?: string;
}

/** Returns the new value of a field, or its old one. */
export type Replace = (field: Field) => string;

/** The same within one part of a message. */
type Walk = (
  text: string,
  names: readonly string[],
  more?: Partial<Pick<Field, 'place' | 'label'>>,
) => string;

/** JSON with more levels counts as text, because a walk through it would overflow the stack. */
export const LEVELS_MAX = 1_000;
/** The walk looks for fields inside a text only if at most so many names lead to it. */
const DEPTH_MAX = 20;
/** Marks a text that is a number in its JSON. No text has this character. */
const LONG_NUMBER = '\uffff';
const markedNumber = /"\uffff(-?\d+)"/g;
const idList = /^[\w-]+(,[\w-]+)+$/;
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
    const walk: Walk = (value, names, more) => {
      const whole = replace({ place: usual, names, value, ...more });
      if (whole !== value || names.length > DEPTH_MAX) return whole;
      // Stored links count the fields of a response, so only a request gets these further ones.
      if (message.target !== '' && idList.test(value) && /\d/.test(value))
        return value.replace(/[^,]+/g, (one) => walk(one, names, more));
      return inNested(value, names, walk);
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
  if (isJsonInBase64(text)) return inBase64(text, names, walk);
  if (names.at(-1) === 'query' && text.includes('{')) return inGraphQl(text, walk);
  return /^(\/|\w+:\/\/|[\w.-]+\?\w+=)\S*$/.test(text) ? inUrl(text, names, walk) : text;
}

export function isJsonInBase64(text: string): boolean {
  return /^eyJ[\w+/-]+=*$/.test(text) && parsed(Buffer.from(text, 'base64').toString()) !== undefined;
}

function inBase64(text: string, names: readonly string[], walk: Walk): string {
  const json = Buffer.from(text, 'base64').toString();
  const result = inJson(json, names, walk);
  return result === json ? text : Buffer.from(result).toString(kindOfBase64(text));
}

function inUrl(url: string, names: readonly string[], walk: Walk): string {
  const [, origin = '', path = '', rest = ''] = /^(\w+:\/\/[^/?#]*)?([^?#]*)(.*)$/s.exec(url)!;
  const segments = path
    .split('/')
    .map((one, i, all) =>
      one === '' ? one : encoded(one, (text) => walk(text, [...names, all[i - 1] ?? ''], { place: 'path' })),
    );
  // OAuth puts a form into the fragment, too.
  return origin + segments.join('/') + rest.replace(/(?<=[?#])[^#]+/g, (form) => inForm(form, names, walk));
}

function inForm(form: string, names: readonly string[], walk: Walk): string {
  return form.replace(/(?<=^|&)([^&=]+)=([^&]*)/g, (pair, name: string, value: string) => {
    const spaced = value.replaceAll('+', '%20');
    const own = percentDecoded(name)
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
  const value = percentDecoded(text);
  const result = walk(value, [name], { place: 'cookie' });
  return result === value ? text : result.replace(/[^!-~]|[",;\\%]/gu, encodeURIComponent);
}

function inBody({ body, isBinary }: Message, type: string, walk: Walk): string {
  if (type.startsWith('multipart/form-data')) {
    const part =
      /(content-disposition: ?form-data; ?name=("[^"]*"|[^\s;"]+)\r?\n(?:[^\r\n]+\r?\n)*\r?\n)([^]*?)(?=\r?\n--)/gi;
    return body.replace(
      part,
      (_, head: string, name: string, value: string) => head + walk(value, [name.replaceAll('"', '')]),
    );
  }
  if (isBinary === true) return body;
  if (type.includes('x-www-form-urlencoded')) return inForm(body, [], walk);
  if (type.includes('graphql') && !type.includes('json')) return inGraphQl(body, walk);
  if (parsed(body) !== undefined) return inJson(body, [], walk);
  if (type.includes('html')) return inHtml(body, walk);
  if (type.includes('xml') || body.startsWith('<?xml')) return inXml(body, walk);
  return /^\S{1,2000}$/.test(body) ? walk(body, ['']) : body;
}

function inJson(text: string, outer: readonly string[], walk: Walk): string {
  let isChanged = false;
  const data = parsed(withLongNumbersAsTexts(text));
  const replace = (value: string | number, at: Place): string | number => {
    const names = [...outer, ...at.filter((name) => typeof name === 'string')];
    const isNumber = typeof value === 'number' || value.startsWith(LONG_NUMBER);
    const written = String(value).replace(LONG_NUMBER, '');
    const result = walk(written, names, labelAt(data, at));
    if (result === written) return value;
    isChanged = true;
    return isNumber && /^-?(0|[1-9]\d*)$/.test(result) ? LONG_NUMBER + result : result;
  };
  const changed = mapValues(data, replace, { depth: LEVELS_MAX, items: Infinity });
  return isChanged ? JSON.stringify(changed).replace(markedNumber, '$1') : text;
}

/** The ids of Shopify and its kind have more digits than a number of JavaScript keeps. */
function withLongNumbersAsTexts(json: string): string {
  if (!/[:[,]\s*-?\d{16}/.test(json)) return json;
  const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
  return json.replace(stringOrNumber, (one) => (/^-?\d{16,}$/.test(one) ? `"${LONG_NUMBER}${one}"` : one));
}

/** For a value in `{ name: 'password', value: … }` or `['password', …]`. */
function labelAt(data: unknown, at: Place): Pick<Field, 'label'> {
  const own = at.at(-1);
  if (own !== 1 && !/^(value|val|content)$/i.test(String(own))) return {};
  const holder = valueAt(data, at.slice(0, -1)) as object;
  const isPair = Array.isArray(holder) && holder.length === 2 && typeof at.at(-2) === 'number';
  const named = /^(name|key|field|id)$/i;
  const entries = Array.isArray(holder) ? [] : Object.entries(holder);
  const beside = entries.find(([name]) => named.test(name)) ?? entries.find(([name]) => /^type$/i.test(name));
  const label: unknown = isPair ? holder[0] : beside?.[1];
  return typeof label === 'string' ? { label } : {};
}

/** Each element that holds only text is a field, and so is each attribute. */
function inXml(text: string, walk: Walk): string {
  const inValue = (written: string, name: string, label: string | undefined): string => {
    const value = /^<!\[CDATA\[(.*)\]\]>$/s.exec(written)?.[1] ?? withoutEntities(written);
    const isLabel = /^(name|key|type)$/i.test(name);
    const result = walk(value, [name], label === undefined || isLabel ? {} : { label });
    return result === value ? written : withEntities(result);
  };
  const element =
    /<(?:[\w-]+:)?([\w.-]+)(?:\s[^<>]*)?>(?:(<!\[CDATA\[(?:(?!<!\[CDATA\[)[^]){0,100000}?\]\]>|[^<]+)(?=<\/))?/g;
  return text.replace(element, (whole, name: string, content: string = '') => {
    const tag = whole.slice(0, whole.length - content.length);
    const label = /\s(?:name|key|type)=["']([\w.-]+)/i.exec(tag)?.[1];
    const head = tag.replace(
      /(\s(?!xmlns)(?:[\w-]+:)?([\w.-]+)=(["']))(.*?)\3/gs,
      (_, before: string, key: string, quote: string, value: string) =>
        before + inValue(value, key, label) + quote,
    );
    return content.trim() === '' ? head + content : head + inValue(content, name, label);
  });
}

/** Finds the literals among the arguments. Each belongs to the field whose arguments began last. */
function inGraphQl(text: string, walk: Walk): string {
  let field = '';
  const part = /\b(\w+)\s*\(|\b(\w+)(\s*:\s*)("""[^"]*"""|"(?:\\.|[^"\\])*"|\d+\b)/g;
  return text.replace(part, (whole, called?: string, name?: string, colon?: string, literal?: string) => {
    field = called ?? field;
    const json = literal?.startsWith('"""') === true ? JSON.stringify(literal.slice(3, -3)) : (literal ?? '');
    const result = parsed(json) === undefined ? json : inJson(json, [field, name!], walk);
    return result === json ? whole : name! + colon! + result;
  });
}

/** A page gives values in its inputs, its `meta` tags, and the targets of its links and forms. */
function inHtml(page: string, walk: Walk): string {
  const inValue = (written: string, tag: string): string => {
    const name = /\sname=["']?([^"'\s>]+)/.exec(tag)?.[1] ?? 'link';
    const value = withoutEntities(written);
    const result = walk(value, [name], /\stype=["']?password/i.test(tag) ? { label: 'password' } : {});
    return result === value ? written : withEntities(result);
  };
  const attribute = /(?<=\s(?:value|content|href|action)=)(?:(["'])(.*?)\1|([^\s"'>]+))/g;
  return page
    .replace(/<(?:input|meta|a|form)\s[^<>]*>/gi, (tag) =>
      tag.replace(
        attribute,
        (_, quote: string = '', quoted?: string, bare?: string) =>
          quote + inValue(quoted ?? bare!, tag) + quote,
      ),
    )
    .replace(/(<textarea\s[^<>]*>)([^<]+)/gi, (_, tag: string, text: string) => tag + inValue(text, tag));
}

function encoded(written: string, change: (text: string) => string): string {
  const text = percentDecoded(written);
  const result = change(text);
  return result === text ? written : encodeURIComponent(result);
}

export function parsed(text: string): unknown {
  // Most texts are no JSON, and an error with its stack is slow.
  if (!/^\s*([[{"\d-]|true|false|null)/.test(text)) return undefined;
  return isTooDeep(text) ? undefined : jsonIn(text);
}

/** Whether a text is JSON with more than `LEVELS_MAX` levels. */
export function isTooDeep(text: string): boolean {
  if (text.length <= LEVELS_MAX || !/^\s*[[{]/.test(text)) return false;
  let level = 0;
  let isInString = false;
  for (let at = 0; at < text.length && level <= LEVELS_MAX; at += 1) {
    const character = text[at];
    if (character === '"') isInString = !isInString;
    else if (isInString) at += Number(character === '\\');
    else if (character === '[' || character === '{') level += 1;
    else if (character === ']' || character === '}') level -= 1;
  }
  return level > LEVELS_MAX;
}
