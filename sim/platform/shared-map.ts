/**
 * Maps that the threads of a command share in memory. They hold what must not reach the disk. A thread that
 * has not called `joinThreads` keeps its entries to itself.
 */
import {
  BroadcastChannel,
  getEnvironmentData,
  receiveMessageOnPort,
  setEnvironmentData,
  type MessagePort,
} from 'node:worker_threads';

type Entry = readonly [map: string, key: string, value: unknown];

const NAME = 'stormglass/shared-maps';

/** A new worker begins with a copy of its parent's maps. */
const maps = (getEnvironmentData(NAME) ?? new Map()) as Map<string, Map<string, unknown>>;
let channel: BroadcastChannel | null = null;

/** Call it in the main thread before a worker starts, and in each worker. */
export function joinThreads(): void {
  if (channel !== null) return receive();
  setEnvironmentData(NAME, maps);
  channel = new BroadcastChannel(NAME);
  channel.onmessage = (event) => keep((event as { data: Entry }).data);
  channel.unref();
}

export class SharedMap<Value> {
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
  }

  /** The entries, with all that other threads have set until now. */
  get all(): ReadonlyMap<string, Value> {
    receive();
    return mapNamed(this.#name) as Map<string, Value>;
  }

  /** Only this thread and its later workers forget the entries. */
  clear(): void {
    receive();
    mapNamed(this.#name).clear();
  }

  set(key: string, value: Value): void {
    const entry: Entry = [this.#name, key, value];
    keep(entry);
    channel?.postMessage(entry);
  }
}

/** A thread that runs seeds does not return to its event loop, so it fetches the messages. */
function receive(): void {
  if (channel === null) return;
  const next = (): { message: Entry } | undefined => receiveMessageOnPort(channel as unknown as MessagePort);
  for (let got = next(); got !== undefined; got = next()) keep(got.message);
}

function keep([map, key, value]: Entry): void {
  mapNamed(map).set(key, value);
}

function mapNamed(name: string): Map<string, unknown> {
  if (!maps.has(name)) maps.set(name, new Map());
  return maps.get(name)!;
}
