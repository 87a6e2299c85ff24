/** A Redis server: reads its data, and then accepts connections. */
import type { Server as NetServer } from 'node:net';
import { simulator } from '../simulator.ts';
import { AppendOnlyFile } from './persistence/append-only-file.ts';
import { Client } from './client.ts';
import { commands } from './commands/index.ts';
import { Connections } from './connections.ts';
import { commandsOf } from './persistence/rewriting.ts';
import { SavedKeys } from './persistence/saved-keys.ts';
import { Server } from './server.ts';
import { installSetUp, setUpDataOf } from './persistence/set-up.ts';
import { Settings } from './settings.ts';
import { Snapshots } from './persistence/snapshots.ts';
import { keysIn } from './tracing/value-text.ts';

/** @param words settings as on Redis' command line */
export function listen(words: readonly string[], ready: () => void): NetServer {
  const settings = new Settings(words);
  settings.restore();
  const connections = new Connections();
  const server = new Server(commands, settings, connections.flushed);

  installSetUp(settings);
  const loader = new Client(server, 0, '', '', true);
  const replay = (words: string[]): boolean => server.replay(loader, words);
  const snapshots = new Snapshots(settings, () => commandsOf(server.databases));
  if (settings.get('appendonly') === 'yes') server.journal = new AppendOnlyFile(settings, replay);
  else snapshots.restore(replay);
  server.snapshots = snapshots;
  const host = simulator();
  host?.saveData(() => setUpDataOf(server));
  host?.showData((isWanted) => keysIn(server, isWanted));
  host?.offerStore(new SavedKeys(server, host.wallMs));

  const net = connections.accept(server, () => {
    server.replication.start();
    ready();
  });
  net.on('close', () => server.replication.stop());
  return net;
}
