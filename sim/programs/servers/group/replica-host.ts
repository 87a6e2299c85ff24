/**
 * Runs one replica of a group in the simulator, as the scenarios of the core do. A replica that ran as a
 * program would spend most of its time in Node's sockets and files. So replicas exchange datagrams, and
 * only the connections of clients pass through the program (main.ts).
 */
import type { ClientMessage } from '../../../../core/client-messages.ts';
import { replicaCodec } from '../../../../core/codec.ts';
import { forwardedDisk } from '../../../../core/groups/forwarded-disk.ts';
import { showMemberList } from '../../../../core/host/member-list.ts';
import { execute } from '../../../../core/machine/user/execute.ts';
import { valuesOf } from '../../../../core/machine/user/store.ts';
import type { KnownObservation } from '../../../../core/observe.ts';
import type { DiskError, Ports } from '../../../../core/ports.ts';
import type { MemberHosts, ReplicaOptions } from '../../../../core/replica/options.ts';
import { Replica } from '../../../../core/replica/replica.ts';
import { CannotRun } from '../../../cannot-run.ts';
import type { ProgramDisk } from '../../../disk/program-disk.ts';
import type { Alarm } from '../../../streams/connection.ts';
import type { Guest, Tracer } from '../../index.ts';
import { ClientConnections, FIRST_CLIENT, PORT, type Front } from './client-connections.ts';
import { KeyUses } from './key-uses.ts';

/** The `Program.settings` of each host of a group. */
export interface GroupSettings {
  /** The name of its service. */
  readonly name: string;
  /** The host names of its replicas, by their hosts. */
  readonly replicas: ReadonlyMap<number, string>;
  optionsAt(ports: Ports): ReplicaOptions;
}

export class ReplicaHost {
  readonly #guest: Guest;
  readonly #settings: GroupSettings;
  readonly #uses = new KeyUses();
  #clients!: ClientConnections;
  #replica!: Replica;
  #deadline: Alarm | null = null;

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#settings = guest.program.settings as GroupSettings;
  }

  /** The program calls it at its start. @returns what that program does with its connections */
  connectTo(tracer: Tracer | null): ClientConnections {
    const front = { tracer, refuse: (what: string, next: string) => this.#refuse(what, next) };
    const { machine, ports } = this.#guest;
    this.#clients = new ClientConnections(front, ports, this.#uses, (work) =>
      machine.later(0, () => this.#event(() => work(this.#replica))),
    );
    // The replica and the user's machine run as no program.
    machine.later(0, () => this.#start(front));
    return this.#clients;
  }

  #start(front: Front): void {
    const { program, sockets, machine } = this.#guest;
    const settings = this.#settings;
    // A shrunk run may have left some out.
    const replicas = [...settings.replicas].filter(([, name]) => program.names.has(name));
    const ports = this.#portsOfReplica(replicas.map(([host]) => host));
    const options = settings.optionsAt(ports);
    this.#replica = new Replica(ports, {
      ...options,
      ...(front.tracer !== null && { execute: this.#uses.watching(options.execute ?? execute) }),
      founders: ports.servers,
      memberHosts: fixedMembers(replicas, front),
      emitsKeyChanges: true,
    });
    sockets.bindDatagrams(PORT, (from, { data, isRefusal }) => {
      if (isRefusal !== true) this.#event(() => this.#replica.receive(from, replicaCodec.decode(data)));
    });
    machine.listData = (isWanted = () => true) =>
      Object.entries(valuesOf(this.#replica.keys))
        .filter(([key]) => isWanted(key))
        .map(([key, value]) => `${key} = ${JSON.stringify(value)}`);
  }

  #event(react: () => void): void {
    if (this.#clients.isTraced) this.#uses.begin(this.#clients.openRequests, this.#replica.keys);
    react();
    const write = this.#clients.takeWrites();
    if (write !== null) this.#guest.machine.betweenEvents(write);
  }

  #portsOfReplica(servers: readonly number[]): Ports {
    const { ports, machine, sockets } = this.#guest;
    const disk = ports.disk as ProgramDisk;
    // As for all built-in servers, errors of single system calls are meant for the user's programs.
    disk.spare();
    const synced = (token: number) => (error: DiskError | null) =>
      this.#event(() => this.#replica.synced(token, error));
    return {
      node: ports.node,
      group: 0,
      boot: ports.boot,
      servers,
      clock: ports.clock,
      random: ports.random,
      timers: {
        set: (key, atUs) => {
          this.#deadline?.cancel();
          const wake = (): void => this.#event(() => this.#replica.wake(key));
          this.#deadline = machine.later(Math.max(0, atUs - ports.clock.monotonicUs()), wake);
        },
        cancel: () => this.#deadline?.cancel(),
      },
      transport: {
        send: (to, message) => {
          if (to >= FIRST_CLIENT) this.#clients.send(to, message as ClientMessage);
          else sockets.send(to, { udp: true, from: PORT, to: PORT, data: replicaCodec.encode(message) });
        },
      },
      disk: {
        ...forwardedDisk(disk),
        fsync: (file, token) => machine.fsync((own) => disk.fsync(file, own), synced(token)),
        fsyncFolder: (path, token) => machine.fsync((own) => disk.fsyncFolder(path, own), synced(token)),
      },
      emit: (observation) => this.#observe(observation as KnownObservation),
    };
  }

  #observe(observation: KnownObservation): void {
    const guest = this.#guest;
    if (observation.kind === 'keyChanged' && this.#clients.isTraced) this.#uses.changed(observation);
    // The wrapper keeps them from the checkers of a Raft or a lock that the user's programs implement.
    guest.ports.emit({ kind: 'inGroup', group: this.#settings.name, observation });
    if (observation.kind !== 'stopped') return;
    this.#refuse(
      `The replica ${guest.program.name} has stopped with ${observation.code}, and nothing restarts a replica of group().`,
      "Keep errors of disks away from it, with the fault's option only.",
    );
  }

  #refuse(what: string, next: string): void {
    this.#guest.cannotRun(new CannotRun('UNSUPPORTED', what, next));
  }
}

function fixedMembers(replicas: readonly (readonly [number, string])[], { refuse }: Front): MemberHosts {
  const ids = replicas.map(([host]) => host);
  const addresses = new Map(replicas.map(([id, host]) => [id, { host, port: PORT }]));
  return {
    founders: showMemberList({ next: Math.max(...ids) + 1, addresses }),
    met: () => ids,
    refusal() {
      refuse('The members of a group() cannot change.', 'To test that, run startReplica() as a service.');
      return 'BAD_CONFIGURATION';
    },
  };
}
