import type { System } from './scenario.ts';

/**
 * Whether a user has written this system against the ports. It is neither programs nor the built-in replica.
 */
export function isOwnProtocol(system: System): boolean {
  return system.runtime === undefined && system.timings === undefined;
}
