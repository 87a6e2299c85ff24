/** Headers and lengths of messages, as nghttp2 checks them for Node. */
import type { Header } from './hpack.ts';

/** Node's library separates names, values and flags so. */
const END = '\0';
/** Such a header must not be kept in tables for compression. */
const SENSITIVE = 1;

/** The end that gets this block refuses its message. */
export const INVALID_BLOCK = `:${END.repeat(3)}`;

/** HTTP does not allow control characters, nor spaces at the ends. Node ignores such headers … */

const notAllowed = /^[ \t]|[ \t]$|[\0-\x08\x0a-\x1f\x7f]/;

/** … but not if they stand for the first line of earlier versions. */
const isPseudo = /^:(method|scheme|authority|path|status|protocol)$/;
const spaceInPath = /[\0- \x7f]/;

export interface Headers {
  /** Names, each followed by its value. */
  readonly list: readonly string[];
  readonly sensitive: readonly string[];
  /** As RFC 9113 counts it for limits. */
  readonly size: number;
  /** The message must be refused. */
  readonly isInvalid: boolean;
}

/** @returns the text of all headers. If one contains a NUL, the other end refuses what this makes of it */
export function blockOf([text, count]: readonly [text: string, count: number]): string {
  const ends = text.split(END).length - 1;
  const sensitive = text.split(`${END}\x01`).length - 1;
  return ends + sensitive === count * 3 ? text : INVALID_BLOCK;
}

/** The block in which Node's library would have these headers. */
export function plainBlockOf(headers: readonly Header[]): string {
  const texts = headers.map(({ name, value, isSensitive }) =>
    [name, value, String.fromCharCode(isSensitive ? SENSITIVE : 0)].join(END),
  );
  return blockOf([texts.join(''), headers.length]);
}

/** The reverse of `plainBlockOf`. */
export function headersOfPlain(block: string): Header[] {
  return [...block.matchAll(/([^\0]*)\0([^\0]*)\0(.)/gs)].map(([, name = '', value = '', flag = '']) => ({
    name,
    value,
    isSensitive: flag.charCodeAt(0) === SENSITIVE,
  }));
}

/** Compression could reveal it, so nghttp2 treats it as sensitive. */
function isGuessable(name: string, value: string): boolean {
  return name === 'authorization' || (name === 'cookie' && value.length < 20);
}

/** @returns null: it is no block of plain headers */
export function headersIn(block: string): Headers | null {
  const list: string[] = [];
  const sensitive: string[] = [];
  let size = 0;
  let isInvalid = false;
  for (let at = 0; at < block.length;) {
    const middle = block.indexOf(END, at);
    const end = block.indexOf(END, middle + 1);
    if (middle < 0 || end < 0 || end + 1 === block.length) return null;
    const name = block.slice(at, middle);
    const value = block.slice(middle + 1, end);
    at = end + 2;
    const isBad = notAllowed.test(value) || (name === ':path' && spaceInPath.test(value));
    if (name.startsWith(':') && (isBad || !isPseudo.test(name))) isInvalid = true;
    if (name === '' || isBad) continue;
    list.push(name, value);
    size += name.length + value.length + 32;
    if (block.charCodeAt(end + 1) === SENSITIVE || isGuessable(name, value)) sensitive.push(name);
  }
  return { list, sensitive, size, isInvalid };
}

export function valueOf({ list }: Headers, name: string): string | undefined {
  const at = list.findIndex((one, i) => i % 2 === 0 && one === name);
  return at < 0 ? undefined : list[at + 1];
}

/** Checks that a body is as long as its headers say. */
export class BodyCheck {
  /** A response to HEAD has no body. */
  readonly #isToHead: boolean;
  #expected: number | null = null;
  #received = 0;

  constructor(isToHead: boolean) {
    this.#isToHead = isToHead;
  }
  begin(headers: Headers): void {
    const status = valueOf(headers, ':status');
    const length = valueOf(headers, 'content-length');
    if (status?.startsWith('1') === true) return;
    if (this.#isToHead || status === '204' || status === '304') this.#expected = 0;
    else if (length !== undefined && /^\d+$/.test(length)) this.#expected = Number(length);
  }
  /** @returns whether it may be so long */
  takes(length: number): boolean {
    this.#received += length;
    return this.#expected === null || this.#received <= this.#expected;
  }
  get isComplete(): boolean {
    return this.#expected === null || this.#received === this.#expected;
  }
}

export function isHead(block: string): boolean {
  return block.includes(`:method${END}HEAD${END}`);
}
