/**
 * Replication as in Redis 7.0: a master sends its changes to its replicas after it has answered its clients.
 * So a failover loses what was on the way. A replica that was cut off for a short time gets what it missed;
 * others get a copy of all data.
 */
import { Client } from '../client.ts';
import { RedisError } from '../errors.ts';
import type { Reply } from '../reply.ts';
import type { Server } from '../server.ts';
import { History } from './history.ts';
import { MasterLink } from './master-link.ts';
import { Replicas } from './replicas.ts';

const SECOND_MS = 1_000;
/** After so many seconds, a master tells its replicas that it lives. */
const PING_S = 10;

const stateChanged = new RedisError(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);

export class Replication {
  readonly #server: Server;
  readonly history: History;
  readonly replicas: Replicas;
  /** Runs what the master sends. It has the database that the master selected last. */
  readonly master: Client;
  /** Null: this server is a master. */
  link: MasterLink | null = null;
  #timer: NodeJS.Timeout | null = null;
  #seconds = 0;

  constructor(server: Server) {
    this.#server = server;
    this.history = new History(server.runId);
    this.replicas = new Replicas(server, this.history);
    this.master = new Client(server, 0, '', '', true);
    this.master.silence = 'all';
  }

  /** Whether there are other servers with the same data, or there have been. */
  get isInUse(): boolean {
    return this.link !== null || this.history.isKept;
  }

  /* Roles. */

  /** REPLICAOF, with the name or address of the master. */
  follow(host: string, port: number): void {
    const before = this.link;
    before?.close(true);
    for (const client of this.#server.clients) {
      if (client.waiting === null) continue;
      this.#server.waiting.answer(client, stateChanged);
      client.closing = true;
    }
    // A former master may already have the data of the new one.
    if (before === null) this.master.db = this.#server.databases[0]!;
    this.link = new MasterLink(this.#server, this, host, port);
    this.link.downSinceMs =
      before?.state === 'connected' ? this.#server.nowMs : (before?.downSinceMs ?? null);
    this.#server.settings.follow(`${host} ${port}`);
    this.#server.hidesEnded = true;
    this.link.connect();
    this.watch();
  }

  /** REPLICAOF NO ONE. */
  lead(): void {
    if (this.link === null) return;
    this.link.close(true);
    this.link = null;
    this.#server.settings.follow('');
    this.#server.hidesEnded = false;
    this.history.branch();
    this.history.keep();
    this.replicas.disconnectAll();
    this.replicas.nameDatabase();
    this.replicas.goneAtMs = this.#server.nowMs;
  }

  /** Does what the settings say when the server starts. */
  start(): void {
    const [host, port] = this.#server.settings.get('replicaof').split(' ') as [string, string?];
    if (port !== undefined) this.follow(host, Number(port));
  }

  /** Ends all connections to a master. */
  stop(): void {
    this.link?.close(true);
    if (this.#timer !== null) clearInterval(this.#timer);
  }

  /* What the connection to the master has heard. */

  /** The words of PSYNC. */
  continuesFrom(): readonly [id: string, offset: string] {
    return this.history.isKept ? [this.history.id, String(this.history.offset + 1)] : ['?', '-1'];
  }

  /** A copy of all data follows, so replicas of this server need one, too. */
  copies(id: string): void {
    this.#nextId = id;
    this.replicas.disconnectAll();
  }
  #nextId = '';

  loaded(data: string, offset: number): void {
    this.#server.load(data);
    this.history.adopt(this.#nextId, offset);
  }

  /** The master's history goes on where this server's ends, perhaps under another id. */
  continues(id: string): void {
    if (id === this.history.id) return;
    this.history.branch(id);
    this.replicas.disconnectAll();
  }

  /* What happens once a second. */

  watch(): void {
    this.#timer ??= setInterval(() => this.#everySecond(), SECOND_MS).unref();
  }

  #everySecond(): void {
    const { settings } = this.#server;
    this.#server.nowMs = Date.now();
    const { nowMs } = this.#server;
    const timeoutMs = SECOND_MS * settings.number('repl-timeout');
    if (this.link !== null) {
      if (this.link.state === 'connect') this.link.connect();
      else if (this.link.quietMs > timeoutMs) this.link.close(false);
      this.link.confirm();
    }
    const { replicas } = this;
    if (this.link === null && replicas.size > 0) {
      if (this.#seconds % PING_S === 0) replicas.feed(null, ['PING']);
      for (const db of this.#server.databases) db.sweep();
    }
    this.#seconds += 1;
    replicas.greet();
    for (const { client, isWaiting, heardAtMs } of replicas.all) {
      if (isWaiting || nowMs - heardAtMs <= timeoutMs) continue;
      client.closing = true;
      this.#server.hasOutput(client);
    }
    replicas.copyToThoseWhoWait();
    const keepMs = SECOND_MS * settings.number('repl-backlog-ttl');
    if (this.link === null && replicas.size === 0 && keepMs > 0 && nowMs - replicas.goneAtMs > keepMs)
      this.history.forget();
    this.#server.flush();
    if (!this.isInUse) {
      clearInterval(this.#timer!);
      this.#timer = null;
    }
  }

  /* What it tells. */

  /** The answer to ROLE. */
  get role(): Reply {
    const { link, history, replicas } = this;
    if (link !== null) {
      const offset = link.state === 'connected' ? history.offset : -1;
      return ['slave', link.host, link.port, link.state, offset];
    }
    const online = replicas.all.filter(({ isWaiting }) => !isWaiting);
    return [
      'master',
      history.offset,
      online.map(({ client, offset }) => [client.host, String(client.listeningPort), String(offset)]),
    ];
  }

  /** The lines of INFO. */
  get lines(): readonly string[] {
    const { history, replicas } = this;
    const { settings } = this.#server;
    const isChecked =
      settings.number('min-replicas-to-write') > 0 && settings.number('min-replicas-max-lag') > 0;
    return [
      `role:${this.link === null ? 'master' : 'slave'}`,
      ...(this.link === null ? [] : this.#linkLines(this.link)),
      `connected_slaves:${replicas.size}`,
      ...(isChecked ? [`min_slaves_good_slaves:${replicas.good}`] : []),
      ...replicas.all.map((replica, i) => {
        const { client, isWaiting, offset } = replica;
        const state = isWaiting ? 'wait_bgsave' : 'online';
        const lag = isWaiting ? 0 : replicas.lagOf(replica);
        return `slave${i}:ip=${client.host},port=${client.listeningPort},state=${state},offset=${offset},lag=${lag}`;
      }),
      'master_failover_state:no-failover',
      `master_replid:${history.id}`,
      `master_replid2:${history.previousId}`,
      `master_repl_offset:${history.offset}`,
      `second_repl_offset:${history.branchedAt}`,
      `repl_backlog_active:${history.isKept ? 1 : 0}`,
      `repl_backlog_size:${settings.number('repl-backlog-size')}`,
      `repl_backlog_first_byte_offset:${history.keptFrom}`,
      `repl_backlog_histlen:${history.kept}`,
    ];
  }

  #linkLines(link: MasterLink): readonly string[] {
    const { settings, nowMs } = this.#server;
    const isUp = link.state === 'connected';
    // Redis counts from 1 until it has synchronized for the first time.
    const offset = this.history.isKept ? this.history.offset : 1;
    const downS = link.downSinceMs === null ? -1 : Math.floor((nowMs - link.downSinceMs) / SECOND_MS);
    return [
      `master_host:${link.host}`,
      `master_port:${link.port}`,
      `master_link_status:${isUp ? 'up' : 'down'}`,
      `master_last_io_seconds_ago:${isUp ? Math.floor(link.quietMs / SECOND_MS) : -1}`,
      `master_sync_in_progress:${link.state === 'sync' ? 1 : 0}`,
      `slave_read_repl_offset:${isUp ? link.arrived : offset}`,
      `slave_repl_offset:${offset}`,
      ...(isUp ? [] : [`master_link_down_since_seconds:${downS}`]),
      `slave_priority:${settings.get('replica-priority')}`,
      `slave_read_only:${settings.get('replica-read-only') === 'yes' ? 1 : 0}`,
      'replica_announced:1',
    ];
  }
}
