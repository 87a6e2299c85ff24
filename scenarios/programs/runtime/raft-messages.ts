/** Lets the checkers of Raft hear the messages of a world, and counts them for the summary. */
import type { Count, Counter } from '../../../properties/counters.ts';
import { TRANSLATED } from '../../../reports/result/counts/raft-messages.ts';
import type { ServiceFacts } from '../../../sim/faults/faults.ts';
import { tapNetwork } from '../../../sim/programs/index.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import type { World } from '../../../sim/world.ts';
import { GoDecoder } from '../messages/go-decoder.ts';
import { RaftListener } from '../messages/listener.ts';
import { grpcDecoderOf, type DecodeGrpc } from '../messages/protobuf.ts';
import { hears } from '../../../properties/property.ts';
import type { Scenario, System } from '../types.ts';

/** By the folder of a project. */
const grpcDecoders = new Map<string, DecodeGrpc>();
/** By the object that stands for the network of a world. */
const listeners = new WeakMap<object, RaftListener>();

/** Call it before the first event. */
export function listenToRaft(world: World, { system, properties }: Scenario): void {
  if (!properties.some((one) => hears(one, 'raft-messages'))) return;
  const { services = [], hostNames = [], folders = [], goFolders, ownRaft } = system;
  const isReplica = ({ kind, name }: ServiceFacts): boolean =>
    ownRaft?.replicas?.includes(name) ?? kind === 'program';
  const hosts = services.filter(isReplica).flatMap((one) => one.hosts);
  const decoders = folders.map((folder) =>
    grpcDecoders.getOrInsertComputed(folder, () => grpcDecoderOf(folder)),
  );
  const go = goFolders && new GoDecoder(goFolders);
  const listener = new RaftListener({
    programs: new Map(hosts.map((host) => [host, hostNames[host]!])),
    brokers: new Map(
      services.flatMap(({ kind, hosts: own }) => own.map((host) => [host, definitionOf(kind)?.broker])),
    ),
    decodeGrpc: (payload) => {
      const results = [...(go ? [go.grpc(payload)] : []), ...decoders.map((decode) => decode(payload))];
      return results.find(({ json }) => json !== undefined) ?? results[0] ?? { bytes: payload.data };
    },
    go,
    message: ownRaft?.message,
    writesOf: (host) => world.writesOf(host),
  });
  listeners.set(world.lan, listener);
  tapNetwork(world.lan, listener);
}

/** @param lan stands for the network of a world */
export function listenerOf(lan: object | undefined): RaftListener | undefined {
  return lan && listeners.get(lan);
}

/** Whether the replicas have so far shown several Raft groups, each at an address of its own. */
export function hasGroupsAtAddresses(lan: object): boolean {
  return listeners.get(lan)?.hasGroupsAtAddresses === true;
}

/**
 * Counts the messages of this world that were not understood, and whether it had several groups.
 * @throws CannotRun if the user's function `message` has failed
 */
export function checkListener(world: World, count: Count): void {
  const listener = listeners.get(world.lan);
  if (listener?.failure != null) throw listener.failure;
  if (listener?.hasGroupsAtAddresses === true) count('raft-groups', 'runs');
  if (listener?.hasTranslated === true) count(TRANSLATED, 'runs');
  for (const [reason, failure] of listener?.unreadable.failures ?? []) {
    count('raft-undecoded', reason, failure.count);
    count('raft-undecoded-sample', failure.sample, 0);
  }
  if (listener?.showsCommit === false)
    for (const { kind, missing, sample } of listener.gaps.all)
      count('raft-gaps', JSON.stringify([kind, missing, sample]));
}

/** reports/result/counts/raft-messages.ts reads the sections `raft-messages` and `raft-writes`. */
export function raftCounter({ ownRaft }: System, count: Count): Counter {
  const committed = new Set<string>();
  /** The value of each write, by the id of its operation. */
  const writes = new Map<number, unknown>();
  const acknowledged = new Set<number>();
  const readValues = new Set<unknown>();
  const countWrites = (key: string, by = 1): void => {
    if (ownRaft !== undefined) count('raft-writes', key, by);
  };
  countWrites('runs');
  if ((ownRaft?.messagesShow ?? 'logs') !== 'logs') countWrites('without logs');
  if (ownRaft?.messagesShow === 'elections') countWrites('with elections');
  if (ownRaft?.crashes === false) countWrites('without crashes');
  return {
    on: {
      raftSent({ message, to, shows }, { node }) {
        count('raft-messages', to === node ? 'within one host' : message.type);
        if ('commit' in message && message.commit !== null && message.prevIndex !== null)
          countWrites('committed', 0);
        for (const note of shows)
          if (note.name === 'raft.applied') committed.add(`${note.group} ${note.index}`);
      },
      invoked({ id, op }) {
        const { f, value } = (op ?? {}) as { f?: unknown; value?: unknown };
        if (f === 'write') writes.set(id, value);
      },
      completed({ id, outcome, value }) {
        if (ownRaft === undefined || outcome !== 'ok') return;
        if (writes.has(id)) acknowledged.add(id);
        else readValues.add(value);
      },
    },
    end() {
      // Clients trust a response only after its write was read back, so the first writes that succeed have
      // an unknown outcome. If no response is ever trusted, a lost write could not show, and none counts.
      const succeeded = [...writes].filter(([id, value]) => acknowledged.has(id) || readValues.has(value));
      if (acknowledged.size > 0) countWrites('acknowledged', succeeded.length);
      if (committed.size > 0) countWrites('committed', committed.size);
    },
  };
}
