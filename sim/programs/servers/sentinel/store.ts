/**
 * The file of a Sentinel: its epochs, its vote, and the servers that it knows. It has the form of
 * `sentinel.conf`.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { syncFolder } from '../sync-folder.ts';
import { isSame, Master } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

const NAME = 'sentinel.conf';

export class Store {
  readonly #folder: string;
  constructor(folder: string) {
    this.#folder = folder;
  }

  write(sentinel: Sentinel): void {
    const path = join(this.#folder, NAME);
    const text = [...linesOf(sentinel)].map((line) => `sentinel ${line}\n`).join('');
    fs.mkdirSync(this.#folder, { recursive: true });
    fs.writeFileSync(`${path}.new`, text, { flush: true });
    fs.renameSync(`${path}.new`, path);
    syncFolder(this.#folder);
  }

  /** @returns whether there was a file */
  read(sentinel: Sentinel): boolean {
    const path = join(this.#folder, NAME);
    if (!fs.existsSync(path)) return false;
    for (const line of fs.readFileSync(path, 'utf8').split('\n'))
      if (line !== '') apply(sentinel, line.split(' ').slice(1));
    return true;
  }
}

function* linesOf({ id, epoch, masters }: Sentinel): Generator<string> {
  yield `myid ${id}`;
  for (const master of masters.values()) {
    const { name, current, address } = master;
    yield `monitor ${name} ${current.host} ${current.port} ${master.quorum}`;
    yield `down-after-milliseconds ${name} ${master.downAfterMs}`;
    yield `failover-timeout ${name} ${master.failoverTimeoutMs}`;
    yield `parallel-syncs ${name} ${master.parallelSyncs}`;
    if (master.password !== '') yield `auth-pass ${name} ${master.password}`;
    yield `config-epoch ${name} ${master.configEpoch}`;
    yield `leader-epoch ${name} ${master.leaderEpoch}`;
    for (const replica of master.replicas.values()) {
      // A promoted replica is the master already, so the old master is a replica.
      const { host, port } = isSame(replica.address, current) ? address : replica.address;
      yield `known-replica ${name} ${host} ${port}`;
    }
    for (const { address: at, runId } of master.peers.values())
      yield `known-sentinel ${name} ${at.host} ${at.port} ${runId}`;
  }
  yield `current-epoch ${epoch}`;
}

function apply(sentinel: Sentinel, [what, name, ...values]: readonly string[]): void {
  const [first, second, third] = values as [string, string, string];
  if (what === 'myid') sentinel.id = name!;
  else if (what === 'current-epoch') sentinel.epoch = Number(name);
  else if (what === 'monitor') {
    const address = { host: first, port: Number(second) };
    sentinel.masters.set(name!, new Master(name!, address, Number(third), 0));
  } else change(sentinel, sentinel.masters.get(name!)!, what!, values);
}

export function change(
  sentinel: Sentinel,
  master: Master,
  what: string,
  [first, second, third]: string[],
): void {
  if (what === 'down-after-milliseconds')
    for (const one of [master, ...master.replicas.values(), ...master.peers.values()])
      one.downAfterMs = Number(first);
  else if (what === 'quorum') master.quorum = Number(first);
  else if (what === 'failover-timeout') master.failoverTimeoutMs = Number(first);
  else if (what === 'parallel-syncs') master.parallelSyncs = Number(first);
  else if (what === 'auth-pass') master.password = first!;
  else if (what === 'config-epoch') master.configEpoch = Number(first);
  else if (what === 'leader-epoch') master.leaderEpoch = Number(first);
  else if (what === 'known-replica') sentinel.addReplica(master, { host: first!, port: Number(second) });
  else if (what === 'known-sentinel')
    sentinel.addPeer(master, third!, { host: first!, port: Number(second) });
}
