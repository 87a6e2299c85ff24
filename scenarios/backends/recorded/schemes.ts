/** Lists the ways in which a header may sign a webhook's body, and tests which secret gives the signature. */
import { isIdempotencyHeader } from '../../../core/text/shapes.ts';
import type { Header } from '../../programs/services/journeys/fields.ts';
import { hmacOf, SIGN_HEADER, type Signature } from '../../programs/services/clients/signing.ts';
import type { Exchange } from './har.ts';

/** A way in which a header may have been made. */
export interface Scheme {
  readonly signature: Omit<Signature, 'secret'>;
  readonly parts: ReadonlyMap<string, string>;
}

/** A secret to try, with the name of its variable. Without one, the recording itself has it. */
export type Key = readonly [name: string | undefined, value: string];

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
const TOLERANCE_MS = 300_000;

export function digestsIn(header: string): readonly string[] {
  return header.match(digest) ?? [];
}

/** Whether its time may be too old for the application. Libraries allow five minutes. */
export function isOld({ parts }: Scheme, { response }: Exchange): boolean {
  const signedMs = Number(parts.get('timeMs') || Number(parts.get('time') || NaN) * 1_000);
  const date = response.headers.find(([name]) => name === 'date')?.[1] ?? '';
  return !Number.isNaN(signedMs) && !(Math.abs(Date.parse(date) - signedMs) < TOLERANCE_MS);
}

/** The likeliest first. Empty: the header has no digest. */
export function schemesOf([header, written]: Header, all: readonly Header[]): readonly Scheme[] {
  const [first] = header === 'cookie' || header === SIGN_HEADER ? [] : digestsIn(written);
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
export function verified(
  schemes: readonly Scheme[],
  { request }: Exchange,
  written: string,
  keys: readonly Key[],
): { readonly signature: Signature; readonly name: string | undefined } | undefined {
  const body = Buffer.from(request.body, request.isBinary === true ? 'latin1' : 'utf8');
  for (const { signature: scheme, parts } of schemes)
    for (const [name, secret] of keys) {
      const signature = { ...scheme, secret };
      // A text that is no hex or base64 decodes to an empty key, as many others do.
      const isKey = scheme.decode === undefined ? secret !== '' : keyForms[scheme.decode].test(secret);
      if (isKey && written.includes(hmacOf(signature, parts, body))) return { signature, name };
    }
  return undefined;
}
