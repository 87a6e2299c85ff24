/** A source of commands: a connection, or a script. */
import type { Words } from './command.ts';
import type { Keyspace } from './keyspace.ts';
import type { Protocol, Reply } from './reply.ts';
import { encode, Push } from './reply.ts';
import type { Server } from './server.ts';

export interface Wait {
  readonly keys: readonly string[];
  /** 0: for ever; null: do not wait. */
  readonly timeoutMs: number | null;
  /** @returns undefined if there is no result yet */
  readonly attempt: (key: string) => Reply | undefined;
  /** The answer after a timeout, or the way to find it then. */
  readonly otherwise: Reply | (() => Reply);
}

export function withoutResult({ otherwise }: Wait): Reply {
  return typeof otherwise === 'function' ? otherwise() : otherwise;
}

export interface Waiting extends Wait {
  readonly db: Keyspace;
  readonly timer: ReturnType<typeof setTimeout> | null;
}

export class Client {
  readonly id: number;
  readonly server: Server;
  /** The address of the client, and the one that it connected to. */
  readonly address: string;
  readonly localAddress: string;
  db: Keyspace;
  name = '';
  protocol: Protocol = 2;
  authenticated: boolean;
  readonly connectedAtMs: number;
  /** Commands between MULTI and EXEC. */
  queued: Words[] | null = null;
  /** Whether one of them could not be queued. */
  queueBroken = false;
  readonly watched: { readonly db: Keyspace; readonly key: string }[] = [];
  /** Whether a watched key has changed. */
  touched = false;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly shardChannels = new Set<string>();
  waiting: Waiting | null = null;
  /** Which answers the client does not want, by CLIENT REPLY. */
  silence: 'none' | 'next' | 'all' = 'none';
  /** Whether this is one of them. */
  isSilent = false;
  isEvictable = true;
  /** The full name of its last command, and when it came. */
  lastCommand = 'NULL';
  lastAtMs: number;
  closing = false;
  /** Whether it is a replica or a Sentinel. Recorded runs tell what programs ask. */
  isServer = false;
  /** The port at which a replica listens. */
  listeningPort = 0;
  /** Where the replication stream ended after its last command. */
  offset = 0;
  readonly isScript: boolean;
  /** False for scripts and running transactions. */
  mayWait: boolean;
  /** In a recorded run: the id of its current command. */
  request: string | null = null;
  /** Answers that are not sent yet. */
  output = '';

  constructor(server: Server, id: number, address: string, localAddress = '', isScript = false) {
    this.server = server;
    this.id = id;
    this.address = address;
    this.localAddress = localAddress;
    this.db = server.databases[0]!;
    this.connectedAtMs = server.nowMs;
    this.lastAtMs = server.nowMs;
    this.isScript = isScript;
    this.mayWait = !isScript;
    this.authenticated = isScript || server.settings.get('requirepass') === '';
  }

  get host(): string {
    return this.address.slice(0, this.address.lastIndexOf(':'));
  }
  get subscriptions(): number {
    return this.channels.size + this.patterns.size;
  }

  send(reply: Reply): void {
    if (this.isSilent && !(reply instanceof Push)) return;
    this.server.trace?.answered(this, reply);
    this.output += encode(reply, this.protocol);
    this.server.hasOutput(this);
  }

  /** Answers at once if possible, otherwise after one of the keys has changed, or after the timeout. */
  waitFor(wait: Wait): Reply | undefined {
    for (const key of wait.keys) {
      const reply = wait.attempt(key);
      if (reply !== undefined) return reply;
    }
    if (!this.mayWait || wait.timeoutMs === null) return withoutResult(wait);
    this.server.waiting.wait(this, wait);
    return undefined;
  }

  watch(key: string): void {
    this.watched.push({ db: this.db, key });
    this.db.watchers.add(key, this);
  }
  unwatch(): void {
    for (const { db, key } of this.watched) db.watchers.remove(key, this);
    this.watched.length = 0;
    this.touched = false;
  }
}
