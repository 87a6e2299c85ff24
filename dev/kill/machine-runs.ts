/** Real replicas with a user's machine whose code changes: through kills, and after an upgrade. */
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { GroupClient, groupStatus, stateMachine } from '../../core/host/index.ts';
import { levels } from '../../core/level.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import type { Release } from './mixed-levels.ts';
import { allBack, built, letEachLead, ReplicaProcess } from './processes.ts';

type Say = (line: string) => void;

/** Clients need only the names of its functions. */
const shop = stateMachine({ name: 'shop', commands: { pay: () => 0 }, queries: { total: () => 0 } });

/** The fee is a constant outside the command, so no fingerprint covers it. */
function startWithFee(replica: ReplicaProcess, fee: number, release?: string): void {
  replica.machine = `${replica.folder}-fee-${fee}.mjs`;
  writeFileSync(
    replica.machine,
    `import { stateMachine } from '${pathToFileURL(join(built, 'core/host/index.js')).href}';
const FEE = ${fee};
export default stateMachine({
  name: 'shop',
  commands: { pay(store) { store.put('total', (store.get('total') ?? 0) + FEE); return FEE; } },
  queries: { total: (store) => store.get('total') },
});`,
  );
  replica.start(release);
}

/** Pays until the result is called. That compares the total with the fees that were acknowledged. */
function payments(clients: readonly GroupClient[], say: Say): () => Promise<readonly string[]> {
  const fees: number[] = [];
  const failures: string[] = [];
  let isOver = false;
  const loads = clients.map(async (client) => {
    while (!isOver) {
      await client
        .machine(shop)
        .pay()
        .then(
          (fee) => fees.push(fee),
          (error: Error) => failures.push(error.message),
        );
      await sleep(randomInt(10));
    }
  });
  return async () => {
    isOver = true;
    await Promise.all(loads);
    const totals = await Promise.all(clients.map((client) => client.machine(shop).total()));
    for (const client of clients) client.close();
    const paid = fees.reduce((sum, fee) => sum + fee, 0);
    say(
      `${fees.length} commands with ${new Set(fees).size} fees paid ${paid}, and ${failures.length} failed`,
    );
    const wrong = totals.filter((total) => total !== paid);
    return [...failures.slice(0, 3), ...wrong.map((total) => `the total is ${total}, and not ${paid}`)];
  };
}

async function withReplicas(
  folder: string,
  run: (replicas: readonly ReplicaProcess[], peers: readonly string[]) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const replicas = peers.map((address, id) => new ReplicaProcess(id, address, peers, folder, 'real'));
  try {
    const problems = await run(replicas, peers);
    return [
      ...problems,
      ...replicas.flatMap(({ id, complaints }) => (complaints ? `replica ${id}: ${complaints}` : [])),
    ];
  } finally {
    await Promise.all(replicas.map((replica) => replica.kill()));
  }
}

/**
 * @forTests Each start has another fee. Every tenth time, all replicas are killed.
 * @returns what went wrong
 */
export function changingCodeRun(kills: number, folder: string, say: Say): Promise<readonly string[]> {
  return withReplicas(folder, async (replicas, peers) => {
    let fee = 0;
    for (const replica of replicas) startWithFee(replica, (fee += 1));
    await allBack(replicas);
    const clients = Array.from({ length: 8 }, () => new GroupClient({ peers, giveUpUs: 120_000_000 }));
    const end = payments(clients, say);
    for (let kill = 1; kill <= kills; kill += 1) {
      await sleep(randomInt(50, 300));
      const leader = replicas[0]!.leading.leader;
      const victims = kill % 10 === 0 ? replicas : [replicas[kill % 2 === 0 ? leader : randomInt(3)]!];
      await Promise.all(victims.map((replica) => replica.kill()));
      for (const replica of victims) startWithFee(replica, (fee += 1));
      await allBack(replicas);
    }
    return end();
  });
}

/**
 * Upgrades a group whose machine stays as it is, and changes the code once `status` allows it.
 * @param release the folder of the older package
 * @returns what went wrong
 */
export async function machineUpgradeRun(
  release: string,
  folder: string,
  say: Say,
): Promise<readonly string[]> {
  const old = (await import(pathToFileURL(join(release, 'dist/core/host/index.js')).href)) as Release;
  if (!('stateMachine' in old)) return [];
  return withReplicas(folder, async (replicas, peers) => {
    for (const replica of replicas) startWithFee(replica, 1, release);
    await allBack(replicas);
    const operator = new GroupClient({ peers });
    const clients = [old.GroupClient, GroupClient].flatMap((Client) =>
      [1, 2].map(() => new Client({ peers })),
    );
    const end = payments(clients, say);
    const restart = async (id: number, fee: number, target?: string): Promise<void> => {
      await replicas[id]!.kill('SIGTERM');
      startWithFee(replicas[id]!, fee, target);
      await allBack(replicas);
      await letEachLead(operator, replicas);
      const members = (await groupStatus({ peers })).replicas;
      const states = members.map(({ level, machine }) => `${level}/${machine?.oldCommands ?? '-'}`);
      say(`replica ${id} has the fee ${fee}; levels and old commands: ${states.join(' ')}`);
    };
    const before = (await groupStatus({ peers })).replicas[0]?.level;
    // The way back is open until the last member is upgraded.
    for (const [id, target] of [[0], [1], [1, release], [1], [2]] as const) await restart(id, 1, target);
    const states = (await groupStatus({ peers })).replicas.map(({ machine }) => machine?.oldCommands);
    const expected = before === levels.userMachines ? 'gone' : 'never';
    for (const { id } of replicas) await restart(id, 50);
    operator.close();
    return [...(await end()), ...(states.every((one) => one === expected) ? [] : ['old commands were left'])];
  });
}
