/**
 * Two hosts with one connection in a world with faults. Each writes, reads and ends its side as its script
 * says.
 */
import type { Ports, Process } from '../../core/ports.ts';
import { crash, mute, pause, planOf } from '../chatter.test-support.ts';
import { plainCodec } from '../digest.ts';
import type { Fault } from '../faults/faults.ts';
import type { Episode, NetworkPlan } from '../plan.ts';
import { World } from '../world.ts';
import { Alarms } from './alarms.ts';
import type { Broken, Connection, ConnectionEvents } from './connection.ts';
import { NetworkStack } from './network-stack.ts';
import { isSegment } from './segment.ts';
import type { Segment } from './segment.ts';

const PORT = 80;
/** The timers of scripts and of the network. */
const SCRIPT = 0;
const NETWORK = 1;

/** The actions of one end. Times count from its connection. */
export interface Script {
  readonly writes: readonly { readonly atUs: number; readonly length: number }[];
  /** When it ends its side; null: after the peer has ended. */
  readonly endsAtUs: number | null;
  /** When it starts to read. */
  readonly readsFromUs?: number;
  /** When it closes the connection, even with work left. */
  readonly closesAtUs?: number;
  readonly resetsAtUs?: number;
  readonly keepAliveUs?: number;
  /** The port that it connects to. The server listens on 80. */
  readonly port?: number;
}

/** The result of one end. */
export class End {
  connected = 0;
  written = 0;
  /** Whether all received bytes are those that the peer wrote, in order. */
  isWhole = true;
  received = 0;
  hasEnded = false;
  peerEnded = false;
  /**
   * Why the connection closed; null: regularly; 'killed': the process died first; undefined: it is still
   * open.
   */
  closed: Broken | 'killed' | null | undefined = undefined;
}

/** Every end writes the same endless text, so a test can compute the byte at each place. */
const byteAt = (place: number): number => (place * 31 + (place >> 8) * 7) & 255;

class Talker implements Process {
  readonly network: NetworkStack;
  readonly #ports: Ports;
  readonly #alarms = new Alarms();
  readonly #ends: End[];
  readonly #scripts: readonly Script[];

  constructor(ports: Ports, scripts: readonly Script[], ends: End[]) {
    this.#ports = ports;
    this.#scripts = scripts;
    this.#ends = ends;
    const { left } = ports;
    this.network = left instanceof NetworkStack ? left.continueWith(ports) : new NetworkStack(ports, NETWORK);
  }
  start(): void {
    const { node, boot } = this.#ports;
    this.network.endpoints.listen(PORT, (connection) => this.#talk(() => connection, true));
    if (node !== 0 || boot > 1) return;
    const connection: Connection = this.network.endpoints.connect(
      1,
      this.#scripts[0]!.port ?? PORT,
      this.#talk(() => connection, false),
    );
  }
  receive(from: number, message: unknown): void {
    this.network.receive(from, message);
  }
  wake(key: number): void {
    if (key === NETWORK) return this.network.ring();
    const now = this.#ports.clock.monotonicUs();
    for (let due = this.#alarms.takeDue(now); due !== null; due = this.#alarms.takeDue(now)) due();
  }
  drain(): void {
    this.network.drain();
    if (this.#alarms.nextAtUs < Infinity) this.#ports.timers.set(SCRIPT, this.#alarms.nextAtUs);
  }
  killed(): Process {
    for (const end of this.#ends) if (end.closed === undefined) end.closed = 'killed';
    this.network.closeAll();
    return this.network;
  }
  get hasTimers(): boolean {
    return Math.min(this.#alarms.nextAtUs, this.network.alarms.nextAtUs) < Infinity;
  }

  #talk(connectionOf: () => Connection, isOpen: boolean): ConnectionEvents {
    const script = this.#scripts[this.#ports.node]!;
    const end = new End();
    this.#ends.push(end);
    let unread = 0;
    let reads = script.readsFromUs === undefined;
    const later = (us: number | undefined, callback: () => void): void => {
      if (us !== undefined)
        this.#alarms.set(this.#ports.clock.monotonicUs() + us, () => end.closed === undefined && callback());
    };
    const endIt = (): void => {
      end.hasEnded = true;
      connectionOf().end();
    };
    const begin = (): void => {
      end.connected += 1;
      connectionOf().keepAlive(script.keepAliveUs ?? null);
      for (const { atUs, length } of script.writes) {
        later(atUs, () => {
          if (end.hasEnded) return;
          connectionOf().write(Uint8Array.from({ length }, (_, i) => byteAt(end.written + i)));
          end.written += length;
        });
      }
      if (script.endsAtUs !== null) later(script.endsAtUs, endIt);
      later(script.readsFromUs, () => {
        reads = true;
        connectionOf().consumed(unread);
      });
      later(script.closesAtUs, () => {
        end.closed = null;
        connectionOf().close();
      });
      later(script.resetsAtUs, () => {
        end.closed = 'reset';
        connectionOf().reset();
      });
    };
    if (isOpen) begin();
    return {
      connected: begin,
      data: (bytes) => {
        if (end.peerEnded || end.closed !== undefined) end.isWhole = false;
        bytes.forEach((byte, i) => {
          if (byte !== byteAt(end.received + i)) end.isWhole = false;
        });
        end.received += bytes.length;
        if (reads) connectionOf().consumed(bytes.length);
        else unread += bytes.length;
      },
      ended: () => {
        end.peerEnded = true;
        if (script.endsAtUs === null) endIt();
      },
      drained() {},
      closed: (broken) => (end.closed = broken),
    };
  }
}

export interface LinkConditions {
  readonly seed?: number;
  readonly network?: Partial<NetworkPlan>;
  readonly episodes?: readonly Episode[];
  readonly faults?: readonly Fault[];
  readonly lastsUs?: number;
}

export interface Talk {
  /** By host: the results of its connections. */
  readonly ends: readonly (readonly End[])[];
  readonly segments: readonly Segment[];
  /** Timers that are still set, and connections that are still open. */
  readonly timersLeft: number;
  readonly openLeft: number;
  readonly hash: string;
}

const LENGTH_US = 3_000_000_000;

export function talk(scripts: readonly [Script, Script], quality: LinkConditions = {}): Talk {
  const ends: End[][] = [[], []];
  const talkers: Talker[] = [];
  const segments: Segment[] = [];
  const { seed = 1, network = {}, episodes = [], lastsUs = LENGTH_US } = quality;
  const calm = { lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
  const plan = planOf({ seed, servers: 2, episodes });
  const world = new World({
    plan: {
      ...plan,
      network: { ...plan.network, ...calm, ...network },
      phases: { faultPhaseUs: 20_000_000, quorumUs: 0, allUs: lastsUs, quorum: [] },
    },
    factory: (ports) => (talkers[ports.node] = new Talker(ports, scripts, ends[ports.node]!)),
    codec: plainCodec,
    faults: [crash, mute, pause, ...(quality.faults ?? [])],
    observers: [
      {
        observe(observation) {
          if (observation.kind === 'threw') throw world.thrown;
        },
        sent(_to, message) {
          if (isSegment(message)) segments.push(message);
        },
      },
    ],
  });
  world.run();
  return {
    ends,
    segments,
    timersLeft: talkers.filter(({ hasTimers }) => hasTimers).length,
    openLeft: talkers.reduce((sum, { network }) => sum + network.endpoints.connections.length, 0),
    hash: world.hash,
  };
}
