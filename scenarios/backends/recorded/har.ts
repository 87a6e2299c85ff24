/** Reads and writes HAR files (HTTP Archive 1.2). */
import { readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import { conflictMarkerLine } from '../../../core/text/merge-conflict.ts';
import { exact } from '../../../reports/words/figures.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { isTooDeep, LEVELS_MAX, type Message } from '../../programs/services/journeys/fields.ts';
import { requestOf, requestParts, responseOf, responseParts, text } from './har-parts.ts';

/** The traffic that no replay can send. */
const unrecorded = [
  'WebSockets',
  'streams of events',
  'requests of HTTP/2',
  'connections without HTTP',
  'bodies of more than 1 MB',
] as const;
export type Unrecorded = (typeof unrecorded)[number];

export interface Exchange {
  readonly origin: string;
  readonly method: string;
  readonly request: Message;
  /** 0: there was no response. */
  readonly status: number;
  readonly response: Message;
  /** The process that served it, if `record` knows that. Each process of a test may have its own data. */
  readonly source: string;
  readonly leftOut?: Unrecorded;
  /** For each body that is missing: `the request body, because …`. */
  readonly losses?: readonly string[];
}

export interface Recording {
  readonly exchanges: readonly Exchange[];
  /** Whether `record` has replaced its secrets. */
  readonly isClean: boolean;
  /** The number of its entries that are no requests. */
  readonly unreadable: number;
}

export const MEGABYTES_MAX = 250;
/** Marks a file that `record` has written. */
const CREATOR = 'stormglass record';

const entrySchema = z.object({
  startedDateTime: text,
  _source: text,
  _leftOut: z.enum(unrecorded).optional().catch(undefined),
  request: requestParts.extend({
    method: z.string().regex(/^[a-z]+$/i),
    url: z.string().refine((url) => /^(http|ws)s?:/i.test(url) && URL.canParse(url)),
  }),
  response: responseParts.extend({ status: z.number().catch(0) }),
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
    const marker = conflictMarkerLine(decodeText(bytes));
    if (marker !== null)
      refuse(place, `it has a merge conflict at line ${marker}`, "Keep one side's file, or record again.");
    // The parser's message would quote the file, which may hold a secret.
    refuse(place, 'it is not valid JSON, and may be cut off', 'Export it again.');
  }
  const log = fileSchema.safeParse(data).data?.log;
  if (log === undefined) refuse(place, 'this is no HAR file: it has no list log.entries', 'Name a HAR file.');
  const exchanges = exchangesOf(log.entries, dirname(file));
  return {
    exchanges,
    isClean: log.creator?.name === CREATOR,
    unreadable: log.entries.length - exchanges.length,
  };
}

/** Such a body could not be searched for secrets. @throws CannotRun `BAD_RECORDING` */
export function checkLevels(place: string, exchanges: readonly Exchange[]): void {
  for (const { method, request, response } of exchanges) {
    const side = isTooDeep(request.body) ? 'request' : isTooDeep(response.body) ? 'response' : undefined;
    // The rest of the path may hold a secret.
    const start = /^(\/[a-z\d_-]{0,15}(?=[/?]|$))*/.exec(request.target)![0];
    if (side !== undefined)
      refuse(
        place,
        `the ${side} body of ${method} ${start} has more than ${exact(LEVELS_MAX)} levels`,
        'Leave that request out of the recording.',
      );
  }
}

/**
 * In the order in which they began. Entries that are no requests are left out.
 * @param folder where the files with their bodies are
 */
export function exchangesOf(entries: readonly unknown[], folder?: string): readonly Exchange[] {
  const valid = entries.flatMap((entry) => entrySchema.safeParse(entry).data ?? []);
  const hasTimes = valid.every(({ startedDateTime }) => Date.parse(startedDateTime) >= 0);
  if (hasTimes) valid.sort((a, b) => Date.parse(a.startedDateTime) - Date.parse(b.startedDateTime));
  return valid.map((entry) => exchangeOf(entry, folder));
}

function exchangeOf(entry: Entry, folder: string | undefined): Exchange {
  const url = new URL(entry.request.url);
  const { status } = entry.response;
  const request = requestOf(entry.request, url, folder);
  const response = responseOf(entry.response, folder);
  const leftOut = entry._leftOut ?? streamOf(url, status, request.message, response.message);
  const losses = Object.entries({ request, response }).flatMap(([side, { loss }]) =>
    loss === undefined ? [] : `the ${side} body, because ${loss}`,
  );
  return {
    origin: url.origin,
    method: entry.request.method.toUpperCase(),
    request: request.message,
    // The replay has no cache, and gets the whole response.
    status: status === 304 ? 200 : Math.max(0, status),
    response: response.message,
    source: entry._source,
    ...(leftOut !== undefined && { leftOut }),
    ...(losses.length > 0 && { losses }),
  };
}

function streamOf(url: URL, status: number, request: Message, response: Message): Unrecorded | undefined {
  const isStream = ({ headers }: Message, header: string): boolean =>
    headers.some(([name, value]) => name === header && value.startsWith('text/event-stream'));
  if (url.protocol.startsWith('ws') || status === 101) return 'WebSockets';
  return isStream(response, 'content-type') || (status <= 0 && isStream(request, 'accept'))
    ? 'streams of events'
    : undefined;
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
