/** Finds out how a recorded request was signed, and puts instructions in place of its signature. */
import { group } from 'd3-array';
import { firstOfEach } from '../../../properties/map-entries.ts';
import type { Header } from '../../programs/services/journeys/fields.ts';
import { SIGN_HEADER, type Signature } from '../../programs/services/clients/signing.ts';
import { variableName } from '../../engine/secrets/signs.ts';
import { credentialsIn } from './credentials.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded } from './operations.ts';
import { digestsIn, isOld, schemesOf, verified, type Key } from './schemes.ts';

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

interface Found extends Pick<Signed, 'secrets'> {
  readonly signature: Signature;
  readonly about: SignedHeader;
}

export const signatureName = /signature|hmac|(^|-)sig($|-)/;
/** A header such as a token fits no secret, and trying them all takes milliseconds. */
const MISSES_MAX = 20;
/** Only so many of the latest credentials in the recording are tried. */
const RECENT_MAX = 50;

export function withSignatures(exchanges: readonly Exchange[], secrets: Secrets): Signed {
  const finder = new SignatureFinder(exchanges, secrets);
  const found = exchanges.map((exchange) => finder.signaturesOf(exchange));
  const headers = found.flat().map(({ about }) => about);
  return {
    exchanges: exchanges.map((one, i) =>
      withInstructions(
        one,
        found[i]!.map(({ signature }) => signature),
      ),
    ),
    headers: firstOfEach(headers, ({ header, variable }) => `${header} ${variable}`),
    secrets: [...new Set(found.flat().flatMap((one) => one.secrets))],
  };
}

function withInstructions(exchange: Exchange, signatures: readonly Signature[]): Exchange {
  if (signatures.length === 0) return exchange;
  const { request } = exchange;
  const others = request.headers.filter(([name]) => signatures.every(({ header }) => header !== name));
  const instructions: Header = [SIGN_HEADER, JSON.stringify(signatures)];
  return { ...exchange, request: { ...request, headers: [...others, instructions] } };
}

class SignatureFinder {
  readonly #secrets: Secrets;
  readonly #constant: ReadonlySet<string>;
  readonly #hasSignatures: boolean;
  /** The credentials in the bodies so far. An endpoint may have a secret of its own. */
  readonly #earlier: Key[] = [];
  /** By the name of a header. */
  readonly #misses = new Map<string, number>();

  constructor(all: readonly Exchange[], secrets: Secrets) {
    this.#secrets = secrets;
    this.#constant = constantHeaders(all);
    this.#hasSignatures = all.some(({ request }) =>
      request.headers.some(([name]) => signatureName.test(name)),
    );
  }

  /** Call it for each exchange, in their order. */
  signaturesOf(exchange: Exchange): readonly Found[] {
    const { request, response } = exchange;
    const found =
      request.body === '' ? [] : request.headers.flatMap((one) => this.#find(exchange, one) ?? []);
    const messages = this.#hasSignatures && hasSucceeded(exchange) ? [request, response] : [];
    for (const { place, value } of messages.flatMap((message) => credentialsIn(message)))
      if (place === 'body') this.#earlier.push([undefined, value]);
    return found;
  }

  #find(exchange: Exchange, [header, value]: Header): Found | undefined {
    const schemes = this.#constant.has(`${header},${value}`)
      ? []
      : schemesOf([header, value], exchange.request.headers);
    const [likeliest] = schemes;
    const misses = this.#misses.get(header) ?? 0;
    const isNamed = signatureName.test(header);
    if (likeliest === undefined || (misses >= MISSES_MAX && !isNamed)) return undefined;
    const { variables, named } = this.#secrets;
    const proof = verified(schemes, exchange, value, [...variables, ...this.#earlier.slice(-RECENT_MAX)]);
    // A test of an old or a wrong signature must not get a good one.
    const isRefused = [400, 401, 403].includes(exchange.status);
    if (proof !== undefined) {
      if (isRefused && isOld(likeliest, exchange)) return undefined;
      const { signature, name: variable } = proof;
      return {
        signature: variable === undefined ? signature : { ...signature, secret: `\${${variable}}` },
        about: { header, variable, isVerified: true },
        secrets: [...digestsIn(value), signature.secret],
      };
    }
    this.#misses.set(header, misses + 1);
    if (isRefused || !isNamed) return undefined;
    const variable = named.get(header) ?? named.get('') ?? variableName(`${header}-secret`);
    return {
      signature: { ...likeliest.signature, secret: `\${${variable}}` },
      about: { header, variable, isVerified: false },
      secrets: digestsIn(value),
    };
  }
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
