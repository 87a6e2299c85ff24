/** The databases, the clients that wait for keys, and the execution of commands. */
import { hostname } from 'node:os';
import { Client } from './client.ts';
import type { Command, Commands, Words } from './command.ts';
import { fits } from './command.ts';
import type { Limits } from './data/compact.ts';
import { RedisError, wrongArguments } from './errors.ts';
import type { KeyEvents, KeyKeeper, Value } from './keyspace.ts';
import { Keyspace } from './keyspace.ts';
import { isNotified } from './notifications.ts';
import { integer } from './numbers.ts';
import { refusalOf } from './refusals.ts';
import { Replication } from './replication/replication.ts';
import type { Reply } from './reply.ts';
import { QUEUED, Status } from './reply.ts';
import { Requests } from './requests.ts';
import { commandsOf } from './persistence/rewriting.ts';
import { hashOf, Scripts } from './scripts.ts';
import type { Settings } from './settings.ts';
import type { Snapshots } from './persistence/snapshots.ts';
import { Subscriptions } from './subscriptions.ts';
import { Trace } from './tracing/trace.ts';
import { noteUnknown } from './unsupported.ts';
import { WaitingClients } from './waiting-clients.ts';

/** Stores changes: the append-only file. */
export interface Journal {
  write(database: number, words: readonly string[]): void;
  /** Makes written data durable, as far as this must happen before the answer. */
  flush(): void;
  /** Makes written data durable now, whatever the settings say. @throws Error */
  sync(): void;
  /** Replaces all by these commands. */
  rewrite(commands: Iterable<readonly string[]>): void;
  /** Why it cannot be written; null: it can. */
  readonly problem: string | null;
}

interface Recorded {
  readonly database: number;
  readonly words: readonly string[];
  /** A message changes no data, so only replicas have to know it. */
  readonly isMessage: boolean;
}

/** The interval in which Redis removes expired keys. */
const SWEEP_MS = 100;

/** Commands that MULTI does not queue. */
const immediate = new Set(['exec', 'discard', 'multi', 'watch', 'quit', 'reset']);
const notInTransactions = new Set(['save', 'shutdown', 'sync', 'psync']);
/** Commands that clients may send while they are subscribed to channels, with the old protocol. */
const forListeners = new Set([
  ...['subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe', 'ssubscribe', 'sunsubscribe'],
  ...['ping', 'quit', 'reset'],
]);
const forAll = new Set(['auth', 'hello', 'quit', 'reset']);
const tooLong = new RedisError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
const noAuth = new RedisError('NOAUTH Authentication required.');

export class Server implements KeyEvents {
  readonly settings: Settings;
  readonly databases: readonly Keyspace[];
  readonly subscriptions = new Subscriptions();
  readonly clients = new Set<Client>();
  readonly waiting = new WaitingClients(this, (db, run) => this.#recorded(db, null, run));
  readonly scripts: Scripts;
  readonly replication: Replication;
  hidesEnded = false;
  mode: 'standalone' | 'sentinel' = 'standalone';
  readonly startedAtMs = Date.now();
  nowMs = Date.now();
  journal: Journal | null = null;
  snapshots: Snapshots | null = null;
  savedKeys: KeyKeeper | null = null;
  /** Changes that the snapshots know of. */
  #counted = 0;
  /** While stored data is read, nobody hears of changes. */
  #isLoading = false;
  readonly trace = Trace.here();
  /** The number of error answers, by their codes. */
  readonly errorCounts = new Map<string, number>();
  readonly #commands: Commands;
  readonly #flushed: (client: Client) => void;
  #lastId = 0;
  /** The number of changes to keys. */
  #changes = 0;
  /** The commands to store in place of the current one. */
  #records: readonly (readonly string[])[] | null = null;
  /** Commands that must be stored together, while they are collected. */
  #group: Recorded[] | null = null;
  #sweep: NodeJS.Timeout | null = null;
  /** While whole databases change, the end of single keys is no change for those who watch them. */
  #isEmptying = false;
  readonly #withOutput = new Set<Client>();

  /** @param flushed sends the answers of a client, and continues with its next requests */
  constructor(commands: Commands, settings: Settings, flushed: (client: Client) => void) {
    this.#commands = commands;
    this.settings = settings;
    this.#flushed = flushed;
    const count = Number(settings.get('databases'));
    this.databases = Array.from({ length: count }, (_, index) => new Keyspace(index, this));
    this.scripts = new Scripts(this);
    this.replication = new Replication(this);
  }

  /** Another one after each start. */
  get runId(): string {
    const { settings, startedAtMs } = this;
    return hashOf([hostname(), settings.get('port'), settings.get('dir'), startedAtMs].join(' '));
  }

  connect(address: string, localAddress: string): Client {
    this.nowMs = Date.now();
    this.#lastId += 1;
    const client = new Client(this, this.#lastId, address, localAddress);
    this.clients.add(client);
    return client;
  }

  disconnect(client: Client): void {
    this.waiting.stop(client);
    client.unwatch();
    this.subscriptions.leaveAll(client);
    this.clients.delete(client);
    this.replication.replicas.remove(client);
    this.#withOutput.delete(client);
  }

  /* Execution of commands. */

  /** Handles a command from a connection. */
  take(client: Client, words: readonly string[]): void {
    this.nowMs = Date.now();
    client.isSilent = client.silence !== 'none';
    if (client.silence === 'next') client.silence = 'none';
    const answer = (): Reply | undefined => this.#answer(client, words as unknown as Words);
    const reply = this.trace === null ? answer() : this.trace.during(client, answer);
    if (reply instanceof RedisError) {
      const [code] = reply.message.split(' ') as [string];
      this.errorCounts.set(code, (this.errorCounts.get(code) ?? 0) + 1);
    }
    if (reply !== undefined) client.send(reply);
    client.offset = this.replication.history.offset;
    this.waiting.serve();
  }

  /** Runs a command of the master. It names all times, and keys end when the master says so. */
  obey(client: Client, words: readonly string[]): void {
    const { nowMs } = this;
    this.nowMs = 0;
    this.#answer(client, words as unknown as Words);
    this.nowMs = nowMs;
    this.waiting.serve();
  }

  #answer(client: Client, words: Words): Reply | undefined {
    const name = words[0].toLowerCase();
    const problem = this.#problemOf(client, name, words);
    if (problem !== null) {
      if (client.queued !== null && name !== 'exec') client.queueBroken = true;
      return problem;
    }
    if (client.queued !== null && notInTransactions.has(name)) {
      client.queueBroken = true;
      return new RedisError('ERR Command not allowed inside a transaction');
    }
    if (client.queued !== null && !immediate.has(name)) {
      client.queued.push(words);
      return QUEUED;
    }
    return this.call(client, words);
  }

  #problemOf(client: Client, name: string, words: Words): RedisError | null {
    const command = this.find(words);
    if (!client.authenticated && !forAll.has(name)) return noAuth;
    if (command === undefined) {
      if (Object.hasOwn(this.#commands, name) && !name.includes('|')) {
        noteUnknown(subcommand(words), `ERR unknown subcommand '${words[1]}'`);
        return new RedisError(`ERR unknown subcommand '${words[1]}'. Try ${name.toUpperCase()} HELP.`);
      }
      noteUnknown(name, `ERR unknown command '${words[0].slice(0, 128)}'`);
      // Written in C, where a string ends at its first zero.
      const args = words.slice(1).map((word) => `'${word.split('\0')[0]!.slice(0, 128)}' `);
      return new RedisError(
        `ERR unknown command '${words[0].slice(0, 128)}', with args beginning with: ${args.join('').slice(0, 129)}`,
      );
    }
    const fullName = this.#commands[name] === command ? name : subcommand(words);
    client.lastCommand = fullName;
    client.lastAtMs = this.nowMs;
    if (!fits(command, words)) return wrongArguments(fullName);
    if (client.protocol === 2 && client.subscriptions > 0 && !forListeners.has(name))
      return new RedisError(
        `ERR Can't execute '${fullName}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      );
    return client === this.replication.master ? null : refusalOf(this, command, name);
  }

  /**
   * Runs a command of a file, before clients connect. Keys do not expire meanwhile, because they still
   * existed when it first ran.
   * @returns whether there is such a command
   */
  replay(client: Client, words: readonly string[]): boolean {
    const command = this.find(words);
    if (command === undefined || !fits(command, words)) return false;
    this.nowMs = 0;
    this.#isLoading = true;
    const before = this.#changes;
    this.call(client, words as unknown as Words);
    this.#counted += this.#changes - before;
    this.#isLoading = false;
    return true;
  }

  /** Runs commands that make a value, apart from all databases. */
  valueOf(commands: Iterable<readonly string[]>, key: string): Value {
    const { nowMs } = this;
    const loader = new Client(this, 0, '', '', true);
    loader.db = new Keyspace(0, this);
    for (const words of commands) this.replay(loader, words);
    this.nowMs = nowMs;
    return loader.db.get(key)!;
  }

  /** Makes all keys again, as after a restart. */
  reload(): void {
    this.#replaceAll([...commandsOf(this.databases)]);
  }

  /** Replaces all keys by those of the master. @param text commands that make them */
  load(text: string): void {
    const requests = new Requests();
    requests.add(text);
    const commands: string[][] = [];
    for (let words = requests.next(); words !== null; words = requests.next()) commands.push(words);
    this.#replaceAll(commands);
    this.journal?.rewrite(commandsOf(this.databases));
  }

  #replaceAll(commands: readonly (readonly string[])[]): void {
    const { nowMs } = this;
    const loader = new Client(this, 0, '', '', true);
    this.changeAll(this.databases, () => {
      for (const db of this.databases) db.clear();
      for (const words of commands) this.replay(loader, words);
    });
    this.nowMs = nowMs;
  }

  /** The command with this name, whether or not its arguments are valid. */
  find(words: readonly string[]): Command | undefined {
    const name = words[0]!.toLowerCase();
    // Subcommands have no names of their own.
    const isKnown = Object.hasOwn(this.#commands, name) && !name.includes('|');
    const command = isKnown ? this.#commands[name] : undefined;
    if (command?.hasSubcommands !== true || words.length === 1) return command;
    return this.#commands[subcommand(words)];
  }

  /** The subcommands of a command. */
  helpFor(family: string): Reply {
    const names = Object.keys(this.#commands).filter((name) => name.startsWith(`${family}|`));
    return [
      new Status(`${family.toUpperCase()} <subcommand> [<arg> [value] [opt] ...]. Subcommands are:`),
      ...names.map((name) => new Status(name.slice(family.length + 1).toUpperCase())),
    ];
  }

  /** Runs a valid command, and stores its changes. */
  call(client: Client, words: Words): Reply | undefined {
    const command = this.find(words)!;
    this.trace?.runs(client, words);
    return this.#recorded(client.db, words, () => command.run(client, words));
  }

  #recorded(db: Keyspace, words: readonly string[] | null, run: () => Reply | undefined): Reply | undefined {
    const outer = this.#records;
    const before = this.#changes;
    this.#records = null;
    this.savedKeys?.runs(words);
    try {
      return run();
    } catch (error) {
      if (error instanceof RedisError) return error;
      // JavaScript has somewhat shorter strings than Redis.
      if (error instanceof RangeError && error.message === 'Invalid string length') return tooLong;
      throw error;
    } finally {
      const records = this.#records ?? (words === null ? [] : [words]);
      if (this.#changes !== before) for (const record of records) this.#write(db, record);
      this.#records = outer;
    }
  }

  /** Stores other commands in place of the current one, with results that do not depend on chance or time. */
  record(...records: readonly (readonly string[])[]): void {
    this.#records = records;
  }

  /** Stores the commands of `run` together or not at all. */
  together<T>(run: () => T): T {
    this.record();
    if (this.#group !== null) return run();
    const group: Recorded[] = [];
    this.#group = group;
    try {
      return run();
    } finally {
      this.#group = null;
      const whole = group.length > 1;
      const isMessage = group.every((one) => one.isMessage);
      if (whole) this.#store({ database: group[0]!.database, words: ['MULTI'], isMessage });
      for (const one of group) this.#store(one);
      if (whole) this.#store({ database: group.at(-1)!.database, words: ['EXEC'], isMessage });
    }
  }

  #write({ index: database }: Keyspace, words: readonly string[], isMessage = false): void {
    if (this.#isLoading) return;
    const recorded = { database, words, isMessage };
    if (this.#group !== null) this.#group.push(recorded);
    else this.#store(recorded);
  }

  #store({ database, words, isMessage }: Recorded): void {
    if (!isMessage) this.journal?.write(database, words);
    if (this.replication.link === null) this.replication.replicas.feed(database, words);
  }

  /** Replicas publish it, too. */
  passOn({ db }: Client, words: readonly string[]): void {
    if (this.replication.link === null) this.#write(db, words, true);
  }

  /* Answers. */

  hasOutput(client: Client): void {
    this.#withOutput.add(client);
  }

  /** Called after a callback: sends answers, once the journal has stored what it must. */
  flush(): void {
    this.journal?.flush();
    if (this.#changes > this.#counted) this.snapshots?.changed(this.#changes - this.#counted);
    this.#counted = this.#changes;
    const clients = [...this.#withOutput];
    this.#withOutput.clear();
    for (const client of clients) this.#flushed(client);
  }

  /* Changes of keys. */

  get limits(): Limits {
    return this.settings.limits;
  }

  changed(db: Keyspace, key: string, event: string): void {
    this.#changes += 1;
    for (const client of db.watchers.of(key)) client.touched = true;
    this.waiting.changed(db, key);
    this.#notify(db, key, event);
  }

  /** A saved key is back. No command has done that, so no event is published. @param commands do the same */
  replaced(db: Keyspace, key: string, commands: readonly (readonly string[])[]): void {
    for (const client of db.watchers.of(key)) client.touched = true;
    this.waiting.changed(db, key);
    for (const words of commands) this.#write(db, words);
    if (db.expiring > 0 && this.settings.get('notify-keyspace-events') !== '') this.#sweepSoon();
  }

  noted(db: Keyspace, key: string, event: string | null): void {
    this.#changes += 1;
    if (event !== null) this.#notify(db, key, event);
  }

  expired(db: Keyspace, key: string): void {
    if (!this.#isEmptying) for (const client of db.watchers.of(key)) client.touched = true;
    this.#write(db, ['DEL', key]);
    this.#notify(db, key, 'expired');
  }

  created(db: Keyspace, key: string): void {
    if (this.settings.get('notify-keyspace-events').includes('n')) this.#notify(db, key, 'new');
  }

  /** Empties databases, or gives them other contents. @param change does it */
  changeAll(databases: readonly Keyspace[], change: () => void): void {
    this.#changes += 1;
    // Keys that have ended already count as missing.
    this.#isEmptying = true;
    const existed = databases.map((db) => new Set(db.watchers.names().filter((key) => db.has(key))));
    change();
    const watched = databases.map((db, i) =>
      db.watchers.names().filter((key) => db.has(key) || existed[i]!.has(key)),
    );
    this.#isEmptying = false;
    for (const [i, db] of databases.entries()) {
      for (const key of watched[i]!) for (const client of db.watchers.of(key)) client.touched = true;
      for (const key of db.waiters.names()) this.waiting.changed(db, key);
    }
  }

  /**
   * When Redis has last looked for keys that have ended. It then removes them, although no command asks for
   * them.
   */
  get sweptAtMs(): number {
    return this.nowMs - ((this.nowMs - this.startedAtMs) % SWEEP_MS);
  }

  #notify(db: Keyspace, key: string, event: string): void {
    const wanted = this.settings.get('notify-keyspace-events');
    if (wanted === '' || this.#isLoading) return;
    if (db.expiring > 0) this.#sweepSoon();
    if (!isNotified(wanted, event)) return;
    if (wanted.includes('K')) this.subscriptions.publish(`__keyspace@${db.index}__:${key}`, event);
    if (wanted.includes('E')) this.subscriptions.publish(`__keyevent@${db.index}__:${event}`, key);
  }

  /** If events are published, an expired key must be announced soon, even if no command uses it. */
  #sweepSoon(): void {
    this.#sweep ??= setTimeout(() => {
      this.#sweep = null;
      this.nowMs = Date.now();
      for (const db of this.databases) db.sweep();
      this.flush();
      if (this.databases.some(({ expiring }) => expiring > 0)) this.#sweepSoon();
    }, SWEEP_MS).unref();
  }

  /* Helpers for several commands. */

  database(index: string): Keyspace {
    const db = this.databases[integer(index)];
    if (db === undefined) throw new RedisError('ERR DB index is out of range');
    return db;
  }
  readonly below = (count: number): number => Math.floor(Math.random() * count);
}

function subcommand(words: readonly string[]): string {
  return `${words[0]}|${words[1]}`.toLowerCase();
}
