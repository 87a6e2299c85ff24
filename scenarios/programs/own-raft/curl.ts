/** Reads a command line of curl as a request, because a README usually gives its requests in that form. */
// The package's main entry changes the type of `Array.join` for all files.
import parse from 'shell-quote/parse.js';

export interface CurlRequest {
  readonly method: string;
  readonly url: string;
  readonly body: string | null;
  /** By their names in lower case. */
  readonly headers: { readonly [name: string]: string };
}

const dataOption = /^(-d|--data(-raw|-binary|-ascii|-urlencode)?|--json)$/;
/** These change only what curl prints, or how patient it is. */
const harmlessFlag =
  /^(-[sSivfkLgN#]+|--(silent|show-error|include|verbose|fail(-with-body)?|insecure|location|globoff|compressed|post30\d))$/;
const harmlessOption = /^(-[mow]|--(max-time|connect-timeout|output|write-out|max-redirs))$/;

/** @returns the request, or what is wrong with it, as the rest of a sentence */
export function parseCurl(line: string): CurlRequest | string {
  const words = wordsOf(line)?.slice(1);
  if (words === undefined) return 'has a ${…} that a shell cannot read';
  const headers: { [name: string]: string } = {};
  const data: string[] = [];
  let method: string | undefined;
  let url: string | undefined;
  let isQuery = false;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, option = word, attached] = /^(-[XHdu]|--[\w-]+(?==))=?(.+)$/s.exec(word) ?? [];
    const value = (): string => attached ?? words.shift() ?? '';
    if (/^(-[sSivfkL]*X|--request)$/.test(option)) method = value().toUpperCase();
    else if (/^(-H|--header)$/.test(option)) {
      const [name = '', text = ''] = value().split(/:\s*(.*)/s);
      headers[name.toLowerCase()] = text;
    } else if (/^(-u|--user)$/.test(option))
      headers['authorization'] = `Basic ${Buffer.from(value()).toString('base64')}`;
    else if (dataOption.test(option)) {
      data.push(value());
      if (option === '--json') headers['content-type'] ??= 'application/json';
    } else if (/^(-G|--get)$/.test(option)) isQuery = true;
    else if (harmlessOption.test(option)) value();
    else if (option === '--url' || (!option.startsWith('-') && url === undefined))
      url = option === '--url' ? value() : option;
    else if (!option.startsWith('-'))
      return `has a second URL, ${option}. Put a body with spaces into quotes`;
    else if (!harmlessFlag.test(option))
      return `has the option ${option} of curl, which Stormglass does not read`;
  }
  if (url === undefined) return 'is a line of curl without a URL';
  if (data.some((one) => one.startsWith('@'))) return 'reads its body from a file. Write the body itself';
  const body = data.length === 0 ? null : data.join('&');
  if (isQuery && body !== null)
    return {
      method: method ?? 'GET',
      url: `${url}${url.includes('?') ? '&' : '?'}${body}`,
      body: null,
      headers,
    };
  if (body !== null) headers['content-type'] ??= 'application/x-www-form-urlencoded';
  return { method: method ?? (body === null ? 'GET' : 'POST'), url, body, headers };
}

/** The words up to a pipe. Variables stay as they are, and so does a `&` within a URL. */
function wordsOf(line: string): string[] | null {
  const words: string[] = [];
  let joins = false;
  // A README may write http://<leader>:3000, which a shell would take for a redirection.
  const plain = line.replace(/\\\r?\n/g, ' ').replace(/(?<=\/\/|:)<([\w -]+)>/g, '$$HOST');
  let tokens;
  try {
    tokens = parse(plain, (name) => `$${name}`);
  } catch {
    return null;
  }
  for (const token of tokens) {
    const word = typeof token === 'string' ? token : 'pattern' in token ? token.pattern : null;
    if (word === null && !('op' in Object(token) && (token as { op: string }).op === '&')) break;
    if (word !== null) words.push(joins ? `${words.pop()}&${word}` : word);
    joins = word === null;
  }
  return words;
}
