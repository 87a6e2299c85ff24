/** A real nginx sends the same requests again as `balancer.test.ts` expects. */
import type { ChildProcess } from 'node:child_process';
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { waitMs } from '../../../../dev/build/time-limits.ts';
import { folderWith } from '../../harness.test-support.ts';
import { freePort } from '../redis/testing/free-port.test-support.ts';
import { clientOf, linesOf, oneReplica, REPLICA, twoReplicas } from './resending.test-support.ts';

const HOST = '127.0.0.1';
/** Debian keeps nginx out of a user's PATH. */
const PATH = `${process.env['PATH']}:/usr/sbin`;
const isMissing = spawnSync('nginx', ['-v'], { env: { PATH } }).error !== undefined;
const isSkipped = isMissing && process.env['STORMGLASS_REQUIRE_NGINX'] === undefined;

/** `max_fails=0`: only health checks take a replica out of `balancer()`. */
const configOf = (port: number, replicas: readonly number[]): string => `
  daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
  http {
    access_log off; client_body_buffer_size 1m;
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path ${one};`).join(' ')}
    upstream shop { ${replicas.map((one) => `server ${HOST}:${one} max_fails=0;`).join(' ')} keepalive 8; }
    server {
      listen ${HOST}:${port};
      location / {
        proxy_pass http://shop; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_read_timeout 3s;
      }
    }
  }`;

async function untilListening(server: ChildProcess, port: number): Promise<void> {
  onTestFinished(() => void server.kill('SIGKILL'));
  const probe = async (): Promise<void> => {
    const socket = connect(port, HOST);
    await once(socket, 'connect');
    socket.destroy();
  };
  await vi.waitFor(probe, { timeout: waitMs });
}

describe.skipIf(isSkipped)(isSkipped ? 'nginx is not installed' : 'a real nginx', () => {
  test.each([
    [2, twoReplicas],
    [1, oneReplica],
  ])('sends requests again to %i replicas', async (count, cases) => {
    const [front, client] = [await freePort(), await freePort()];
    const replicas = await Promise.all(Array.from({ length: count }, freePort));
    const cwd = folderWith({
      'nginx.conf': configOf(front, replicas),
      'replica.mjs': REPLICA,
      'client.mjs': clientOf(cases),
    });
    const common = { PATH, HOST, FRONT: `http://${HOST}:${front}`, CLIENT: `http://${HOST}:${client}` };
    const at = (port: number) => ({ cwd, env: { ...common, PORT: `${port}` } });
    for (const port of replicas)
      await untilListening(spawn(process.execPath, ['replica.mjs'], at(port)), port);
    await untilListening(spawn('nginx', ['-p', cwd, '-c', 'nginx.conf', '-e', 'stderr'], at(front)), front);
    const { stdout } = await promisify(execFile)(process.execPath, ['client.mjs'], at(client));
    expect(stdout.trim().split('\n')).toEqual(linesOf(cases));
  });
});
