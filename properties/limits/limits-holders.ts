/** Limits on one holder of a lock: how many of its requests wait, and how long its lease is. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { WatchContext } from '../property.ts';
import { decisionOf, type Answer, type Limit } from './limits-answers.ts';
import type { RequestedAmount } from './limits-asked.ts';
import { CountedLimit } from './limits-counted.ts';

type Request = Pick<ObservationOf<'lockQueued'>, 'session' | 'number'>;

const placeOf = (lock: unknown, holder: unknown, session: number): string =>
  `${String(lock)} (holder ${String(holder)} of session ${session})`;

/** A holder waits for a lock with one request at a time. */
export class OneWaitLimit implements Limit {
  readonly codes = ['ALREADY_QUEUED'];
  readonly #waiting: CountedLimit;
  /** By session and number: for which lock and holder a request waits. */
  readonly #places = new Map<string, string>();

  constructor(context: WatchContext) {
    this.#waiting = new CountedLimit(context, 'ALREADY_QUEUED', 1, 'waiting requests', 'lock');
  }

  queued(o: ObservationOf<'lockQueued'>, e: Envelope): void {
    const place = placeOf(o.lock, o.holder, o.session);
    this.#places.set(keyOf(o), place);
    this.#waiting.add(place, 1, o, e);
  }

  left(o: ObservationOf<'lockWaitEnded'> | ObservationOf<'lockGranted'>, e: Envelope): void {
    const place = this.#places.get(keyOf(o));
    this.#places.delete(keyOf(o));
    if (place !== undefined) this.#waiting.add(place, -1, o, e);
  }

  refused(answer: Answer): void {
    const { op, o } = answer;
    this.#waiting.check(placeOf(op['lock'], op['holder'], o.session), decisionOf(answer));
  }
}

const keyOf = ({ session, number }: Request): string => `${session} ${number}`;

/** The lengths that responses may give for a lease. One that a request has named stays for its renewals. */
export class LeaseLengths {
  /** By lock and token. */
  readonly #named = new Map<string, number>();
  /** By lock and token: the request that was granted. A re-entry may name a length, too, but sets none. */
  readonly #grantedTo = new Map<string, string>();

  granted(o: ObservationOf<'lockGranted'>): void {
    this.#grantedTo.set(`${o.lock} ${o.token}`, keyOf(o));
  }

  /** @param longestUs what the session of the request allows */
  of({ o, op, value }: Answer, shortestUs: number, longestUs: number): RequestedAmount | null {
    const { token, count, ttlUs } = value;
    if (typeof token !== 'number' || typeof ttlUs !== 'number') return null;
    const holding = `${String(op['lock'])} ${token}`;
    // The count in a response may itself be wrong, so it only decides where the grant is not known.
    const grantedTo = this.#grantedTo.get(holding);
    const isGrant = grantedTo === undefined ? count === 1 : grantedTo === keyOf(o);
    if (isGrant && typeof op['ttlUs'] === 'number') this.#named.set(holding, op['ttlUs']);
    const named = this.#named.get(holding);
    const clause = `the ttlUs of its lease is ${ttlUs}`;
    return { amount: ttlUs, from: named ?? shortestUs, to: named ?? longestUs, clause };
  }
}
