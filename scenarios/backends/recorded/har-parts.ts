/** Assembles a request or a response from a HAR entry, whose parts each tool stores in different places. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { z } from 'zod';
import type { Header, Message } from '../../programs/services/journeys/fields.ts';

/** These headers belong to one connection, or to the cache of one browser. */
const ownHeader =
  /^(:.*|host|connection|keep-alive|upgrade|te|expect|priority|proxy-.*|sec-.*|if-(none-match|modified-since)|(accept|content|transfer)-encoding|content-length)$/;
/** Safari joins cookies with commas. The comma in a date has no `name=` behind it. */
const betweenCookies = /, (?=[^\s=;,]+=)/;
const BOUNDARY = 'stormglass-boundary';
const FILE_BYTES_MAX = 50_000_000;

export const text = z.string().catch('');
const pair = z.object({ name: z.string(), value: text });
export const pairs = z.array(pair).catch([]);
/** Playwright keeps a body in `_file`. */
const contentSchema = z.object({
  mimeType: text,
  text,
  encoding: text,
  _file: text,
  size: z.number().catch(0),
  params: z.array(pair.extend({ fileName: text, contentType: text })).catch([]),
});
const content = contentSchema.optional().catch(undefined);
export const requestParts = z.object({
  headers: pairs,
  cookies: pairs,
  queryString: pairs,
  bodySize: z.number().catch(0),
  postData: content,
});
export const responseParts = z.object({ headers: pairs, cookies: pairs, redirectURL: text, content });

type Pair = z.infer<typeof pair>;
type Content = z.infer<typeof contentSchema>;
type Body = Pick<Message, 'body' | 'isBinary'>;

export interface Joined {
  readonly message: Message;
  /** Why its body is missing, or is not whole. */
  readonly loss: string | undefined;
}

/** @param folder that of the HAR file. Undefined: the entry has none */
export function requestOf(parts: z.infer<typeof requestParts>, url: URL, folder?: string): Joined {
  const { postData, bodySize } = parts;
  const given = headersOf(parts.headers);
  // HTTP/2 sends each cookie as a header of its own.
  const written = valuesOf(given, 'cookie').flatMap((one) => one.split(/; */));
  const cookie = [...written, ...missingIn(written, parts.cookies)].join('; ');
  const { type, loss, ...body } = sentBody(postData, valuesOf(given, 'content-type')[0], folder);
  const headers: Header[] = [
    ...given.filter(([name]) => !/^(cookie|referer)$/.test(name)),
    // The address of a page may hold a token, and the replay has no use for it.
    ...(valuesOf(given, 'referer').length > 0 ? [['referer', '/'] as const] : []),
    ...(cookie === '' ? [] : [['cookie', cookie] as const]),
    ...(url.username === '' || valuesOf(given, 'authorization').length > 0 ? [] : [loginIn(url)]),
  ];
  const isMissing = body.body === '' && bodySize > 0;
  return {
    message: { target: targetOf(url, parts.queryString), headers: withType(headers, type, body), ...body },
    loss: loss ?? (isMissing ? 'the file does not have it' : undefined),
  };
}

export function responseOf(parts: z.infer<typeof responseParts>, folder?: string): Joined {
  const { content, redirectURL } = parts;
  const given = headersOf(parts.headers).flatMap(([name, value]) =>
    name === 'set-cookie'
      ? value.split(betweenCookies).map((one): Header => [name, one])
      : [[name, value] as const],
  );
  const lacksLocation = redirectURL !== '' && valuesOf(given, 'location').length === 0;
  const headers = [
    ...given,
    ...missingIn(valuesOf(given, 'set-cookie'), parts.cookies).map((one): Header => ['set-cookie', one]),
    ...(lacksLocation ? [['location', redirectURL] as const] : []),
  ];
  const { loss, ...body } = storedBody(content, folder);
  const type = valuesOf(given, 'content-type')[0] ?? content?.mimeType ?? '';
  const isMissing = body.body === '' && (content?.size ?? 0) > 0;
  return {
    message: { target: '', headers: withType(headers, type, body), ...body },
    loss: loss ?? (isMissing ? 'the file does not have it' : undefined),
  };
}

function headersOf(given: readonly Pair[]): readonly Header[] {
  return given
    // Firefox and Playwright join several cookies with line breaks.
    .flatMap(({ name, value }) => value.split('\n').map((one): Header => [name.toLowerCase(), one.trim()]))
    .filter(([name]) => /^[\w!#$%&'*+.^`|~-]+$/.test(name) && !ownHeader.test(name));
}

function valuesOf(headers: readonly Header[], wanted: string): readonly string[] {
  return headers.flatMap(([name, value]) => (name === wanted ? [value] : []));
}

/** The cookies of the list that no header has, each as `name=value`. */
function missingIn(written: readonly string[], listed: readonly Pair[]): readonly string[] {
  return listed
    .filter(({ name }) => !written.some((one) => one.startsWith(`${name}=`)))
    .map(({ name, value }) => `${name}=${value}`);
}

function withType(headers: readonly Header[], type: string, { body }: Body): readonly Header[] {
  if (valuesOf(headers, 'content-type').length > 0)
    return headers.map(([name, value]) => [name, name === 'content-type' ? type : value]);
  return type === '' || body === '' ? headers : [...headers, ['content-type', type]];
}

function loginIn({ username, password }: URL): Header {
  return ['authorization', `Basic ${btoa(unescape(`${username}:${password}`))}`];
}

function targetOf({ pathname, search, searchParams }: URL, listed: readonly Pair[]): string {
  // Chrome lists the names as they are written, and Firefox decodes them.
  const isWritten = (name: string): boolean => searchParams.has(name) || search.includes(name);
  const more = formOf(listed.filter(({ name }) => !isWritten(name)));
  return pathname + search + (more === '' ? '' : `${search === '' ? '?' : '&'}${more}`);
}

function formOf(fields: readonly Pair[]): string {
  return String(new URLSearchParams(fields.map(({ name, value }): [string, string] => [name, value])));
}

/** Some tools give a form only as its fields. */
function sentBody(
  content: Content | undefined,
  ofHeader: string | undefined,
  folder: string | undefined,
): Body & { readonly type: string; readonly loss?: string } {
  const stored = storedBody(content, folder);
  const type = ofHeader ?? content?.mimeType ?? '';
  const fields = content?.params ?? [];
  const isMultipart = /^multipart\/form-data/i.test(type);
  if (stored.body !== '' || fields.length === 0) {
    const boundary = isMultipart && !/boundary=/i.test(type) ? /^--(\S+)/.exec(stored.body)?.[1] : undefined;
    return { ...stored, type: boundary === undefined ? type : `${type}; boundary=${boundary}` };
  }
  if (!isMultipart) return { body: formOf(fields), type: type || 'application/x-www-form-urlencoded' };
  const isEmptyFile = fields.some(({ fileName, value }) => fileName !== '' && value === '');
  return {
    body: `${fields.map(partOf).join('')}--${BOUNDARY}--\r\n`,
    type: `multipart/form-data; boundary=${BOUNDARY}`,
    ...(isEmptyFile && { loss: 'the file has only the name of an upload' }),
  };
}

function partOf({ name, value, fileName, contentType }: Content['params'][number]): string {
  const quoted = (word: string): string => `"${word.replace(/["\r\n]/g, encodeURIComponent)}"`;
  const file = fileName === '' ? '' : `; filename=${quoted(fileName.replace(/.*[\\/]/, ''))}`;
  const type = contentType === '' ? '' : `\r\nContent-Type: ${contentType}`;
  return `--${BOUNDARY}\r\nContent-Disposition: form-data; name=${quoted(name)}${file}${type}\r\n\r\n${value}\r\n`;
}

function storedBody(
  content: Content | undefined,
  folder: string | undefined,
): Body & { readonly loss?: string } {
  const { text = '', encoding, _file: file = '' } = content ?? {};
  if (text !== '' || file === '' || folder === undefined)
    return encoding === 'base64' ? bodyOf(Buffer.from(text, 'base64')) : { body: text };
  const read = attached(file, folder);
  return typeof read === 'string' ? { body: '', loss: `its file ${file} ${read}` } : bodyOf(read);
}

/**
 * A HAR file may come from anybody, and must not get other files of the user into a recording.
 * @returns the content, or why there is none
 */
function attached(file: string, folder: string): Buffer | string {
  try {
    const real = realpathSync(resolve(folder, file));
    const inside = relative(realpathSync(folder), real);
    if (inside.split(sep)[0] === '..' || isAbsolute(inside)) return 'is outside the folder of the HAR file';
    const stats = statSync(real);
    if (!stats.isFile()) return 'is no regular file';
    return stats.size > FILE_BYTES_MAX ? `has more than ${FILE_BYTES_MAX / 1e6} MB` : readFileSync(real);
  } catch (error) {
    return `cannot be read (${(error as NodeJS.ErrnoException).code})`;
  }
}

function bodyOf(bytes: Buffer): Body {
  const body = bytes.toString();
  return body.includes('\ufffd') ? { body: bytes.toString('latin1'), isBinary: true } : { body };
}
