/** A rolling upgrade from an older release under load, the way back, and the upgrade again. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { GroupClient } from '../../core/host/index.ts';
import { groupStatus } from '../../core/host/operator/group-status.ts';
import { levels } from '../../core/level.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { check } from './check-observations.ts';
import { Ledger } from './ledger.ts';
import { Load } from './load.ts';
import { tryBackup, tryBarriers } from './mixed-levels.ts';
import type { Release } from './mixed-levels.ts';
import { allBack, letEachLead, ReplicaProcess } from './processes.ts';

const clients = 4;

/**
 * @param release the folder of the older package
 * @returns what went wrong
 */
export async function upgradeRun(
  release: string,
  folder: string,
  say: (line: string) => void,
): Promise<readonly string[]> {
  const entry = pathToFileURL(join(release, 'dist/core/host/index.js')).href;
  const old = (await import(entry)) as Release;
  const classes = [old.GroupClient, GroupClient];
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const replicas = peers.map((address, id) => new ReplicaProcess(id, address, peers, folder, 'real'));
  const operator = new GroupClient({ peers });
  const problems: string[] = [];
  try {
    for (const replica of replicas) replica.start(release);
    await allBack(replicas);
    const oldLevel = (await groupStatus({ peers })).replicas[0]?.level ?? levels.first;
    const load = new Load({ peers, clients, keys: 8, thinkMs: 5, servers: peers.length, classes });
    const ledger = new Ledger(classes.map((Client) => new Client({ peers })));
    for (const target of [undefined, release, undefined]) {
      for (const replica of replicas) {
        await replica.kill('SIGTERM');
        replica.start(target);
        await allBack(replicas);
        await letEachLead(operator, replicas);
        const { health, replicas: members } = await groupStatus({ peers });
        const mix = members.map(({ level }) => level).join(' ');
        const way = target === undefined ? 'upgraded' : 'put back';
        say(
          `replica ${replica.id} ${way}: levels ${mix}, ${health}, ${ledger.acknowledged.size} keys written`,
        );
        if (health !== 'healthy') problems.push(`the group was ${health} with levels ${mix}`);
        if (oldLevel === levels.fleets && new Set(members.map(({ level }) => level)).size > 1)
          problems.push(...(await tryBarriers(peers)), ...(await tryBackup(peers, replica.id, old, folder)));
      }
    }
    const [lost] = await Promise.all([ledger.end(), load.end()]);
    const { ok, fail, info } = load.counts();
    say(`old and new clients: ${ok} operations ok, ${fail} failed, ${info} unknown`);
    say(`${lost} of ${ledger.acknowledged.size} acknowledged keys lost`);
    say(`${ledger.tokens.length} turns under a lock; tokens ${ledger.doTokensRise ? 'rose' : 'fell'}`);
    if (fail + info > 0) problems.push('operations failed');
    if (lost > 0 || ledger.acknowledged.size === 0)
      problems.push('writes were lost, or none was acknowledged');
    if (!ledger.doTokensRise) problems.push('a fencing token fell');
    if (oldLevel < levels.agents) problems.push(...(await useNewEntry(operator, replicas, release, say)));
    else await Promise.all(replicas.map((replica) => replica.kill('SIGTERM')));
    const recordings = replicas.map(({ observed }) => observed);
    const { findings, undecided, observations } = check(recordings, load.history, peers.length + clients);
    say(`${observations} observations checked: ${findings.length} violations, ${undecided.length} undecided`);
    return [
      ...problems,
      ...[...findings, ...undecided].map(({ property, message }) => `${property}: ${message}`),
      ...replicas.flatMap(({ id, complaints }) => (complaints === '' ? [] : `replica ${id}: ${complaints}`)),
    ];
  } finally {
    operator.close();
    await Promise.all(replicas.map((replica) => replica.kill()));
  }
}

/** Ends the replicas. @returns what went wrong */
async function useNewEntry(
  operator: GroupClient,
  replicas: readonly ReplicaProcess[],
  release: string,
  say: (line: string) => void,
): Promise<readonly string[]> {
  const successor = new GroupClient({ peers: replicas[0]!.peers });
  try {
    for (const client of [operator, successor])
      await (await client.barrier('upgraded')).register('worker', { takeOver: true });
  } finally {
    successor.close();
  }
  // Each member serves a read here, so each has the entry.
  await groupStatus({ peers: replicas[0]!.peers });
  await Promise.all(replicas.map((replica) => replica.kill('SIGTERM')));
  const isRefused = (await replicas[0]!.startWrongly(undefined, release)).includes('FOLDER_NEWER');
  say(`after a new kind of entry, the old release ${isRefused ? 'refuses' : 'does not refuse'} the folder`);
  return isRefused ? [] : ['the old release started on entries that it does not know'];
}
