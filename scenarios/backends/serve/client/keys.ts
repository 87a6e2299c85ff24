/** Calls that read and write keys, and the watch that follows them. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { GroupClient, OperationError } from '../../../../core/host/index.ts';
import type { KeyChange } from '../../../../core/host/index.ts';
import { record } from '../../../../sim/notes.ts';
import { group, options } from './group.ts';

interface Write {
  readonly key: string;
  readonly value: string;
}

const prefix = 'keys/';
/** The index at which the watch began, and the index up to which it has reported the changes. */
let [listed, watched] = [0, 0];

export const get = ({ key }: Pick<Write, 'key'>): Promise<unknown> => group.get(key);

/** Only `execute` tells the index of a deletion. */
export async function remove({ key }: Pick<Write, 'key'>): Promise<unknown> {
  const { outcome, value, place } = await group.execute({ f: 'delete', key });
  if (outcome !== 'ok') throw Object.assign(new Error(`the deletion of ${key} got no response`), { outcome });
  if ((value as { readonly existed?: boolean }).existed === true && place > 0)
    record('written', { index: place, key, value: null });
  return value;
}

export async function put({ key, value }: Write): Promise<{ readonly version: number }> {
  const response = await group.put(key, value).catch(noteFailure(value));
  record('written', { index: response.version, key, value });
  return response;
}

export async function create({ key, value }: Write): Promise<unknown> {
  const response = await group.cas(key, 0, value).catch(noteFailure(value));
  if (response.done) record('written', { index: response.version, key, value });
  return response;
}

/** A read seldom comes in time to see a write that has happened after all, but a watch does. */
function noteFailure(value: string): (error: OperationError) => never {
  return (error) => {
    if (error.outcome === 'fail') record('failed', { value });
    throw error;
  };
}

/** Hangs if the watch has stopped. */
export async function catchUp(): Promise<void> {
  const { version } = await put({ key: `${prefix}mark`, value: randomUUID() });
  while (watched < version) await sleep(50);
  if (listed >= version) throw new Error(`the watch began again at index ${listed}, after the write`);
}

/** A new client finds the group, writes a large ephemeral key, and leaves. */
export async function visit({
  name,
  bytes,
}: {
  readonly name: string;
  readonly bytes: number;
}): Promise<void> {
  const visitor = new GroupClient(options);
  try {
    const [key, value] = [`visitors/${name}`, name.padEnd(bytes, name)];
    await visitor.put(key, value, { ephemeral: true });
    assert.ok((await group.get(key)).value === value, `${key} does not have the value that was written`);
  } finally {
    visitor.close();
  }
}

async function watchKeys(): Promise<void> {
  watched = listed = (await group.list(prefix)).index;
  for await (const change of group.watch({ prefix }, { after: watched })) {
    const { index, key } = change as KeyChange;
    record('watched', { after: watched, index, key, value: 'value' in change ? change.value : null });
    watched = index;
  }
}

/** The listing fails without a quorum, and the watch falls behind when all replicas restart. */
const expectedEnds = ['FAILED', 'UNKNOWN', 'WATCH_BEHIND'];

function keepWatching(): void {
  watchKeys().catch((error: unknown) => {
    if (!(error instanceof OperationError && expectedEnds.includes(error.code))) throw error;
    setTimeout(keepWatching, 100);
  });
}

keepWatching();
