/** The ports of a member, made of those of its host. */
import { CoreError } from '../errors.ts';
import { forwardedDisk } from './forwarded-disk.ts';
import type { Group } from './host.ts';
import { DerivedRandom } from './random.ts';
import type { Disk, Ports, Timers } from '../ports.ts';

/** Builds the ports that every member gets. */
export function commonPorts(
  ports: Ports,
  { id, voters }: Group,
): Omit<Ports, 'timers' | 'transport' | 'disk'> {
  const { node, boot, clock, random, inspect } = ports;
  return {
    node,
    group: id,
    boot,
    servers: voters,
    clock,
    random: new DerivedRandom(random),
    emit: (observation) => ports.emit(observation, id),
    inspect,
  };
}

/** The ports of the member at this place among the groups. */
export function memberPorts(ports: Ports, group: Group, place: number, keys: number, members: number): Ports {
  const { timers, transport } = ports;
  return {
    ...commonPorts(ports, group),
    timers: memberTimersOf(timers, place, keys),
    transport: { send: (to, message) => transport.send(to, { type: 'group', group: group.id, message }) },
    disk: memberDisk(ports.disk, place, members),
  };
}

function memberTimersOf(timers: Timers, place: number, keys: number): Timers {
  const keyOf = (key: number): number => {
    if (key >= keys) {
      throw new CoreError(
        'BAD_CONFIGURATION',
        `A member of one of several groups has ${keys} timers; it used key ${key}.`,
        'Put fewer groups on a host.',
      );
    }
    return place * keys + key;
  };
  return {
    set: (key, atUs) => timers.set(keyOf(key), atUs),
    cancel: (key) => timers.cancel(keyOf(key)),
  };
}

/** The host's disk, with fsync tokens that identify the member. */
function memberDisk(disk: Disk, place: number, members: number): Disk {
  const tokenOf = (token: number): number => token * members + place;
  return {
    ...forwardedDisk(disk),
    fsync: (file, token) => disk.fsync(file, tokenOf(token)),
    fsyncFolder: (folder, token) => disk.fsyncFolder(folder, tokenOf(token)),
  };
}
