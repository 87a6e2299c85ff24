/** Notices if all calls of a client get errors of HTTP. A function of the client need not throw at those. */
import type { Segment } from '../../../../sim/streams/segment.ts';
import type { ClientState } from '../../runtime/unserved.ts';

const STATUS_LINE = /^HTTP\/1\.[01] (\d{3})/;
const STATUS_LINE_BYTES = 12;

export class Statuses {
  /** Probes and logins come outside of calls. */
  #openCalls = 0;
  #returnedCalls = 0;
  /** The latest status. `mixed`: a call has got a success, or data of another protocol. */
  #status: number | 'none' | 'mixed' = 'none';
  readonly #ofHttp = new Set<string>();

  get state(): Pick<ClientState, 'onlyErrors'> {
    const status = this.#status;
    return typeof status === 'number' ? { onlyErrors: { status, calls: this.#returnedCalls } } : {};
  }

  begin(): void {
    this.#openCalls += 1;
  }

  end(hasReturned: boolean): void {
    this.#openCalls -= 1;
    this.#returnedCalls += Number(hasReturned);
  }

  received(peer: number, { connection, data }: Segment): void {
    if (this.#status === 'mixed' || data === null || this.#openCalls === 0) return;
    const key = `${peer} ${connection}`;
    const [, status] = STATUS_LINE.exec(String.fromCharCode(...data.subarray(0, STATUS_LINE_BYTES))) ?? [];
    if (status === undefined && this.#ofHttp.has(key)) return;
    this.#ofHttp.add(key);
    // The real status follows.
    if (status === '100' || status === '103') return;
    this.#status = Number(status) >= 400 ? Number(status) : 'mixed';
  }
}
