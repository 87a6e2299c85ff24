/**
 * The servers that a Sentinel watches, as it knows them: masters, their replicas, and the other Sentinels.
 */
import { Link } from './link.ts';

/** The default of `down-after-milliseconds`. */
const USUAL_DOWN_AFTER_MS = 30_000;

export interface Address {
  readonly host: string;
  readonly port: number;
}

export function isSame(one: Address, other: Address): boolean {
  return one.host === other.host && one.port === other.port;
}

export type Role = 'master' | 'slave';

/** A server of any kind. Times are in milliseconds; 0 means never. */
export class Instance {
  readonly kind: Role | 'sentinel';
  readonly name: string;
  address: Address;
  readonly link = new Link();
  runId = '';
  isDown = false;
  downSinceMs = 0;
  downAfterMs: number;
  publishedAtMs = Date.now();

  constructor(kind: Instance['kind'], name: string, address: Address, downAfterMs: number) {
    this.kind = kind;
    this.name = name;
    this.address = address;
    this.downAfterMs = downAfterMs;
  }
}

/** Another Sentinel. */
export class Peer extends Instance {
  readonly master: Master;
  /** Whether it says that the master is down, and when it said so. */
  saysMasterIsDown = false;
  askedAtMs = Date.now();
  greetedAtMs = Date.now();
  /** The peer's vote. */
  leader: string | null = null;
  leaderEpoch = 0;

  constructor(runId: string, address: Address, master: Master) {
    super('sentinel', runId, address, master.downAfterMs);
    this.runId = runId;
    this.master = master;
  }
}

/** A server with data, and what it says in INFO. */
export class DataServer extends Instance {
  info = '';
  infoAtMs = 0;
  role: Role;
  roleSinceMs = Date.now();

  constructor(kind: Role, name: string, address: Address, downAfterMs: number) {
    super(kind, name, address, downAfterMs);
    this.role = kind;
  }
}

export class Replica extends DataServer {
  readonly master: Master;
  masterHost: string | null = null;
  masterPort = 0;
  isLinkUp = false;
  linkDownMs = 0;
  priority = 100;
  offset = 0;
  /** When it last got another master. */
  followsSinceMs = Date.now();
  isPromoted = false;
  /** How far it has come in following a promoted replica. */
  change: 'sent' | 'inprog' | 'done' | null = null;
  changedAtMs = 0;

  constructor(address: Address, master: Master) {
    super('slave', `${address.host}:${address.port}`, address, master.downAfterMs);
    this.master = master;
  }
}

/** The states have the names that `SENTINEL MASTER` shows. */
export type FailoverState =
  | 'none'
  | 'wait_start'
  | 'select_slave'
  | 'send_slaveof_noone'
  | 'wait_promotion'
  | 'reconf_slaves'
  | 'update_config';

export class Master extends DataServer {
  readonly replicas = new Map<string, Replica>();
  readonly peers = new Map<string, Peer>();
  quorum: number;
  parallelSyncs = 1;
  failoverTimeoutMs = 180_000;
  password = '';
  /** Whether enough Sentinels say that it is down. */
  isAgreedDown = false;
  agreedDownSinceMs = 0;
  /** The epoch of the failover that made it the master. */
  configEpoch = 0;
  /** This Sentinel's vote. */
  leader: string | null = null;
  leaderEpoch = 0;
  state: FailoverState = 'none';
  stateSinceMs = 0;
  failoverEpoch = 0;
  failoverAtMs = 0;
  isForced = false;
  promoted: Replica | null = null;

  constructor(name: string, address: Address, quorum: number, downAfterMs = USUAL_DOWN_AFTER_MS) {
    super('master', name, address, downAfterMs);
    this.quorum = quorum;
  }

  get isFailingOver(): boolean {
    return this.state !== 'none';
  }

  /**
   * The address to tell clients. As soon as a promoted replica says that it is a master, it is that one's.
   */
  get current(): Address {
    const isPromoted = this.state === 'reconf_slaves' || this.state === 'update_config';
    return isPromoted && this.promoted !== null ? this.promoted.address : this.address;
  }

  enter(state: FailoverState): void {
    this.state = state;
    this.stateSinceMs = Date.now();
  }
}
