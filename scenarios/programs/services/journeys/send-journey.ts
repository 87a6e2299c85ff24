/** Sends the requests of recorded journeys with the `fetch` of a client's program. */
import { errorText, type Guest } from '../../../../sim/programs/index.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';
import { RouteError } from '../clients/http-calls.ts';
import { MissingSecret, type Signer } from '../clients/signing.ts';
import type { Field, Message } from './fields.ts';
import { givenFieldsOf } from './in-texts.ts';
import { isJourney, type JourneyCall } from './journey.ts';
import { MadeOnce } from './made-once.ts';
import { lackOf, liveRequest, mismatchOf, type Given, type LiveResponse } from './replay-step.ts';

/** A single request, with which `recorded()` tries a journey before the seeds. */
export interface DryRunRequest {
  readonly method: string;
  readonly request: Message;
  readonly afterUs: number;
}

interface DryRunCall extends Pick<JourneyCall, 'to'> {
  readonly $dryRun: DryRunRequest;
}

/** Begins the result of a request of a dry run that the client has kept. */
export const NOT_SENT = 'was not sent, because';

/** In a dry run, the service has this long to listen, and then for each response. */
const START_US = 90_000_000;
const RESPONSE_MS = 30_000;
const LOOK_US = 250_000;
/** One refusal is mostly a session that has ended. */
const REFUSALS_MAX = 2;

export function isRecorded(fields: object): fields is JourneyCall | DryRunCall {
  return isJourney(fields) || '$dryRun' in fields;
}

export class JourneySender {
  readonly #client: Guest;
  readonly #signer: Signer;
  /** What the steps of logins have given, by `JourneyStep.session`. */
  readonly #sessions = new Map<number, readonly Field[]>();
  readonly #madeOnce: MadeOnce;
  #serverErrors = 0;
  /** The journeys in a row that have ended with a refusal. */
  #refusals = 0;

  constructor(client: Guest, signer: Signer) {
    this.#client = client;
    this.#signer = signer;
    this.#madeOnce = new MadeOnce(client);
  }

  /**
   * @returns for a dry run, the response or the reason why there is none
   * @throws RouteError at the first response of a journey that differs from the recorded one
   */
  send(call: JourneyCall | DryRunCall): Promise<LiveResponse | string | void> {
    return '$dryRun' in call ? this.#try(call) : this.#travel(call);
  }

  async #travel(call: JourneyCall): Promise<void> {
    if (this.#refusals >= REFUSALS_MAX) await this.#makeAgain(call);
    const steps = call.$journey;
    const given = new Map<number, readonly Field[]>();
    const ofLogin = steps.flatMap(({ session }, i) => (session === undefined ? [] : { session, i }));
    const isLoggedIn = ofLogin.every(({ session }) => this.#sessions.has(session));
    for (const { session, i } of isLoggedIn ? ofLogin : []) given.set(i, this.#sessions.get(session)!);
    for (const [i, { once }] of steps.entries()) {
      if (given.has(i)) continue;
      const send = (): Promise<readonly Field[]> => this.#step(call, i, given);
      const fields = once === undefined ? await send() : await this.#madeOnce.get(once, send);
      // The rest of the journey cannot be made in this run, and the application is not to blame for that.
      if (fields === null) return;
      given.set(i, fields);
      if (i === ofLogin.at(-1)?.i)
        for (const one of ofLogin) this.#sessions.set(one.session, given.get(one.i)!);
    }
    this.#refusals = 0;
  }

  /** @returns what later steps may take from its response */
  async #step(
    { $journey: steps, to, fresh }: JourneyCall,
    at: number,
    given: Given,
  ): Promise<readonly Field[]> {
    const step = steps[at]!;
    const lack = lackOf(step, steps, given);
    if (lack !== undefined) throw this.#failure(`${step.name} ${lack}`, 0);
    const response = await this.#fetch(to, step.method, liveRequest(step, at, given, fresh));
    const mismatch = mismatchOf(step, response)?.why;
    if (mismatch !== undefined) throw this.#failure(`${step.name} ${mismatch}`, response.status);
    const isUsed = steps.some(({ links }) => links.some(({ from }) => from.step === at));
    return isUsed || step.session !== undefined || step.once !== undefined ? givenFieldsOf(response) : [];
  }

  /** A server may have lost what was made once, if it keeps its data in memory. If not, it refuses this. */
  async #makeAgain(call: JourneyCall): Promise<void> {
    const steps = call.$journey.slice(0, call.$journey.findLastIndex(({ once }) => once !== undefined) + 1);
    const given = new Map<number, readonly Field[]>();
    try {
      for (const at of steps.keys()) given.set(at, await this.#step(call, at, given));
      for (const [at, { once }] of steps.entries())
        if (once !== undefined) this.#madeOnce.set(once, given.get(at)!);
    } catch (error) {
      if (!(error instanceof RouteError)) throw error;
    }
    if (steps.length > 0) this.#refusals = 0;
  }

  /**
   * A session that has ended mostly shows as a 4xx, a redirect or an error of GraphQL. Some applications
   * respond with a 5xx, so every second one ends it, too.
   */
  #failure(why: string, status: number): RouteError {
    if (status >= 500) this.#serverErrors += 1;
    else if (status !== 429) this.#refusals += 1;
    const keepsSession = status === 429 || (status >= 500 && this.#serverErrors % 2 === 1);
    if (!keepsSession) this.#sessions.clear();
    // Earlier requests of the journey may have had an effect, so its outcome is unknown.
    return new RouteError(-1, why);
  }

  async #try({ $dryRun: { method, request, afterUs }, to }: DryRunCall): Promise<LiveResponse | string> {
    const client = this.#client;
    const sleep = (us: number): Promise<void> => new Promise((resolve) => client.work(us, resolve));
    await sleep(afterUs);
    for (let us = 0; us < START_US && portOf(client, to) === undefined; us += LOOK_US) await sleep(LOOK_US);
    return this.#fetch(to, method, request, RESPONSE_MS).catch((error: unknown) =>
      error instanceof MissingSecret ? `${NOT_SENT} ${error.message}` : errorText(error),
    );
  }

  async #fetch(to: string, method: string, request: Message, timeoutMs?: number): Promise<LiveResponse> {
    const { fetch, AbortSignal } = this.#client.globals['globalThis'] as typeof globalThis;
    const base = to.includes('//') ? to : `http://${to}:${portOf(this.#client, to) ?? 80}`;
    const body = request.isBinary === true ? Buffer.from(request.body, 'latin1') : request.body;
    // Checks against forged requests compare these with the host.
    const headers = request.headers.map(
      ([name, value]) => [name, /^(origin|referer)$/.test(name) ? base + value : value] as const,
    );
    const { target } = request;
    const signed = this.#signer.headersOf({ method, target, headers, body: Buffer.from(body) });
    const answer = await fetch(base + target, {
      method,
      headers: signed.map((header) => [...header]),
      body: request.body === '' ? null : body,
      redirect: 'manual',
      ...(timeoutMs !== undefined && { signal: AbortSignal.timeout(timeoutMs) }),
    });
    return { status: answer.status, target: '', headers: [...answer.headers], body: await answer.text() };
  }
}

function portOf(client: Guest, to: string): number | undefined {
  const service = to.includes('//') ? new URL(to).hostname : to;
  const hosts = (client.program.names.get(service) ?? []).filter((host) =>
    client.ports.servers.includes(host),
  );
  return hosts.flatMap((host) => supervisorOf(client.ports)?.fleet.of(host).listening() ?? [])[0];
}
