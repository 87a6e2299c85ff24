/** The state of one boot of the server. */
import { ObjectId } from 'bson';
import type { ChangeStream } from './change-stream.ts';
import { Cursors } from './cursors.ts';
import { Sessions } from './sessions.ts';
import { removeExpired } from './storage/expiry.ts';
import type { Journal } from './storage/journal.ts';
import { Store } from './storage/store.ts';
import { traceExpiry } from './trace.ts';

export interface Settings {
  readonly replicaSet: string;
  /** Passwords by user. */
  readonly users: { readonly [name: string]: string };
}

/** `ttlMonitorSleepSecs` */
const EXPIRY_SECONDS = 60;

export class Server {
  readonly settings: Settings;
  /** `host:port`, as clients reach it. */
  readonly address: string;
  readonly processId = new ObjectId();
  /** Decides the order of ties and groups. */
  readonly orderSeed: number;
  readonly sessions = new Sessions();
  readonly cursors = new Cursors();
  /** By the ids of their cursors. */
  readonly streams = new Map<bigint, ChangeStream>();
  readonly store: Store;
  readonly connections = { open: 0, created: 0 };
  /** The commands that have begun and not ended. Greetings and change streams, which wait, do not count. */
  runningCommands = 0;
  /** The namespaces in which programs have searched. They need not exist. */
  readonly searched = new Set<string>();
  #expiry: NodeJS.Timeout | undefined;

  constructor(settings: Settings, address: string, journal: Journal, orderSeed = 0) {
    this.orderSeed = orderSeed;
    this.settings = settings;
    this.address = address;
    this.store = new Store(journal, (receipt) => this.sessions.restore(receipt));
    this.expireEvery(EXPIRY_SECONDS);
  }

  expireEvery(seconds: number): void {
    clearInterval(this.#expiry);
    this.#expiry = setInterval(() => removeExpired(this.store, traceExpiry), seconds * 1_000);
  }
}
