/** Puts into words what a program has asked for in vain. These are facts, and need not be why it failed. */
import { briefMessage } from '../errors/placed-error.ts';
import { caughtRefusal } from '../errors/simulator-errors.ts';
import type { Setbacks } from '../program/setbacks.ts';

/** At most so many setbacks of each kind are named. */
const NAMED_MAX = 4;

/** Without its full stop. */
export function noHost(name: string, hosts: readonly string[]): string {
  return `${JSON.stringify(name)} is not a host here; the hosts are ${hosts.join(', ')}`;
}

export function isOwnPort(address: string): boolean {
  return address.startsWith('localhost:');
}

export function setbackLines(
  { refusals, unknownHosts, closedPorts }: Setbacks,
  hosts: readonly string[],
): string[] {
  return [
    [...refusals.values()].map((one) => caughtRefusal(briefMessage(one), one.next)),
    [...unknownHosts].map((name) => `${noHost(name, hosts)}.`),
    [...closedPorts].map((address) =>
      isOwnPort(address)
        ? `It found nothing that listens at ${address}. Each service has its own host; the hosts are ${hosts.join(', ')}.`
        : `${address} refused its last connection.`,
    ),
  ].flatMap((lines) => lines.slice(0, NAMED_MAX));
}

/** Comes before the last lines that a program printed. Code that looks for those lines finds them by it. */
export const PRINTED_LAST = 'It printed last:';

export function printedLast(lastLines: readonly string[]): string[] {
  return lastLines.length === 0 ? [] : [PRINTED_LAST, ...lastLines.map((line) => `  ${line}`)];
}
