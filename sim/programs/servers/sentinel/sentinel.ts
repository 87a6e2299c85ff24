/** A Sentinel: the masters that it watches, its epoch, and what it tells. */
import { reasonOf } from '../disk-errors.ts';
import type { Server } from '../redis/server.ts';
import type { Address, Instance, Master } from './instance.ts';
import { isSame, Peer, Replica } from './instance.ts';
import type { Store } from './store.ts';

/** Without a sign of time for so long, it does not trust what it sees, and does not act for a while. */
const TILT_AFTER_MS = 2_000;
const TILT_MS = 30_000;

export class Sentinel {
  readonly server: Server;
  readonly #store: Store;
  id: string;
  epoch = 0;
  readonly masters = new Map<string, Master>();
  tiltedAtMs: number | null = null;
  #tickAtMs = Date.now();

  constructor(server: Server, store: Store) {
    this.server = server;
    this.#store = store;
    this.id = server.runId;
  }

  /**
   * Stores what must survive a restart. If the disk refuses it, the Sentinel goes on without.
   * @returns whether it is stored
   */
  save(): boolean {
    try {
      this.#store.write(this);
      return true;
    } catch (error) {
      const reason = reasonOf(error);
      // eslint-disable-next-line no-console
      console.error(`WARNING: Sentinel was not able to save the new configuration on disk!!!: ${reason}`);
      return false;
    }
  }

  /** Publishes an event and prints it. @param about the server that the message begins with; null: none */
  announce(event: string, about: Instance | null, more = ''): void {
    const message = about === null ? more : nameOf(about) + more;
    // eslint-disable-next-line no-console
    console.log(`${event} ${message}`);
    this.server.subscriptions.publish(event, message);
  }

  /** Whether it only looks, because its clock jumped or it stood still. */
  isTilted(): boolean {
    const nowMs = Date.now();
    const passedMs = nowMs - this.#tickAtMs;
    this.#tickAtMs = nowMs;
    if (passedMs < 0 || passedMs > TILT_AFTER_MS) {
      this.tiltedAtMs = nowMs;
      this.announce('+tilt', null, '#tilt mode entered');
    } else if (this.tiltedAtMs !== null && nowMs - this.tiltedAtMs >= TILT_MS) {
      this.tiltedAtMs = null;
      this.announce('-tilt', null, '#tilt mode exited');
    }
    return this.tiltedAtMs !== null;
  }

  /** Other sentinels have seen a later epoch. */
  reach(epoch: number): void {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    this.save();
    this.announce('+new-epoch', null, String(epoch));
  }

  /** @returns null if it is known */
  addReplica(master: Master, address: Address): Replica | null {
    const replica = new Replica(address, master);
    if (master.replicas.has(replica.name)) return null;
    master.replicas.set(replica.name, replica);
    return replica;
  }

  discover(master: Master, address: Address): void {
    const replica = this.addReplica(master, address);
    if (replica !== null) this.announce('+slave', replica);
  }

  addPeer(master: Master, runId: string, address: Address): Peer {
    const peer = new Peer(runId, address, master);
    master.peers.set(runId, peer);
    return peer;
  }

  /** Forgets what it has seen of a master. */
  reset(master: Master, keepsPeers: boolean): void {
    for (const replica of master.replicas.values()) replica.link.close();
    master.replicas.clear();
    if (!keepsPeers) {
      for (const peer of master.peers.values()) peer.link.close();
      master.peers.clear();
    }
    const nowMs = Date.now();
    const { link } = master;
    link.close();
    link.unansweredSinceMs = nowMs;
    link.pingedAtMs = 0;
    link.availableAtMs = nowMs;
    link.answeredAtMs = nowMs;
    master.isDown = false;
    master.isAgreedDown = false;
    master.leader = null;
    master.state = 'none';
    master.stateSinceMs = 0;
    master.failoverAtMs = 0;
    master.isForced = false;
    master.promoted = null;
    master.runId = '';
    master.role = 'master';
    master.roleSinceMs = nowMs;
  }

  /** Another server is the master now. The old one counts as a replica, and is told so when it comes back. */
  switchTo(master: Master, address: Address): void {
    const others = [...master.replicas.values()].map((replica) => replica.address);
    const old = master.address;
    this.reset(master, true);
    master.address = address;
    master.agreedDownSinceMs = 0;
    master.downSinceMs = 0;
    for (const one of [...others, old]) if (!isSame(one, address)) this.discover(master, one);
    this.save();
  }

  announceSwitch(master: Master, { host, port }: Address): void {
    const old = master.address;
    this.announce('+switch-master', null, `${master.name} ${old.host} ${old.port} ${host} ${port}`);
  }
}

/** `slave 10.0.0.2:6379 10.0.0.2 6379 @ mymaster 10.0.0.1 6379` */
function nameOf(instance: Instance): string {
  const { kind, name, address } = instance;
  const own = `${kind} ${name} ${address.host} ${address.port}`;
  if (!(instance instanceof Replica || instance instanceof Peer)) return own;
  const { master } = instance;
  return `${own} @ ${master.name} ${master.address.host} ${master.address.port}`;
}
