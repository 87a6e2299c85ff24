import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { api } from './notes-api.mjs';

const Notes = grpc.makeGenericClientConstructor(api, 'Notes');
const connect = () =>
  new Notes('notes:50051', grpc.credentials.createInsecure(), { 'grpc.use_local_subchannel_pool': 1 });
let notes = connect();
/** By note, the highest version that was confirmed. */
const confirmed = new Map();

/** The text is longer than a packet, and has characters of several bytes. */
const textOf = (version) => (version === 0 ? '' : `${version} größer → `.repeat(150));

async function call(method, request, attempts = 5) {
  for (let attempt = 1; ; attempt += 1) {
    const used = notes;
    try {
      return await promisify(used[method]).call(used, request, { deadline: Date.now() + 5_000 });
    } catch (error) {
      // The channel may hold on to a silent connection, or to an old address.
      if (used === notes) {
        notes = connect();
        used.close();
      }
      if (attempt === attempts) throw error;
      await sleep(Math.min(attempt * 200, 1_000));
    }
  }
}

export async function save({ id, version }) {
  await call('save', { id, version, text: textOf(version) });
  confirmed.set(id, Math.max(version, confirmed.get(id) ?? 0));
}

export async function load({ id }, attempts) {
  const least = confirmed.get(id) ?? 0;
  const { version, text } = await call('load', { id }, attempts);
  assert(version >= least, `note ${id} has version ${version}, but ${least} was confirmed`);
  assert(text === textOf(version), `note ${id} has a wrong text`);
  return version;
}

export async function noNoteIsLost() {
  for (const id of confirmed.keys()) await load({ id }, 20);
}
