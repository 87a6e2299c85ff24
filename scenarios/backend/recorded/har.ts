/** Reads and writes HAR files (HTTP Archive 1.2). */
import { readFileSync, statSync } from 'node:fs';
import { z } from 'zod';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { Header, Message } from '../services/journeys/fields.ts';

export interface Exchange {
  readonly origin: string;
  readonly method: string;
  readonly request: Message;
  /** 0: there was no response. */
  readonly status: number;
  readonly response: Message;
  /** The process that served it, if `record` knows that. Each process of a test may have its own data. */
  readonly source: string;
}

export interface Recording {
  readonly exchanges: readonly Exchange[];
  /** Whether `record` has replaced its secrets. */
  readonly isClean: boolean;
}

export const MEGABYTES_MAX = 250;
/** Marks a file that `record` has written. */
const CREATOR = 'stormglass record';
/** These headers belong to one connection, or to the cache of one browser. */
const ownHeader =
  /^(:.*|host|connection|keep-alive|upgrade|te|expect|priority|proxy-.*|sec-.*|if-(none-match|modified-since)|(accept|content|transfer)-encoding|content-length)$/;

const text = z.string().catch('');
const pairs = z.array(z.object({ name: z.string(), value: text })).catch([]);
const content = { mimeType: text, text, encoding: text };
const entrySchema = z.object({
  startedDateTime: text,
  _source: text,
  request: z.object({
    method: z.string().regex(/^[a-z]+$/i),
    url: z.string().refine((url) => /^https?:/i.test(url) && URL.canParse(url)),
    headers: pairs,
    postData: z
      .object({ ...content, params: pairs })
      .optional()
      .catch(undefined),
  }),
  response: z.object({
    status: z.number().catch(0),
    headers: pairs,
    content: z.object(content).optional().catch(undefined),
  }),
});
const fileSchema = z.object({
  log: z.object({
    creator: z.object({ name: text }).optional().catch(undefined),
    entries: z.array(z.unknown()),
  }),
});
type Entry = z.infer<typeof entrySchema>;

export function refuse(place: string, what: string, next: string): never {
  throw new CannotRun('BAD_RECORDING', `${place}: ${what}.`, next);
}

/** @throws CannotRun `BAD_RECORDING` */
export function readHar(file: string): Recording {
  const place = shownPath(file);
  const megabytes = Math.ceil(statSync(file).size / 1e6);
  if (megabytes > MEGABYTES_MAX)
    refuse(
      place,
      `it has ${megabytes} MB, and the limit is ${MEGABYTES_MAX}`,
      'Export only the requests of your API.',
    );
  const bytes = readFileSync(file);
  if (bytes.toString('latin1', 0, 2) === 'PK')
    refuse(place, 'this is a ZIP archive', "Record with content: 'embed', into a file that ends in .har.");
  let data: unknown;
  try {
    data = JSON.parse(decodeText(bytes));
  } catch {
    // The parser's message would quote the file, which may hold a secret.
    refuse(place, 'it is not valid JSON, and may be cut off', 'Export it again.');
  }
  const log = fileSchema.safeParse(data).data?.log;
  if (log === undefined) refuse(place, 'this is no HAR file: it has no list log.entries', 'Name a HAR file.');
  return { exchanges: exchangesOf(log.entries), isClean: log.creator?.name === CREATOR };
}

/** In the order in which they began. Entries that are no requests of HTTP are left out. */
export function exchangesOf(entries: readonly unknown[]): readonly Exchange[] {
  const valid = entries.flatMap((entry) => entrySchema.safeParse(entry).data ?? []);
  const hasTimes = valid.every(({ startedDateTime }) => Date.parse(startedDateTime) >= 0);
  if (hasTimes) valid.sort((a, b) => Date.parse(a.startedDateTime) - Date.parse(b.startedDateTime));
  return valid.map(exchangeOf);
}

function exchangeOf({ request, response, _source: source }: Entry): Exchange {
  const { origin, pathname, search } = new URL(request.url);
  const { postData } = request;
  const form = new URLSearchParams(
    postData?.params.map(({ name, value }): [string, string] => [name, value]),
  );
  // Some tools give a form only as its fields.
  const isForm = postData?.text === '' && postData.mimeType.includes('urlencoded');
  const sent = messageOf(request.headers, isForm ? { ...postData, text: String(form) } : postData);
  return {
    origin,
    method: request.method.toUpperCase(),
    request: { ...sent, target: pathname + search },
    // The replay has no cache, and gets the whole response.
    status: response.status === 304 ? 200 : Math.max(0, response.status),
    response: messageOf(response.headers, response.content),
    source,
  };
}

function messageOf(given: Entry['request']['headers'], content: Entry['response']['content']): Message {
  const headers = given
    // Firefox and Playwright join several cookies with line breaks.
    .flatMap(({ name, value }) => value.split('\n').map((one): Header => [name.toLowerCase(), one.trim()]))
    .filter(([name]) => /^[\w!#$%&'*+.^`|~-]+$/.test(name) && !ownHeader.test(name));
  // HTTP/2 sends each cookie as a header of its own.
  const cookie = headers.flatMap(([name, value]) => (name === 'cookie' ? [value] : [])).join('; ');
  const lacksType = Boolean(content?.mimeType) && headers.every(([name]) => name !== 'content-type');
  return {
    target: '',
    headers: [
      ...headers.filter(([name]) => name !== 'cookie' && name !== 'referer'),
      // The address of a page may hold a token, and the replay has no use for it.
      ...(headers.some(([name]) => name === 'referer') ? [['referer', '/'] as const] : []),
      ...(cookie === '' ? [] : [['cookie', cookie] as const]),
      ...(lacksType && content!.text !== '' ? [['content-type', content!.mimeType] as const] : []),
    ],
    ...bodyOf(content),
  };
}

function bodyOf(content: Entry['response']['content']): Pick<Message, 'body' | 'isBinary'> {
  if (content?.encoding !== 'base64') return { body: content?.text ?? '' };
  const bytes = Buffer.from(content.text, 'base64');
  const body = bytes.toString();
  return body.includes('\ufffd') ? { body: bytes.toString('latin1'), isBinary: true } : { body };
}

/** The text of a clean file. It has no times, so that the same recording gives the same text. */
export function harText(exchanges: readonly Exchange[], version: string): string {
  const common = { httpVersion: 'HTTP/1.1', cookies: [], headersSize: -1, bodySize: -1 };
  const headersOf = ({ headers }: Message) => headers.map(([name, value]) => ({ name, value }));
  const contentOf = ({ headers, body, isBinary }: Message) => ({
    mimeType: headers.find(([name]) => name === 'content-type')?.[1] ?? '',
    ...(isBinary
      ? { text: Buffer.from(body, 'latin1').toString('base64'), encoding: 'base64' }
      : { text: body }),
  });
  const entries = exchanges.map(({ origin, method, request, status, response, source }, i) => ({
    startedDateTime: new Date(i).toISOString(),
    time: 0,
    ...(source !== '' && { _source: source }),
    request: {
      method,
      url: origin + request.target,
      headers: headersOf(request),
      queryString: [],
      ...(request.body !== '' && { postData: contentOf(request) }),
      ...common,
    },
    response: {
      status,
      statusText: '',
      headers: headersOf(response),
      content: { size: response.body.length, ...contentOf(response) },
      redirectURL: '',
      ...common,
    },
    cache: {},
    timings: { send: 0, wait: 0, receive: 0 },
  }));
  return `${JSON.stringify({ log: { version: '1.2', creator: { name: CREATOR, version }, entries } }, null, 2)}\n`;
}
