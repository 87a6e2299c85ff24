/**
 * Starts real Redis servers on loopback for a test. They write nothing to disk, and are ended by their
 * process id.
 */
import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { waitMs } from '../../../../../dev/build/time-limits.ts';
import { freePort } from './free-port.test-support.ts';

/** Another process may take a free port before the server listens on it. */
const attemptsMax = 3;

/** The reason why Redis cannot run here; `null` if it is installed. */
export function redisMissing(): string | null {
  const { error } = spawnSync('redis-server', ['--version'], { stdio: 'ignore' });
  if (error === undefined) return null;
  return 'redis-server is not installed: install it (Debian: apt-get install redis-server) to check a real system.';
}

export class RedisServer {
  readonly port: number;
  readonly #process: ChildProcess;
  readonly #ended: Promise<void>;

  private constructor(port: number, process: ChildProcess) {
    this.port = port;
    this.#process = process;
    this.#ended = new Promise((resolve) => process.once('close', () => resolve()));
  }

  /**
   * @param folder its working folder; with these settings it writes nothing
   * @param settings more command-line options: `['--replicaof', '127.0.0.1 6379']`
   * @throws Error with its output if it does not start
   */
  static async start(folder: string, settings: readonly string[] = []): Promise<RedisServer> {
    let printed = '';
    for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
      const port = await freePort();
      const words = [
        ['--port', `${port}`, '--bind', '127.0.0.1', '--dir', folder],
        ['--save', '', '--appendonly', 'no'],
        // A replica gets its copy at once, and a server does not wait for replicas when it ends.
        ['--repl-diskless-sync', 'yes', '--repl-diskless-sync-delay', '0', '--shutdown-timeout', '0'],
        settings,
      ].flat();
      const child = spawn('redis-server', words, { stdio: ['ignore', 'pipe', 'pipe'] });
      const server = new RedisServer(port, child);
      // The server must end even if the process of the test ends early.
      const endWithTest = (): void => void child.kill('SIGKILL');
      process.once('exit', endWithTest);
      child.once('close', () => process.off('exit', endWithTest));
      const complaint = await complaintOf(child);
      if (complaint === null) return server;
      await server.stop();
      printed = complaint;
    }
    throw new Error(`redis-server did not come up in ${attemptsMax} attempts. It printed:\n${printed}`);
  }

  /** Ends it and waits until it is gone. */
  async stop(): Promise<void> {
    this.#process.kill('SIGKILL');
    await this.#ended;
  }
}

/** `null` when it is ready. Otherwise its output until it ended, or until the time limit. */
function complaintOf(child: ChildProcess): Promise<string | null> {
  return new Promise((resolve) => {
    let printed = '';
    const patience = setTimeout(() => resolve(printed), waitMs);
    const answer = (complaint: string | null): void => {
      clearTimeout(patience);
      resolve(complaint);
    };
    const hear = (text: string): void => {
      printed += text;
      if (printed.includes('Ready to accept connections')) answer(null);
    };
    child.stdout?.setEncoding('utf8').on('data', hear);
    child.stderr?.setEncoding('utf8').on('data', hear);
    child.once('error', (error) => answer(error.message));
    child.once('close', () => answer(printed));
  });
}
