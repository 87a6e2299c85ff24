/** A group in the middle of an upgrade: its first server still runs a release before level 4. */
import { assert } from '../../../core/assert.ts';
import { levels, ownLevel } from '../../../core/level.ts';
import { levelOfCommand } from '../../../core/machine/commands.ts';
import { levelOfRead } from '../../../core/machine/queries.ts';
import type { ClientMessage } from '../../../core/client-messages.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import type { MemberHosts, ReplicaOptions } from '../../../core/replica/options.ts';
import { Replica } from '../../../core/replica/replica.ts';
import { connected } from '../connected/connected-system.ts';
import type { ReplicaParts, ReplicaSystem } from '../replica-system.ts';

/** Stands for real hosts that all run this release. */
export const currentHosts: MemberHosts = { founders: 'founders', met: () => [], refusal: () => null };

/** The same, if one of them is older. */
export const mixedHosts: MemberHosts = {
  ...currentHosts,
  refusalOfLevel: (level) => (level <= levels.fleets ? null : 'MEMBER_TOO_OLD'),
};

const levelAt = (host: number): number => (host === 0 ? levels.fleets : ownLevel);

function levelOfMessage(message: ClientMessage): number {
  if (message.type === 'request') return levelOfCommand(message.command);
  return message.type === 'read' ? levelOfRead(message.op) : levels.first;
}

/** A real replica hangs up on a message that it cannot decode, so a client must never send it one. */
function withinLevel(process: Process, level: number): Process {
  const receive = process.receive.bind(process);
  return Object.assign(process, {
    receive(from: number, message: unknown): void {
      const needed = levelOfMessage(message as ClientMessage);
      assert(needed <= level, () => `a replica of level ${level} got a message of level ${needed}`);
      receive(from, message);
    },
  });
}

export function withOlderReplica(planted: ReplicaParts = {}): ReplicaSystem {
  const { make = (ports: Ports, options: ReplicaOptions): Process => new Replica(ports, options) } = planted;
  const system = connected(
    {},
    {
      ...planted,
      levelAt,
      options: { memberHosts: mixedHosts, ...planted.options },
      make: (ports, options) => withinLevel(make(ports, options), levelAt(ports.node)),
    },
  );
  return { ...system, planted: withOlderReplica };
}
