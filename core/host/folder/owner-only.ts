/**
 * A replica's files hold all keys and values without encryption, so only their owner may read them. A mode
 * applies only when something is created: a folder that the operator has made keeps its own.
 */
import { mkdirSync } from 'node:fs';

export const fileMode = 0o600;

/** Also makes the missing folders above it. @returns whether the folder is new */
export function makeOwnFolder(path: string): boolean {
  return mkdirSync(path, { recursive: true, mode: 0o700 }) !== undefined;
}
