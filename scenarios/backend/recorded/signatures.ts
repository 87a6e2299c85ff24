/** Finds out how a recorded request was signed, and puts instructions in place of its signature. */
import { group } from 'd3-array';
import { isIdempotencyHeader } from '../../../core/text/shapes.ts';
import type { Header } from '../services/journeys/fields.ts';
import { hmacOf, SIGN_HEADER, type Signature } from '../services/signing.ts';
import { credentialsIn, variableName } from './credentials.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded } from './operations.ts';

export interface Secrets {
  /** The variables of the recorded processes. */
  readonly variables: readonly (readonly [name: string, value: string])[];
  /** The variable that the user has named for a header. Under `''`: for every header. */
  readonly named: ReadonlyMap<string, string>;
}

export interface SignedHeader {
  readonly header: string;
  /** Undefined: the recording itself has the secret. */
  readonly variable: string | undefined;
  /** False: no known secret gives the recorded signature, so the scheme is a guess from its form. */
  readonly isVerified: boolean;
}

export interface Signed {
  readonly exchanges: readonly Exchange[];
  readonly headers: readonly SignedHeader[];
  /** The recorded signatures and their secrets. A response may repeat them. */
  readonly secrets: readonly string[];
}

/** A way in which a header may have been made. */
interface Scheme {
  readonly signature: Omit<Signature, 'secret'>;
  readonly parts: ReadonlyMap<string, string>;
}

type Secret = readonly [name: string | undefined, value: string];

export const signatureName = /signature|hmac|(^|-)sig($|-)/;
/** Of SHA-1, SHA-256 or SHA-512, in hex or base64. */
const digest =
  /(?<![\w+/-])(?:[\da-f]{128}|[\da-f]{64}|[\da-f]{40}|[\w+/-]{86}|[\w+/-]{43}|[\w+/-]{27})(?![\w+/-])={0,2}/g;
const algorithms = new Map<number, Signature['algorithm']>([
  [20, 'sha1'],
  [32, 'sha256'],
  [64, 'sha512'],
]);
const keyForms = { hex: /^(whsec_)?([\da-f]{2})+$/i, base64: /^[\w+/-]{4,}=*$/ };
const time = /(?<![\w+/-])[12]\d{9}(\d{3})?(?![\w+/-])/;
/** A header such as a token fits no secret, and trying them all takes milliseconds. */
const MISSES_MAX = 20;
/** Only so many of the latest credentials in the recording are tried. */
const RECENT_MAX = 50;
const TOLERANCE_MS = 300_000;

export function withSignatures(exchanges: readonly Exchange[], { variables, named }: Secrets): Signed {
  const headers = new Map<string, SignedHeader>();
  const secrets = new Set<string>();
  const misses = new Map<string, number>();
  const constant = constantHeaders(exchanges);
  const hasSignatures = exchanges.some(({ request }) =>
    request.headers.some(([name]) => signatureName.test(name)),
  );
  const recent: Secret[] = [];
  const signatureOf = (exchange: Exchange, header: Header): Signature | undefined => {
    const [name, value] = header;
    const schemes = constant.has(header.join()) ? [] : schemesOf(header, exchange.request.headers);
    const missed = misses.get(name) ?? 0;
    const isNamed = signatureName.test(name);
    if (schemes.length === 0 || (missed >= MISSES_MAX && !isNamed)) return undefined;
    const found = verified(schemes, exchange, value, [...variables, ...recent.slice(-RECENT_MAX)]);
    if (found === undefined) misses.set(name, missed + 1);
    // A test of an old or a wrong signature must not get a good one.
    const mayBeBad = found === undefined || isOld(schemes[0]!, exchange);
    if ((found === undefined && !isNamed) || (mayBeBad && [400, 401, 403].includes(exchange.status)))
      return undefined;
    const variable = found
      ? found.name
      : (named.get(name) ?? named.get('') ?? variableName(`${name}-secret`));
    headers.set(`${name} ${variable}`, { header: name, variable, isVerified: found !== undefined });
    for (const one of [...(value.match(digest) ?? []), ...(found ? [found.signature.secret] : [])])
      secrets.add(one);
    const signature = found?.signature ?? { ...schemes[0]!.signature, secret: '' };
    return variable === undefined ? signature : { ...signature, secret: `\${${variable}}` };
  };
  const signed = exchanges.map((exchange) => {
    const { request, response } = exchange;
    const signatures =
      request.body === '' ? [] : request.headers.flatMap((one) => signatureOf(exchange, one) ?? []);
    const given = hasSignatures && hasSucceeded(exchange) ? [request, response].flatMap(credentialsIn) : [];
    recent.push(
      ...given.filter(({ place }) => place === 'body').map(({ value }): Secret => [undefined, value]),
    );
    if (signatures.length === 0) return exchange;
    const others = request.headers.filter(([name]) => signatures.every(({ header }) => header !== name));
    const instructions: Header = [SIGN_HEADER, JSON.stringify(signatures)];
    return { ...exchange, request: { ...request, headers: [...others, instructions] } };
  });
  return { exchanges: signed, headers: [...headers.values()], secrets: [...secrets] };
}

/** The headers, each joined with its value, that have worked with different bodies. They sign none. */
function constantHeaders(exchanges: readonly Exchange[]): ReadonlySet<string> {
  const uses = exchanges
    .filter(hasSucceeded)
    .flatMap(({ request: { headers, body } }) => headers.map((header) => ({ header: header.join(), body })));
  const constant = [...group(uses, ({ header }) => header)].filter(([, [first, ...later]]) =>
    later.some(({ body }) => body !== first!.body),
  );
  return new Set(constant.map(([header]) => header));
}

/** Whether its time may be too old for the application. Libraries allow five minutes. */
function isOld({ parts }: Scheme, { response }: Exchange): boolean {
  const signedMs = Number(parts.get('timeMs') || Number(parts.get('time') || NaN) * 1_000);
  const date = response.headers.find(([name]) => name === 'date')?.[1] ?? '';
  return !Number.isNaN(signedMs) && !(Math.abs(Date.parse(date) - signedMs) < TOLERANCE_MS);
}

/** The likeliest first. Empty: the header has no digest. */
function schemesOf([header, written]: Header, all: readonly Header[]): readonly Scheme[] {
  const [first] = header === 'cookie' || header === SIGN_HEADER ? [] : (written.match(digest) ?? []);
  if (first === undefined) return [];
  const isHex = /^[\da-f]+$/.test(first);
  const encoding = isHex ? 'hex' : first.endsWith('=') ? 'base64' : 'base64url';
  const algorithm = algorithms.get(Buffer.byteLength(first, encoding));
  if (algorithm === undefined) return [];
  const template = written.replace(digest, '{hmac}');
  const ownTime = time.exec(template)?.[0];
  const [timeHeader, otherTime] =
    all.find(([name, value]) => /time|-ts$/.test(name) && time.test(value)) ?? [];
  const recordedTime = ownTime ?? otherTime;
  const unit = recordedTime?.length === 13 ? 'timeMs' : 'time';
  const ids = all.map(([name]) => name).filter(isIdempotencyHeader);
  const parts = new Map([...all, [unit, recordedTime ?? '']]);
  const common = { header, value: template.replace(time, `{${unit}}`), algorithm, encoding } as const;
  const timed = recordedTime === undefined ? [] : timedMessages(template, `{${unit}}`, ids);
  const inHeader = ownTime === undefined && timeHeader !== undefined && { timeHeader };
  const decodings = [{}, { decode: 'base64' }, { decode: 'hex' }] as const;
  return [...timed.map((message) => ({ message, ...inHeader })), { message: '{body}' }].flatMap((signed) =>
    // Standard Webhooks, which Svix follows, has its key in base64.
    (template.startsWith('v1,') ? [decodings[1], decodings[0]] : decodings).map((key) => ({
      signature: { ...common, ...signed, ...key },
      parts,
    })),
  );
}

/** `v1,` is the prefix of Standard Webhooks, `v0=` that of Slack, and `ts=` that of Paddle. */
function timedMessages(value: string, now: string, ids: readonly string[]): readonly string[] {
  const withIds = ids.map((id) => `{${id}}.${now}.{body}`);
  return [
    ...(value.startsWith('v1,') ? withIds : []),
    ...(value.startsWith('v0=') ? [`v0:${now}:{body}`] : []),
    ...(value.startsWith('ts=') ? [`${now}:{body}`] : []),
    ...['.', ':', '', '\n', '|'].flatMap((between) => [`${now}${between}{body}`, `{body}${between}${now}`]),
    ...withIds,
  ];
}

/** The scheme and the secret that give the recorded signature. Undefined: none does. */
function verified(
  schemes: readonly Scheme[],
  { request }: Exchange,
  written: string,
  secrets: readonly Secret[],
): { readonly signature: Signature; readonly name: string | undefined } | undefined {
  const body = Buffer.from(request.body, request.isBinary === true ? 'latin1' : 'utf8');
  for (const { signature: scheme, parts } of schemes)
    for (const [name, secret] of secrets) {
      const signature = { ...scheme, secret };
      // A text that is no hex or base64 decodes to an empty key, as many others do.
      const isKey = scheme.decode === undefined ? secret !== '' : keyForms[scheme.decode].test(secret);
      if (isKey && written.includes(hmacOf(signature, parts, body))) return { signature, name };
    }
  return undefined;
}
