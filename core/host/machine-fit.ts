/** Decides whether a machine that replaces the core's own can run on a real host. */
import { CoreError } from '../errors.ts';
import { encodeCommand } from '../machine/commands.ts';
import type { Command } from '../machine/commands.ts';
import type { Machine } from '../machine/contract.ts';
import type { ReplicaOptions } from '../replica/options.ts';

const request = { kind: 'request', session: 1, number: 1, floor: 0, ranges: [] } as const;
const samples: readonly Command[] = [
  { kind: 'open', client: 1, nonce: 1, ttlUs: 30_000_000 },
  { kind: 'keepAlive', session: 1 },
  { ...request, op: { f: 'put', key: 'k', value: 1 } },
  { ...request, op: { f: 'acquire', lock: 'l', holder: 'h', waitUs: 0 } },
];

/** Messages between hosts are decoded by the package's codec. It would reject every entry in other bytes. */
export function requireOwnEncoding(machine: Machine): Machine {
  const due = machine.expire([{ kind: 'session', id: 1, version: 1 }]);
  const isSame = (command: unknown): boolean =>
    Buffer.compare(machine.encode(command), encodeCommand(command)) === 0;
  if ([...samples, due].every(isSame)) return machine;
  throw new CoreError(
    'BAD_CONFIGURATION',
    'The machine in the options of the replica has an encoding of its own. Replicas carry only the commands of createMachine().',
    'Write your machine with stateMachine() from stormglass/host.',
  );
}

/** The same options. Their machine throws CoreError `BAD_CONFIGURATION` if it cannot run on a real host. */
export function withCheckedMachine(options: ReplicaOptions = {}): ReplicaOptions {
  const { machine } = options;
  return machine === undefined
    ? options
    : { ...options, machine: (group) => requireOwnEncoding(machine(group)) };
}
