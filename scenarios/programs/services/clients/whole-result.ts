/** All that later calls may take from a request and its response. */
import type { Json } from '../../../../core/observe-requests.ts';
import { mapValues } from './response-values.ts';

export type WholeResult = {
  readonly body: Json;
  /** Those that a program has set by itself. */
  readonly headers: { readonly [name: string]: string };
  readonly cookies: { readonly [name: string]: string };
  /** The numbers and tokens inside the sentences and links of the body. */
  readonly codes: readonly string[];
  /** The tokens in the hidden inputs and the meta tags of a page, if it has any. */
  readonly hidden?: readonly string[];
  /** The request, by the parts `path`, `query` and `body`. */
  readonly sent: Json;
};

const STANDARD_HEADER =
  /^(access-control-|content-|cross-origin-|x-ratelimit-|ratelimit|x-(content|dns|download|frame|permitted|powered|xss)|(cache-control|connection|date|etag|expires|keep-alive|last-modified|location|origin-agent-cluster|pragma|referrer-policy|set-cookie|strict-transport-security|transfer-encoding|vary)$)/;
const CODES_MAX = 8;

export function wholeResult(headers: Headers, body: Json, sent: Json): WholeResult {
  const cookies = headers
    .getSetCookie()
    .map((line) => line.replace(/;.*/s, '').split(/=(.*)/s, 2) as [string, string]);
  const texts: string[] = [];
  mapValues(body, (value) => /[ /]/.test(String(value)) && texts.push(String(value)), { depth: 3, items: 0 });
  const hidden = typeof body === 'string' ? hiddenTokensIn(body) : [];
  return {
    body,
    ...(hidden.length > 0 && { hidden }),
    headers: Object.fromEntries([...headers].filter(([name]) => !STANDARD_HEADER.test(name))),
    cookies: Object.fromEntries(cookies),
    codes: codesIn(texts.join('\n')),
    sent,
  };
}

function hiddenTokensIn(html: string): readonly string[] {
  const tags = html.match(/<(input\b[^<>]*\bhidden|meta\b)[^<>]*>/gi) ?? [];
  return tags.flatMap((tag) => /\b(?:value|content)=["']([\w.~+/=|-]{16,})["']/.exec(tag)?.[1] ?? []);
}

/** @param text may be HTML. Its links count, and its styles do not */
export function codesIn(text: string): readonly string[] {
  const visible = text
    .replace(/<(style|head|script)\b.*?<\/\1>/gis, ' ')
    .replace(/<[^<>]*>/g, (tag) => ` ${/\bhref=["']([^"']*)/.exec(tag)?.[1] ?? ''} `);
  const words = visible.match(/\w[\w.~-]*\w/g) ?? [];
  const codes = words.filter(
    (word) => (word.length >= 20 && /\d/.test(word)) || /^[\dA-Z]{6,}$|^\d{4,}$|^[\da-f]{6,}$/.test(word),
  );
  return [...new Set(codes)].slice(0, CODES_MAX);
}
