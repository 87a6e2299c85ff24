/** Starts groups of servers on loopback, real or simulated: a master with its replicas, and Sentinels. */
import { once } from 'node:events';
import type { Server, Socket } from 'node:net';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@redis/client';
import { waitMs } from '../../../../../dev/build/time-limits.ts';
import { listen } from '../listen.ts';
import { listen as listenAsSentinel } from '../../sentinel/listen.ts';
import { freePort } from './free-port.test-support.ts';
import { RedisServer } from './real-redis.test-support.ts';
import { afterOne, answersOf } from './raw-client.test-support.ts';

export type Kind = 'real' | 'simulated';

interface Running {
  readonly port: number;
  stop(): Promise<void>;
}

export interface SentinelSettings {
  readonly [name: string]: string;
}

/** This limit ends a test that hangs. A failover with a second election takes 20 s. */

export class Group {
  readonly folder = mkdtempSync(join(tmpdir(), 'redis-group-'));
  readonly #running = new Map<string, Running>();
  /** Ports of servers that have ended have names, too. */
  readonly #ports = new Map<string, number>();
  readonly #closes: (() => void)[] = [];

  portOf(name: string): number {
    return this.#ports.get(name)!;
  }

  /**
   * @param settings words of the command line. `@name` stands for the port of another server
   * @param port only for simulated ones
   */
  async start(name: string, kind: Kind, settings: readonly string[] = [], port?: number): Promise<void> {
    const folder = join(this.folder, name);
    mkdirSync(folder, { recursive: true });
    const words = settings.map((word) => word.replaceAll(/@(\w+)/g, (_, other) => `${this.portOf(other)}`));
    this.#add(name, await (kind === 'real' ? real(folder, words) : simulated(folder, words, port)));
  }

  #add(name: string, running: Running): void {
    this.#running.set(name, running);
    this.#ports.set(name, running.port);
  }

  /** @param name begins with `sentinel` */
  async startSentinel(name: string, kind: Kind, master: string, settings: SentinelSettings): Promise<void> {
    const folder = join(this.folder, name);
    mkdirSync(folder, { recursive: true });
    const monitor = `mymaster 127.0.0.1 ${this.portOf(master)} 2`;
    const start = kind === 'real' ? realSentinel : simulatedSentinel;
    this.#add(name, await start(folder, monitor, settings));
  }

  /** Ends a server at once, as a crash does. */
  async stop(name: string): Promise<void> {
    await this.#running.get(name)!.stop();
    this.#running.delete(name);
  }

  async end(): Promise<void> {
    for (const close of this.#closes) close();
    for (const name of [...this.#running.keys()].reverse()) await this.stop(name);
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The answer to a command, with names in place of ports and ids. */
  async ask(name: string, ...words: readonly string[]): Promise<string> {
    return this.named(await this.askPlainly(name, ...words));
  }

  /**
   * The answer as it is. Offsets need that, because they may equal a port; and digests, because they look
   * like ids.
   */
  async askPlainly(name: string, ...words: readonly string[]): Promise<string> {
    const [answer] = await answersOf(
      this.portOf(name),
      [words],
      name.startsWith('sentinel') ? afterOne : undefined,
    );
    return answer!;
  }

  /** Messages that a server publishes from now on, as `channel message`. */
  async listen(name: string): Promise<{ readonly heard: readonly string[] }> {
    const heard: string[] = [];
    const client = createClient({ socket: { host: '127.0.0.1', port: this.portOf(name) } });
    client.on('error', () => undefined);
    this.#closes.push(() => client.destroy());
    await client.connect();
    await client.pSubscribe('*', (text, channel) => void heard.push(this.named(`${channel} ${text}`)));
    return { heard };
  }

  named(text: string): string {
    let named = text.replaceAll(/\b[\da-f]{40}\b/g, (id) => (/^0+$/.test(id) ? 'none' : 'id'));
    for (const [name, port] of this.#ports) named = named.replaceAll(String(port), `@${name}`);
    return named;
  }

  /** Asks until the answer has this text. */
  async until(text: string, name: string, ...words: readonly string[]): Promise<void> {
    const startMs = Date.now();
    for (;;) {
      const answer = await this.ask(name, ...words);
      if (answer.includes(text)) return;
      if (Date.now() - startMs > waitMs)
        throw new Error(
          `${name} did not answer ${JSON.stringify(text)} to ${words.join(' ')}, but:\n${answer}`,
        );
      await sleep(20);
    }
  }
}

async function real(folder: string, words: readonly string[]): Promise<Running> {
  return RedisServer.start(folder, words);
}

async function simulated(folder: string, words: readonly string[], given?: number): Promise<Running> {
  const port = given ?? (await freePort());
  const settings = ['--port', `${port}`, '--bind', '127.0.0.1', '--dir', folder];
  return running(
    port,
    listen([...settings, '--repl-diskless-sync-delay', '0', ...words], () => undefined),
  );
}

/** A server in this process, which ends with all its connections. */
async function running(port: number, server: Server): Promise<Running> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket));
  if (!server.listening) await once(server, 'listening');
  return {
    port,
    async stop() {
      const closed = once(server, 'close');
      server.close();
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

async function simulatedSentinel(
  folder: string,
  monitor: string,
  settings: SentinelSettings,
): Promise<Running> {
  const port = await freePort();
  const own = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);
  const at = ['--port', `${port}`, '--bind', '127.0.0.1', '--dir', folder];
  return running(port, await listenAsSentinel([...at, '--monitor', monitor, ...own]));
}

async function realSentinel(folder: string, monitor: string, settings: SentinelSettings): Promise<Running> {
  const port = await freePort();
  const file = join(folder, 'sentinel.conf');
  const own = Object.entries(settings).map(([name, value]) => `sentinel ${name} mymaster ${value}`);
  const lines = [`port ${port}`, 'bind 127.0.0.1', `dir ${folder}`, `sentinel monitor ${monitor}`, ...own];
  writeFileSync(file, `${lines.join('\n')}\n`);
  const child = spawn('redis-server', [file, '--sentinel'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const end = (): void => void child.kill('SIGKILL');
  process.once('exit', end);
  const ended = once(child, 'close');
  for await (const text of child.stdout) if (String(text).includes('+monitor')) break;
  return {
    port,
    async stop() {
      process.off('exit', end);
      end();
      await ended;
    },
  };
}
