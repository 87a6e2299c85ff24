/** Answers questions about the built-in servers from their definitions. */
import type { NamedProtocol } from '../wire/protocol.ts';
import type { ServerDefinition } from './definition.ts';
import * as list from './list.ts';

/** In the order of their names. */
export const definitions: readonly ServerDefinition[] = Object.values(list).sort((a, b) =>
  a.name < b.name ? -1 : 1,
);

export const protocols: readonly NamedProtocol[] = definitions.flatMap(({ name, protocol }) =>
  protocol === undefined ? [] : [{ name, protocol }],
);

/** @param kind of a service. Undefined for a user's program */
export function definitionOf(kind: string): ServerDefinition | undefined {
  return definitions.find(({ name }) => name === kind);
}

/** Whether servers of this kind must keep their address. @param kinds of all services of the system */
export function hasFixedAddress(kind: string, kinds: readonly string[]): boolean {
  return kinds.some((other) => definitionOf(other)?.faults.knowsByAddress?.includes(kind) === true);
}
