import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { ofConnection } from '../command.ts';
import { RedisError } from '../errors.ts';
import { refusalOf } from '../refusals.ts';
import type { Reply } from '../reply.ts';
import { noList, OK } from '../reply.ts';
import type { Server } from '../server.ts';

export const transactions: Commands = {
  multi: ofConnection(1, (client) => {
    if (client.queued !== null) throw new RedisError('ERR MULTI calls can not be nested');
    client.queued = [];
    return OK;
  }),
  exec: ofConnection(1, execute),
  discard: ofConnection(1, (client) => {
    if (client.queued === null) throw new RedisError('ERR DISCARD without MULTI');
    end(client);
    return OK;
  }),
  watch: ofConnection(-2, (client, [, ...keys]) => {
    if (client.queued !== null) throw new RedisError('ERR WATCH inside MULTI is not allowed');
    for (const key of keys) {
      // Removes the key if it has already expired, so that this does not count as a change.
      client.db.has(key);
      client.watch(key);
    }
    return OK;
  }),
  unwatch: ofConnection(1, (client) => {
    client.unwatch();
    return OK;
  }),
};

function end(client: Client): void {
  client.queued = null;
  client.queueBroken = false;
  client.unwatch();
}

/** The server may have become a replica since the commands were queued. */
function refusalOfAll(server: Server, queued: readonly Words[]): RedisError | null {
  for (const words of queued) {
    const refusal = refusalOf(server, server.find(words)!, words[0].toLowerCase());
    if (refusal !== null) return refusal;
  }
  return null;
}

function execute(client: Client): Reply {
  const { queued, queueBroken, server } = client;
  if (queued === null) throw new RedisError('ERR EXEC without MULTI');
  // A watched key may have expired since.
  for (const { db, key } of client.watched) db.has(key);
  const { touched } = client;
  end(client);
  const refusal = client === server.replication.master ? null : refusalOfAll(server, queued);
  if (refusal !== null)
    throw new RedisError(`EXECABORT Transaction discarded because of: ${refusal.message}`);
  if (queueBroken) throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
  if (touched) return noList;
  client.mayWait = false;
  const replies = server.together(() => queued.map((words) => server.call(client, words) ?? null));
  client.mayWait = true;
  return replies;
}
