/**
 * Decides whether a final check that has failed could run at all. It looks at what happened on the client's
 * connections, because each package has its own words for a connection that broke.
 */
import { withCauses } from '../../../../core/text/errors.ts';
import type { Segment } from '../../../../sim/streams/segment.ts';
import type { SegmentWatcher } from '../../../../sim/streams/endpoints.ts';
import { isError } from '../../../../core/text/realms.ts';
import { framesIn, isAssertion } from '../../../../sim/programs/index.ts';
import { isFromPackage } from './error-signs.ts';

/** A request that has waited for less may just be on its way. */
const SILENT_US = 100_000;
/** An error that comes this soon after data is about that data. */
const REACTION_US = 5_000;

/** A request that got no answer, and the last instant at which the check waited for one. */
interface Unanswered {
  readonly why: string;
  readonly untilUs: number;
}

interface Waiting {
  readonly peer: number;
  readonly sinceUs: number;
  readonly isConnecting: boolean;
}

export class CheckTraffic implements SegmentWatcher {
  readonly #nowUs: () => number;
  readonly #hostName: (host: number) => string;
  /** The last peer that has closed or broken a connection, also before the check. */
  #lostPeer: number | null = null;
  /** Requests of the current try, by connection. Null before the first check. */
  #waiting: Map<string, Waiting> | null = null;
  #unanswered: Unanswered | null = null;
  #readAtUs: number | null = null;

  constructor(nowUs: () => number, hostName: (host: number) => string) {
    this.#nowUs = nowUs;
    this.#hostName = hostName;
  }

  /** A try of a check begins. */
  begin(): void {
    this.#waiting = new Map();
    this.#unanswered = null;
    this.#readAtUs = null;
  }

  sent(peer: number, { type, connection, data, fin }: Segment): void {
    if (this.#waiting === null) return;
    const key = `${peer} ${connection}`;
    const request = this.#waiting.get(key);
    if (type === 'reset' || fin) {
      // The client gives up, or says goodbye.
      if (request !== undefined) this.#unanswered = this.#silenceOf(request) ?? this.#unanswered;
      this.#waiting.delete(key);
    } else if (request === undefined && (type === 'connect' || data !== null)) {
      this.#waiting.set(key, { peer, sinceUs: this.#nowUs(), isConnecting: type === 'connect' });
    }
  }

  received(peer: number, { type, connection, data, fin }: Segment): void {
    const isEnd = type === 'reset' || fin;
    if (isEnd) this.#lostPeer = peer;
    if (this.#waiting === null) return;
    const key = `${peer} ${connection}`;
    const request = this.#waiting.get(key);
    if (data !== null) this.#readAtUs = this.#nowUs();
    else if (isEnd && request !== undefined) {
      const did = request.isConnecting ? 'refused' : fin ? 'closed' : 'reset';
      this.#unanswered = { why: `${this.#hostName(peer)} ${did} the connection`, untilUs: this.#nowUs() };
    }
    if (isEnd || data !== null || type === 'accept') this.#waiting.delete(key);
  }

  /**
   * Says what kept the check from running: `db refused the connection`. Null if its error is a verdict. Call
   * it during the program's event, because a stack is computed when it is first read.
   */
  obstacleOf(error: unknown): string | null {
    const causes = withCauses(error);
    if (causes.some(isAssertion)) return null;
    const silences = [...(this.#waiting?.values() ?? [])].map((request) => this.#silenceOf(request));
    const unanswered = silences.findLast((one) => one !== null) ?? this.#unanswered;
    const readAtUs = this.#readAtUs;
    // If the check has read anything, its own error is a verdict on that data.
    if (causes.every(isOwnError)) return readAtUs === null ? (unanswered?.why ?? null) : null;
    if (unanswered !== null && unanswered.untilUs > (readAtUs ?? -Infinity)) return unanswered.why;
    if (causes.some(isAborted)) return 'it timed out';
    // A package may know that its connection has ended, and send nothing.
    if (readAtUs === null && this.#lostPeer !== null && isFromPackage(error))
      return `its connection to ${this.#hostName(this.#lostPeer)} had ended`;
    return null;
  }

  #silenceOf({ peer, sinceUs }: Waiting): Unanswered | null {
    const nowUs = this.#nowUs();
    if (nowUs - sinceUs < SILENT_US) return null;
    return { why: `${this.#hostName(peer)} did not answer`, untilUs: nowUs - REACTION_US };
  }
}

/** Stacks of programs have no frames of Node, but its errors have a code. */
function isOwnError(error: unknown): boolean {
  return !isError(error) || (!('code' in error) && framesIn(error.stack).length > 0 && !isFromPackage(error));
}

/** The two errors of an `AbortSignal`. */
function isAborted(error: unknown): boolean {
  const { name } = (error ?? {}) as Partial<Error>;
  return name === 'TimeoutError' || name === 'AbortError';
}
