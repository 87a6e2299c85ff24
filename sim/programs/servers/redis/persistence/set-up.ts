/** The keys that a set-up has left. A run finds them on its disk, as after a clean shutdown. */
import fs from 'node:fs';
import { dirname, join } from 'node:path';
import { simulator } from '../../simulator.ts';
import { syncFolder } from '../../sync-folder.ts';
import { requestOf } from '../requests.ts';
import { commandsOf } from './rewriting.ts';
import type { Server } from '../server.ts';
import type { Settings } from '../settings.ts';
import { SNAPSHOT } from './snapshots.ts';

/** Commands that make all keys. Snapshots and append-only files have this same format. */
export function setUpDataOf(server: Server): string {
  return [...commandsOf(server.databases)].map(requestOf).join('');
}

/** Call it before the server reads its file. */
export function installSetUp(settings: Settings): void {
  const text = simulator()?.setUpData();
  if (typeof text !== 'string' || text === '') return;
  const folder = settings.get('dir');
  const path = join(folder, settings.get('appendonly') === 'yes' ? settings.get('appendfilename') : SNAPSHOT);
  if (fs.existsSync(path)) return;
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(`${path}.new`, text, { encoding: 'latin1', flush: true });
  fs.renameSync(`${path}.new`, path);
  for (const one of [folder, dirname(folder)]) syncFolder(one);
}
