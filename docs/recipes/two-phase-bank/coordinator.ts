// Two-phase commit over two shards. One coordinator is elected, and keeps its decisions in the group "a".
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { GroupClient, type Leadership } from 'stormglass/host';
import shard, { type Legs } from './shard.ts';

const connect = (name: string) =>
  new GroupClient({ peers: [1, 2, 3].map((n) => `${name}-${n}:7000`), insecure: true });
const a = connect('a');
const shards = Object.entries({ a: a.machine(shard), b: connect('b').machine(shard) });
let leadership: Leadership | null = null;

/** Repeats a step whose repetition does no harm, for as long as this coordinator leads. */
async function untilDone<T>({ signal }: Leadership, step: () => Promise<T>): Promise<T> {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await step();
    } catch {
      await sleep(100);
    }
  }
}

/** The first decision stands. Returns whether it is to commit. */
async function decide(me: Leadership, tx: string, wish: 'commit' | 'abort') {
  const result = await untilDone(me, () => a.cas(`decision/${tx}`, 0, wish, { guard: me.guard }));
  return (result.done ? wish : result.value) === 'commit';
}

/** Returns the balances before the transaction, or null if it was aborted. */
async function transact(me: Leadership, legs: Legs) {
  const { token } = me;
  const tx = randomUUID().slice(0, 8);
  const votes: (number[] | null)[] = [];
  for (const [name, one] of shards) {
    const own = Object.entries(legs).filter(([account]) => account.startsWith(name));
    votes.push(await one.prepare({ token, tx, legs: Object.fromEntries(own) }).catch(() => null));
  }
  const commits = !votes.includes(null) && (await decide(me, tx, 'commit'));
  for (const [, one] of shards) await untilDone(me, () => one.finish({ token, tx, commits }));
  return commits ? votes.flat() : null;
}

/** Finishes the transactions of earlier coordinators. One without a decision is aborted. */
async function recover(me: Leadership) {
  const { token } = me;
  for (const [, one] of shards) {
    for (const tx of await untilDone(me, () => one.takeOver(token))) {
      // To plant a bug, write: const commits = false;
      const commits = await decide(me, tx, 'abort');
      await untilDone(me, () => one.finish({ token, tx, commits }));
    }
  }
}

createServer(async (request, response) => {
  try {
    const legs = (await json(request)) as Legs;
    if (leadership === null) response.writeHead(421).end();
    else response.end(JSON.stringify(await transact(leadership, legs)));
  } catch {
    response.writeHead(504).end();
  }
}).listen(80);

for (;;) {
  try {
    const me = await a.campaign('coordinator', hostname(), { ttlMs: 2_000 });
    await recover(me);
    leadership = me;
    if (!me.signal.aborted) await once(me.signal, 'abort');
  } catch {
    await sleep(100);
  }
  leadership = null;
}
