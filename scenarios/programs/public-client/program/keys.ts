/** Reads and writes of keys. */
import type { Guard } from '../../../../core/machine/locks/operations.ts';
import { clientFor, type NotedClient, type Step } from './noted-client.ts';

export interface Write {
  readonly key: string;
  readonly method: 'put' | 'cas' | 'delete';
  readonly ephemeral: boolean;
}

export async function writeWith(client: NotedClient, write: Write, guard?: Guard): Promise<void> {
  const { key, method, ephemeral } = write;
  const { group } = client;
  if (method === 'delete') {
    await client.call('delete', { key, guard }, () => group.delete(key, { guard }));
  } else if (method === 'put') {
    await client.call('put', { key, guard, ephemeral }, (id) => group.put(key, id, { guard, ephemeral }));
  } else {
    const version = (await client.call('get', { key }, () => group.get(key)))?.result.version;
    if (version === undefined || client.isEnding) return;
    const cas = (id: string): Promise<unknown> => group.cas(key, version, id, { guard, ephemeral });
    await client.call('cas', { key, version, guard, ephemeral }, cas);
  }
}

export function write(step: Step & Write): Promise<void> {
  return writeWith(clientFor(step), step);
}

/** Adds 1 to a key with concurrent values, twice at once, so that one of the two must start again. */
export async function count(step: Step): Promise<void> {
  const client = clientFor(step);
  const next = (values: readonly unknown[]): number => Math.max(0, ...values.map(Number)) + 1;
  const add = (): Promise<unknown> =>
    client.call('update', { key: 'count' }, () => client.group.update('count', 'counter', next));
  await Promise.all([add(), add()]);
}
