/** A Sentinel: watches masters, and answers clients that look for them. */
import { promises as dns } from 'node:dns';
import type { Server as NetServer } from 'node:net';
import { Connections } from '../redis/connections.ts';
import { Server } from '../redis/server.ts';
import { Settings } from '../redis/settings.ts';
import { agree, ask } from './agreement.ts';
import { commandsOf } from './commands.ts';
import { advance, end, startIfNeeded } from './failover.ts';
import type { Instance } from './instance.ts';
import { Master } from './instance.ts';
import { Sentinel } from './sentinel.ts';
import { change, Store } from './store.ts';
import { check, stayInTouch } from './watching.ts';

/** How often a second it looks around, drawn anew each time. So Sentinels do not keep step. */
const TIMES_A_SECOND = 10;

const ownSettings = /^--(monitor|down-after-milliseconds|failover-timeout|parallel-syncs|auth-pass)$/;

/** @param words settings with two dashes, each followed by its value: `--monitor 'mymaster redis 6379 2'` */
export async function listen(words: readonly string[]): Promise<NetServer> {
  const [own, others]: [string[], string[]] = [[], []];
  for (let i = 0; i < words.length; i += 2)
    (ownSettings.test(words[i]!) ? own : others).push(words[i]!, words[i + 1]!);
  const settings = new Settings(['--port', '26379', ...others]);
  const connections = new Connections();
  const store = new Store(settings.get('dir'));
  const server: Server = new Server(
    commandsOf(() => sentinel),
    settings,
    connections.flushed,
  );
  server.mode = 'sentinel';
  const sentinel = new Sentinel(server, store);
  if (!store.read(sentinel)) await configure(sentinel, own);
  sentinel.save();
  const net = connections.accept(server, () => {
    for (const master of sentinel.masters.values())
      sentinel.announce('+monitor', master, ` quorum ${master.quorum}`);
    tick(sentinel, () => net.listening);
  });
  return net;
}

async function configure(sentinel: Sentinel, words: readonly string[]): Promise<void> {
  let name = '';
  for (let i = 0; i < words.length; i += 2) {
    const setting = words[i]!.slice('--'.length);
    if (setting === 'monitor') {
      const [own, host, port, quorum] = words[i + 1]!.split(' ') as [string, string, string, string];
      const { address } = await dns.lookup(host, { family: 4 });
      name = own;
      const at = { host: address, port: Number(port) };
      sentinel.masters.set(name, new Master(name, at, Number(quorum)));
    } else change(sentinel, sentinel.masters.get(name)!, setting, [words[i + 1]!]);
  }
}

function tick(sentinel: Sentinel, goesOn: () => boolean): void {
  const times = TIMES_A_SECOND + Math.floor(Math.random() * TIMES_A_SECOND);
  setTimeout(
    () => {
      if (!goesOn()) {
        for (const master of sentinel.masters.values()) sentinel.reset(master, false);
        return;
      }
      look(sentinel);
      sentinel.server.flush();
      tick(sentinel, goesOn);
    },
    Math.floor(1000 / times),
  );
}

function look(sentinel: Sentinel): void {
  const isTilted = sentinel.isTilted();
  const visit = (instance: Instance): void => {
    stayInTouch(sentinel, instance);
    if (!isTilted) check(sentinel, instance);
  };
  for (const master of sentinel.masters.values()) {
    visit(master);
    if (!isTilted) {
      agree(sentinel, master);
      if (startIfNeeded(sentinel, master)) ask(sentinel, master, true);
      advance(sentinel, master);
      ask(sentinel, master, false);
    }
    for (const replica of master.replicas.values()) visit(replica);
    for (const peer of master.peers.values()) visit(peer);
    if (master.state === 'update_config') end(sentinel, master);
  }
}
