/** Drives the same `Client` as in worlds with real timers, and with a connection to each replica. */
import { randomInt } from 'node:crypto';
import { Client } from '../../client/client.ts';
import type { ClientConfig, ClientOperation } from '../../client/client.ts';
import { ConnectedClient } from '../../client/connected-client.ts';
import { usualGiveUpUs } from '../../client/options.ts';
import { releaseAfter } from '../../client/withdrawal.ts';
import type { ClientMessage, ReportedMembers } from '../../client-messages.ts';
import { replicaCodec } from '../../codec.ts';
import { never } from '../../never.ts';
import type { Outcome } from '../../observe.ts';
import { parsePeers, showAddress } from '../network/address.ts';
import { ClientLinks } from './client-links.ts';
import { systemClock, SystemTimers } from '../clock.ts';
import { HeldLocks } from './held.ts';
import type { HeldHost } from './held.ts';
import { LastingRefusals } from './lasting-refusals.ts';
import { parseMemberList } from '../member-list.ts';
import { Network } from '../network/network.ts';
import type { NetworkOptions } from '../network/network.ts';
import { OperationError } from './operation-error.ts';
import { Streams } from './streams.ts';
import { systemRandom } from '../system-random.ts';

/** How to reach a group. */
export interface ConnectOptions
  extends
    NetworkOptions,
    Pick<
      ClientConfig,
      'attemptTimeoutUs' | 'giveUpUs' | 'sessionTtlUs' | 'readsAt' | 'retryMinUs' | 'retryMaxUs'
    > {
  /**
   * Addresses of replicas: of all, in the order of their ids, so that none is missed while others are down.
   * If the members have changed since, the client finds the present ones as long as one of these answers.
   */
  readonly peers: readonly string[];
  /** Name of the cluster (default `stormglass`). */
  readonly cluster?: string;
  /** Receives a line for the operator, if a replica refuses this client. */
  readonly onNotice?: (line: string) => void;
  /**
   * Called when the group has ended the client's session, because the client was silent for too long.
   * Its locks, participants and ephemeral keys are gone. The next call opens a new session.
   */
  readonly onSessionLost?: () => void;
  /** Called when the client has lost its connections to all replicas, or cannot make any, with the reason. */
  readonly onDisconnected?: (reason: string) => void;
  /** Called when the client has a connection to a replica: at first, and after each `onDisconnected`. */
  readonly onConnected?: () => void;
}

/** How an operation ended. */
export interface Completion {
  /** `ok`; `fail`: it certainly did not happen; `info`: it may have happened, or may still happen. */
  readonly outcome: Outcome;
  /** The response; of `fail` and `info` the last refusal as `{ error }`, or null. */
  readonly value: unknown;
  /** Log index at which it took effect, 0 if unknown. */
  readonly place: number;
  /** Session and number of the request, 0 if it has none. */
  readonly session: number;
  readonly number: number;
}

function addressesIn({ hosts = '' }: ReportedMembers): ReadonlyMap<number, string> {
  return new Map([...parseMemberList(hosts).addresses].map(([id, address]) => [id, showAddress(address)]));
}

/** Keys of timers: the next wake-up of the client, and the latest end of a closed one. */
const wakeKey = 0;
const leaveKey = 1;
/** Bound of the clocks' drift, in parts per million. */
const rhoPpm = 10_000;
/** A process that is about to exit waits so long for the end of a session that holds nothing. */
const farewellUs = 250_000;

type Acquire = Extract<ClientOperation, { readonly f: 'acquire' }>;
type Arrive = Extract<ClientOperation, { readonly f: 'arrive' }>;

export class ClientDriver {
  readonly #client: Client;
  readonly #wired: ConnectedClient;
  readonly #listeners: Pick<ConnectOptions, 'onSessionLost' | 'onDisconnected' | 'onConnected'>;
  readonly network: Network;
  readonly links: ClientLinks;
  readonly #timers: SystemTimers;
  readonly #waiting = new Map<number, (completion: Completion) => void>();
  /** The pending calls of `asOneCall`. */
  readonly #longCalls = new Set<Promise<unknown>>();
  /** Requests in flight that acquire a lock, give it back, cancel the wait for it, or end the session. */
  readonly #lockRequests = new Map<number, ClientOperation>();
  /** The arrivals in flight. */
  readonly arrivals = new Map<number, Arrive>();
  readonly refusals: LastingRefusals;
  readonly held: HeldLocks;
  readonly streams: Streams;
  /** The kinds of operations that the caller has given to `execute`. */
  readonly #executed = new Set<string>();
  readonly giveUpUs: number;
  #lastId = 0;
  /** The caller has closed the client. It stays connected until its requests for locks have ended. */
  #closed = false;
  #connected = true;
  /** What the caller has heard last of the connections. `null`: nothing yet. */
  #wasUp: boolean | null = null;

  constructor(options: ConnectOptions) {
    const addresses = parsePeers(options.peers);
    this.network = new Network(options);
    this.network.requireAllowed(addresses);
    const {
      peers: _peers,
      cluster = 'stormglass',
      onNotice,
      onSessionLost: _lost,
      onDisconnected: _disconnected,
      onConnected: _connected,
      tls: _tls,
      insecure: _insecure,
      ...config
    } = options;
    // This number tells the sessions of clients apart.
    const node = randomInt(2 ** 47);
    this.giveUpUs = config.giveUpUs ?? usualGiveUpUs;
    const servers = [...addresses.keys()];
    const following = { addresses: addresses.map(showAddress), addressesOf: addressesIn };
    this.#client = new Client({ ...config, servers, following, node, boot: 1 }, systemRandom);
    this.#wired = new ConnectedClient(this.#client, {
      linkTo: (to) => this.links.get(to),
      settleSoon: () => setImmediate(() => this.#input((nowUs) => this.#wired.settle(nowUs))),
    });
    this.#listeners = options;
    this.refusals = new LastingRefusals(onNotice === undefined);
    const host: HeldHost = {
      nowUs: () => systemClock.monotonicUs(),
      submit: (nowUs, operation, giveUpAtUs) => this.#submit(nowUs, operation, giveUpAtUs),
      sessionUntilUs: (session) => this.#client.sessionUntilUs(session, rhoPpm),
      changed: () => this.#flush(),
      problem: () => this.links.problem,
    };
    this.held = new HeldLocks(host, rhoPpm);
    this.streams = new Streams(host, this.refusals);
    this.#timers = new SystemTimers(systemClock, (key) => {
      if (key === leaveKey) return this.#disconnect();
      const nowUs = systemClock.monotonicUs();
      this.#client.wake(nowUs);
      this.#flush();
      this.held.wake(nowUs);
      this.#flush();
    });
    this.links = new ClientLinks(cluster, node, this.network, {
      frame: (from, frame) => this.#frame(from, frame),
      up: (...replica) => this.#linkChanged((nowUs) => this.#wired.up(nowUs, ...replica)),
      lost: (from) => this.#linkChanged((nowUs) => this.#wired.down(nowUs, from)),
      shutOut: () => this.#input((nowUs) => this.#client.giveUpAll(nowUs)),
      notice: (line) => {
        onNotice?.(line);
        this.#tellOfLinks();
      },
    });
    this.#flush();
  }

  execute(operation: ClientOperation): Promise<Completion> {
    this.requireOpen();
    this.#executed.add(operation.f);
    return new Promise((resolve) => {
      this.#waiting.set(this.#submit(systemClock.monotonicUs(), operation), resolve);
      this.#flush();
    });
  }

  /** Runs a call that makes several requests in turn, so that `callsEnded` waits for the last of them. */
  async asOneCall<T>(requests: () => Promise<T>): Promise<T> {
    const call = requests();
    this.#longCalls.add(call);
    try {
      return await call;
    } finally {
      this.#longCalls.delete(call);
    }
  }

  /** Resolves when the pending calls have ended, except for those that wait for others. */
  async callsEnded(): Promise<void> {
    const calls = [...this.#waiting].filter(([id]) => !this.#lockRequests.has(id) && !this.arrivals.has(id));
    const endOf = (id: number, tell: (completion: Completion) => void): Promise<void> =>
      new Promise((resolve) => this.#waiting.set(id, (completion) => resolve(tell(completion))));
    await Promise.allSettled([...calls.map(([id, tell]) => endOf(id, tell)), ...this.#longCalls]);
  }

  requireOpen(): void {
    if (this.#closed)
      throw new OperationError('CLOSED', 'fail', 'this client is closed: create another one.');
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  get usesSession(): boolean {
    return this.#client.usesSession;
  }

  /** @returns the id that the completion will name */
  #submit(nowUs: number, operation: ClientOperation, giveUpAtUs?: number): number {
    this.#lastId += 1;
    const id = this.#lastId;
    const { f } = operation;
    if (f === 'acquire' || f === 'release' || f === 'cancelOf' || f === 'close')
      this.#lockRequests.set(id, operation);
    else if (f === 'arrive') this.arrivals.set(id, operation);
    this.#client.submit(nowUs, id, operation, giveUpAtUs);
    return id;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    const nowUs = systemClock.monotonicUs();
    this.held.close();
    this.streams.close();
    const unknown: Completion = { outcome: 'info', value: null, place: 0, session: 0, number: 0 };
    for (const [id, resolve] of [...this.#waiting]) {
      resolve(unknown);
      this.#waiting.delete(id);
      const asked = this.#lockRequests.get(id);
      if (asked?.f !== 'acquire') continue;
      this.#submit(nowUs, { f: 'cancelOf', id });
      this.#waiting.set(id, ({ value }) => this.#giveBack(asked, value));
    }
    this.#endSession(nowUs);
    this.#timers.set(leaveKey, nowUs + this.giveUpUs);
    this.#flush();
  }

  /** An open session keeps its ephemeral keys, and counts against the group's limit, until it expires. */
  #endSession(nowUs: number): void {
    const hasKeys = this.#executed.has('putEphemeral');
    const mayHold = this.#executed.has('acquire') || this.#executed.has('register');
    if (this.held.hasLeftWork || (mayHold && !hasKeys) || !this.#client.usesSession) return;
    this.#submit(nowUs, { f: 'close' }, hasKeys ? undefined : nowUs + farewellUs);
  }

  /** The lock was granted before the cancel came. */
  #giveBack(asked: Acquire, answer: unknown): void {
    const release = releaseAfter(asked, answer);
    if (release !== null) this.#submit(systemClock.monotonicUs(), release);
  }

  #disconnect(): void {
    this.#connected = false;
    this.#timers.stop();
    this.links.close();
  }

  #input(give: (nowUs: number) => void): void {
    if (!this.#connected) return;
    give(systemClock.monotonicUs());
    this.#flush();
  }

  #linkChanged(give: (nowUs: number) => void): void {
    this.#input(give);
    this.#tellOfLinks();
  }

  #tellOfLinks(): void {
    const { isAnyUp, haveAllFailed, problem, lastingRefusal } = this.links;
    if (this.#closed) return;
    this.refusals.update(lastingRefusal);
    if (isAnyUp === this.#wasUp || !(isAnyUp || haveAllFailed)) return;
    this.#wasUp = isAnyUp;
    this.#tell(isAnyUp ? this.#listeners.onConnected : () => this.#listeners.onDisconnected?.(problem ?? ''));
  }

  /** The caller's function may throw, or use the client, so it runs after the present input. */
  #tell(listener: (() => void) | undefined): void {
    if (listener !== undefined) queueMicrotask(listener);
  }

  #frame(from: number, frame: Uint8Array): boolean {
    const message = replicaCodec.decode(frame) as ClientMessage | null;
    if (message === null) return false;
    this.#client.receive(systemClock.monotonicUs(), from, message);
    this.#flush();
    return true;
  }

  #flush(): void {
    if (!this.#connected) return;
    this.#client.drain({
      connect: (wanted) => this.links.connect(wanted),
      send: (to, message) => this.#wired.send(to, message),
      sessionLost: () => {
        this.held.sessionEnded();
        if (!this.#closed) this.#tell(this.#listeners.onSessionLost);
      },
      done: (id, outcome, value, place, session, number, sent) => {
        if (this.#lockRequests.get(id)?.f === 'close') this.held.sessionEnded();
        this.#lockRequests.delete(id);
        this.arrivals.delete(id);
        this.held.completed(id, outcome, value, session, sent);
        this.streams.completed(id, outcome, value, place);
        const resolve = this.#waiting.get(id);
        this.#waiting.delete(id);
        const error = outcome === 'fail' ? this.links.secretRefusal : null;
        resolve?.({ outcome, value: error === null ? value : { error }, place, session, number });
      },
    });
    this.links.flush();
    if (this.#closed && this.#lockRequests.size === 0 && !this.#client.isWithdrawing)
      return this.#disconnect();
    const atUs = Math.min(this.#client.nextWakeUs(), this.held.nextWakeUs());
    if (atUs === never) this.#timers.cancel(wakeKey);
    else this.#timers.set(wakeKey, atUs);
  }
}
