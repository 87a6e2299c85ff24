/**
 * Gives a request the headers that depend on its body, just before a client sends it. A request carries its
 * own instructions for that. So a trial may change it, and a repro needs no recording.
 */
import { createHmac } from 'node:crypto';
import { inspect } from 'node:util';
import { CannotRun } from '../../../../sim/cannot-run.ts';
import type { Guest } from '../../../../sim/programs/index.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';
import type { Workload } from '../../../engine/author/scenario.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import { optional } from '../../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../../sim/faults/nemesis/option-schema.ts';

/** A request that a client is about to send. */
export interface OutgoingRequest {
  readonly method: string;
  /** With its query: `/orders/7?full=1`. */
  readonly path: string;
  /** By their names in lower case. */
  readonly headers: { readonly [name: string]: string };
  /** As text. Empty if there is none, and for an upload of `openApi()`. */
  readonly body: string;
  /** The simulated time, in milliseconds since 1970. */
  readonly now: number;
}

/**
 * Returns headers to add or to replace, such as a signature, or nothing. It runs outside the simulation, so
 * it must depend only on its argument: use `now` in place of `Date.now()`.
 */
export type ComputeHeaders = (request: OutgoingRequest) => { readonly [name: string]: string } | undefined;

export const headersOption = {
  /** Computes headers for each request, just before it is sent: a signature of its body, for example. */
  headers: optional<ComputeHeaders>(),
};

/** An option of `recorded()` and `openApi()`. */
export interface HeadersOption extends OptionsOf<typeof headersOption> {}

/** How to make one signature. Recordings and repros store it. */
export interface Signature {
  readonly header: string;
  /** The value of that header: `t={time},v1={hmac}`. */
  readonly value: string;
  /** What is signed: `{time}.{body}`. `{timeMs}` has milliseconds, and `{svix-id}` is that header. */
  readonly message: string;
  readonly algorithm: 'sha1' | 'sha256' | 'sha512';
  readonly encoding: 'hex' | 'base64' | 'base64url';
  /** `${NAME}`, unless the scenario or a response has given its value. */
  readonly secret: string;
  /** The key is the secret without its prefix, decoded so. Default: the secret itself. */
  readonly decode?: 'base64' | 'hex';
  /** A header of its own that has the time. */
  readonly timeHeader?: string;
}

type Headers = readonly (readonly [name: string, value: string])[];

export interface Unsigned {
  readonly method: string;
  readonly target: string;
  readonly headers: Headers;
  readonly body: Buffer;
}

/** Its value is a list of `Signature`, as JSON. */
export const SIGN_HEADER = 'x-stormglass-sign';

export function signaturesOf(headers: Headers): readonly Signature[] {
  const list = headers.find(([name]) => name === SIGN_HEADER)?.[1];
  return JSON.parse(list ?? '[]') as Signature[];
}

/** The name in `${NAME}`. Undefined: the text is no placeholder. */
export function variableOf(text: string): string | undefined {
  return /^\$\{(\w+)\}$/.exec(text)?.[1];
}

/** @param parts the value of each name in the braces of `message`, but for `body` */
export function hmacOf(
  { message, algorithm, encoding, secret, decode }: Omit<Signature, 'header' | 'value'>,
  parts: ReadonlyMap<string, string>,
  body: Buffer,
): string {
  const key = decode === undefined ? secret : Buffer.from(secret.replace(/^whsec_/, ''), decode);
  const [before = '', after = ''] = message.split('{body}').map((text) => filled(text, parts));
  return createHmac(algorithm, key).update(before).update(body).update(after).digest(encoding);
}

/** @param caller `recorded()`. @throws ScenarioError if the option is no function */
export function withComputedHeaders(
  workload: Workload,
  { headers }: HeadersOption,
  caller: string,
): Workload {
  if (headers === undefined) return workload;
  if (typeof headers !== 'function')
    throw new ScenarioError(
      `${caller}: headers must be a function; got ${inspect(headers, { depth: -1 })}.`,
      "Write headers: ({ body }) => ({ 'x-signature': sign(body) }).",
    );
  return Object.assign(workload, { forClients: [{ headers }] });
}

export class MissingSecret extends Error {}

export class Signer {
  readonly #client: Guest;
  readonly #functions: readonly ComputeHeaders[];

  constructor(client: Guest, functions: readonly ComputeHeaders[]) {
    this.#client = client;
    this.#functions = functions;
  }

  /** If the user's function fails, the run ends with `BAD_HEADERS`. @throws MissingSecret */
  headersOf(request: Unsigned): Headers {
    const signatures = signaturesOf(request.headers);
    if (signatures.length === 0 && this.#functions.length === 0) return request.headers;
    const now = (this.#client.globals['globalThis'] as typeof globalThis).Date.now();
    const computed = this.#functions.flatMap((compute) => this.#computed(compute, request, now));
    const headers = withHeaders(request.headers, computed);
    const signed = signatures
      .filter(({ header }) => computed.every(([name]) => name !== header))
      .flatMap((one) => signedHeaders({ ...one, secret: this.#secretOf(one) }, headers, request.body, now));
    return withHeaders(headers, signed);
  }

  #computed(compute: ComputeHeaders, { method, target, headers, body }: Unsigned, now: number): Headers {
    const wrong = (what: string): never => {
      const error = new CannotRun(
        'BAD_HEADERS',
        `the workload's function headers() ${what}, for ${method} ${target}.`,
        'Make it return an object with a string for each header, or nothing.',
      );
      this.#client.cannotRun(error);
      throw error;
    };
    let result: unknown;
    try {
      const request = { method, path: target, headers: Object.fromEntries(headers), body: String(body), now };
      result = compute(request) ?? {};
    } catch (error) {
      wrong(`threw ${String(error)}`);
    }
    const entries = Object.entries(result as object);
    const isPlain = Object.prototype.toString.call(result) === '[object Object]';
    if (!isPlain || entries.some(([, value]) => typeof value !== 'string'))
      wrong(`returned ${inspect(result)}`);
    return entries.map(([name, value]) => [name.toLowerCase(), value as string]);
  }

  #secretOf({ secret }: Signature): string {
    const name = variableOf(secret);
    if (name === undefined) return secret;
    const { ports } = this.#client;
    for (const host of ports.servers) {
      const value = supervisorOf(ports)?.fleet.of(host).variable(name);
      if (value !== undefined) return value;
    }
    throw new MissingSecret(`no program has the variable ${name}, which signs it`);
  }
}

function signedHeaders(signature: Signature, headers: Headers, body: Buffer, now: number): Headers {
  const { header, value, message, timeHeader } = signature;
  const parts = new Map([...headers, ['time', String(Math.floor(now / 1_000))], ['timeMs', String(now)]]);
  parts.set('hmac', hmacOf(signature, parts, body));
  const time = filled(message.includes('{timeMs}') ? '{timeMs}' : '{time}', parts);
  return [[header, filled(value, parts)], ...(timeHeader === undefined ? [] : [[timeHeader, time] as const])];
}

function filled(template: string, parts: ReadonlyMap<string, string>): string {
  return template.replace(/\{([\w-]+)\}/g, (whole, name: string) => parts.get(name) ?? whole);
}

function withHeaders(headers: Headers, newer: Headers): Headers {
  const kept = headers.filter(([name]) => newer.every(([other]) => other !== name.toLowerCase()));
  // A header holds only bytes, and a secret may have any character.
  const inAscii = (json: string): string =>
    json.replace(/[^ -~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return [
    ...kept.map(([name, value]) => [name, name === SIGN_HEADER ? inAscii(value) : value] as const),
    ...newer,
  ];
}
