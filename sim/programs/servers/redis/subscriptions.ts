/** Which clients listen to which channels. */
import type { Client } from './client.ts';
import { matcher } from './glob.ts';
import { Listeners } from './listeners.ts';
import { Push } from './reply.ts';

const kinds = ['channels', 'patterns', 'shardChannels'] as const;
export type Kind = (typeof kinds)[number];

export class Subscriptions {
  readonly channels = new Listeners();
  readonly patterns = new Listeners();
  readonly shardChannels = new Listeners();

  join(client: Client, kind: Kind, name: string): void {
    client[kind].add(name);
    this[kind].add(name, client);
  }

  leave(client: Client, kind: Kind, name: string): void {
    client[kind].delete(name);
    this[kind].remove(name, client);
  }

  leaveAll(client: Client): void {
    for (const kind of kinds) for (const name of [...client[kind]]) this.leave(client, kind, name);
  }

  /** @returns the number of clients that received the message */
  publish(channel: string, message: string): number {
    const listeners = this.channels.of(channel);
    for (const client of listeners) client.send(new Push(['message', channel, message]));
    let count = listeners.size;
    for (const pattern of this.patterns.names()) {
      if (!matcher(pattern)(channel)) continue;
      const clients = this.patterns.of(pattern);
      for (const client of clients) client.send(new Push(['pmessage', pattern, channel, message]));
      count += clients.size;
    }
    return count;
  }

  publishToShard(channel: string, message: string): number {
    const clients = this.shardChannels.of(channel);
    for (const client of clients) client.send(new Push(['smessage', channel, message]));
    return clients.size;
  }
}
