/** What a group with members of levels 3 and 4 must do. Each function returns what went wrong. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { backUpGroup, GroupClient } from '../../core/host/index.ts';
import type { OperationError, restoreGroup } from '../../core/host/index.ts';

/** The exports of an older package. */
export interface Release {
  readonly GroupClient: typeof GroupClient;
  readonly restoreGroup: typeof restoreGroup;
}

/** Only the take-over of a name that is taken needs all members upgraded. */
export async function tryBarriers(peers: readonly string[]): Promise<readonly string[]> {
  const before = new GroupClient({ peers });
  const after = new GroupClient({ peers });
  const register = async (client: GroupClient): Promise<string> =>
    (await client.barrier('mixed')).register('worker', { takeOver: true }).then(
      () => 'registered',
      (error: OperationError) => error.code,
    );
  try {
    const seen = [await register(before), await register(after), (await after.barriers()).length];
    await after.removeBarrier('mixed');
    const text = seen.join(', ');
    return text === 'registered, MEMBER_TOO_OLD, 1' ? [] : [`barriers in a mixed group gave ${text}`];
  } finally {
    await Promise.all([before.leave(), after.leave()]);
  }
}

/** The older release restores a backup, whichever release has made it. */
export async function tryBackup(
  peers: readonly string[],
  replica: number,
  old: Release,
  folder: string,
): Promise<readonly string[]> {
  const own = mkdtempSync(join(folder, 'backup-'));
  const from = join(own, 'backup');
  try {
    await backUpGroup({ peers, replica, to: from });
    await old.restoreGroup({ from, folder: join(own, 'restored'), cluster: 'restored', address: peers[0]! });
    return [];
  } catch (error) {
    return [`a backup of replica ${replica} in a mixed group: ${String(error)}`];
  }
}
