/** For `show --emit script`: records the clients' HTTP requests and responses, from the first login on. */
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import type { Traffic } from '../../../../sim/faults/steering.ts';
import { WholeRequests } from '../../../../sim/programs/wire/whole-requests.ts';
import { wholeResponse } from '../../../../sim/programs/wire/whole-response.ts';
import { isResending } from '../../../programs/services/clients/resend.ts';
import type { HttpRequest, Request } from '../plan/trial.ts';
import { routeOf } from '../requests/fields.ts';
import type { TrialHarness } from '../world/harness.ts';
import { responseOf, type Response } from './parts/values.mjs';

export type HttpCall = Extract<Request, { readonly http: HttpRequest }>;

export interface Exchange {
  readonly request: HttpCall;
  readonly response: Response;
  /** The areas that it has changed before its response. */
  readonly commits: readonly string[];
  /** The place of its call in the walk, if it is of one. */
  readonly place?: number | undefined;
  /** It has a code from a mail. */
  readonly needsMail?: boolean;
}

interface Heard {
  readonly request: HttpCall;
  readonly connection: string;
  readonly isResent: boolean;
  /** The number of steps before it. */
  readonly from: number;
  readonly place: number | undefined;
  readonly needsMail: boolean;
  received: string;
}

export const NO_RESPONSE: Response = { status: 'no response', body: '', text: '' };

/** It has a digit, or capitals after its first letter. */
const MAY_BE_CODE = /^(?=.{4})(.*\d|.+[A-Z].*[A-Z])/;

export class Exchanges {
  /** The call of the walk that sends the next requests. */
  place: number | undefined;
  readonly #harness: TrialHarness;
  #heard: Heard[] = [];
  readonly #readers = new Map<string, WholeRequests>();
  /** All that clients have read from a mail server, and all that they have sent to or got from services. */
  #mailed = '';
  #exchanged = '';
  /** The clients log in at the same time, so nobody knows which of them has changed what. */
  #logins = 0;

  constructor(harness: TrialHarness) {
    this.#harness = harness;
    harness.onTraffic = (traffic) => this.#hear(traffic);
  }

  endLogins(): void {
    this.#logins = this.#heard.length;
  }

  /** All since the last call. A request that still waits at the gate is left out. */
  take(): readonly Exchange[] {
    const all = this.#heard.flatMap((heard, i) =>
      heard.received === '' ? [] : [this.#exchangeOf(heard, i < this.#logins)],
    );
    this.#heard = [];
    this.#logins = 0;
    return all;
  }

  /** Whether a client can only have read one of its words in a mail. */
  hasCodeOfMail(request: HttpCall): boolean {
    const isOfMail = (word: string): boolean =>
      this.#mailed.includes(word) && !this.#exchanged.includes(word);
    return wordsOfRequest(request).some((word) => MAY_BE_CODE.test(word) && isOfMail(word));
  }

  /** The responses to the requests that trials have sent since the last call. */
  takeResent(): readonly Response[] {
    return this.#heard
      .splice(0)
      .flatMap(({ isResent, received }) => (isResent ? [responseIn(received)] : []));
  }

  #exchangeOf({ request, connection, from, place, needsMail, received }: Heard, isLogin: boolean): Exchange {
    const steps = isLogin ? [] : this.#harness.steps.answered.slice(from);
    const { takenUs = 0, answeredUs = 0 } = steps.find((step) => step.connection === connection) ?? {};
    const own = steps.filter(
      (step) => step.root.kind === 'call' && takenUs <= step.takenUs && step.takenUs <= answeredUs,
    );
    return { request, place, needsMail, response: responseIn(received), commits: areasIn(own, 'commits') };
  }

  #hear({ host, socket, connection, peer, port, isSent, data }: Traffic): void {
    const { hosts, steps } = this.#harness;
    if (!hosts.isClient(host)) return;
    const text = Buffer.from(data).toString('latin1');
    if (!isSent && hosts.isMail(peer)) this.#mailed += text;
    if (hosts.roleOf(peer).role !== 'service') return;
    if (!isSent) {
      if (hosts.hasMail) this.#exchanged += text;
      const open = this.#heard.findLast((one) => one.connection === connection);
      if (open !== undefined) open.received += text;
      return;
    }
    for (const whole of this.#readers.getOrInsertComputed(connection, () => new WholeRequests()).read(data)) {
      const http = { ...whole, host: peer, port, isTls: 'encrypted' in socket };
      const route = routeOf(http, {});
      const request = { client: host - hosts.ofClient(0), route, call: route, http };
      const from = steps.answered.length;
      const { place } = this;
      const needsMail = this.hasCodeOfMail(request);
      this.#heard.push({
        request,
        connection,
        isResent: isResending(socket),
        from,
        place,
        needsMail,
        received: '',
      });
      if (hosts.hasMail && !needsMail) this.#exchanged += ` ${wordsOfRequest(request).join(' ')}`;
    }
  }
}

function responseIn(received: string): Response {
  const whole = wholeResponse(received);
  return whole === null ? NO_RESPONSE : responseOf(whole.status, whole.headers, whole.body);
}

function wordsOfRequest({ http: { target, body, headers } }: HttpCall): readonly string[] {
  const values = headers.flatMap(([name, value]) => (/^(content-|host$)/.test(name) ? [] : value));
  return (
    [target, body, ...values]
      .join(' ')
      .replace(/%[\dA-F]{2}/g, ' ')
      .match(/[A-Za-z\d]+/g) ?? []
  );
}
