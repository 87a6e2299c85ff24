/** Keeps what the programs of a machine have asked for in vain, since its service last started. */
import type { CannotRun } from '../../cannot-run.ts';

export class Setbacks {
  /** By the text of the error that the program got. */
  readonly refusals = new Map<string, CannotRun>();
  /** The packages whose native addon was refused. */
  readonly addons = new Set<string>();
  /** Names and addresses that no host has. */
  readonly unknownHosts = new Set<string>();
  /** Where the last attempt to connect was refused: `localhost:6379`, `db:3306`. */
  readonly closedPorts = new Set<string>();
  /** Where they have listened themselves. A refusal there does not mean that the address is wrong. */
  readonly ownPorts = new Set<string>();
}
