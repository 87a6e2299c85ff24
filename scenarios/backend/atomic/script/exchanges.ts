/** Records all requests of the clients with their responses, from the first login on. */
import { areasIn } from '../../../../properties/atomic/steps.ts';
import { madeAt } from '../../../../properties/map-entries.ts';
import type { Traffic } from '../../../../sim/steering.ts';
import { WholeRequests } from '../../../../sim/wire/whole-requests.ts';
import { wholeResponse } from '../../../../sim/wire/whole-response.ts';
import { isResending } from '../../services/resend.ts';
import type { HttpRequest, Request } from '../plan/trial.ts';
import { routeOf } from '../requests/fields.ts';
import type { Lab } from '../world/lab.ts';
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
  received: string;
}

export const NO_RESPONSE: Response = { status: 'no response', body: '', text: '' };

export class Exchanges {
  /** The call of the walk that sends the next requests. */
  place: number | undefined;
  readonly #lab: Lab;
  #heard: Heard[] = [];
  readonly #readers = new Map<string, WholeRequests>();
  /** The clients log in at the same time, so nobody knows which of them has changed what. */
  #logins = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
    lab.onTraffic = (traffic) => this.#hear(traffic);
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

  /** The responses to the requests that trials have sent since the last call. */
  takeResent(): readonly Response[] {
    return this.#heard
      .splice(0)
      .flatMap(({ isResent, received }) => (isResent ? [responseIn(received)] : []));
  }

  #exchangeOf({ request, connection, from, place, received }: Heard, isLogin: boolean): Exchange {
    const steps = isLogin ? [] : this.#lab.steps.answered.slice(from);
    const { takenUs = 0, answeredUs = 0 } = steps.find((step) => step.connection === connection) ?? {};
    const own = steps.filter(
      (step) => step.root.kind === 'call' && takenUs <= step.takenUs && step.takenUs <= answeredUs,
    );
    return { request, place, response: responseIn(received), commits: areasIn(own, 'commits') };
  }

  #hear({ host, socket, connection, peer, port, isSent, data }: Traffic): void {
    const { hosts, steps } = this.#lab;
    if (!hosts.isClient(host) || hosts.roleOf(peer).role !== 'service') return;
    if (!isSent) {
      const open = this.#heard.findLast((one) => one.connection === connection);
      if (open !== undefined) open.received += Buffer.from(data).toString('latin1');
      return;
    }
    for (const whole of madeAt(this.#readers, connection, () => new WholeRequests()).read(data)) {
      const http = { ...whole, host: peer, port, isTls: 'encrypted' in socket };
      const route = routeOf(http, {});
      const request = { client: host - hosts.ofClient(0), route, call: route, http };
      const from = steps.answered.length;
      const { place } = this;
      this.#heard.push({ request, connection, isResent: isResending(socket), from, place, received: '' });
    }
  }
}

function responseIn(received: string): Response {
  const whole = wholeResponse(received);
  return whole === null ? NO_RESPONSE : responseOf(whole.status, whole.headers, whole.body);
}
