/**
 * Hosts that start the members of their groups one by one, and stop some again. Clients ask for groups that
 * have no member there yet, or no longer.
 */
import type { ClientMessage } from '../../../core/client-messages.ts';
import { replicaCodec } from '../../../core/codec.ts';
import { CoreError } from '../../../core/errors.ts';
import { defined } from '../../../core/assert.ts';
import { GroupHost } from '../../../core/groups/host.ts';
import type { Group, GroupHostOptions, GroupMessage, MakeMember } from '../../../core/groups/host.ts';
import type { DiskError, Ports, Process } from '../../../core/ports.ts';
import type { HostObservation } from '../../../properties/raft/members/hosted-members.ts';
import type { ReplicaConfiguration, ReplicaDraws } from '../replica-configuration.ts';
import { replicaGroups, type GroupDraws } from '../replica-groups-system.ts';
import type { ReplicaParts, ReplicaSystem } from '../replica-system.ts';
import { textRead, withInspection } from './inspection.ts';

/** `GroupHost` leaves this timer to the process around it. */
const changeTimer = 60;
/** Unless groups sleep, the members of this host have timers of their own, so it can add and remove none. */
const fixedHost = 2;

class ChangingHost implements Process {
  readonly #ports: Ports;
  readonly #groups: readonly Group[];
  readonly #host: GroupHost;
  readonly #shares: boolean;
  #received = 0;

  constructor(
    ports: Ports,
    groups: readonly Group[],
    make: MakeMember<Process>,
    options: GroupHostOptions = {},
  ) {
    this.#ports = ports;
    this.#groups = groups;
    this.#shares = options.sleeps === true || ports.node !== fixedHost;
    const first = groups.filter(() => !this.#shares || ports.random.below(2) === 0);
    for (const { id } of first) this.#emit({ kind: 'memberAdded', shares: this.#shares, isAdded: null }, id);
    this.#host = new GroupHost(ports, first, make, { ...options, shares: this.#shares });
  }

  #emit(observation: HostObservation, group: number): void {
    this.#ports.emit(observation, group);
  }

  start(): void {
    this.#host.start();
    this.#armChange();
  }

  #armChange(): void {
    const { timers, clock, random } = this.#ports;
    timers.set(changeTimer, clock.monotonicUs() + random.between(20_000, 400_000));
  }

  wake(key: number): void {
    if (key !== changeTimer) return this.#host.wake(key);
    const { random } = this.#ports;
    const group = this.#groups[random.below(Math.max(1, this.#groups.length))];
    if (group === undefined) return;
    if (this.#drawsRemoval()) this.#remove(group.id);
    else this.#add(group);
    this.#ports.emit(textRead('host', this.#host.describe()), group.id);
    this.#armChange();
  }

  /** Only one host stops members, so that each group keeps a majority. */
  #drawsRemoval(): boolean {
    return this.#ports.node === 0 && this.#ports.random.below(4) === 0;
  }

  #remove(id: number): void {
    this.#emit({ kind: 'memberRemoved', shares: this.#shares, isRemoved: this.#host.remove(id) }, id);
  }

  #add(group: Group): void {
    let isAdded = true;
    try {
      this.#host.add(group);
    } catch (error) {
      if (!(error instanceof CoreError) || error.code !== 'BAD_CONFIGURATION') throw error;
      isAdded = false;
    }
    this.#emit({ kind: 'memberAdded', shares: this.#shares, isAdded }, group.id);
  }

  receive(from: number, message: unknown): void {
    const { type, group, message: inner } = message as GroupMessage<ClientMessage>;
    const isWrite = type === 'group' && inner.type === 'request' && this.#host.member(group) !== null;
    if (isWrite) this.#emit({ kind: 'attemptPassedOn', client: from, attempt: inner.attempt }, group);
    this.#describeAtTimes(type, message);
    this.#host.receive(from, message);
    if (!isWrite || !this.#drawsRemoval()) return;
    // The worst moment: the member has just got a write, and the network delivers a copy of it.
    this.#remove(group);
    this.#host.receive(from, message);
  }

  #describeAtTimes(type: string, message: unknown): void {
    this.#received += 1;
    const [own] = this.#groups;
    if (this.#received % 64 === 0 && own !== undefined)
      this.#ports.emit(textRead(type, replicaCodec.describe(message)), own.id);
  }

  synced(token: number, error: DiskError | null): void {
    this.#host.synced(token, error);
  }

  describe(): unknown {
    return this.#host.describe();
  }
}

/** Sends a copy of some messages without their group, as a client does that expects a host of one group. */
function withStrayCopies(ports: Ports): Ports {
  const send = (to: number, message: unknown): void => {
    ports.transport.send(to, message);
    if (ports.random.below(32) === 0) ports.transport.send(to, (message as GroupMessage).message);
  };
  return { ...ports, transport: { send } };
}

type Configuration = ReplicaConfiguration & { readonly groupsSleep?: boolean };

/** Inspected replicas on hosts that change. Each seed draws whether idle groups sleep. */
export function onChangingHosts(
  groups: GroupDraws,
  draws: ReplicaDraws,
  planted: ReplicaParts = {},
): ReplicaSystem {
  const parts: ReplicaParts = { ...withInspection(planted), host: (...made) => new ChangingHost(...made) };
  const awake = replicaGroups(groups, draws, parts);
  const sleeping = replicaGroups({ ...groups, sleeps: true }, draws, parts);
  return {
    ...awake,
    configure: (random, servers): Configuration => ({
      ...defined(awake.configure?.(random, servers), 'replicas have a configuration'),
      groupsSleep: random.below(2) === 0,
    }),
    process: (ports, configuration: Configuration, all) =>
      (configuration.groupsSleep === true ? sleeping : awake).process(ports, configuration, all),
    client: (ports, ...rest) =>
      defined(awake.client?.(withStrayCopies(ports), ...rest), 'replicas have clients'),
    planted: (replaced) => onChangingHosts(groups, draws, replaced),
  };
}
