/**
 * Mistakes of an operator who starts a replica again. The replica must be refused, and the right start must
 * work afterwards.
 */
import { cpSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { ReplicaProcess } from './processes.ts';

/** Copies the folder of a replica that is down. */
export function copyFolder({ folder }: ReplicaProcess): void {
  cpSync(folder, `${folder}.copy`, { recursive: true });
}

/**
 * Starts a replica that is down from the copy of its folder, and then puts the right folder back.
 * @returns whether it was refused
 */
export async function startFromCopy(replica: ReplicaProcess): Promise<boolean> {
  const { folder } = replica;
  renameSync(folder, `${folder}.right`);
  renameSync(`${folder}.copy`, folder);
  const said = await replica.startWrongly();
  rmSync(folder, { recursive: true });
  renameSync(`${folder}.right`, folder);
  return said.includes('FOLDER_OLD');
}

/**
 * Starts a founder that is down with one peer mistyped, and then with one peer missing.
 * @returns whether it was refused both times
 */
export async function startWithWrongPeers(replica: ReplicaProcess): Promise<boolean> {
  // This process holds the mistyped port, so a replica that is not refused reaches no stranger.
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const { id, peers } = replica;
    const typo = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const mistyped = await replica.startWrongly(peers.with((id + 1) % peers.length, typo));
    // The last replica needs its own address in the list, so it gets one too many.
    const miscounted = await replica.startWrongly(
      id < peers.length - 1 ? peers.slice(0, -1) : [...peers, typo],
    );
    return [mistyped, miscounted].every((said) => said.includes('FOLDER_OF_ANOTHER'));
  } finally {
    server.close();
  }
}
