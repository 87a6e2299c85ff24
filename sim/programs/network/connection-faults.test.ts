import { describe, expect, it } from 'vitest';
import type { Fault, FaultControl } from '../../faults/faults.ts';
import { folderWith, runHosts } from '../harness.test-support.ts';

const files = {
  'server.mjs': `
    import { createServer } from 'node:net';
    createServer((socket) => {
      socket.on('data', (data) => socket.write(data));
      socket.on('error', ({ code }) => console.log(code));
    }).listen(7);`,
  'client.mjs': `
    import { connect } from 'node:net';
    const second = () => Math.floor(performance.now() / 1000);
    function ask(text, afterMs) {
      const socket = connect(7, 'server');
      setTimeout(() => socket.write(text), afterMs);
      socket.on('data', (data) => console.log(second(), String(data)));
      socket.on('error', ({ code }) => console.log(second(), code));
    }
    ask('old', 2_200);
    setTimeout(() => ask('new', 0), 3_200);`,
};

type Act = (control: FaultControl, name: string) => unknown;

/** Hits the first connection from second 1.2 until second 60.2. */
async function runWith(start: Act, stop: Act = () => {}) {
  let name = '';
  const fault: Fault = {
    id: 'test',
    start: (control, [host]) => void start(control, (name = control.connectionsOf(host!)[0]!.name)),
    stop: (control) => void stop(control, name),
  };
  const faults = [{ fault, hosts: ['server'], atMs: 1_200, forMs: 59_000 }];
  const hosts = { server: 'server.mjs', client: 'client.mjs' };
  return (await runHosts(folderWith(files), hosts, { faults, durationMs: 1_000_000 })).linesByHost;
}

describe('a fault of one connection', () => {
  it('resets both ends', async () => {
    expect(await runWith((control, name) => control.resetConnection(name))).toEqual({
      server: ['ECONNRESET'],
      client: ['1 ECONNRESET', '3 new'],
    });
  });

  it('holds its data until the release', async () => {
    const lines = await runWith(
      (control, name) => control.holdConnection(name, true),
      (control, name) => control.holdConnection(name, false),
    );
    expect(lines).toEqual({ server: [], client: ['3 new', '60 old'] });
  });

  it('leaves it silent until TCP gives up', async () => {
    expect(await runWith((control, name) => control.silenceConnection(name))).toEqual({
      server: [],
      client: ['3 new', '926 ETIMEDOUT'],
    });
  });
});
