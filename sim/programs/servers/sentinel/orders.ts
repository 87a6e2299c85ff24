/** The commands with which a Sentinel changes who follows whom. */
import type { Address, Replica } from './instance.ts';

/** @param master null: it becomes a master itself. @returns whether the server could be reached */
export function follow({ link }: Replica, master: Address | null): boolean {
  const { commands } = link;
  if (commands === null) return false;
  const words = master === null ? ['NO', 'ONE'] : [master.host, String(master.port)];
  // Clients that are disconnected ask for the master again.
  for (const one of [
    ['MULTI'],
    ['SLAVEOF', ...words],
    ['CONFIG', 'REWRITE'],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
    ['EXEC'],
  ])
    commands.send(one);
  return true;
}
