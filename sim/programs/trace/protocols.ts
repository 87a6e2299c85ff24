/** The protocols of the built-in servers. Those are above this folder, so each run brings their list. */
import type { NamedProtocol } from '../wire/protocol.ts';

let known: readonly NamedProtocol[] = [];

export function useProtocols(protocols: readonly NamedProtocol[]): void {
  known = protocols;
}

export function knownProtocols(): readonly NamedProtocol[] {
  return known;
}

/** Whether a driver sets a timer at this line to watch its server. */
export function isMonitorLine(line: string): boolean {
  return known.some(({ protocol }) => protocol.monitorLines?.test(line) === true);
}
